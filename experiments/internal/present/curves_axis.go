package present

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/figures"
	"nines/experiments/internal/answer"
	"nines/experiments/report"
	"nines/plots"
)

// DescribeAxis implements answer.DescribeAxis.
func DescribeAxis(file *experiments.File, of experiments.Axis) answer.CurveAxis {
	axis, place := figures.Along(of) // the plot's axis, and the position of each value on it
	a := answer.CurveAxis{Path: of.Path, Label: axis.TableLabel, Unit: axis.Unit}
	a.Values = slices.SortedFunc(slices.Values(of.Values), func(x, y string) int { return cmp.Compare(place[x], place[y]) })
	if axis.Categories == nil {
		a.Subject = subjectOf(file, of.Path)
		for _, value := range a.Values {
			a.Places = append(a.Places, place[value])
		}
		a.Logarithmic = axis.Scale == plots.Logarithmic && a.Places[0] > 0
	}
	return a
}

// machineMTTF is the one subject that is itself a mean, so its condition needs no "on average".
const machineMTTF = "the MTTF of a machine is"

// subjectOf returns the words that begin a condition on the axis path, such as "a repair takes". It omits
// the fault's name from a repair time or a machine's MTTF, unless another fault could be meant.
func subjectOf(file *experiments.File, path string) string {
	steps, s := strings.Split(path, "."), file.Points[0].Scenario
	general := report.ShortPath(path) + " is"
	if len(steps) != 3 || steps[0] != "faults" {
		return general
	}
	name, fault := steps[1], "fault "+strconv.Quote(steps[1])
	subjects := map[string]string{
		"life":   "the time until " + fault + " occurs is",
		"repair": "a repair of " + fault + " takes",
		"every":  "the time between occurrences of " + fault + " is",
		"for":    fault + " lasts",
	}
	// Life and Mend hold the keys life and repair.
	couldBeMeant := func(f experiments.Fault) bool { return f.Name != name && (f.Life != nil || f.Mend != nil) }
	if !slices.ContainsFunc(s.Faults, couldBeMeant) {
		subjects["repair"] = "a repair takes"
		f := s.Fault(name)
		isCrash := f != nil && f.Kind.Traits.IsPlainCrash()
		if isCrash && slices.ContainsFunc(s.Systems, func(p experiments.Placed) bool { return f.Target.String() == "each("+p.Name+")" }) {
			subjects["life"] = machineMTTF
		}
	}
	return cmp.Or(subjects[steps[2]], general)
}

package plots

import (
	"cmp"
	"maps"
	"math"
)

// Availability is a Curve of the unavailabilities of a year. Where there is room, the right side names
// them as time a year.
type Availability struct {
	Curve
	Downtime    string       // names the other side
	Annotations []Annotation // one for each line
	// Names replace the words of LegendWords. "with unobserved failures" is also replaced under its
	// former name, "with what was never seen".
	Names map[string]string
	// UnseenInTable leaves the bounds with what was never seen out of the picture.
	UnseenInTable bool
	// Discrete draws points with error bars and no lines, for an X that cannot be interpolated.
	Discrete bool
}

// Annotation is what stands beside a line.
type Annotation struct {
	// Unseen is the upper bound with what was never seen, and Reference what a formula gives. Each
	// has an unavailability or NaN for each point. Only the table has the Verdicts of the points.
	Unseen, Reference []float64
	Verdicts          []string
	Crossings         []float64 // values of X at which the line reaches the goal
	// Shares are further columns of the table, in per cent. All lines have the same ones, at all their points.
	Shares []Line
}

// AvailabilityLines is how many lines of an Availability can be told apart without colours.
const AvailabilityLines = 6

func (a Availability) table() [][]string {
	rows, n := a.Curve.table(), 0
	rows[0] = append(rows[0], "minutes_a_year", "unavailability_with_never_seen", "unavailability_reference", "unavailability_goal", "verdict")
	for i, l := range a.Lines {
		for k, s := range l.Points {
			n++
			more := a.Annotations[i]
			rows[n] = append(rows[n], cell(s.Y.Value*yearMinutes), cell(more.Unseen[k]), cell(more.Reference[k]), cell(cmp.Or(a.Y.Goal, math.NaN())), more.Verdicts[k])
			for _, share := range more.Shares {
				if n == 1 {
					rows[0] = append(rows[0], share.Name+"_percent", share.Name+"_low", share.Name+"_high")
				}
				y := share.Points[k].Y
				rows[n] = append(rows[n], cell(y.Value), cell(y.Low), cell(y.High))
			}
		}
	}
	return rows
}

// drawn returns what is drawn beside each line.
func (a Availability) drawn() []Annotation {
	all := make([]Annotation, len(a.Lines))
	copy(all, a.Annotations)
	for i := range all {
		if a.UnseenInTable {
			all[i].Unseen = nil
		}
		if a.References != nil {
			all[i].Reference = a.References[i]
		}
	}
	return all
}

// legend returns the Legend with the Names.
func (a Availability) legend() Legend {
	const formerly = "with what was never seen"
	l := a.Legend
	l.Names = make(map[string]string)
	maps.Copy(l.Names, a.Legend.Names)
	for _, word := range LegendWords() {
		if name := a.Names[word]; name != "" {
			l.Names[word] = name
		} else if word == allowanceWord && a.Names[formerly] != "" {
			l.Names[word] = a.Names[formerly]
		}
	}
	return l
}

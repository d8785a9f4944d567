package figures

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/report"
	"nines/plots"
	"nines/sim/dist"
)

// studyAxis is an axis of the study as a figure has it.
type studyAxis struct {
	axis    plots.Axis
	place   map[string]float64 // of each value as it is written
	texts   []string           // by place
	name    string             // in a title
	caption string
}

// namesMax is up to how many values an axis names these, and no round ones: nobody
// has one and a half replicas.
const namesMax = 10

// studyAxis lays the values of a dimension along an axis: by size where all of them
// are of one sort of quantity, distributions by their means, and others side by side.
func (p *picture) studyAxis(points []int, dimension string) studyAxis {
	of := experiments.Axis{Path: dimension}
	if i := slices.IndexFunc(p.File.Study.Axes, func(a experiments.Axis) bool { return a.Path == dimension }); i >= 0 {
		of = p.File.Study.Axes[i]
	}
	return studyAxisOf(of, p.values(points, dimension))
}

// Along returns an axis of a study as figures have it, and the place of each of its values.
func Along(of experiments.Axis) (plots.Axis, map[string]float64) {
	r := studyAxisOf(of, of.Values)
	return r.axis, r.place
}

// studyAxisOf makes an axis of some values of an axis.
func studyAxisOf(of experiments.Axis, texts []string) studyAxis {
	name := report.ShortPath(of.Path)
	r := textAxis(name, texts)
	if of.Means == nil || r.axis.Categories == nil {
		return r
	}
	byMeans, err := averaged(name, texts, of)
	if err != nil {
		r.caption = "The distributions are evenly spaced, because " + err.Error() + "."
		return r
	}
	return byMeans
}

// ordered returns points in the order in which their values stand on an axis.
func (p *picture) ordered(points []int, dimension string, r studyAxis) []int {
	return slices.SortedStableFunc(slices.Values(points), func(a, b int) int {
		return cmp.Compare(r.place[p.at(a, dimension)], r.place[p.at(b, dimension)])
	})
}

// textAxis makes an axis of texts.
func textAxis(name string, texts []string) studyAxis {
	for _, sort := range quantities {
		sizes, ok := sizes(texts, sort.read)
		// A share may be written as 0.5, but so is a plain number.
		if ok && (sort.unit != "%" || strings.Contains(strings.Join(texts, ""), "%")) {
			return sized(plots.Axis{Label: name, Unit: sort.unit, Durations: sort.unit == "ns"}, texts, texts, sizes)
		}
	}
	r := studyAxis{axis: plots.Axis{Label: name, Categories: texts}, place: make(map[string]float64), texts: texts, name: name}
	for i, text := range texts {
		r.place[text] = float64(i)
	}
	return r
}

// averaged makes an axis of distributions, or says why their means do not tell them apart.
func averaged(name string, texts []string, of experiments.Axis) (studyAxis, error) {
	var means []float64
	var ticks []string
	for _, text := range texts {
		mean := of.Mean(text)
		tick := meanName(mean, of.OfTimes)
		switch {
		case math.IsNaN(mean) || math.IsInf(mean, 0):
			return studyAxis{}, errors.New(text + " has no finite mean")
		case slices.Contains(ticks, tick):
			return studyAxis{}, errors.New("several have the mean " + tick)
		}
		means, ticks = append(means, mean), append(ticks, tick)
	}
	axis := plots.Axis{Label: "mean of " + name, Durations: of.OfTimes, Settings: make(map[float64]string)}
	if of.OfTimes {
		axis.Unit = "ns"
	}
	for i, mean := range means {
		axis.Settings[mean] = texts[i]
	}
	r := sized(axis, texts, ticks, means)
	r.name, r.caption = "the "+r.name, strings.TrimSpace("Each distribution is plotted at its mean, from "+r.texts[0]+" to "+r.texts[len(texts)-1]+". "+r.caption)
	return r, nil
}

// meanName prints a mean with three digits.
func meanName(mean float64, isTime bool) string {
	unit, size := "", 1.0
	for _, u := range timeUnits {
		if isTime && (math.Abs(mean) >= 0.9995*u.size || unit == "") {
			unit, size = u.name, u.size
		}
	}
	short, _ := strconv.ParseFloat(strconv.FormatFloat(mean/size, 'g', 3, 64), 64) // printed just now
	if math.Abs(short) == 1 && len(unit) > len(" min") {
		unit = strings.TrimSuffix(unit, "s")
	}
	if short == 0 {
		unit = ""
	}
	return strings.Replace(strconv.FormatFloat(short, 'f', -1, 64), "-", "−", 1) + unit
}

var timeUnits = []struct {
	name string
	size float64
}{
	{" ns", 1}, {" µs", 1e3}, {" ms", 1e6}, {" s", 1e9}, {" min", float64(time.Minute)},
	{" h", float64(time.Hour)}, {" days", float64(24 * time.Hour)}, {" years", year},
}

// sized makes an axis of texts that have different sizes. ticks are what the axis calls them.
func sized(axis plots.Axis, texts, ticks []string, sizes []float64) studyAxis {
	r := studyAxis{axis: axis, place: make(map[string]float64), texts: slices.Clone(texts), name: axis.Label}
	// An axis of durations has no place for others, and so no round ones to name.
	isBeyond := axis.Durations && (slices.Min(sizes) < 0 || slices.Max(sizes) > 290*year)
	if len(texts) <= namesMax || isBeyond {
		r.axis.Names, r.axis.Durations = make(map[float64]string), axis.Durations && !isBeyond
	} else if !axis.Durations && axis.Unit != "" {
		r.axis.Label, r.axis.Unit = axis.Label+", "+axis.Unit, ""
	}
	for i, text := range texts {
		if r.place[text] = sizes[i]; r.axis.Names != nil {
			r.axis.Names[sizes[i]] = ticks[i]
		}
	}
	slices.SortFunc(r.texts, func(a, b string) int { return cmp.Compare(r.place[a], r.place[b]) })
	if byFactors(slices.Sorted(slices.Values(sizes))) {
		r.axis.Scale, r.caption = plots.Logarithmic, "The horizontal axis is logarithmic."
	}
	return r
}

// byFactors tells whether rising sizes belong on a logarithmic axis: if they are far
// apart, or if the two that are closest get twice the room there.
func byFactors(sizes []float64) bool {
	least, most := sizes[0], sizes[len(sizes)-1]
	if least <= 0 || most >= least*wide {
		return least > 0
	}
	step, factor := most-least, most/least
	for i := 1; i < len(sizes); i++ {
		step, factor = min(step, sizes[i]-sizes[i-1]), min(factor, sizes[i]/sizes[i-1])
	}
	return dist.Log(factor)/dist.Log(most/least) >= 2*step/(most-least)
}

// quantities are what the values of an axis may be, with the unit in which they are read.
var quantities = []struct {
	read func(*document.Reader, *document.Node) float64
	unit string
}{
	{func(r *document.Reader, n *document.Node) float64 {
		return float64(r.DurationIn(n, math.MinInt64, math.MaxInt64))
	}, "ns"},
	{func(r *document.Reader, n *document.Node) float64 { return 100 * r.Percent(n) }, "%"},
	{(*document.Reader).Rate, perSecond},
	{func(r *document.Reader, n *document.Node) float64 { return r.Float(n, -numberMax, numberMax) }, ""},
	{func(r *document.Reader, n *document.Node) float64 { return float64(r.Size(n)) }, inBytes},
	{func(r *document.Reader, n *document.Node) float64 { return float64(r.Bandwidth(n)) }, bytesPerSecond},
}

const numberMax = 1e15

// sizes reads texts as quantities of one sort, no two of them equal.
func sizes(texts []string, read func(*document.Reader, *document.Node) float64) (all []float64, ok bool) {
	var r document.Reader
	seen := make(map[float64]bool)
	for _, text := range texts {
		size := read(&r, document.NewText(text))
		if r.Err() != nil || seen[size] {
			return nil, false
		}
		all, seen[size] = append(all, size), true
	}
	return all, len(all) > 0
}

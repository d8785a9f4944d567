package decode

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/curve"
	"nines/experiments/param"
	"nines/sim"
)

// varying is a rate that follows a curve, as it is written.
type varying struct {
	peak, trough, peakAt, rates, where, start, counter *document.Node

	file        curve.Source // its Step is also that of rates
	per, period time.Duration
}

// Params returns the keys of a map under open.
func (v *varying) Params() []param.Param {
	const century = 36500 * param.Day
	return []param.Param{
		{Name: "peak", Label: "peak rate", Value: param.Node(&v.peak, "rate"), Doc: "the highest rate; the values of `rates` or `file` are scaled to reach it; default: they are not scaled"},
		{Name: "trough", Label: "lowest rate", Value: param.Node(&v.trough, "rate, or share of the peak"), Doc: "the lowest rate of a daily wave; it is reached twelve hours after the peak"},
		{Name: "peak-at", Label: "time of the peak", Value: param.Node(&v.peakAt, "time of day"), Doc: "with `trough`: the time of day of the peak; default: 12:00"},
		{Name: "rates", Label: "rate curve", Value: param.Node(&v.rates, "list of rates"), Doc: "a list of rates for periods of equal length, starting at midnight, such as 24 hourly rates"},
		{Name: "file", Label: "rate file", Value: param.Text(&v.file.File), Doc: "a table with one rate per row, in the folder of the scenario; it may have the same formats as a file for " +
			"empirical(), and is stored with the results. A file over 1 MiB is reduced to at most 100,000 steps"},
		{Name: "column", Label: "rate column", Value: param.Text(&v.file.Column), Doc: "with `file`: the column of the rates, by its heading or as \"column 2\"; not needed if there is only one"},
		{Name: "per", Label: "time unit of rates", Value: param.Duration(&v.per, 1), Doc: "with `file`: the time unit of its rates: 1s for requests per second, 1h for requests per hour; not needed with `peak`, or if the file has units, as in 80 req/s"},
		{Name: "counter", Label: "cumulative counts", Value: param.Node(&v.counter, "true or false"), Doc: "with `file`: the numbers are a running total (a counter), whose increase is the rate; default: " +
			"assumed, with a warning, if they rise and the column has a name such as requests_total"},
		{Name: "time", Label: "time column", Value: param.Text(&v.file.Time), Doc: "with `file`: the column with the start time of each rate, written as 2025-03-31 14:00, 14:00, 90s or a Unix time; default: all rows last equally long"},
		{Name: "where", Label: "row filter", Value: param.Node(&v.where, "map"), Doc: "with `file`: use only the rows that have these values in these columns, as in {service: web}"},
		{Name: "decimal", Label: "decimal mark", Value: param.Text(&v.file.Decimal), Doc: "with `file`: the decimal mark, \".\" or \",\", if the values are ambiguous"},
		{Name: "step", Label: "rate curve step", Value: param.Duration(&v.file.Step, 1, param.Day*366), Doc: "how long each rate lasts, or the unit of plain numbers in the `time` column; default: the rates together cover one day"},
		{Name: "period", Label: "rate curve period", Value: param.Duration(&v.period, time.Millisecond, century), Doc: "how long the whole curve takes in the run, before it repeats; 10min plays a whole day in ten minutes, at unchanged rates; default: its real length"},
		{Name: "start", Label: "starting time of day", Value: param.Node(&v.start, "time of day"), Doc: "where in the curve the run begins, as 18:00 or 18h; default: at midnight, or at the first row of a file"},
	}
}

// The keys of a curve that belong to one source of rates.
var sourceKeys = map[string][]string{
	"trough": {"trough", "peak-at"},
	"rates":  {"rates", "step"},
	"file":   {"file", "column", "per", "counter", "time", "where", "decimal", "step"},
}

// curve reads a rate that rises and falls.
func (g *loading) curve(n *document.Node) {
	v, f, before := new(varying), g.Map(n), g.Reports()
	source, at := f.Choose("trough", "rates", "file")
	g.Read(f, v.Params(), "")
	f.Done()
	for _, e := range n.Entries {
		if key := e.Key.Text; g.Reports() == before && !slices.Contains(append([]string{"peak", "period", "start"}, sourceKeys[source]...), key) {
			g.Errorf(e.Key, "%q does not apply to a curve with %q", key, source)
		}
	}
	if source == "trough" {
		f.Need("peak")
	}
	if v.peak != nil {
		g.rate(v.peak)
	}
	if g.Reports() != before {
		return
	}
	t := g.rates(v, source, at)
	if g.Reports() != before {
		return
	}
	if t.Peak() == 0 {
		g.Errorf(at, "all rates are 0: nothing would arrive")
		return
	}
	if v.peak == nil {
		g.load.Open.PerSecond = t.Peak()
	}
	offset := time.Duration(0)
	if v.start != nil || source == "trough" {
		var within bool
		if offset, within = t.Offset(g.timeOfDay(v.start)); !within {
			g.Errorf(v.start, "the curve does not reach this time: it begins at %s and lasts %s", sim.FormatDuration(t.Origin), sim.FormatDuration(t.Length))
		}
	}
	if source != "file" {
		g.load.Open.Curve = t.Curve(offset, cmp.Or(v.period, t.Length))
		return
	}
	key := fmt.Sprint(v.file, v.per, offset, v.period)
	if g.recorded.curves[key] == nil { // it may take megabytes, so the points of a study share it
		g.recorded.curves[key] = t.Curve(offset, cmp.Or(v.period, t.Length))
	}
	g.load.Open.Curve = g.recorded.curves[key]
}

// rates reads the table that stands at a node.
func (g *loading) rates(v *varying, source string, n *document.Node) curve.Table {
	var rates []float64
	switch source {
	case "trough":
		return g.day(v)
	case "rates":
		for _, item := range g.List(n) {
			rates = append(rates, g.Rate(item))
		}
	case "file":
		return g.fromFile(v, n)
	}
	if len(rates) == 0 || float64(v.file.Step)*float64(len(rates)) > 1<<62 {
		g.Errorf(n, "a curve needs at least one rate, and must end within 100 years")
		return curve.Table{}
	}
	return curve.Even(rates, cmp.Or(v.file.Step, param.Day/time.Duration(len(rates))))
}

// day reads the wave of a day.
func (g *loading) day(v *varying) curve.Table {
	peak, trough, at := g.load.Open.PerSecond, 0.0, param.Day/2
	if strings.HasSuffix(v.trough.Text, "%") {
		trough = peak * g.Percent(v.trough)
	} else if trough = g.Rate(v.trough); trough > peak {
		g.Errorf(v.trough, "the trough is above the peak of %s", v.peak.Text)
	}
	if v.peakAt != nil {
		at = g.timeOfDay(v.peakAt) % param.Day
	}
	return curve.Day(peak, trough, at)
}

// timeOfDay reads 18:00 or 18h. Nothing is midnight.
func (d *decoder) timeOfDay(n *document.Node) time.Duration {
	return document.Read(d.Reader.Reader, n, "a time of day such as 18:00", func(text string) (time.Duration, error) {
		if at, ok := curve.Clock(text); ok {
			return at % param.Day, nil
		}
		if at, err := sim.ParseDuration(text); err == nil && at >= 0 {
			return at, nil
		}
		return 0, fmt.Errorf("%.40q is not a time of day, such as 18:00 or 18h", text)
	})
}

// missedPeak warns of a run that sees only a quiet part of a curve, unless its author has chosen that.
func missedPeak(s *experiments.Scenario, l *experiments.Load) string {
	if l.Open == nil || l.Open.Curve == nil || l.Check() != nil {
		return ""
	}
	from := max(l.From, s.Window.From)
	written := new(document.Reader).Inherit(s.Resolved.Get("load"), "like").Get(l.Name)
	highest := l.Open.Curve.Highest(from, l.To) / l.Open.Curve.Highest(0, sim.Never)
	if highest > 0.9 || at(written, "open.start") != nil {
		return ""
	}
	return fmt.Sprintf("the curve takes %s, and reaches only %.0f%% of its peak in the measured time: compress it with period: %s, or choose a time of day with `start`",
		sim.FormatDuration(l.Open.Curve.Period), 100*highest, seconds(l.To))
}

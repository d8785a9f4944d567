package decode

import (
	"cmp"
	"fmt"
	"io"
	"regexp"
	"strings"
	"time"

	"nines/experiments/document"
	"nines/experiments/internal/scenarios/curve"
	"nines/sim"
	"nines/sim/dist"
)

// fromFile reads the rates a second of the file that a node names.
func (g *loading) fromFile(v *varying, n *document.Node) curve.Table {
	v.file.Where = g.filters(v.where)
	if v.counter != nil {
		v.file.Counter = new(g.Bool(v.counter))
	}
	r, err := g.recorded.recording(v.file)
	switch {
	case err != nil:
		g.Errorf(n, "%w", err)
	case v.peak != nil: // only the shape counts
	case v.per == 0 && r.Per == 0:
		g.Report(n, "the numbers of the file have no unit", "add per: 1s if they are requests per second, or per: 1min, or counter: true for a running total, or scale them with peak: 300/s")
	case r.Per != 0:
		if v.per != 0 && v.per != r.Per {
			g.recorded.warn(fmt.Sprintf("%s: it gives requests per %s, so per: %s is not used; remove that, or scale the rates with peak", v.file.File, sim.FormatDuration(r.Per), sim.FormatDuration(v.per)))
		}
		v.per = r.Per
	default:
		if hinted := periodHintedBy(v.file.Column); hinted != 0 && hinted != v.per {
			g.recorded.warn(fmt.Sprintf("%s: %.60q may count requests per %s, but is read with per: %s; correct that, or rename the column", v.file.File, v.file.Column, sim.FormatDuration(hinted), sim.FormatDuration(v.per)))
		}
	}
	return r.Divided(cmp.Or(v.per, time.Second).Seconds())
}

// filters reads the key where of a table.
func (d *decoder) filters(n *document.Node) (all []dist.Filter) {
	for _, e := range d.Entries(n) {
		filter := dist.Filter{Column: e.Key.Text}
		for _, value := range d.oneOrMore(e.Value) {
			filter.Values = append(filter.Values, d.String(value))
		}
		all = append(all, filter)
	}
	return all
}

var periodHint = regexp.MustCompile(`(?:^|[ _(\[])(?:(\d+ ?(?:s|m|min|h|d))|(minute|hour|day)(?:ly)?)(?:$|[ _)\]])|[ _(\[](sec|min|h)(?:ond|r)?[)\]]?$`)

// periodHintedBy returns the time in a heading such as "hourly requests", "requests_min" or "increase(n[5m])", or 0.
// That may also be the distance of the rows, or a minimum, so it gives no unit.
func periodHintedBy(heading string) time.Duration {
	heading = strings.ReplaceAll(strings.ToLower(heading), "daily", "day")
	m := periodHint.FindStringSubmatch(heading)
	if m == nil || strings.Contains(heading, "rate") || strings.ContainsAny(heading, "*/") {
		return 0
	}
	period, _ := sim.ParseDuration(cmp.Or(m[1], "1"+m[2]+m[3]))
	return period
}

// recording reads a file of rates, once for all points of a study.
func (s *recorded) recording(source curve.Source) (curve.Recording, error) {
	key := source.String()
	if _, known := s.recordings[key]; !known {
		s.recordings[key], s.failed[key] = s.readRecording(source)
		for _, warning := range s.recordings[key].Warnings {
			s.warn(warning)
		}
	}
	return s.recordings[key], s.failed[key]
}

// readRecording reads a file or its summary. Of a large file, it keeps the summary.
func (s *recorded) readRecording(source curve.Source) (r curve.Recording, err error) {
	key := source.String()
	_, whole := s.texts[source.File]
	if !whole && s.texts[key] != "" {
		s.compareSummary(key, source.File, func(file io.Reader) (string, error) { return curveSummary(source, file) })
		if r, err = curve.ReadSummary(s.texts[key]); err != nil {
			err = fmt.Errorf("%s: %w", source.File, err)
		}
		return r, err
	}
	size, _ := s.size(source.File) // Open reports the error
	open, isLarge := s.Open, !whole && size > wholeMax
	if isLarge {
		open = s.outside.Open
	}
	file, err := open(source.File)
	if err != nil {
		return r, err
	}
	defer file.Close()
	series, err := source.Series(file, source.Time)
	if err != nil {
		return r, err
	}
	for _, remark := range series.Remarks {
		s.remark(remark)
	}
	if r, err = source.Read(series); err != nil || !isLarge {
		return r, err
	}
	if joined := r.Shorten(source.File); joined > 1 {
		s.remark(fmt.Sprintf("%s: %d rows are kept as %d steps, each the mean of %d", source.File, len(series.Rows), len(r.Rates), joined))
	}
	s.texts[key], s.read = r.Summary(), append(s.read, key)
	return r, nil
}

// curveSummary returns what readRecording keeps of a large file.
func curveSummary(source curve.Source, file io.Reader) (string, error) {
	series, err := source.Series(file, source.Time)
	if err != nil {
		return "", err
	}
	r, err := source.Read(series)
	if err != nil {
		return "", err
	}
	r.Shorten(source.File)
	return r.Summary(), nil
}

package answer

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/stats"
	"nines/sim"
)

// This file reads the oldest format of find.json. Demands are the goals. Zone (--zone) is the margin by
// which a design too close to call may miss a goal and still pass, and Narrow says that the best design
// needed it. The unit Between is a mean time between events, and
// Judgement the verdict of a consistency check. Span is a duration.

// fromFormat1 fills in the fields that format 1 of find.json lacks. It recovers them from the
// goal's text, the two comment lines of the saved scenario, and the figure's CSV file. Those files
// may be missing: estimates and verdicts do not depend on them. The phrases matched here are those
// of that release, and must not follow today's wording.
func (d *Searched) fromFormat1(folder Folder, registry *experiments.Registry) error {
	for _, c := range []*storedAnswer{&d.storedAnswer, d.Nine} { // d.Nine is for a goal with one more nine
		if c == nil {
			continue
		}
		for text := range strings.SplitSeq(c.Goal, " and ") {
			x, err := parseGoal(text, registry)
			if err != nil {
				return err
			}
			c.Demands = append(c.Demands, x)
		}
	}
	for _, c := range d.Candidates {
		for i, e := range c.Goals[:min(len(c.Goals), len(d.Demands))] {
			// Only the name of the statistical method tells whether an estimate is yearly, or is Computed: not refined
			// by more runs.
			d.Demands[i].Yearly = strings.HasPrefix(e.Method, "stratified jackknife")
			c.Details = append(c.Details, detail{Computed: strings.HasPrefix(e.Method, "exact Markov chain") || strings.Contains(e.Method, "largest weight")})
		}
	}
	d.readComments(folder)
	d.readFrontier(folder)
	return nil
}

var (
	goalParts  = regexp.MustCompile(`^([^ (<=>]+) ?(?:\((.*)\))? ?(?:([<>]=?|=)([^±]+)(?:±(.+))?)?$`)
	percentile = regexp.MustCompile(`\bp[\d.]+\b`)
	comments   = regexp.MustCompile(`^# (.*)\n# (.* find .*)\n`)
	costFlag   = regexp.MustCompile(`.* (?:--cost '([^']*)'|'--cost=([^']*)'|--cost[ =](\S+))`)
)

// parseGoal parses the text of a goal without decoding its scenario.
func parseGoal(text string, registry *experiments.Registry) (storedGoal, error) {
	parts := goalParts.FindStringSubmatch(text)
	if parts == nil {
		return storedGoal{}, fmt.Errorf("%q is not a valid goal", text)
	}
	args := strings.Split(parts[2], ",")
	for i := range args {
		args[i] = strings.TrimSpace(args[i])
	}
	x := storedGoal{Text: text, Measure: parts[1] + "(" + strings.Join(args, ", ") + ")", Relation: parts[3]}
	unit := experiments.Judgement
	if x.Relation != "" {
		var ok bool
		if x.Value, unit, ok = readBound(parts[4]); !ok {
			return x, fmt.Errorf("%q is not a valid goal", text)
		}
		x.Tolerance, _, _ = readBound(parts[5])
	}
	// Prefer the unit of a registered measure. A user's own measure keeps the unit guessed from the bound.
	for _, m := range registry.AllMeasures() {
		known := experiments.Expression{Measure: m, Args: experiments.Arguments{"percentile": percentile.FindString(parts[2])}}.Unit()
		timeFits := known.Time() == unit.Time() || x.Value == 0
		percentFits := known.Percent() || !unit.Percent()
		boundFits := x.Relation != "" && timeFits && percentFits
		if m.Name == parts[1] && boundFits {
			unit, x.Counts = known, m.Counts // Counts names the unit of a plain number, such as "MB/s"
			break
		}
	}
	x.Unit = unitNames[unit]
	return x, nil
}

// readBound reads a number, a share, or a time in seconds.
func readBound(text string) (value float64, unit experiments.Unit, ok bool) {
	text = strings.TrimSpace(text)
	if n, err := strconv.ParseFloat(text, 64); err == nil {
		return n, experiments.Count, true
	}
	if n, err := strconv.ParseFloat(strings.TrimSuffix(text, "%")+"e-2", 64); err == nil {
		return n, experiments.Share, true
	}
	if span, err := sim.ParseDuration(text); err == nil {
		return span.Seconds(), experiments.Span, true
	}
	years, err := strconv.ParseFloat(strings.TrimSuffix(text, "y"), 64) // more than a duration holds
	return years * 365 * 24 * 3600, experiments.Between, err == nil
}

// readComments reads the two comments at the top of the saved scenario. The first is the headline,
// which gives the order of the varied settings (Paths). The second is the command line, which gives the
// cost formula.
func (d *Searched) readComments(folder Folder) {
	name := BestFile
	if d.Best == nil {
		name = nearestFile
	}
	raw, _ := folder(name)
	d.Paths = slices.Sorted(maps.Keys(d.Candidates[0].Settings))
	lines := comments.FindStringSubmatch(printable(raw))
	if lines == nil {
		// Whether the best design needed the tolerance is unknown, so make the weaker claim.
		d.Formula, d.Narrow = "formula not recorded", d.Best != nil && d.Zone > 0
		return
	}
	d.Narrow = strings.Contains(lines[1], ", within the zone of indifference,")
	if cost := costFlag.FindStringSubmatch(lines[2]); cost != nil {
		d.Formula = strings.Join(cost[1:], "")
	}
	place := make(map[string]int)
	for i, label := range d.restore(&Candidate{}).Labels() {
		place[d.Paths[i]] = strings.Index(lines[1], " "+label+"=") // -1 for the variant, which is first
	}
	slices.SortStableFunc(d.Paths, func(a, b string) int { return place[a] - place[b] })
}

// readFrontier recovers from the figure's CSV file each design's share of failed requests, and its
// upper bound if no request failed.
func (d *Searched) readFrontier(folder Folder) {
	const columns, at, y = 10, 1, 6 // the number of columns; the indexes of the label and of the estimate
	raw, _ := folder("frontier.csv")
	rows, _ := csv.NewReader(bytes.NewReader(raw)).ReadAll()
	drawn := make(map[string]*Bounded)
	for _, row := range rows {
		if b := new(Bounded); len(row) == columns {
			if _, err := fmt.Sscan(strings.Join(row[y:y+3], " "), &b.Value, &b.Low, &b.High); err == nil {
				drawn[strings.TrimSuffix(row[at], " (best)")] = b
			}
		}
	}
	g := d.Demands[0].goal()
	for _, c := range d.Candidates {
		var values []string
		for _, path := range d.Paths {
			values = append(values, c.Settings[path])
		}
		b := drawn[strings.Join(values, ", ")]
		hasShare := len(c.Goals) > 0 && g.Expression.Unit().Percent()
		if b == nil || !hasShare {
			continue
		}
		e := c.Goals[0].Interval
		if isDrawnInNines(g) {
			c.Details[0].Failing, e = b, e.Complement()
		}
		if b.Value == 0 {
			// The figure's bound exceeds the confidence interval by the allowance for unobserved failures.
			c.Details[0].Unseen = max(0, b.High-stats.Number(e.High))
		}
	}
}

package results

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/run"
)

// gapsFile says what each run has not seen. A complete folder has it only if it has rows.
const gapsFile = "gaps.csv"

// The sorts of gaps.
const (
	gapUnknown  = "unknown"   // of a measure; the detail is the reason
	gapObstacle = "obstacle"  // of a measure, after its gapUnknown if it has one; the detail is the code
	gapWaiting  = "waiting"   // of a measure; the detail is the number of cases
	gapUnstruck = "unstruck"  // of a fault
	gapReadOnly = "read-only" // of a load
	gapDiffers  = "differs"   // of a system, in formatProducts; the detail is the rest of a sentence
	gapCaveat   = "caveat"    // of a system; the detail is the caveat in JSON
)

func (c *columns) gapHeader() []string { return append(c.identity(), "gap", "of", "detail") }

// gaps are the rows of a run.
func (c *columns) gaps(r run.Run) (rows [][]string) {
	for i, q := range r.Quantities {
		text := c.plan.Points[r.Point].Scenario.Measures[i].Text
		if q.Unknown || isUndecided(q) && q.Reason != "" {
			rows = append(rows, append(c.who(r), gapUnknown, text, document.Printable(q.Reason)))
			if q.Obstacle != "" || obstacleFromText(q) != "" { // an empty code keeps readers from guessing one
				rows = append(rows, append(c.who(r), gapObstacle, text, string(q.Obstacle)))
			}
		} else if q.Verdict == experiments.Holds && q.Obstacle != "" {
			rows = append(rows, append(c.who(r), gapObstacle, text, string(q.Obstacle)))
		}
		if q.Open > 0 {
			rows = append(rows, append(c.who(r), gapWaiting, text, strconv.FormatInt(q.Open, 10)))
		}
	}
	for _, fault := range r.Unstruck {
		rows = append(rows, append(c.who(r), gapUnstruck, fault, ""))
	}
	for _, load := range r.ReadOnly {
		rows = append(rows, append(c.who(r), gapReadOnly, load, ""))
	}
	for _, met := range run.Caveats(r) {
		detail, _ := json.Marshal(met) // it has nothing but texts
		rows = append(rows, append(c.who(r), gapCaveat, strings.Join(met.Parts, " "), string(detail)))
	}
	return rows
}

func isUndecided(q experiments.Quantity) bool {
	return q.Defined() && q.Unit == experiments.Judgement && q.Verdict == experiments.Undecided
}

// gap adds what a row says to its run.
func (c *columns) gap(r *run.Run, row []string) (err error) {
	cells := row[2+len(c.axes):]
	gap, of, detail := cells[0], cells[1], cells[2]
	i := slices.IndexFunc(c.plan.Points[r.Point].Scenario.Measures, func(m experiments.Expression) bool { return m.Text == of })
	switch {
	case gap == gapDiffers:
		r.Differences = append(r.Differences, document.Printable(of+" "+detail))
	case gap == gapCaveat:
		err = addCaveat(r, detail)
	case gap == gapReadOnly:
		r.ReadOnly = append(r.ReadOnly, document.Printable(of))
	case gap == gapUnstruck:
		r.Unstruck = append(r.Unstruck, of)
	case gap == gapUnknown && i >= 0:
		q := &r.Quantities[i]
		if !isUndecided(*q) {
			q.Missing, q.Unknown = true, true
		}
		q.Reason = detail
		q.Obstacle = obstacleFromText(*q)
	case gap == gapObstacle && i >= 0:
		r.Quantities[i].Obstacle = experiments.Obstacle(detail)
	case gap == gapWaiting && i >= 0:
		r.Quantities[i].Open, err = strconv.ParseInt(detail, 10, 64)
	default:
		err = fmt.Errorf("%q of %q is not a known kind of gap", gap, of)
	}
	return err
}

// addCaveat reads the detail of a gapCaveat.
func addCaveat(r *run.Run, detail string) error {
	var met caveat.Caveat
	if err := json.Unmarshal([]byte(detail), &met); err != nil || met.String() == "" {
		return fmt.Errorf("%.60q is not a caveat", detail)
	}
	if printable := document.Printable(met.String()); printable != met.String() {
		met = caveat.Stored(met.Code, printable)[0]
	}
	r.Caveats, r.Differences = append(r.Caveats, met), append(r.Differences, met.String())
	return nil
}

// assumeGaps marks what a run of a format without gaps may not have seen: a loss without a value.
func (c *columns) assumeGaps(r *run.Run) {
	for i, m := range c.plan.Points[r.Point].Scenario.Measures {
		if q := &r.Quantities[i]; q.Missing && contract.IsLoss(m) {
			q.Unknown, q.Reason = true, "an earlier version has stored no value"
		}
	}
}

// KnowsGaps tells whether the version that made the shards has noted what its runs left unseen.
func (s *Shards) KnowsGaps() bool { return s.First.Sweep.Format >= formatGaps }

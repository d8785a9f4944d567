package present

import (
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/find"
	"nines/experiments/internal/failure/spof"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/year"
	"nines/sim/words"
)

// This file summarizes results for the lab, the browser interface of nines.
//
// spof: A spof.Loss is one simulated failure. Its outcome Stops is a lasting outage, and Degrades means
// lasting errors. Singles selects machine and site failures by outcome. A Fragile failure leaves the system
// at risk of overload collapse.
//
// year: BadMinutes is the yearly downtime. Omitted is the allowance for failures too rare to appear in the
// trials. Losses counts incidents of data loss a year. A failure mode is a Meeting if its faults overlap,
// and Tried if it was simulated.
//
// find --most: Best is the highest value that meets the goals, and Next the lowest that misses them or
// cannot be run.

// Brief is the result for one variant as the lab's design editor shows it. It has the same English sentences
// as the terminal, split up so that the browser can lay them out.
type Brief struct {
	Gist     string   // the result in a few words
	Facts    []string // short qualifications that must be shown wherever Gist is
	Headline string
	Rows     []BriefRow
	Notes    []string
	Caveats  caveat.List // ranked; neither Headline nor Notes has them
}

// BriefRow is a loss, a failure mode or a bottleneck.
type BriefRow struct {
	Name, Says string

	// At most one of these says what the row is about.
	Loss   *spof.Loss
	Mode   *year.Mode
	System string // of a bottleneck
}

// SpofBrief summarizes a search for single points of failure, omitting failures without impact. whole is
// false while the search is still running.
func SpofBrief(r *spof.Result, whole bool) Brief {
	// Given demotes the caveats that can only confirm the verdict.
	b := Brief{Gist: "No single point of failure", Headline: spofParagraph(r), Caveats: spofCaveats(r).Given(spofVerdict(r)), Notes: spofNotes(r)}
	partly := r.Singles(spof.Degrades)
	allRecover := partly == nil && r.Singles(spof.Undecided) == nil
	switch {
	case r.Status == spof.Found:
		b.Gist = words.Agree(len(r.Points), "Single point of failure: ", "Single points of failure: ") + lossLabels(r.Singles(spof.Stops))
	case r.Regions(spof.Stops) != nil:
		b.Gist = "Lasting outage after losing " + lossNamesWithOr(r.Regions(spof.Stops), namesInSentence)
	case r.PodLosses() != nil && allRecover:
		l := r.PodLosses()[0]
		b.Gist = "Loses every pod of " + listUpTo(words.Quoted(l.AllPodsOf), namesInAside) + " along with " + targetName(l)
	case !whole && allRecover:
		b.Gist = fmt.Sprintf("No lasting outage in the first %d of %d failures", len(r.Losses), len(r.Losses)+len(r.Untried))
	case r.Status == spof.Unknown:
		b.Gist = "Undecided"
	case partly != nil:
		b.Gist = "Lasting errors after losing " + lossName(partly[0])
	case len(r.Fragile()) > 0:
		b.Gist = "Risks overload collapse after losing " + lossName(r.Fragile()[0])
	}
	if slices.ContainsFunc(r.Losses, func(l *spof.Loss) bool { return l.Single() && l.LostWrites > 0 }) {
		b.Facts = []string{"can lose acknowledged writes"}
	}
	if !whole && r.Status == spof.Found {
		b.Facts = append(b.Facts, fmt.Sprintf("failures simulated: %d of %d", len(r.Losses), len(r.Losses)+len(r.Untried)))
	}
	unremarkable := func(l *spof.Loss) bool {
		return l.Outcome == spof.Harmless && l.LostWrites == 0 && !l.Fragile() && !l.MayFlap
	}
	for _, l := range spof.Shown(slices.DeleteFunc(slices.Clone(r.Losses), unremarkable)) {
		b.Rows = append(b.Rows, BriefRow{Name: lossLabel(l), Says: outcomeText(l), Loss: l})
	}
	if len(b.Rows) < len(r.Losses) {
		b.Notes = slices.Insert(b.Notes, 0, fmt.Sprintf("This list shows %d of %d failures. Run the command for a report with all of them.", len(b.Rows), len(r.Losses)))
	}
	return b
}

// YearBrief summarizes a yearly estimate. An interrupted estimate gets fewer notes, because most notes
// need the final numbers.
func YearBrief(y OneYear) Brief {
	// judged has the numbers that the goal applies to, which may count incomplete asynchronous work.
	judged, unit := judgedYears([]OneYear{y})
	r, verdict := judged[0].Result, goalWord(y.Goal, y.Met, y.Missed)
	pending := y.Interrupted && !y.Missed
	alone := []OneYear{y}
	withVerdict := !pending
	sentences := yearFindings(alone, withVerdict)
	if !pending {
		sentences = append(sentences, uncertaintySentences(alone)...)
	}
	b := Brief{Gist: availabilityOrBounds(r, "Between"), Headline: strings.Join(append(sentences, topCauseSentences(alone)...), " ")}
	bad, unseen := downtimeAndAllowance(r)
	// A very uncertain estimate is not put in nines: only its lower bound could be shown, which may rank
	// the design below a worse one whose estimate is precise.
	if !isFarBelowUpperBound(r) {
		b.Gist, b.Facts = ninesOf(r), []string{b.Gist}
	} else if y.Interrupted {
		b.Gist, b.Facts = earlyGist(r), []string{triedModes(r)}
	}
	if r.BadMinutes.Value > 0 {
		b.Facts = append(b.Facts, bad+" "+unit+" a year")
	}
	if pending {
		verdict = "not evaluated yet"
	}
	if y.Goal > 0 {
		b.Facts = append(b.Facts, "goal "+verdict)
	}
	if y.NoAllClear != "" {
		b.Facts = append(b.Facts, "calls may be missing")
	}
	if y.Losses > 0 {
		b.Facts = append(b.Facts, "can lose acknowledged writes")
	}
	for _, row := range yearRows(r) {
		says := row.downtime(r) + " " + unit + " a year"
		if row.PerYear > 0 {
			says += "; " + rough(row.PerYear) + " times a year"
		}
		b.Rows = append(b.Rows, BriefRow{Name: row.Name, Says: says, Mode: &row.Mode})
	}
	b.Notes = []string{fmt.Sprintf("Failures too rare to appear in the simulations could add up to %s %s a year.", unseen, unit)}
	if !y.Interrupted {
		b.Notes = slices.Concat(b.Notes, inputRangeNotes(judged[0]), yearNotes(judged[0], judged, unit))
	}
	b.Caveats = yearCaveats([]OneYear{y})
	return b
}

// earlyGist summarizes an estimate whose bounds may still span 0% to 100%. It gives a best case, because
// failure modes that are not yet simulated can only add downtime.
func earlyGist(r *year.Result) string {
	if r.BadMinutes.Value <= 0 {
		return "No downtime found yet"
	}
	return fmt.Sprintf("About %s nines at best", formatNines(r, r.BadMinutes.Value))
}

// triedModes reports how many failure modes have been simulated. It ignores overlapping faults, most of
// which never need a simulation.
func triedModes(r *year.Result) string {
	var tried, all int
	for _, m := range r.Modes {
		if m.PerYear > 0 && !m.Meeting {
			all++
			if m.Tried {
				tried++
			}
		}
	}
	return fmt.Sprintf("failure modes simulated: %d of %d", tried, all)
}

// ninesOf states availability as a number of nines, rounded down. If no request failed, it states the
// lower bound.
func ninesOf(r *year.Result) string {
	if r.BadMinutes.Value <= 0 {
		return fmt.Sprintf("At least %s nines", formatNines(r, r.BadMinutes.High+r.Omitted.BadMinutes))
	}
	return fmt.Sprintf("%s nines", formatNines(r, r.BadMinutes.Value))
}

// MostBrief summarizes a capacity search. While the search is running (whole is false), it gives only the
// current bounds and the bottleneck.
func MostBrief(known *find.Limit, whole bool) Brief {
	c := new(Capacity)
	c.Take([]*find.Limit{known})
	c.Variant = ""
	b := Brief{Gist: "Undecided", Headline: c.bottleneck()}
	switch missed := c.Next != nil && c.Next.Status == find.Missed; {
	case c.Status == find.Met:
		b.Gist = "Up to " + c.valueLabel(c.Best)
	case c.Status == find.Missed:
		b.Gist = "Not even " + c.valueLabel(c.Next)
	case c.Best != nil && missed:
		b.Gist = "Between " + c.valueLabel(c.Best) + " and " + c.valueLabel(c.Next)
	case c.Best != nil:
		b.Gist = "At least " + c.valueLabel(c.Best)
	case missed:
		b.Gist = "Less than " + c.valueLabel(c.Next)
	}
	if at := c.Bottleneck; at != nil && at.Utilisation >= bottleneckUtilisation {
		b.Rows = []BriefRow{{System: at.System, Name: resourceName(*at), Says: fmt.Sprintf("busy %.0f%% of the time at %s", 100*at.Utilisation, c.valueLabel(c.Best))}}
	}
	c.Qualify(new(experiments.File))                   // sets RankedCaveats
	b.Caveats = c.RankedCaveats.Only(caveat.Unreached) // systems that no workload reaches
	if whole {
		const withUnmeasuredNote = false // it goes into the headline instead
		b.Headline, b.Notes, b.Caveats = c.Headline(), c.notes(withUnmeasuredNote), c.RankedCaveats
	}
	if c.hasUnmeasuredBottleneck() {
		b.Headline += " " + unmeasuredResourceNote
	}
	return b
}

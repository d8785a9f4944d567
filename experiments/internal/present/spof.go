package present

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/spof"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
	"nines/experiments/stats"
	"nines/sim"
	"nines/sim/words"

	"github.com/jedib0t/go-pretty/v6/table"
)

// This file words the result of nines spof, the search for single points of failure. A spof.Loss is one
// simulated failure. Its outcome Stops is a lasting outage, and Degrades means lasting errors. Singles
// selects machine and site failures by outcome. Regions does the same for region failures, which only
// StrictStatus counts.
//
// A Fragile failure leaves the system at risk of overload collapse. PodLosses take down all pods of a
// deployment. Gathered is set if earlier outages had concentrated pods on the node or site that fails. Cost
// is the share of requests that the worst-affected workload (load) loses within Horizon. Withheld means
// undecided only because the scenario may lack calls.

// The files of the folder of spof, besides its figure and scenarios.
const (
	SpofFile = "spof.json"
	PageFile = "report.html"
)

// Weaknesses is the result of nines spof for all variants. It is also the document that --json prints.
type Weaknesses struct {
	Stamp
	Scenario     string         `json:"scenario"`
	Hash         string         `json:"hash"`
	Seed         report.Seed    `json:"seed"`
	*spof.Result                // of the first variant with the worst status
	Variants     []*spof.Result `json:"variants,omitempty"` // if there are several
	Strict       bool           `json:"strict,omitempty"`   // a fatal region counts for the exit code
	Interrupted  bool           `json:"interrupted,omitempty"`
	Results      string         `json:"results,omitempty"`

	RankedCaveats caveat.List `json:"rankedCaveats,omitempty"` // of all variants
}

// statuses lists the statuses from best to worst.
var statuses = []spof.Status{spof.None, spof.Unknown, spof.Found}

// Take sets the results of the variants. The worst one gives the verdict.
func (w *Weaknesses) Take(all []*spof.Result) {
	compare := func(a, b spof.Status) int { return slices.Index(statuses, a) - slices.Index(statuses, b) }
	w.Result, w.Variants = slices.MaxFunc(all, func(a, b *spof.Result) int {
		bySingles, withRegions := compare(a.Status, b.Status), compare(a.StrictStatus(), b.StrictStatus())
		if w.Strict {
			return cmp.Or(withRegions, bySingles)
		}
		return cmp.Or(bySingles, withRegions)
	}), nil
	if len(all) > 1 {
		w.Variants = all
	}
}

// Verdict returns the status that decides the exit code.
func (w *Weaknesses) Verdict() spof.Status {
	if w.Strict {
		return w.StrictStatus()
	}
	return w.Status
}

// All returns the result of each variant.
func (w *Weaknesses) All() []*spof.Result {
	if len(w.Variants) > 0 {
		return w.Variants
	}
	return []*spof.Result{w.Result}
}

// ReadSpof reads a results folder of spof. It rejects a file whose status contradicts its outcomes,
// because the code that words the result relies on their agreement.
func ReadSpof(folder Folder) (*Weaknesses, error) {
	w, err := parse[Weaknesses](folder, SpofFile, "seed", "status", "singlePoints", "losses")
	if err != nil {
		return nil, err
	}
	for _, r := range append(w.All(), w.Result) {
		switch {
		case r == nil || slices.ContainsFunc(r.Losses, func(l *spof.Loss) bool { return l == nil || !slices.Contains(spof.Outcomes, l.Outcome) }):
			return nil, damaged(SpofFile, "an entry of `losses` has no valid outcome")
		case !statusMatchesOutcomes(r):
			return nil, damaged(SpofFile, "its status contradicts the outcomes in `losses`")
		}
	}
	if w.RankedCaveats == nil {
		w.Qualify(new(experiments.File))
	}
	return w, nil
}

// statusMatchesOutcomes reports whether a stored status is valid and follows from the stored outcomes.
func statusMatchesOutcomes(r *spof.Result) bool {
	hasOutage := r.Singles(spof.Stops) != nil
	switch r.Status {
	case spof.Found:
		return hasOutage
	case spof.Unknown:
		return !hasOutage
	case spof.None:
		return !hasOutage && r.Singles(spof.Undecided) == nil
	}
	return false
}

// Qualify ranks the caveats of the file and of all variants.
func (w *Weaknesses) Qualify(file *experiments.File) {
	var names []string
	var lists []caveat.List
	for _, r := range w.All() {
		names, lists = append(names, r.Variant), append(lists, spofCaveats(r))
	}
	all := caveat.Across(names, lists).Given(unanimous(w.All(), spofVerdict))
	// spof does not use the scenario's measurement window or faults, so drop the caveats about them.
	w.RankedCaveats = ranked(WithoutWindow(file).Without(caveat.CrashesHost), all)
}

// spofVerdict converts a status for ranking caveats: those that could overturn the verdict come first.
func spofVerdict(r *spof.Result) caveat.Verdict {
	return map[spof.Status]caveat.Verdict{spof.None: caveat.Passed, spof.Found: caveat.Failed}[r.StrictStatus()]
}

// spofCaveats returns the ranked caveats of one variant. Old results folders have them only as sentences.
func spofCaveats(r *spof.Result) caveat.List {
	all := r.Caveats
	if all == nil {
		all = storedCaveats(r.Remarks, r.Differences)
	}
	return ranked(all, caveat.Of(caveat.RulesNotJudged, r.Skipped, "spof"))
}

// Headline is the answer in a sentence or two.
func (w *Weaknesses) Headline() string {
	text := spofParagraph(w.Result)
	if w.Variant != "" {
		text = "Variant " + strconv.Quote(w.Variant) + ". " + text
	}
	if w.Interrupted {
		return interruptedNote + " " + text
	}
	return text
}

// spofParagraph returns the opening paragraph for one variant.
func spofParagraph(r *spof.Result) string { return strings.Join(spofSentences(r), " ") }

// spofSentences returns the verdict on a variant, and then what qualifies it.
func spofSentences(r *spof.Result) []string {
	all := slices.Concat(findings(r), []string{collapseWarning(r), flappingWarning(r)}, regionFailureWarnings(r))
	if r.SurvivesAll() {
		all = append(all, unevaluatedSitesNote(r))
		if i := slices.IndexFunc(r.Losses, func(l *spof.Loss) bool { return l.Single() && l.LostWrites > 0 }); i >= 0 {
			all = append(all, "Acknowledged writes are lost if "+lossName(r.Losses[i])+" fails.")
		}
	}
	if r.Status != spof.Found {
		all = append(all, longOutageWarning(r), lesserHarm(r))
	}
	return slices.DeleteFunc(all, func(sentence string) bool { return sentence == "" })
}

// findings returns the sentences that state the verdict and name any lasting outages. The first is the
// headline and is never empty; the others may be.
func findings(r *spof.Result) []string {
	switch points, fatal := r.Singles(spof.Stops), fatalRegions(r); {
	case r.Status == spof.Found:
		first := points[0]
		all := []string{
			words.Capital(words.Count(len(points), "single point")) + " of failure: " + lossNames(points, namesInVerdict) + ".",
			fmt.Sprintf("If %s fails, requests from %s fail until it is repaired.", lossName(first), affectedWorkloads(first)),
		}
		if first.Behind != "" {
			all = append(all, "The requests get a response, but their asynchronous work does not complete in "+strconv.Quote(first.Behind)+".")
		}
		return slices.Concat(all, []string{defaultBalancerNote(r), fatal}, concentratedPodFindings(r))
	case r.Status == spof.Unknown:
		pods := concentratedPodFindings(r)
		if r.Withheld {
			pods = podFindings(r.PodLosses())
		}
		return append([]string{"Undecided whether there is a single point of failure: " + r.Why + ".", fatal}, pods...)
	case fatal != "": // first, because a reader might stop at "No single point of failure"
		return append([]string{fatal, "No single machine or site causes such an outage."}, podFindings(r.PodLosses())...)
	case r.PodLosses() != nil:
		return append(podFindings(r.PodLosses()), "No machine or site failure caused a lasting outage.")
	}
	return []string{"No single point of failure: no machine or site failure caused a lasting outage."}
}

// lesserHarm describes the worst machine or site failure short of a lasting outage: one with lasting
// errors, or else the slowest recovery. It may return "".
func lesserHarm(r *spof.Result) string {
	if partly := r.Singles(spof.Degrades); partly != nil {
		conjunction := "But"
		if longOutageWarning(r) != "" { // the previous sentence already begins with "But"
			conjunction = "And"
		}
		text := fmt.Sprintf("%s if %s fails, %s.", conjunction, lossName(partly[0]), lastingErrors(partly[0]))
		if len(partly) > 1 {
			text += " Some requests also keep failing if " + lossNamesWithOr(partly[1:], namesInAside) + " fails."
		}
		return text
	}
	isAllClear := r.Status == spof.None && r.Regions(spof.Stops) == nil && r.PodLosses() == nil
	if brief := r.Singles(spof.Recovers); brief != nil && isAllClear {
		slowest := slices.MaxFunc(brief, func(a, b *spof.Loss) int { return cmp.Compare(a.Recovered, b.Recovered) })
		return fmt.Sprintf("The slowest recovery took %s, after %s failed.", roundedDuration(slowest.Recovered), lossName(slowest))
	}
	return ""
}

// longOutageWarning warns of machine and site failures that cause a long but temporary outage. It skips those that
// findings already reports as losing all pods, and returns "" if none remain.
func longOutageWarning(r *spof.Result) string {
	var losses []*spof.Loss
	var loads []string
	for _, l := range r.Losses {
		isTold := l.AllPodsOf != nil && l.Outcome == spof.Recovers && (l.Gathered != nil || r.SurvivesAll())
		down := l.Outages() // the workloads that have such an outage
		needsWarning := l.Single() && down != nil && !isTold
		if needsWarning {
			losses = append(losses, l)
			for _, h := range down {
				loads = words.Once(loads, h.Load)
			}
		}
	}
	if losses == nil {
		return ""
	}
	whose := ofWorkload(loads[0])
	if len(loads) > 1 {
		whose = " of a workload"
	}
	return "But nearly all requests" + whose + " fail for a minute or more if " + lossNamesWithOr(losses, namesInSentence) + " fails."
}

// worstWorkload returns the name of the worst-affected workload, or "" if all are affected equally.
func worstWorkload(l *spof.Loss) string {
	worst := l.WorstLoad()
	if slices.ContainsFunc(l.Loads, func(h spof.LoadHarm) bool { return h.Cost().Value < worst.Cost().Value }) {
		return worst.Load
	}
	return ""
}

// listUpTo lists up to most names and counts the rest: "a, b and 3 more".
func listUpTo(names []string, most int) string {
	if len(names) <= most {
		return words.List(names, "and")
	}
	return words.Some(names, most)
}

// percent formats a share as a percentage without the sign. It prints 0 or 100 only if that is exact.
func percent(share stats.Number) string {
	switch p := 100 * float64(share); {
	case p == 0 || p == 100:
		return fmt.Sprint(p)
	case p < 1:
		return fmt.Sprintf("%.2f", max(p, 0.01))
	default:
		return fmt.Sprintf("%.1f", min(p, 99.9))
	}
}

// roundedDuration formats a duration to whole seconds, or to tenths below 10s. It never prints zero.
func roundedDuration(seconds stats.Number) string {
	d := time.Duration(float64(seconds) * 1e9)
	if d >= 10*time.Second {
		return sim.FormatDuration(d.Round(time.Second))
	}
	return sim.FormatDuration(max(100*time.Millisecond, d.Round(100*time.Millisecond)))
}

// outcomeText returns the "outcome" cell of a failure: its steady state, followed by any side effects.
func outcomeText(l *spof.Loss) (text string) {
	switch l.Outcome {
	case spof.Stops:
		text = "lasting outage for " + affectedWorkloads(l)
	case spof.Degrades:
		text = lastingErrors(l)
	case spof.Recovers:
		text = "recovers within " + roundedDuration(l.Recovered)
	case spof.Undecided:
		text = "undecided after " + roundedDuration(l.Watched)
	case spof.Unjudged: // all clients are at the failed site or region
		text = "not evaluated"
	default:
		text = "no additional failed requests"
	}
	if l.Showing < l.Runs && l.Outcome != spof.Recovers { // only some runs had this outcome
		text += fmt.Sprintf(", in %d of %d runs", l.Showing, l.Runs)
	}
	text += collapseClause(l)
	if l.Behind != "" && l.Outcome != spof.Undecided {
		text += "; asynchronous work incomplete in " + strconv.Quote(l.Behind)
	}
	if l.Degraded > 0 && l.Outcome != spof.Stops {
		text += "; " + percent(l.Degraded) + "%" + ofWorkload(l.DegradedLoad) + " degraded"
	}
	if l.LostWrites > 0 {
		text += "; loses " + words.Count(int(l.LostWrites), "acknowledged write")
	}
	if l.Equals != nil && l.Outcome == spof.Stops { // equivalent machines, which were not simulated
		text += "; likewise for " + listUpTo(l.Equals, namesInAside)
	}
	if l.Along != nil { // workloads whose clients are at the failed site
		text += "; excludes " + words.Some(words.Quoted(l.Along), namesInAside) + " (located there)"
	}
	return text
}

// harm returns the "requests lost" cell of a failure, with a confidence interval if several runs give one.
func harm(l *spof.Loss) string {
	h := l.Cost()
	if l.Outcome == spof.Unjudged {
		return "-"
	}
	if l.Runs < 2 || h.Low == h.High {
		return percent(h.Value) + "%"
	}
	return fmt.Sprintf("%s%% [%s, %s]", percent(h.Value), percent(h.Low), percent(h.High))
}

// summary returns a variant's cell in the table that compares variants.
func summary(r *spof.Result) string {
	switch partly, fatal := r.Singles(spof.Degrades), r.Regions(spof.Stops); {
	case r.Status == spof.Found:
		return lossLabels(r.Singles(spof.Stops))
	case fatal != nil:
		return string(r.Status) + ", but a lasting outage if " + lossNamesWithOr(fatal, namesInSentence) + " fails"
	case r.Status == spof.Unknown:
		return "undecided: " + r.Why
	case partly != nil:
		return "none, but if " + lossName(partly[0]) + " fails, " + lastingErrors(partly[0])
	case r.PodLosses() != nil:
		l := r.PodLosses()[0]
		return "none, but every pod of " + listUpTo(words.Quoted(l.AllPodsOf), namesInAside) + " is lost if " + targetName(l) + " fails"
	case len(r.Fragile()) > 0:
		return "none, but a risk of overload collapse if " + lossNamesWithOr(r.Fragile(), namesInSentence) + " fails"
	case len(r.Flapping()) > 0:
		return "none, but a health check or circuit breaker may flap if " + lossNamesWithOr(r.Flapping(), namesInSentence) + " fails"
	}
	return "none"
}

// Tell prints what the spof command prints.
func (w *Weaknesses) Tell(p *Page) {
	p.Heading(p.Wrap(withLeadingCaveats(w.Headline(), w.RankedCaveats), p.Style.Width))
	var variants, rows []table.Row
	for _, r := range w.Variants {
		variants = append(variants, table.Row{r.Variant, summary(r)})
	}
	if variants != nil {
		p.Line("")
		p.Table(table.Row{"variant", "single points of failure (details: --variant NAME)"}, variants)
	}
	shown := spof.Shown(w.Losses)
	for _, l := range shown {
		rows = append(rows, table.Row{lossLabel(l), harm(l) + ofWorkload(worstWorkload(l)), outcomeText(l)})
	}
	if rows != nil {
		p.Line("")
		p.Table(table.Row{"what fails", "requests lost, first " + roundedDuration(w.Horizon), "outcome"}, rows)
	}
	if more := len(w.Losses) - len(shown); more > 0 {
		p.Line("and %d more in %s", more, PageFile)
	}
	p.Line("")
	notes := slices.Concat(spofNotes(w.Result), reviewCommandHint(w.Result), caveatsBelowTable(w.RankedCaveats), w.definitions(shown))
	p.Verbatim(p.Wrap(strings.Join(append(notes, "Brackets are 95% confidence intervals. More: nines explain spof"), " "), p.Style.Width))
	if shown != nil {
		p.Line("\nrerun   %s", shown[0].Command)
	}
}

// spofNotes returns the notes below the table: likely causes, useful flags, and a warning if the baseline
// itself has errors.
func spofNotes(r *spof.Result) (notes []string) {
	if r.Status == spof.Found && r.Why != "" {
		notes = append(notes, "There may be more: "+r.Why+".")
	}
	if r.Status != spof.Found && r.Regions(spof.Stops) != nil {
		notes = append(notes, "With --strict, a lasting outage after a region failure gives exit code 1.")
	}
	if r.Singles(spof.Undecided) != nil || r.Regions(spof.Undecided) != nil {
		notes = append(notes, "Use --watch to set how long each failure is observed.")
	}
	notes = slices.Concat(notes, causeNotes(r), collapseNotes(r))
	worst := spof.LoadYield{Yield: r.Baseline}
	if len(r.Baselines) > 0 {
		worst = slices.MinFunc(r.Baselines, func(a, b spof.LoadYield) int { return cmp.Compare(a.Yield, b.Yield) })
	}
	const healthyYield = 0.999 // a baseline with three nines needs no comment
	if worst.Yield < healthyYield && r.Horizon > 0 {
		notes = append(notes, "Even with no failure, only "+percent(worst.Yield)+"% of the requests"+ofWorkload(worst.Load)+" succeed.")
	}
	return notes
}

// definitions explains the terms that the shown rows and the caveats use.
func (w *Weaknesses) definitions(shown []*spof.Loss) (notes []string) {
	isController := func(part string) bool { return strings.HasSuffix(part, ".controller") }
	for _, c := range w.RankedCaveats {
		if c.Code == caveat.NeverFails && slices.ContainsFunc(c.Parts, isController) {
			notes = words.Once(notes, `A ".controller" is the deployment controller that manages a service's pods.`)
		}
	}
	if slices.ContainsFunc(shown, func(l *spof.Loss) bool { return l.Degraded > 0 && l.Outcome != spof.Stops }) {
		notes = append(notes, `"Degraded" requests succeed, but through a fallback or without an optional call.`)
	}
	return notes
}

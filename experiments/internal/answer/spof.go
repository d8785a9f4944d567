package answer

import (
	"cmp"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/failure/spof"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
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

// Verdict is Missed if there is a single point of failure.
func (w *Weaknesses) Verdict() Status {
	status := w.Status
	if w.Strict {
		status = w.StrictStatus()
	}
	return StatusOf(status == spof.None, status == spof.Found)
}

// Only implements OfVariants.
func (w *Weaknesses) Only(variant string) Answer {
	i := slices.IndexFunc(w.All(), func(r *spof.Result) bool { return r.Variant == variant })
	if i < 0 {
		return nil
	}
	return w.Alone(w.All()[i])
}

// Alone returns the answer for one of the variants, as if it were the only one.
func (w *Weaknesses) Alone(r *spof.Result) *Weaknesses {
	if w.Variants == nil {
		return w
	}
	alone := *w
	alone.Result, alone.Variants = r, nil
	alone.Qualify(&experiments.File{Caveats: w.RankedCaveats.OfScenario()})
	return &alone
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
	w.RankedCaveats = ranked(withoutWindow(file).Without(caveat.CrashesHost), all)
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

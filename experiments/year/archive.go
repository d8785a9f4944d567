package year

import (
	"cmp"
	"slices"
	"time"

	"nines/experiments/internal/failure/estimate"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/plan"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/failure/trial"
)

// archive has the trials of the points of a sweep that begin them in the same state. Rates do not
// enter a trial. So each point draws its incidents as if it were alone, and before it simulates one,
// it takes another point's trial of the same law if there is one. That choice never depends on an
// outcome, and no point has a trial twice. So each has a random sample, and its bounds hold as they are.
type archive struct {
	shared   bool                      // otherwise it only numbers the samples
	numbered map[string]int            // samples, by the ID of their mode
	samples  map[lawOf][]worldOf       // their worlds, in the order in which they were drawn
	anyLaw   map[lawOf][]worldOf       // the longest of these lists for each mode and group
	stresses map[uint64][]trial.Stress // by the world of their model
	latest   map[worldOf]trial.Trial
	soaks    map[string][]estimate.Soak // by the ID of a mode
	erratic  map[string]bool            // by the ID of a mode, because that holds whatever its law
}

// lawOf tells samples apart that are no equally good draws.
type lawOf struct {
	mode, law string
	group     int
}

// worldOf names a trial, whatever its effort.
type worldOf struct {
	replication uint64
	lasts       time.Duration // its first fault
	stressed    bool
	stress      trial.Stress
}

func newArchive(shared bool) *archive {
	return &archive{
		shared: shared, numbered: make(map[string]int), erratic: make(map[string]bool), soaks: make(map[string][]estimate.Soak),
		samples: make(map[lawOf][]worldOf), anyLaw: make(map[lawOf][]worldOf),
		stresses: make(map[uint64][]trial.Stress), latest: make(map[worldOf]trial.Trial),
	}
}

func (j *job) law() lawOf { return lawOf{j.Row.ID(), j.Law(), j.Group} }

func world(s *trial.Spec) worldOf {
	w := worldOf{replication: s.Replication, stressed: s.Stress != nil, stress: *cmp.Or(s.Stress, new(trial.Stress))}
	if len(s.Incidents) > 0 {
		w.lasts = s.Incidents[0].Blows[0].For
	}
	return w
}

// substitute gives a new sample the next trial of its law that the point has not taken. If there is
// none, that of another law may do with the sample's length. A world has the same place in the
// lists of all laws, so none has it twice.
func (a *archive) substitute(j *job, taken map[lawOf]int) bool {
	if !a.shared {
		return false
	}
	law := j.law()
	next := taken[law]
	if taken[law]++; next < len(a.samples[law]) {
		j.Trial = a.latest[a.samples[law][next]]
		return true
	}
	if others := a.anyLaw[lawOf{mode: law.mode, group: law.group}]; j.Row.Class != nil && next < len(others) {
		if t, ok := a.latest[others[next]].Lengthened(j.Draft); ok {
			j.Trial, j.lengthened = t, true
		} else { // a new world in its place would make such outcomes rarer than they are
			j.Replication = t.Replication
		}
	}
	return j.lengthened
}

// recall completes a trial that has been made with at least its effort.
func (a *archive) recall(t *trial.Trial) bool {
	known, ok := a.latest[world(&t.Spec)]
	if ok = ok && known.Load >= t.Load && known.Patience >= t.Patience; ok {
		*t = known
	}
	return ok
}

func (a *archive) store(j *job) {
	if j.Action == plan.Sample && !j.lengthened {
		a.numbered[j.Row.ID()] = j.number + 1
	}
	if j.Action == plan.Soak {
		a.soaks[j.Row.ID()] = append(a.soaks[j.Row.ID()], estimate.Soak{Trial: j.Trial, Group: j.Group})
		return
	}
	if !a.shared || j.Action == plan.Repeat && j.TooLarge() {
		return
	}
	a.latest[world(&j.Spec)] = j.Trial
	if j.Row.Erratic {
		a.erratic[j.Row.ID()] = true
	}
	switch law := j.law(); j.Action {
	case plan.Stress:
		a.stresses[j.Replication] = append(a.stresses[j.Replication], j.Step.Stress)
	case plan.Sample:
		a.samples[law] = append(a.samples[law], world(&j.Spec))
		if all := (lawOf{mode: law.mode, group: law.group}); len(a.samples[law]) > len(a.anyLaw[all]) {
			a.anyLaw[all] = a.samples[law]
		}
	}
}

// soaksFor returns those that speak for a row. Harm may depend on how long a fault has lasted, so a soak of
// another repair time does only if it has found none.
func (a *archive) soaksFor(r *estimate.Row) []estimate.Soak {
	return slices.DeleteFunc(slices.Clone(a.soaks[r.ID()]), func(s estimate.Soak) bool {
		sameLaw := r.Any(func(own *estimate.Sample) bool { return own.Law() == s.Law() })
		harmless := !slices.ContainsFunc(s.Harms(), func(h ledger.Harm) bool { return h.Seconds > 0 })
		return !sameLaw && !harmless
	})
}

// takeArchived adds all that the archive has for the study. A group stops at its first incident
// that nobody has simulated, because leaving that out would bias it.
func (s *Study) takeArchived() {
	take := func(step plan.Step) {
		if jobs := s.jobsOf([]plan.Step{step}); jobs[0].archived {
			s.keep(&jobs[0])
		}
	}
	for _, r := range s.evidence.Rows {
		r.Erratic = r.Erratic || s.trials.erratic[r.ID()]
		groups, _ := r.Groups()
		for g := range groups {
			for s.hasArchived(r, g) {
				take(plan.Step{Action: plan.Sample, Row: r, Group: g})
			}
		}
		r.Soaks = s.trials.soaksFor(r)
		for i := range r.Samples {
			take(plan.Step{Action: plan.Repeat, Row: r, Model: i, Effort: r.Samples[i].Effort})
			for _, stress := range s.trials.stresses[r.Samples[i].Replication] {
				same := func(t trial.Trial) bool { return t.Replication == r.Samples[i].Replication && *t.Stress == stress }
				if !slices.ContainsFunc(r.Stresses, same) {
					take(plan.Step{Action: plan.Stress, Row: r, Model: i, Stress: stress, Effort: steady.Effort{Load: steady.Thin}})
				}
			}
		}
	}
}

func (s *Study) hasArchived(r *estimate.Row, group int) bool {
	law := lawOf{mode: r.ID(), group: group}
	if len(r.Waiting()) > 0 {
		law.law = r.Waiting()[0].Law()
	}
	return s.taken[law] < len(s.trials.samples[law])
}

package hunt

import (
	"cmp"
	"fmt"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/vocabulary/product"
	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/words"
	"nines/workloads/history"
	"nines/workloads/measure"
)

// Coverage says what a hunt has tried.
type Coverage struct {
	Worlds int64 `json:"worlds"`
	// Tactical counts the worlds that were run a second time, with faults that follow the protocol.
	Tactical int64    `json:"worldsWithTactics,omitempty"`
	Rules    []Rule   `json:"rules"`
	Struck   []Struck `json:"faults"`
	// States are those in which a fault has found a system: "leader" (it hit one), "disk" (it hit
	// one at work), "request" (one was under way), "overlap" (another fault was in force), and the
	// names of events that were going on, such as "suspicion".
	States []string `json:"states"`
	// LastNew is the last world, from 1, in which a kind of fault met a state for the first time.
	LastNew int64 `json:"lastNew"`
	// Interrupted tells that the search or the shrinking was stopped early.
	Interrupted bool `json:"interrupted,omitempty"`
	// Skipped are the expectations that were no rules, because they are meant for the scenario's own faults.
	Skipped []string `json:"skipped,omitempty"`
	// Differences are those from real products that a world has met. If a rule was broken, only the smallest scenario counts.
	Differences []string    `json:"differences,omitempty"`
	Caveats     caveat.List `json:"-"` // the same as values
	// NotJudged says why a variant was left out: its model does not stand for it.
	NotJudged string `json:"notJudged,omitempty"`

	doubts map[string]string // by rule: why the first world that gave a reason had no verdict
}

// Rule says how often a rule was put to the test.
type Rule struct {
	Text   string `json:"text"`
	Worlds int64  `json:"worlds"` // to which it applied
	Judged int64  `json:"judged"` // of these: had a verdict

	Expected bool `json:"expected,omitempty"` // the scenario has written it
}

// Tested tells whether the rule was judged in at least half of its worlds.
func (r Rule) Tested() bool {
	return judge.Evidence{Kept: r.Judged, Unknown: r.Worlds - r.Judged}.Searched() == judge.Met
}

// Undecided says why a hunt that found nothing is no evidence; empty if it is.
func (c *Coverage) Undecided() string {
	if c.Interrupted {
		return "the hunt was interrupted after " + words.Count(words.Grouped(c.Worlds), "fault schedule")
	}
	if c.NotJudged != "" {
		return c.NotJudged
	}
	for _, r := range c.Rules {
		if r.Expected && !r.Tested() {
			return fmt.Sprintf("%s could be checked in %s of %s, but a verdict needs at least half", r.Text, words.Grouped(r.Judged), words.Count(words.Grouped(cmp.Or(r.Worlds, c.Worlds)), "fault schedule")) + c.doubts[r.Text]
		}
	}
	switch {
	case len(c.Struck) == 0:
		return "no fault occurred"
	case !slices.ContainsFunc(c.Rules, Rule.Tested):
		return "no invariant could be checked in at least half of the fault schedules"
	}
	return ""
}

// Struck says what a kind of fault has met and done.
type Struck struct {
	Kind     string           `json:"kind"` // crash, partition, …
	Times    int64            `json:"times"`
	Met      map[string]int64 `json:"met"`      // times, by state
	Probed   int64            `json:"probed"`   // worlds that were run again without this kind
	Mattered int64            `json:"mattered"` // of these: operations, messages or events were different
}

// of returns the counts of a kind of fault.
func (c *Coverage) of(kind string) *Struck {
	i := slices.IndexFunc(c.Struck, func(s Struck) bool { return s.Kind == kind })
	if i < 0 {
		i, c.Struck = len(c.Struck), append(c.Struck, Struck{Kind: kind, Met: make(map[string]int64)})
	}
	return &c.Struck[i]
}

// rule returns the counts of a rule.
func (c *Coverage) rule(text string) *Rule {
	i := slices.IndexFunc(c.Rules, func(r Rule) bool { return r.Text == text })
	if i < 0 {
		i, c.Rules = len(c.Rules), append(c.Rules, Rule{Text: text})
	}
	return &c.Rules[i]
}

// add counts one more world.
func (c *Coverage) add(w *world) {
	c.Worlds++
	first := cmp.Or(w.first, w)
	c.addVerdicts(first)
	c.addFaults(first)
	if w != first {
		c.Tactical++
		c.addFaults(w)
	}
}

func (c *Coverage) addVerdicts(w *world) {
	for i, judged := range w.judged {
		r := c.rule(cmp.Or(w.quarry.patient, w.quarry.wild).Expectations[i].Text)
		if r.Worlds++; judged {
			r.Judged++
		} else if c.doubts[r.Text] == "" && w.reasons[i] != "" {
			if c.doubts == nil {
				c.doubts = make(map[string]string)
			}
			c.doubts[r.Text] = ". In one of them, " + w.reasons[i]
		}
	}
}

func (c *Coverage) addFaults(w *world) {
	if met := c.Caveats.With(product.Met(w.seen)...); len(met) > len(c.Caveats) {
		c.Caveats, c.Differences = met, met.Strings()
	}
	for i, p := range w.seen.Episodes {
		if p.As == nil || p.Missed {
			continue
		}
		struck := c.of(p.As.Kind.Name)
		struck.Times++
		for _, state := range w.states(i) {
			if struck.Met[state]++; struck.Met[state] == 1 {
				c.States, c.LastNew = words.Once(c.States, state), c.Worlds
			}
		}
	}
	if w.probed != "" {
		if c.of(w.probed).Probed++; w.mattered {
			c.of(w.probed).Mattered++
		}
	}
}

// states returns those that an episode has met.
func (w *world) states(episode int) (all []string) {
	o, p := w.seen, w.seen.Episodes[episode]
	note := func(state string, met bool) {
		if met {
			all = words.Once(all, state)
		}
	}
	note("leader", p.Leader)
	note("disk", p.BusyDisk)
	note("overlap", slices.ContainsFunc(o.Episodes[:episode], func(other *experiments.Episode) bool { return other.To > p.From }))
	for _, l := range o.Loads {
		recent := measure.Within(l.Operations, measure.Window{From: p.From - sim.Time(l.Load.Deadline), To: p.From}, 0)
		note("request", slices.ContainsFunc(recent, func(e ask.Entry) bool { return e.Return > p.From }))
	}
	for _, c := range o.Occurrences {
		note(c.Event, c.From < p.From && c.To > p.From)
	}
	return all
}

// probe runs the world again without one kind of fault. All else meets the same weather, so
// whatever differs is the effect of these faults.
func (w *world) probe(stop func() bool) {
	spared, kinds := *w.scenario, []string(nil)
	spared.Faults, spared.Expectations = w.faults(), nil
	for _, f := range spared.Faults {
		kinds = words.Once(kinds, f.Kind.Name)
	}
	if kinds == nil {
		return
	}
	draw := sim.NewKey(w.seed, 0, "hunt.probe", sim.NoEntity).At(0, 0)
	kind := oneOf(&draw, kinds)
	spared.Faults = slices.DeleteFunc(spared.Faults, func(f experiments.Fault) bool { return f.Kind.Name == kind })
	if other := run(&spared, w.seed, stop); !other.unfinished {
		w.probed, w.mattered = kind, !alike(w.seen, other.seen)
	}
}

// alike tells whether two runs had the same operations, messages and events.
func alike(a, b *experiments.Observation) bool {
	return slices.Equal(a.Messages, b.Messages) && slices.Equal(a.Occurrences, b.Occurrences) &&
		slices.EqualFunc(a.Loads, b.Loads, func(x, y experiments.LoadHistory) bool {
			return slices.Equal(x.Operations, y.Operations) && slices.EqualFunc(x.Ops, y.Ops, func(p, q history.Op) bool { return p.Result == q.Result })
		})
}

package experiments

import (
	"time"

	"nines/experiments/document"
	"nines/experiments/internal/scenarios/playback"
	"nines/experiments/param"
	"nines/sim"
	"nines/sim/dist"
)

// Fault is one thing that goes wrong, at somebody and on a schedule. It is
// data: its String is the text that is read as an equal fault.
type Fault struct {
	Name   string
	Kind   *FaultKind
	Target Target
	Harm   param.Grouped // its parameters, and what it does: what Kind.New returned
	Schedule
}

// Schedule says when a fault strikes, for how long and how often. Only At is
// needed; what more is said makes episodes:
//
//	at: 10s                                   once, for ever
//	at: 10s, for: 20s                         once, for a while
//	at: 10s, for: 1s, every: 5s, until: 60s   flapping
//	at: 10s, repair: exponential(1h)          once, until it is repaired
//	life: exponential(30d), repair: 1h        over and over: it fails and is repaired
//	every: 7d, for: 20s, stagger: 1m          a rolling release
//	every: 1y, for: 1h, hits: 30%             a shock, which hits some of its targets
//	replay: outages.csv                       as a log has recorded it
//	follows: wear, wait: 30m, if: failing      somebody steps in
type Schedule struct {
	At    sim.Time          // the first episode begins; with Life: the first life
	For   time.Duration     // how long an episode lasts; 0 with Lasts: there is none at all
	Lasts bool              // For was given; otherwise an episode lasts until it is repaired
	Every dist.Distribution // from the beginning of an episode to that of the next; nil: once
	Until sim.Time          // no episode begins from here on; 0: the end of the run
	Life  dist.Distribution // from the start, or the end of an episode, to the next one
	Mend  dist.Distribution // how long an episode lasts, instead of For; written "repair"

	Unphased bool          // Every was given without At: the first episode begins at a drawn time
	Together float64       // of each(): the share of episodes that take a second target along
	Stagger  time.Duration // of rolling(): from one target to the next; Every is then from one round to the next

	// Hits makes the fault a shock. It is the probability that an occurrence strikes a machine, component or
	// site of the target, for each independently. All that are struck are repaired together. nil: it strikes all.
	Hits *float64
	// Repairers limits the targets of each() or each-site() that are repaired at a time. The others wait,
	// in the order of their failures. 0: nobody waits.
	Repairers int64
	// Replay has the outages of each target of each() or each-site(), in the place of all other fields. It may be nil.
	Replay *playback.Plan

	Follows string            // the fault that this one follows, instead of At; empty: none
	Wait    dist.Distribution // since that one began; nil: none
	Chance  *float64          // that it follows; nil: it always does
	If      Condition

	Availability float64 // the share of the time without the fault, if Life was derived from that; otherwise 0
	Assumed      bool    // the rate is a guess
}

// Off tells whether the fault is switched off by a length of zero.
func (s *Schedule) Off() bool { return s.Lasts && s.For == 0 }

// First draws when the first episode begins, in nanoseconds.
func (s *Schedule) First(draws *sim.Stream) float64 {
	switch {
	case s.Life != nil:
		return float64(s.At) + max(0, dist.Draw(s.Life, draws))
	case !s.Unphased:
		return float64(s.At)
	case s.Periodic():
		return float64(draws.Float64() * s.Every.Mean())
	}
	return max(0, dist.Draw(s.Every, draws))
}

// Periodic tells whether the fault comes back at constant intervals.
func (s *Schedule) Periodic() bool {
	return s.Every != nil && s.Every.String() == dist.FormatSpan(s.Every.Mean())
}

// related returns the parameters that tie an episode to others, and those that qualify a rate.
func (s *Schedule) related() []param.Param {
	return []param.Param{
		{Name: "together", Label: "common-cause share", Value: param.Share(&s.Together), Doc: "with each(): the share of failures in which a second machine fails too (common-cause failures), or with each-site() a second site; the two are repaired separately"},
		{Name: "hits", Label: "share hit by a shock", Yields: true, Value: param.Maybe(&s.Hits, param.Share),
			Doc: "the probability that an occurrence strikes each machine or disk of the target, or with each-site() each whole site; those that it strikes fail together and are repaired together (a common shock); without it, the fault strikes its target as a whole"},
		{Name: "stagger", Label: "time between machines", Value: param.Duration(&s.Stagger, 1, 7*param.Day), Doc: "with rolling(): the time from one machine to the next; `every` is then the time from one round to the next, as in a weekly release"},
		{Name: "follows", Label: "triggering fault", Value: param.Text(&s.Follows), Doc: "the name of another fault, each occurrence of which triggers this fault; replaces `at`"},
		{Name: "wait", Label: "delay after the trigger", Value: param.Times(&s.Wait), Doc: "with `follows`: the delay from the start of the other fault to the start of this one; default: 0s"},
		{Name: "chance", Label: "trigger probability", Value: param.Maybe(&s.Chance, param.Share), Doc: "with `follows`: the probability that the other fault triggers this one, such as the chance of a mistake during a repair; default: 100%"},
		{Name: "if", Label: "%s condition", Value: param.Choice(&s.If, "always calm failing", Always, Calm, Failing),
			Doc: "a condition without which an occurrence is skipped; `calm` (only without `follows`): no other fault is " +
				"waiting for repair, as for planned maintenance; `failing` (only with `follows`): at least 10 of a " +
				"workload's last 100 requests failed, as for a restart by the on-call engineer"},
		{Name: "availability", Label: "target availability", Yields: true, Value: param.Share(&s.Availability),
			Doc: "with `repair`: the long-run share of the time that the target is up, such as the 99.9% of a provider's SLA; replaces `life`"},
		{Name: "assumed", Label: "assumed failure rate", Yields: true, Value: param.Bool(&s.Assumed), Doc: "marks the failure rate as a guess, which every estimate of yearly availability then mentions; --assume-rates adds faults with this mark; default: false"},
	}
}

// String prints the fault as its entry under faults has it: {partition: [A,
// B], at: 10s, for: 20s}.
func (f *Fault) String() string { return f.Node().String() }

// Node returns the fault as its entry under faults has it.
func (f *Fault) Node() *document.Node {
	entries := []document.Entry{document.NewEntry(f.Kind.Name, f.Target.node())}
	entries = append(entries, param.Print(f.Harm.Params())...)
	schedule := f.Schedule
	if _, said := f.Harm.(Repaired); said {
		schedule.Mend = nil
	}
	return document.NewMap(append(entries, schedule.Entries()...)...)
}

// Keys returns the keys that say when a fault strikes, for how long and how
// often.
func (s *Schedule) Keys() []param.Param {
	return append([]param.Param{
		{Name: "at", Label: "%s start", Value: param.Duration((*time.Duration)(&s.At)), Doc: "when the fault occurs; with `life`: when the first time to failure starts counting; default with `every`: a random time"},
		{Name: "for", Label: "%s length", Synonyms: []param.Synonym{{Name: "duration"}}, Value: param.Duration(&s.For), Doc: "how long the fault lasts; default: to the end of the run; 0s: the fault is disabled"},
		{Name: "every", Label: "%s period", Value: param.Lifetimes(&s.Every), Doc: "the time from the start of one occurrence to the start of the next, for a fault that repeats; default: the fault occurs once"},
		{Name: "life", Label: "MTTF", Synonyms: []param.Synonym{{Name: "mtbf", Mean: true}, {Name: "mttf", Mean: true}}, Value: param.Lifetimes(&s.Life), Doc: "time to failure (MTTF): how long the target works before it fails, counted again after each repair"},
		{Name: "repair", Label: "repair time", Synonyms: []param.Synonym{{Name: "mttr", Mean: true}}, Value: param.OrGroup(param.Times(&s.Mend), repairKeys{s}, "time"), Doc: "time to repair (MTTR): the fault lasts until the repair is done; replaces `for`"},
		{Name: "until", Label: "last %s start", Value: param.Duration((*time.Duration)(&s.Until)), Doc: "no new occurrence starts after this time"},
	}, s.related()...)
}

// Entries prints what was said of the schedule.
func (s *Schedule) Entries() []document.Entry {
	if s.Replay != nil {
		return []document.Entry{document.NewEntry("replay", s.Replay.Written)}
	}
	var entries []document.Entry
	add := func(key, text string) {
		entries = append(entries, document.NewEntry(key, document.NewText(text)))
	}
	if s.At != 0 || s.Life == nil && !s.Unphased && s.Follows == "" {
		add("at", sim.FormatDuration(s.At.Sub(sim.Start)))
	}
	if s.Lasts {
		add("for", sim.FormatDuration(s.For))
	}
	if s.Every != nil {
		add("every", s.Every.String())
	}
	if s.Life != nil && s.Availability == 0 { // otherwise it is derived
		add("life", s.Life.String())
	}
	if s.Mend != nil {
		entries = append(entries, document.NewEntry("repair", repairKeys{s}.node()))
	}
	if s.Until != 0 {
		add("until", sim.FormatDuration(s.Until.Sub(sim.Start)))
	}
	return append(entries, param.Print(s.related())...)
}

// Length returns the mean time from the beginning of an episode to its end,
// in nanoseconds; ends is false where it has none.
func (s *Schedule) Length() (mean float64, ends bool) {
	switch {
	case s.Replay != nil:
		return s.Replay.Mean, true
	case s.Mend != nil:
		return s.Mend.Mean(), true
	case s.Lasts:
		return float64(s.For), true
	}
	return 0, false
}

// wears tells whether the fault gives components lives, which their systems then run themselves.
func (f *Fault) wears() bool { return f.Target.Components && f.Target.Each && f.Replay == nil }

// IsAlways tells whether the fault is in force from before the measured window
// to its end: nothing of the run is before it, nor after it.
func (f *Fault) IsAlways(w Window) bool {
	if f.wears() {
		return true // each component has a life of its own, as long as the run
	}
	_, ends := f.Length()
	return f.At <= w.From && !ends && f.Until == 0 && f.Follows == ""
}

// Outlasts tells whether a fault that strikes once is in force when the measured window
// ends: nothing of the run is after it.
func (f *Fault) Outlasts(w Window) bool {
	_, ends := f.Length()
	return !ends || f.Mend == nil && f.At.Add(f.For) >= w.To
}

// Expected returns how many episodes are expected, of each schedule, before
// the run ends. Where a mean says little (a life whose mean is infinite may
// have many short ones), the injector still counts.
func (f *Fault) Expected(end sim.Time) float64 {
	if f.Until != 0 {
		end = min(end, f.Until)
	}
	span := float64(max(0, end.Sub(f.At)))
	length, ends := f.Length()
	switch {
	case f.Off():
		return 0
	case f.Replay != nil:
		return f.Replay.Expected(end.Sub(sim.Start))
	case f.Every != nil:
		return 1 + span/f.Every.Mean()
	case f.Life != nil && (ends || f.Kind.Instant):
		return span / (f.Life.Mean() + length)
	case f.Life != nil:
		return min(1, span/f.Life.Mean())
	}
	return 1
}

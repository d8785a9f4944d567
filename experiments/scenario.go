package experiments

import (
	"fmt"
	"reflect"
	"slices"
	"time"

	"nines/experiments/document"
	"nines/experiments/param"
	"nines/network"
	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/dist"
	"nines/sim/words"
	"nines/workloads"
)

// Scenario is one variant, or one point of it, decoded: everything one run
// needs except its seed and replication number. It is not changed by being run, so that any number
// of runs may share it.
type Scenario struct {
	Name         string // of the variant
	Sites        []Site
	Zones        []Zone // nil: no site is in one
	Topology     *network.Topology
	Clocks       Clocks
	Systems      []Placed
	Loads        []Load
	Faults       []Fault
	Ranges       []Range  // inputs of faults that are guesses; Faults and Resolved have their middles
	Fits         []Fit    // of the faults that are written with records
	Guesses      []string // paths of the values of systems and the rates of loads that are written guess(VALUE); Resolved has the values
	Window       Window
	Measures     []Expression   // what is reported
	Asked        []Expression   // those of them that measure.report names
	Series       []Series       // what the figures need of each run
	Expectations []Expectation  // what must come out
	References   []Closed       // what others say comes out
	Resolved     *document.Node // the variant's tree with defaults written out
	Traced       bool           // each operation is kept in full, whatever is measured
	Recorded     []string       // of calls between systems, only those to these are kept in full; nil: all

	// Compact lets Run pack its histories, if all measures can read them so. LoadHistory.Ops and the
	// Records of journals are empty then.
	Compact bool
	// Cap is the number of operations beyond which a run is Long; 0: OperationsMax.
	Cap int64
	// LeftOut are the usual measures that are not reported, because a Long run cannot gather them.
	LeftOut []string
	// NewFollower makes the Follower of each run; nil: that of a measure, if one has any.
	NewFollower func(*World) Follower

	// Halves return the scenario, without its expectations, with the Fits of the first and of the second half
	// of their logs. nil: no halves are known. They must not be called from several goroutines at once.
	Halves []func() (*Scenario, error)

	frozen    *callGraph // nil until Freeze
	isStandIn bool       // for a Computed scenario in a world; it lacks the systems that measures name
}

// KeepsHistories tells whether a run keeps each operation in full, or only how it
// went.
func (s *Scenario) KeepsHistories() bool {
	return s.Traced || slices.ContainsFunc(s.Measures, func(e Expression) bool { return e.Measure.Histories }) ||
		slices.ContainsFunc(s.Series, func(v Series) bool { return v.Expression.Measure.Histories })
}

// Clocks says how wrong the machines' clocks are; nil fields mean right ones.
type Clocks struct {
	Offset dist.Distribution // of time, drawn once a machine
	Drift  dist.Distribution // parts per million, drawn once a machine
}

// Placed is one system of the scenario with its parameters.
type Placed struct {
	Name    string
	Kind    *System
	Product string // the product that stands for that kind, such as postgres; empty: none
	Options Options
	On      string // the selector of the machines on which it runs as a guest; empty: it has its own

	Supervisor *Supervisor // nil: it has none

	ProductTitle string      // of Product, as its makers write it: PostgreSQL
	Unmodelled   *Unmodelled // nil unless a setting of Product selects one

	named *named // nil until Freeze
}

// Key returns what the key of an operation on a system names, in a word; empty if
// an operation is just a request.
func (s *Scenario) Key(system string) string {
	p := s.System(s.Store(system))
	if p == nil {
		return ""
	}
	if keyed, ok := p.Options.(Keyed); ok {
		return keyed.Key()
	}
	return "key"
}

// Expected returns how many operations loads will ask a system for on average, without
// those of other systems.
func (s *Scenario) Expected(system string) (sum float64) {
	for i := range s.Loads {
		if s.Loads[i].Calls == system {
			sum += s.Loads[i].Load.Expected()
		}
	}
	return sum
}

// deduplicates tells whether all attempts of an operation are one to a system.
func (s *Scenario) deduplicates(system string) bool {
	p := s.System(system)
	if p == nil {
		return false
	}
	d, ok := p.Options.(Deduplicating)
	return ok && d.Deduplicates()
}

// Store returns the name of the system that does what another one is asked for:
// of that itself, or of one to which it passes that on. It is empty if there is
// none, because the answer is no more than that there is one. Of several it is the
// last that has reads, as a database comes after its cache, or else the first.
func (s *Scenario) Store(system string) string {
	return s.store(system).name
}

// Verbs returns what a system can be asked for. Where there is no store behind it,
// to read and to write is the same.
func (s *Scenario) Verbs(system string) []*ask.Verb {
	store := s.store(system)
	if store.name == "" {
		return []*ask.Verb{ask.Read, ask.Write}
	}
	verbs := s.System(store.name).Kind.Verbs
	if store.single {
		verbs = slices.DeleteFunc(slices.Clone(verbs), func(v *ask.Verb) bool { return v.Each != nil || v.Transaction })
	}
	return verbs
}

// Verb returns what a system can be asked for by a name; nil if it cannot.
func (s *Scenario) Verb(system, name string) *ask.Verb {
	for _, v := range s.Verbs(system) {
		if v.Name == name {
			return v
		}
	}
	return nil
}

// CannotDo is the error of whoever asks a system for what it does not do.
func (s *Scenario) CannotDo(system, name string) error {
	var known []string
	for _, v := range s.Verbs(system) {
		known = append(known, v.Name)
	}
	return fmt.Errorf("system %q does not support the operation %s, only %s", system, name, words.List(known, "or"))
}

// Level returns a consistency level of the store that does what a system is asked for.
// It returns nil if the name is empty or the system is unknown.
func (s *Scenario) Level(system, name string, write bool) (*ask.Level, error) {
	if name == "" || s.System(system) == nil {
		return nil, nil
	}
	store := s.System(s.Store(system))
	if store == nil {
		return nil, fmt.Errorf("system %q forwards operations to no store, so they cannot have a consistency level", system)
	}
	tunable, ok := store.Options.(Tunable)
	if !ok {
		return nil, fmt.Errorf("system %q is of kind %s, which has no per-operation consistency levels", store.Name, store.Kind.Kind)
	}
	code, err := tunable.Level(name, write)
	return &ask.Level{Name: name, Code: code}, err
}

// UsualVerb returns what a system is asked for by those who do not say: to write, or the
// first thing that it can do.
func (s *Scenario) UsualVerb(system string) *ask.Verb {
	if verbs := s.Verbs(system); !slices.Contains(verbs, ask.Write) {
		return verbs[0]
	}
	return ask.Write
}

// Uses returns the names of the systems that this one calls.
func (p *Placed) Uses() []string {
	if n := p.named; n != nil && n.by == p.Options {
		return slices.Clone(n.uses)
	}
	return param.Uses(p.Options.Params())
}

// named is what the options of a system say of others.
type named struct {
	by        Options
	uses      []string
	fallbacks []param.Fallback
}

// Freeze says that the options will name no other systems than they do now. These are asked for
// very often, and the table of a large kind is slow to build.
func (p *Placed) Freeze() {
	if reflect.ValueOf(p.Options).Comparable() {
		table := p.Options.Params()
		p.named = &named{p.Options, param.Uses(table), param.Fallbacks(table)}
	}
}

// Asked returns the machines that clients may ask: the load balancers alone, if there are
// any.
func (p *Placed) Asked() []Site {
	for _, r := range p.Roles() {
		if r.Asked {
			return r.Places
		}
	}
	asked := p.Options.Places().Asked()
	if b, ok := p.Options.(Balanced); ok && b.Balanced() {
		if f, ok := b.(Fronted); ok {
			return f.Balancers()
		}
		return []Site{{Name: asked[0].Name, Machines: 1}}
	}
	return asked
}

// Load is a load group and the system it calls. One that is not pinned lives
// at its site too, and is cut off with it, but may ask machines elsewhere.
type Load struct {
	workloads.Load
	Calls   string // name of the system
	Guarded bool   // policies stand around its operations

	Pace time.Duration // between the steps of a schedule; 0: it has none

	FulfilWithin time.Duration // after its invocation, the work of an operation is too late; 0: never
}

// Window says how long a run is and what is measured of it.
type Window struct {
	Steady bool          // a steady state is measured; otherwise an episode with an end
	From   sim.Time      // operations invoked before are not measured
	To     sim.Time      // operations invoked from here on are not measured
	Drain  time.Duration // the run goes on so long past To, for the last answers
	Budget int64         // steps a consistency check may take

	// Of steady runs: whether the warm-up is found by MSER-5, for each measure
	// by itself, and not From; and into how many batches the rest is divided
	// where one run must do for many.
	FindWarmup bool
	Batches    int64
}

// End returns when the run ends: To and the time to drain.
func (w Window) End() sim.Time { return w.To.Add(w.Drain) }

// Length returns how long the measured part of the run is.
func (w Window) Length() time.Duration { return w.To.Sub(w.From) }

// Load returns the load group of a name; it panics if there is none, for the
// decoder has checked the names.
func (s *Scenario) Load(name string) *Load {
	for i := range s.Loads {
		if s.Loads[i].Name == name {
			return &s.Loads[i]
		}
	}
	panic("experiments: no load " + name)
}

// Called tells whether a load or another system calls a system.
func (s *Scenario) Called(system string) bool {
	return slices.ContainsFunc(s.Loads, func(l Load) bool { return l.Calls == system || l.Policies.Backup == system }) ||
		slices.ContainsFunc(s.Systems, func(p Placed) bool { return slices.Contains(p.Uses(), system) })
}

// Writer returns a system that asks a store for operations of its own, besides
// those that it passes on; empty if there is none.
func (s *Scenario) Writer(store string) string {
	joined := s.Joined(store)
	for i := range s.Loads {
		if l := &s.Loads[i]; s.Store(l.Calls) == "" && slices.Contains(joined, s.Store(l.Policies.Backup)) {
			return l.Name
		}
	}
	for i := range s.Systems {
		p := &s.Systems[i]
		var passes []string
		if passing, ok := p.Options.(Passing); ok {
			passes = slices.DeleteFunc(slices.Clone(passing.Passes()), func(next string) bool { return s.Store(next) != s.Store(p.Name) })
		}
		for _, f := range s.Fallbacks(p.Name) {
			if slices.Contains(passes, f.From) && s.Store(f.From) != "" {
				passes = append(passes, f.To)
			}
		}
		for _, used := range p.Uses() {
			if !slices.Contains(passes, used) && slices.Contains(joined, s.Store(used)) {
				return p.Name
			}
		}
	}
	return ""
}

// System returns the system of a name, or nil.
func (s *Scenario) System(name string) *Placed {
	if g := s.graph(); g != nil {
		if i, ok := g.index[name]; ok && s.Systems[i].Name == name {
			return &s.Systems[i]
		}
	}
	for i := range s.Systems {
		if s.Systems[i].Name == name {
			return &s.Systems[i]
		}
	}
	return nil
}

// Fault returns the fault of a name, or nil.
func (s *Scenario) Fault(name string) *Fault {
	for i := range s.Faults {
		if s.Faults[i].Name == name {
			return &s.Faults[i]
		}
	}
	return nil
}

// AddMeasure adds a measure that is not there yet.
func (s *Scenario) AddMeasure(e Expression) {
	known := func(have Expression) bool { return have.Text == e.Text }
	if !slices.ContainsFunc(s.Measures, known) {
		s.Measures = append(s.Measures, e)
	}
}

// Closed returns what is known of the scenario's measures without running it:
// the references that its author gives, then what its systems compute exactly.
func (s *Scenario) Closed() []Closed {
	all := append([]Closed(nil), s.References...)
	for i := range s.Systems {
		p := &s.Systems[i]
		if solved, ok := p.Options.(Solved); ok {
			all = append(all, solved.Exact(s, p)...)
		}
	}
	return all
}

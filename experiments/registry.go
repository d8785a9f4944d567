package experiments

import (
	"fmt"
	"io/fs"
	"math"
	"path"
	"slices"
	"strings"
	"time"

	"nines/experiments/param"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/dist"
	"nines/workloads/check"
)

// Registry is the vocabulary of scenarios: what systems, faults and measures
// they may name. Lists, explanations, completion and error texts come from it.
// A program with a system, a fault or a measure of its own appends to it.
type Registry struct {
	Systems  []*System
	Faults   []*FaultKind
	Measures []*Measure // that are not of one kind of system only
}

// System is a kind of system that a scenario may ask for.
type System struct {
	Kind string
	Doc  string // what it is, in a sentence or two
	// Differences are where it is known to behave otherwise than a product that it names.
	Differences []Difference
	// Facts name what its instances tell the conditions of differences; see World.NoteFact.
	Facts []string
	// Exceptions are where it breaks a Law on purpose.
	Exceptions []Exception
	// New returns the parameters of one system, with zero values.
	New func() Options
	// Verbs are what it can be asked for. Those that read and write values make
	// its clients' histories judgeable. nil: it passes on what it is asked for.
	Verbs []*ask.Verb
	// Single tells that it passes on no operation on several keys.
	Single bool
	// Model is what it would do if it did one operation after another; nil: it keeps
	// a value for each key.
	Model *check.Model
	// Weak tells that it never promises linearizability, so that is checked only on request.
	Weak bool
	// Transfers tells that it moves bytes with Env.Transfer or Env.Stream, which cards and uplinks limit.
	Transfers bool
	// Keeps is about how many bytes of the simulator's memory each operation that mutates takes for
	// good on each replica: in logs, accounts and what watches the rules.
	Keeps int64
	// Usual are the measures that a scenario without a report list has of such a
	// system: "P(loss, %s)", with its name in the place of %s.
	Usual  []string
	Events []*nodes.Event // what systems of this kind tell of themselves
	// Measures are those that only systems of this kind have. Their first argument
	// is the system, so that each kind may have a measure "lost" of its own.
	Measures []*Measure
	// Component is what systems of this kind consist of and can lose, if faults
	// can be aimed at it; then Instance is an Assembly, and Options are Composed.
	Component *ComponentKind

	// Files are scenarios that ship with the kind, in the folders Lessons and
	// References.
	Files fs.FS
}

// Difference is one way in which a kind of system is unlike a real product.
type Difference struct {
	Product string // such as "ZooKeeper"
	Text    string // what the product does, what the kind does, and which parameter comes closer
	// When is a condition such as "events(split-brain) > 0"; docs/reference/definitions.md has the operands. A run
	// that fulfils it prints Text beside its answer. Empty: the difference is only listed.
	When string
	// ID names a difference with a condition in the JSON of an answer, so it must stay when Text changes.
	ID string
	// Direction is "optimistic" if the real product may do worse than the kind, "pessimistic" if it may do
	// better, and empty if that depends on the case.
	Direction string
}

// Judgeable tells whether checkers know what its verbs mean.
func (s *System) Judgeable() bool {
	known := []*ask.Verb{ask.Read, ask.Write, ask.Delete, ask.CompareAndSet, ask.Append, ask.ReadMany, ask.WriteMany}
	return s.Model != nil || s.Verbs != nil && !slices.ContainsFunc(s.Verbs, func(v *ask.Verb) bool { return !v.Transaction && !slices.Contains(known, v) })
}

// Instance is a system that has been built.
type Instance interface {
	Members() []nodes.ID // its machines, in order
	Port() ask.Port      // what it offers to whoever asks it
}

// Closed is what is known of a measure without running the scenario.
type Closed struct {
	Measure   string // text of the expression it is about
	Expected  float64
	Tolerance float64 // absolute; covers what the model leaves out
	Source    string  // paper, book or reference row

	Settling time.Duration // relaxation time of the steady state that it is about; 0: it is about none, or that is not known

	Origin string `json:",omitempty"` // closed-form, published, measured, own-model or fitted; empty: not stated
	Fitted string `json:",omitempty"` // what was chosen so that the measure agrees
}

// TooShort tells whether a run is too short to be held against what is known of a steady
// state: a queue that begins empty is less busy at first, as if a quarter of its
// relaxation time were missing (Abate and Whitt, Advances in Applied Probability 19,
// 1987), and what is left of that after the warm-up is more than the tolerance.
func (c Closed) TooShort(w Window) bool {
	if c.Settling <= 0 {
		return false
	}
	settling := float64(c.Settling)
	missing := settling / 4 * dist.Exp(-float64(w.From.Sub(sim.Start))/settling)
	return float64(missing*math.Abs(c.Expected)) > float64(c.Tolerance*float64(w.Length()))
}

// System returns a kind of system, or nil. Of two with one name it is the later, so a program
// keeps its own kind when nines gains one of that name.
func (r *Registry) System(kind string) *System {
	for _, system := range slices.Backward(r.Systems) {
		if system.Kind == kind {
			return system
		}
	}
	return nil
}

// Fault returns a kind of fault, or nil. Of two with one name it is the later, as with System.
func (r *Registry) Fault(name string) *FaultKind {
	for _, kind := range slices.Backward(r.Faults) {
		if kind.Name == name {
			return kind
		}
	}
	return nil
}

// Measure returns the measure of a name, or nil: of the system's kind, if it
// has one, or else the last one that all systems share.
func (r *Registry) Measure(name string, of *System) *Measure {
	named := func(m *Measure) bool { return m.Name == name }
	if of != nil {
		if i := slices.IndexFunc(of.Measures, named); i >= 0 && !(of.Measures[i].Defers && slices.ContainsFunc(r.Measures, named)) {
			return of.Measures[i]
		}
	}
	for _, m := range slices.Backward(r.Measures) {
		if named(m) {
			return m
		}
	}
	return nil
}

// AllMeasures returns the measures of all systems, and those of each kind.
func (r *Registry) AllMeasures() []*Measure {
	all := slices.Clone(r.Measures)
	for _, s := range r.Systems {
		all = append(all, s.Measures...)
	}
	return all
}

// The folders in which a kind of system keeps the scenarios that ship with it.
const (
	Lessons    = "lessons"    // to be run: each teaches something
	References = "references" // tables that simulations are held against, for validate
)

// Shipped returns the names of the scenarios in one of these folders, sorted.
func (r *Registry) Shipped(folder string) (names []string) {
	for _, s := range r.Systems {
		if s.Files == nil {
			continue
		}
		files, err := fs.Glob(s.Files, folder+"/*.yaml")
		if err != nil {
			panic("experiments: " + err.Error())
		}
		for _, file := range files {
			names = append(names, strings.TrimSuffix(path.Base(file), ".yaml"))
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// Open returns the YAML of such a scenario. Of two with one name it is that of the later kind.
func (r *Registry) Open(folder, name string) (raw []byte, ok bool) {
	for _, s := range slices.Backward(r.Systems) {
		if s.Files == nil {
			continue
		}
		if raw, err := fs.ReadFile(s.Files, folder+"/"+name+".yaml"); err == nil {
			return raw, true
		}
	}
	return nil, false
}

// Check returns the first thing that is wrong with the vocabulary itself: a
// program finds its slips when it starts, and not when a scenario runs.
func (r *Registry) Check() error {
	for _, s := range r.Systems {
		if err := param.Check(s.New().Params()); err != nil {
			return fmt.Errorf("the system %s: %w", s.Kind, err)
		}
		for _, m := range s.Measures {
			if len(m.Args) == 0 || m.Args[0].Type != ArgSystem {
				return fmt.Errorf("the system %s: the first argument of its measure %s is not a system", s.Kind, m.Name)
			}
		}
	}
	for _, f := range r.Faults {
		if err := f.checkKeys(); err != nil {
			return fmt.Errorf("the fault %s: %w", f.Name, err)
		}
	}
	return nil
}

// checkKeys refuses keys that a schedule has too, because both stand in one map.
func (k *FaultKind) checkKeys() error {
	harm := k.New()
	own := harm.Params()
	if _, ok := harm.(Repaired); ok {
		own = param.Without(own, "repair") // it replaces that of the schedule
	}
	for _, key := range new(Schedule).Keys() {
		if !key.Yields && (key.Name == k.Name || len(param.Only(own, key.Name)) > 0) {
			return fmt.Errorf("the key %q belongs to the schedule of every fault: choose another name", key.Name)
		}
	}
	return param.Check(harm.Params())
}

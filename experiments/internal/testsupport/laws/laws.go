package laws

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/param"
	"nines/experiments/policies"
)

// All are the laws, in the order in which they are checked.
var All = []experiments.Law{experiments.Health, experiments.Symmetry, experiments.Effect, experiments.Defaults, experiments.Healing, experiments.Proportion, experiments.Foresight}

// The names of the systems in all scenarios. The examples of faults use the first one.
const (
	store  = "store"
	helper = "helper"
	rival  = "rival" // a second helper
)

// Suite checks one kind of system.
type Suite struct {
	// shortcut may know a key's witness, or that it has none, without a search. It may be nil.
	shortcut func(*key) (w *witness, settled bool)

	registry *experiments.Registry
	kind     *experiments.System // nil: the policies of a load are checked
	name     string              // of that kind, or of a product over it
	full     bool
	// product has the checks that a product brings in the place of its kind's. It is nil for a kind.
	product map[experiments.Law]func()

	root      string   // the path to the table of the keys
	guests    []string // the kinds that are valid without any setting
	setups    []setup
	keys      []*key
	weathers  []weather
	witnesses map[*key]*witness // nil: there is none
	trials    map[string]*trial // by scenario
	texts     map[string]*document.Node
	entries   map[string]document.Entry // by setting
	cases     []outcome                 // of the law that is being checked
}

// outcome is one case of a law.
type outcome struct {
	name   string
	broken string // how; empty: the law holds
}

// New returns the suite of a kind in the registry. The full one has all sizes, regions and
// faults, and each key beside each choice of the others.
func New(registry *experiments.Registry, kind *experiments.System, full bool) *Suite {
	s := newSuite(registry, "systems."+store, full)
	s.kind, s.name = kind, kind.Kind
	s.setups = s.findSetups()
	if len(s.setups) > 0 {
		s.keys = s.findKeys(kind.New().Params(), nil)
	}
	return s
}

func policyTable() []param.Param { return new(policies.Policies).Params() }

func newSuite(registry *experiments.Registry, root string, full bool) *Suite {
	s := &Suite{
		registry: registry, full: full, root: root, witnesses: make(map[*key]*witness), trials: make(map[string]*trial),
		texts: make(map[string]*document.Node), entries: make(map[string]document.Entry),
	}
	for _, kind := range registry.Systems {
		if s.try(plain, system(store, kind.Kind)).err == nil {
			s.guests = append(s.guests, kind.Kind)
		}
	}
	return s
}

// Check returns how the kind breaks a law without an exception, and which of its
// exceptions it does not need.
func (s *Suite) Check(law experiments.Law) (problems []string) {
	if len(s.setups) == 0 {
		return []string{"no scenario with this kind is valid, alone or with one other system: " + s.try(plain, system(store, s.name)).err.Error()}
	}
	s.cases = nil
	checks := map[experiments.Law]func(){
		experiments.Health: s.health, experiments.Symmetry: s.symmetry, experiments.Defaults: s.defaults,
		experiments.Effect: s.effect, experiments.Healing: s.healing, experiments.Proportion: s.proportion,
		experiments.Foresight: s.foresight,
	}
	maps.Copy(checks, s.product)
	checks[law]()
	var exceptions []experiments.Exception
	if s.kind != nil {
		exceptions = slices.DeleteFunc(slices.Clone(s.kind.Exceptions), func(e experiments.Exception) bool { return e.Law != law })
	}
	for _, c := range s.cases {
		if c.broken != "" && !slices.ContainsFunc(exceptions, c.under) {
			if s.kind != nil && s.product == nil {
				c.broken += fmt.Sprintf("\nIf that is meant, add to the Exceptions of %s: {Law: experiments.%s, Case: %q, Reason: \"WHY\"},", s.name, strings.ToUpper(string(law[:1]))+string(law[1:]), c.name)
			}
			problems = append(problems, c.name+": "+c.broken)
		}
	}
	for _, e := range exceptions {
		tried := slices.ContainsFunc(s.cases, func(c outcome) bool { return c.under(e) })
		needed := slices.ContainsFunc(s.cases, func(c outcome) bool { return c.under(e) && c.broken != "" })
		switch {
		case e.Reason == "":
			problems = append(problems, fmt.Sprintf("the exception %q has no reason", e.Case))
		case !needed && (tried || s.full) && s.product == nil:
			problems = append(problems, fmt.Sprintf("the exception %q is not needed: remove it", e.Case))
		}
	}
	return problems
}

// under tells whether an exception names the case, or its last words.
func (c outcome) under(e experiments.Exception) bool {
	return strings.HasSuffix(" "+c.name, " "+e.Case)
}

// note notes a case. broken is empty if the law holds.
func (s *Suite) note(name, broken string) { s.cases = append(s.cases, outcome{name, broken}) }

// few returns the first of some values, or all of them in the full suite.
func few[T any](s *Suite, first int, all ...T) []T {
	if s.full {
		return all
	}
	return all[:min(first, len(all))]
}

package hunt

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/faultkind"
	"nines/experiments/internal/scenarios/yamledit"
	"nines/experiments/internal/vocabulary/contract"
	"nines/sim"
	"nines/sim/words"
)

// liveness is the measure of progress after healing.
const liveness = "recovers"

// graceLeast is longer than the usual waits of circuit breakers and name services.
const graceLeast = 2 * time.Minute

// quarry is a variant of a scenario as it is hunted. What its scenarios expect are the rules.
type quarry struct {
	wild *experiments.Scenario // with a monkey
	tame *experiments.Scenario // with the faults that it was written with; nil: wild has them
	// patient is wild with much more time to recover. It is run only if wild is not seen to
	// recover, to tell a slow system from one that is stuck. nil: wild decides.
	patient *experiments.Scenario
	// tactical is the same with monkeys that follow the protocol; nil: the scenario rules that out.
	tactical *quarry

	expected []string // the rules that the scenario has written
	promised []string // those that stand in for them
}

// prepare makes the scenarios that are run for a variant.
func prepare(file *experiments.File, s *experiments.Scenario, registry *experiments.Registry) (q quarry, err error) {
	tree := only(written(s.Resolved), "sites", "links", "clocks", "systems", "load", "faults", "measure")
	tree = with(with(with(tree, "products", file.Tree.Get("products")), "files", file.Tree.Get("files")), "measure", with(tree.Get("measure"), "report", nil))
	named := func(tree *document.Node, rules []string) (prepared *experiments.Scenario, err error) {
		if prepared, err = scenario(with(tree, "expect", texts(rules)), registry); err == nil {
			prepared.Name = s.Name
		}
		return prepared, err
	}
	for _, x := range expected(s) {
		q.expected = words.Once(q.expected, x.Text)
	}
	q.promised = applicable(promised(s, registry), tree, registry)
	rules := withOwnProgress(s, slices.Concat(q.expected, q.promised))
	if len(s.Faults) > 0 && !slices.ContainsFunc(s.Faults, isMonkey) {
		if q.tame, err = named(tree, rules); err != nil {
			return q, err
		}
	}
	length := s.Window.To.Sub(sim.Start)
	if q.wild, err = named(with(tree, "faults", monkeys(s)), slices.Concat(rules, progress(s, rules, max(1, length/10)))); err != nil {
		return q, err
	}
	grace := max(length, graceLeast)
	slow := progress(s, rules, grace)
	if i := slices.IndexFunc(q.wild.Expectations, isLiveness); slow == nil && i >= 0 {
		grace = q.wild.Expectations[i].Expression.Args.Span("grace")
	}
	longer := yamledit.With(with(tree, "faults", q.wild.Resolved.Get("faults")), []string{"measure", "to"}, duration(length+grace+grace/4))
	if q.patient, _ = named(longer, slices.Concat(rules, slow)); q.patient == nil { // a run cannot be that long
		q.wild, err = named(written(q.wild.Resolved), rules)
	}
	if err == nil {
		q.tactical, err = q.withTactics(registry)
	}
	return q, err
}

func isLiveness(x experiments.Expectation) bool { return x.Expression.Measure.Name == liveness }

func isProgress(x experiments.Expectation) bool {
	return isLiveness(x) || x.Expression.Measure.Progress
}

// withOwnProgress adds the rules of progress that kinds bring, such as drains(jobs).
func withOwnProgress(s *experiments.Scenario, rules []string) []string {
	for _, p := range s.Systems {
		for _, m := range p.Kind.Measures {
			if m.Progress {
				rules = words.Once(rules, m.Name+"("+p.Name+")")
			}
		}
	}
	return rules
}

// expected returns the expectations of a scenario that must hold in each world. A number such as a
// yield is one only if the scenario has a monkey, because otherwise it was meant for other faults.
func expected(s *experiments.Scenario) (rules []experiments.Expectation) {
	wild := slices.ContainsFunc(s.Faults, isMonkey)
	for _, x := range s.Expectations {
		if contract.IsNever(x) || wild && !x.Not && x.Tolerance == 0 && x.Expression.Unit().Repeats() {
			rules = append(rules, x)
		}
	}
	return rules
}

// promised returns the rules of a scenario that has no "never" rule besides progress: the promises
// of its kinds, and any further judgement that it measures. Its own limit on a measure wins.
func promised(s *experiments.Scenario, registry *experiments.Registry) (rules []string) {
	own := expected(s)
	if slices.ContainsFunc(own, func(x experiments.Expectation) bool { return contract.IsNever(x) && !isProgress(x) }) {
		return nil
	}
	for _, m := range s.Measures {
		if contract.IsNever(experiments.Expectation{Expression: m}) && !contract.Completes(s.System(m.Args["system"]), m.Measure) {
			rules = append(rules, m.Text)
		}
	}
	for _, rule := range contract.Promises(s, registry) {
		rules = words.Once(rules, rule)
	}
	return slices.DeleteFunc(rules, func(rule string) bool {
		return slices.ContainsFunc(own, func(x experiments.Expectation) bool { return strings.HasPrefix(rule, x.Expression.Text) })
	})
}

// applicable returns the rules that the decoder accepts for a tree, and that have a meaning under
// any faults. It halves the list to find the others, because a large tree is slow to decode.
func applicable(rules []string, tree *document.Node, registry *experiments.Registry) (kept []string) {
	if len(rules) == 0 {
		return nil
	}
	s, err := scenario(with(tree, "expect", texts(rules)), registry)
	if half := len(rules) / 2; err != nil && half > 0 {
		return append(applicable(rules[:half], tree, registry), applicable(rules[half:], tree, registry)...)
	} else if err != nil {
		return nil
	}
	var measures []string // one measure can be written in several ways
	for _, x := range s.Expectations {
		if contract.IsNever(x) && !slices.Contains(measures, x.Expression.Text) {
			kept, measures = append(kept, x.Text), append(measures, x.Expression.Text)
		}
	}
	return kept
}

// progress returns the rules that loads are served again, unless the scenario has its own. A
// pinned load is owed nothing, because the leader may have left its site for good.
func progress(s *experiments.Scenario, others []string, grace time.Duration) (rules []string) {
	if slices.ContainsFunc(others, func(rule string) bool { return strings.HasPrefix(rule, liveness+"(") }) {
		return nil
	}
	for _, l := range s.Loads {
		if l.Script == nil && !l.Pinned && !l.Flood && l.To >= s.Window.To {
			rules = append(rules, fmt.Sprintf("%s(%s, %s)", liveness, l.Name, sim.FormatDuration(grace)))
		}
	}
	return rules
}

// monkeys returns the faults of a scenario that has a monkey, or else a monkey. It lays ambushes,
// unless the scenario says how often it strikes.
func monkeys(s *experiments.Scenario) *document.Node {
	ambushing := func(monkey *document.Node) *document.Node { return with(monkey, "ambush", document.NewText("true")) }
	if !slices.ContainsFunc(s.Faults, isMonkey) {
		return with(nil, "trouble", ambushing(with(nil, faultkind.Monkey, document.NewText("all"))))
	}
	faults := s.Resolved.Get("faults")
	for _, f := range s.Faults {
		if keys := faults.Get(f.Name); f.Kind.Traits.Random && keys.Get("ambush") == nil && keys.Get("every") == nil {
			faults = with(faults, f.Name, ambushing(keys))
		}
	}
	return faults
}

func isMonkey(f experiments.Fault) bool { _, ok := f.Harm.(experiments.Monkey); return ok }

// scenario decodes a tree without variants. It goes through the text, because written tells
// defaults by their having no position.
func scenario(tree *document.Node, registry *experiments.Registry) (*experiments.Scenario, error) {
	file, err := decode.File("found.yaml", document.Print(tree), nil, registry)
	if err != nil {
		return nil, err
	}
	return file.Variants[0], nil
}

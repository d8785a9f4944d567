package contract

import (
	"cmp"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/scenarios/traits"
	"nines/sim/words"
)

// This file finds the guarantees (promises) of systems, and classifies expectations. A Placed is one
// system of a scenario, and its kind is its type, such as raft. An Expression is a measure with its
// arguments, such as lost(db). Judgement is the unit of a pass/fail check, and Chance that of a
// probability.

// Promises returns the guarantees of all systems of s, written as expectations. They do not depend
// on what the scenario reports. Some may not apply to the way a system is used; the decoder rejects
// those.
func Promises(s *experiments.Scenario, registry *experiments.Registry) []string {
	var judgements, counts []string // consistency checks come first, because they give a counterexample
	for i := range s.Systems {
		p := &s.Systems[i]
		for _, text := range Usual(s, p) {
			name, _, _ := strings.Cut(text, "(")
			m := registry.Measure(name, p.Kind)
			isCheck := m != nil && m.Unit == experiments.Judgement
			if isCheck && !Completes(p, m) {
				judgements = words.Once(judgements, text)
			}
		}
		replaced := func(rule string) bool { return isReplaced(rule, p.Kind, registry) }
		counts = append(counts, slices.DeleteFunc(about(p, traits.Of(p.Options).Promises), replaced)...)
	}
	return append(judgements, counts...)
}

// isReplaced tells whether a user's measure has taken the name of the one in a kind's rule. Only
// a built-in measure that is marked Defers gives way like this.
func isReplaced(rule string, kind *experiments.System, registry *experiments.Registry) bool {
	name, _, _ := strings.Cut(rule, "(")
	return slices.ContainsFunc(kind.Measures, func(m *experiments.Measure) bool {
		return m.Defers && m.Name == name && m != registry.Measure(name, kind)
	})
}

// Usual returns the measures that are reported for a system by default.
func Usual(s *experiments.Scenario, p *experiments.Placed) (texts []string) {
	checkerKnowsOperations := p.Kind.Judgeable()
	stronglyConsistent := checkerKnowsOperations && !p.Kind.Weak
	// Called: it has a caller. Transacts: it gets transactions, which need an isolation check instead.
	mustBeLinearizable := stronglyConsistent && s.Called(p.Name) && !s.Transacts(p.Name)
	if mustBeLinearizable {
		texts = []string{"linearizable(%s)"}
	}
	if r, ok := p.Options.(experiments.Reporting); ok { // its default measures depend on its settings
		return about(p, append(texts, r.Usual(s, p.Name)...))
	}
	return about(p, append(texts, p.Kind.Usual...))
}

// about puts the name of a system into patterns.
func about(p *experiments.Placed, patterns []string) (texts []string) {
	for _, pattern := range patterns {
		texts = append(texts, strings.ReplaceAll(pattern, "%s", p.Name))
	}
	return texts
}

// Completes reports whether m checks that a self-driven system, such as a batch job, has finished.
// That is no guarantee, because any long enough fault prevents it. p may be nil.
func Completes(p *experiments.Placed, m *experiments.Measure) bool {
	if p == nil {
		return false
	}
	a, ok := p.Options.(experiments.Autonomous)
	return ok && a.Autonomous() == m.Name
}

// IsNever tells whether an expectation says that something never happens in a whole run, as
// linearizable(store) and lost(store) = 0 do. Such a rule has a meaning under any faults.
func IsNever(x experiments.Expectation) bool {
	e := x.Expression
	if FaultIn(e) != "" {
		return false
	}
	if e.Unit() == experiments.Judgement {
		return !x.Not
	}
	_, most := x.Range()
	mustBeZero := x.Relation != "" && most == 0
	perRequest := e.Measure.Offered || e.Unit() == experiments.PerOperation // Offered: computed over the requests that clients sent
	return mustBeZero && !perRequest
}

// FaultIn returns the fault that a measure is about; empty if there is none.
func FaultIn(e experiments.Expression) string {
	_, fault, _ := strings.Cut(e.Args["when"], " ") // such as "during outage"
	return cmp.Or(fault, e.Args["fault"])
}

// IsLoss tells whether a measure counts the data that a whole run has lost: lost(db),
// lost-writes(fs), or a fatal event as in count(loss, array) and P(loss).
func IsLoss(e experiments.Expression) bool {
	countOrProbability := e.Unit() == experiments.Count || e.Unit() == experiments.Chance
	if FaultIn(e) != "" || !countOrProbability {
		return false
	}
	lostWrites := e.Measure.Name == "lost" || e.Measure.Name == "lost-writes"
	fatalEvent := e.Event != nil && e.Event.Fatal
	return lostWrites || fatalEvent
}

// LossRules returns the expectations of a scenario that forbid a loss of data. A limit such as
// lost(db) <= 5 is not among them, because it was written for the length and the faults of one run.
func LossRules(s *experiments.Scenario) []experiments.Expectation {
	return slices.DeleteFunc(slices.Clone(s.Expectations), func(x experiments.Expectation) bool {
		return !IsNever(x) || !IsLoss(x.Expression)
	})
}

// Losses returns the measures of data loss that a system guarantees to be 0. For a kind that
// declares no guarantees it returns the measure lost, if the kind has one, for display only.
func Losses(p *experiments.Placed) (losses []experiments.Expression) {
	promises := traits.Of(p.Options).Promises
	if promises == nil {
		promises = []string{traits.NoLoss}
	}
	for _, m := range p.Kind.Measures {
		e := experiments.Expression{Text: m.Name + "(" + p.Name + ")", Measure: m, Args: experiments.Arguments{"system": p.Name}}
		if slices.Contains(promises, m.Name+"(%s) = 0") && IsLoss(e) {
			losses = append(losses, e)
		}
	}
	return losses
}

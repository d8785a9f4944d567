package theory

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/faultkind"
	"nines/sim/words"
)

// form is a formula and the assumption under which it holds. SYSTEM, LOAD and FAULT are
// placeholders for paths such as systems.db. The zero value means that no formula applies.
type form struct{ formula, assumes string }

// forms maps a kind of system to the function that finds formulas for its measures.
var forms = map[string]func(subject) form{"register": ofRegister, "primary": ofPrimary, "service": ofService, "raid": ofArray}

// subject is what a formula is sought for: one measure of one system, with its workload and fault.
type subject struct {
	*experiments.Scenario
	experiments.Expression
	system string
	load   experiments.Load  // that the measure names, or else the first that calls the system
	fault  experiments.Fault // the first partition, crash or disk failure
	traits faultkind.Traits  // of that fault; zero without one
}

// setting returns the node at a dotted path below the system, or an empty one.
func (s subject) setting(path string) *document.Node {
	n := s.Resolved.Get("systems").Get(s.system)
	for step := range strings.SplitSeq(path, ".") {
		n = n.Get(step)
	}
	return cmp.Or(n, new(document.Node))
}

func (s subject) hasSetting(path string) bool { return s.setting(path).Kind != document.Null }

// isBeyondTheory tells whether a rate follows a curve, or a call is hedged or falls back on another
// system. No formula here allows for that.
func (s subject) isBeyondTheory() bool {
	isHedged := func(call document.Entry) bool { return call.Value.Get("hedge") != nil }
	return len(s.Fallbacks(s.system)) > 0 || slices.ContainsFunc(s.setting("calls").Entries, isHedged) ||
		slices.ContainsFunc(s.Loads, func(l experiments.Load) bool {
			followsCurve := l.Open != nil && l.Open.Curve != nil
			sendsExtraCalls := l.Policies.Hedge != nil || l.Policies.Backup != ""
			return followsCurve || sendsExtraCalls
		})
}

// Remark returns the note that suggests entries for "reference", the scenario's list of expected results,
// or "" if there are none. Unless all is set, it lists only the first few.
func Remark(f *experiments.File, all bool) string {
	const few = 3
	entries := Entries(f)
	if len(entries) == 0 {
		return ""
	}
	more := ""
	if !all && len(entries) > few {
		entries, more = entries[:few], fmt.Sprintf("\n  # -v shows %d more", len(entries)-few)
	}
	return "analytical results (theory) are shown only if the scenario lists them. Copy each line below whose assumption (under source) holds, or add \"reference: []\" to hide this note (nines explain formulas):\nreference:\n  - " +
		strings.Join(entries, "\n  - ") + more
}

// Entries returns suggested entries for "reference", as YAML, for the measures that have none. An
// entry that applies to only some variants names them.
func Entries(f *experiments.File) (entries []string) {
	if hasChosen(f.Tree) {
		return nil
	}
	variants := make(map[string][]string)
	for _, s := range f.Scenarios() {
		for _, entry := range entriesOf(s) {
			entries, variants[entry] = words.Once(entries, entry), words.Once(variants[entry], s.Name)
		}
	}
	for i, entry := range entries {
		if len(variants[entry]) < len(f.Variants) {
			entry = "variants: [" + strings.Join(variants[entry], ", ") + "], " + entry
		}
		entries[i] = "{" + entry + "}"
	}
	return entries
}

// hasChosen reports whether the file uses syntax from after formulas became explicit. Its author
// then needs no suggestions.
func hasChosen(tree *document.Node) bool {
	if tree.Get("conclusion") != nil { // the key for a summary of the result, which is such syntax
		return true
	}
	reference := tree.Get("reference")
	if reference == nil {
		return false
	}
	optedOut := len(reference.Items)+len(reference.Entries) == 0
	return optedOut || strings.Contains(reference.String(), "formula:")
}

// entriesOf returns the suggestions for one variant. There are none if any of its systems is of a
// kind without formulas, or if a fault has records, whose rates a formula cannot name.
func entriesOf(s *experiments.Scenario) (entries []string) {
	if s.Fits != nil || slices.ContainsFunc(s.Systems, func(p experiments.Placed) bool { return forms[p.Kind.Kind] == nil }) {
		return nil
	}
	for _, m := range s.Measures {
		if slices.ContainsFunc(s.References, func(c experiments.Closed) bool { return c.Measure == m.Text }) {
			continue
		}
		systems := s.Systems
		if p := s.System(m.Args["system"]); p != nil && !slices.ContainsFunc(s.Loads, func(l experiments.Load) bool { return l.Name == p.Name }) {
			systems = []experiments.Placed{*p} // no other can be its subject
		}
		for _, p := range systems {
			about, ok := newSubject(s, m, p.Name)
			if !ok || about.isBeyondTheory() {
				continue
			}
			if found := forms[p.Kind.Kind](about); found.formula != "" {
				paths := strings.NewReplacer("SYSTEM", "systems."+p.Name, "LOAD", "load."+about.load.Name, "FAULT", "faults."+about.fault.Name)
				entries = append(entries, fmt.Sprintf("measure: %q, formula: %q, %s, source: %q", m.Text, paths.Replace(found.formula), tolerance(m), found.assumes))
			}
		}
	}
	return entries
}

// tolerance returns the tolerance of a suggested entry. For an availability it is relative to the
// unavailability, because 5% of 99.9% would accept any number of nines.
func tolerance(m experiments.Expression) string {
	if slices.Contains([]string{"yield", "uptime", "accuracy", "succeeded"}, m.Measure.Name) {
		return `tolerance: "10% * (1 - expected)"`
	}
	return "relative: 5%"
}

// newSubject pairs a measure with a system. ok is false if the measure concerns neither that system
// nor a workload that calls it.
func newSubject(s *experiments.Scenario, m experiments.Expression, system string) (about subject, ok bool) {
	about = subject{Scenario: s, Expression: m, system: system}
	stops := func(f experiments.Fault) bool {
		t := &f.Kind.Traits
		return t.Links == faultkind.Split || t.IsPlainCrash() || t.Disk == faultkind.DiskFailed
	}
	if i := slices.IndexFunc(s.Faults, stops); i >= 0 {
		about.fault, about.traits = s.Faults[i], s.Faults[i].Kind.Traits
	}
	// Measures name their system or workload in one of these arguments. Of a list a+b, the first counts.
	named, _, _ := strings.Cut(cmp.Or(m.Args["system"], m.Args["caller"], m.Args["load"], m.Args["of"], system), "+")
	i := slices.IndexFunc(s.Loads, func(l experiments.Load) bool { return l.Calls == system && (named == system || named == l.Name) })
	if i >= 0 {
		about.load = s.Loads[i]
	}
	return about, i >= 0 || named == system
}

package laws

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/param"
)

// How many runs a search may take. Most keys act in the first few.
const (
	runsShort = 50
	runsLong  = 200
)

func anyKey(*key) bool { return true }

// declared tells whether a key is refused, or warned of, while the others have their defaults.
func (s *Suite) declared(k *key) bool { return !s.accepted(k, k.values, nil) }

// accepted tells whether one of the values passes without an error or a warning.
func (s *Suite) accepted(k *key, values []string, beside []choice) bool {
	return slices.ContainsFunc(values, func(value string) bool {
		w := &witness{choice: choice{k, value}, otherKind: s.usualGuest(), beside: beside}
		without, with := s.pair(w)
		return with.err == nil && !s.warns(k, without, with)
	})
}

// enabler returns one other key of the same map beside which a key is accepted, or none.
func (s *Suite) enabler(k *key) []choice {
	for _, other := range s.keys {
		if other == k || other.parent != k.parent || other.tuning() && !isPlaces(other.Param) {
			continue
		}
		for _, value := range other.values[:min(len(other.values), max(3, len(other.Value.Choices)))] {
			if beside := []choice{{other, value}}; s.accepted(k, k.values[:1], beside) {
				return beside
			}
		}
	}
	return nil
}

// excused tells whether an exception covers a key. Only the full suite then searches to the end.
func (s *Suite) excused(k *key) bool {
	return !s.full && s.kind != nil && slices.ContainsFunc(s.kind.Exceptions, func(e experiments.Exception) bool {
		return e.Law == experiments.Effect && e.Case == k.path
	})
}

// witness returns a scenario in which a key acts, with as few other keys as possible, or nil.
func (s *Suite) witness(k *key) *witness {
	w, known := s.witnesses[k]
	if known || len(k.values) == 0 || s.excused(k) {
		return w
	}
	if s.shortcut != nil {
		w, known = s.shortcut(k)
	}
	if !known {
		w = s.discover(k)
	}
	s.witnesses[k] = w
	return w
}

func (s *Suite) discover(k *key) (w *witness) {
	if s.declared(k) {
		w = s.search(k, s.enabler(k), anyKey, runsShort)
	} else {
		w = s.search(k, nil, (*key).tuning, runsShort)
	}
	if w == nil {
		w = s.search(k, nil, anyKey, runsLong)
	}
	if w == nil {
		return nil
	}
	return s.needs(w)
}

// switches returns the other keys of a witness that are no tunings.
func (w *witness) switches() []choice {
	return slices.DeleteFunc(slices.Clone(w.beside), func(c choice) bool { return c.key.tuning() })
}

// effect demands that each key acts somewhere, and that a warning is given exactly where
// other keys prevent that.
func (s *Suite) effect() {
	for _, k := range s.keys {
		switch w := s.witness(k); {
		case len(k.values) == 0 && (k.Value.Inner != nil || s.required(k) || k.hasOneValue()), s.excused(k):
		case w == nil && k.ofCall() && !k.passed: // a caller may refuse a policy
		case w == nil && s.actsInLesson(k):
			s.note(k.path, "")
		case w == nil:
			s.note(k.path, fmt.Sprintf("none of %q changes a run; if it needs a rare setting, set it in a lesson of the kind", k.values))
		default:
			s.note(k.path, s.unannounced(w))
			for _, other := range s.switches(k) {
				s.note(k.path+" beside "+other.String(), s.silenced(w, other))
			}
		}
	}
}

// unannounced says so if a key needs another one, and nothing tells a user who forgets that.
func (s *Suite) unannounced(w *witness) string {
	if len(w.switches()) == 0 {
		return ""
	}
	alone := *w
	alone.beside = slices.DeleteFunc(slices.Clone(w.beside), func(c choice) bool { return !c.key.tuning() })
	if s.declared(w.key) {
		return s.falseWarning(&alone)
	}
	return fmt.Sprintf("it acts only beside %v, and no warning says so: give the parameter an Idle", w.switches())
}

// falseWarning says so if a key changes a run although a warning says that it has no effect.
func (s *Suite) falseWarning(w *witness) string {
	without, with := s.pair(w)
	if with.err != nil || without.err != nil || !s.warns(w.key, without, with) || without.result(w.sample()).rough == with.result(w.sample()).rough {
		return ""
	}
	return fmt.Sprintf("a warning says that it has no effect, but it changes the run of %v", with)
}

// switches returns the choices that may make a key meaningless: the default number of
// machines, and in the full suite each word that another key of its map can have.
func (s *Suite) switches(k *key) (all []choice) {
	if k.ofCall() {
		return nil // they are tried beside each other as the policies of a load
	}
	for _, other := range s.keys {
		switch {
		case k.within(other) || other.parent != nil && other.parent != k.parent:
		case isPlaces(other.Param) && other.Default != "" && other.Name == s.sizeKey(s.kind.Kind).Name:
			all = append(all, choice{other, other.Default})
		case s.full:
			for _, value := range other.values {
				if slices.Contains(other.Value.Choices, value) {
					all = append(all, choice{other, value})
				}
			}
		}
	}
	return all
}

// silenced says so if a choice makes a key meaningless, and no warning says that.
func (s *Suite) silenced(w *witness, other choice) string {
	beside := *w
	beside.beside = append(slices.DeleteFunc(slices.Clone(w.beside), func(c choice) bool { return c.key == other.key }), other)
	switch s.judge(&beside) {
	case warned:
		return s.falseWarning(&beside)
	case silent:
		runs, name := runsLong, w.key.path+" beside "+other.String()
		if s.kind != nil && slices.ContainsFunc(s.kind.Exceptions, func(e experiments.Exception) bool { return e.Case == name }) {
			runs = runsShort // the search is expected to fail
		}
		if !other.presets(w.choice) && s.search(w.key, beside.beside, anyKey, runs) == nil {
			return "it changes no run, and no warning says so: give the parameter an Idle"
		}
	}
	return ""
}

// presets tells whether a choice names a preset that makes another choice the default.
func (c choice) presets(other choice) bool {
	return slices.ContainsFunc(c.key.Value.Presets, func(p param.Preset) bool {
		n := p.Values
		for step := range strings.SplitSeq(other.key.path, ".") {
			optional := n.Get(step + "?") // a map that the preset fills in only if the scenario has it
			if n = n.Get(step); n == nil && step != other.key.Name {
				n = optional
			}
		}
		return p.Name == c.value && n != nil && (n.String() == other.value || other.value == "{}")
	})
}

// defaults tries each key where it acts, because only there can a wrong default show.
func (s *Suite) defaults() {
	for _, k := range s.keys {
		w := s.witness(k)
		if w == nil {
			w = &witness{choice: choice{key: k}, weather: s.fitting()[0], otherKind: s.usualGuest()}
		}
		// A key that the suite sets itself is taken out again.
		unset := s.settings(w, s.setting(choice{k, "0"}), s.setting(choice{k, "~"}))
		without := s.shared(s.settings(w))
		if own := s.try(plain, unset...); own.err != nil {
			continue
		} else if without.err != nil || own.String() != without.String() {
			without = own
		}
		with := func(value string) *trial {
			return s.try(plain, append(slices.Clip(unset), s.setting(choice{k, value}))...)
		}
		if usual := k.Default + k.documented(); usual != "" {
			s.note(k.path, differs(w, without, with(usual), "its default "+usual))
		}
		s.note(k.path, zeroIsDefault(w, without, with))
		if s.full || k == s.keys[0] {
			s.note(k.path, differs(w, without, s.try(string(document.Print(without.file.Tree))), "all defaults, as a results folder does,"))
		}
	}
}

// differs says so if to write something out changes a run or a warning.
func differs(w *witness, without, with *trial, what string) string {
	switch {
	case with.err != nil:
		return fmt.Sprintf("to write out %s is refused: %v", what, with.err)
	case !slices.Equal(without.file.Remarks, with.file.Remarks):
		return fmt.Sprintf("to write out %s changes the warnings from %q to %q", what, without.file.Remarks, with.file.Remarks)
	case without.result(w.sample()) != with.result(w.sample()):
		return fmt.Sprintf("to write out %s changes the run of %v", what, with)
	}
	return ""
}

// documentedZero finds a Doc that gives zero a meaning of its own, as in "0s: never".
var documentedZero = regexp.MustCompile(`(^|[ ;])0(s|%)?: `)

// zeroIsDefault says so if zero acts like the default, although the least value above zero
// does not.
func zeroIsDefault(w *witness, without *trial, with func(value string) *trial) string {
	if k := w.key; k.Value.Choices != nil || k.Value.Inner != nil || takesAnyText(k.Param) || documentedZero.MatchString(k.Doc) || slices.Contains([]string{"0", "0s", "0%", "0B"}, k.Default+k.documented()) {
		return ""
	}
	for _, pair := range [][2]string{{"0s", "1ns"}, {"0%", "1e-18"}, {"0B", "1B"}, {"0", "1"}} {
		if len(readable(w.key.Param, pair[0])) == 0 {
			continue
		}
		zero, least, usual := with(pair[0]), with(pair[1]), without.result(w.sample())
		if zero.err == nil && least.err == nil && zero.result(w.sample()) == usual && least.result(w.sample()).rough != usual.rough {
			return fmt.Sprintf("%s acts like the default, and not like %s, in %v", pair[0], pair[1], zero)
		}
		break
	}
	return ""
}

package laws

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// Hints are the witnesses that earlier searches found, by "KIND KEY". They only save time:
// each is run again, and the search begins if there is none or if it has gone stale.
type Hints map[string]string

const hintSeparator = " | "

// inLesson is the hint of a key that needs a longer run than a search makes, and acts in a shipped scenario.
const inLesson = "lesson"

func (s *Suite) hintName(k *key) string {
	if s.kind == nil {
		return "load " + k.path
	}
	return s.kind.Kind + " " + k.path
}

// recall returns the witness of a hint, if the key still acts in it.
func (s *Suite) recall(k *key, hint string) *witness {
	fields := strings.Split(hint, hintSeparator)
	if len(fields) < 4 {
		return nil
	}
	weather := slices.IndexFunc(s.fitting(), func(w weather) bool { return w.name == fields[1] })
	replication, err := strconv.ParseUint(fields[2], 10, 64)
	if weather < 0 || err != nil {
		return nil
	}
	w := &witness{choice: choice{k, fields[0]}, weather: s.fitting()[weather], replication: replication, otherKind: fields[3]}
	for _, field := range fields[4:] {
		path, value, _ := strings.Cut(field, ": ")
		i := slices.IndexFunc(s.keys, func(other *key) bool { return other.path == path })
		if i < 0 {
			return nil
		}
		w.beside = append(w.beside, choice{s.keys[i], value})
	}
	if s.judge(w) != acts {
		return nil
	}
	return w
}

// Use lets the suite try some hints before it searches.
func (s *Suite) Use(hints Hints) {
	s.shortcut = func(k *key) (w *witness, settled bool) {
		hint := hints[s.hintName(k)]
		w = s.recall(k, hint)
		return w, w != nil || hint == inLesson && s.actsInLesson(k)
	}
}

// ParseHints reads what String printed.
func ParseHints(text string) Hints {
	hints := make(Hints)
	for line := range strings.Lines(text) {
		if name, hint, ok := strings.Cut(strings.TrimSpace(line), hintSeparator); ok && line[0] != '#' {
			hints[name] = hint
		}
	}
	return hints
}

// String prints a line for each key: its value, the weather, the replication, the kind of
// the helper, and the other keys.
func (h Hints) String() string {
	var lines []string
	for name, hint := range h {
		lines = append(lines, name+hintSeparator+hint+"\n")
	}
	slices.Sort(lines)
	return strings.Join(lines, "")
}

// Remember adds the witnesses that the suite has found to some hints.
func (s *Suite) Remember(hints Hints) {
	for k, w := range s.witnesses {
		if w == nil {
			if (k.passed || !k.ofCall()) && s.actsInLesson(k) {
				hints[s.hintName(k)] = inLesson
			}
			continue
		}
		fields := []string{w.value, w.weather.name, fmt.Sprint(w.replication), w.otherKind}
		for _, c := range w.beside {
			fields = append(fields, c.String())
		}
		hints[s.hintName(k)] = strings.Join(fields, hintSeparator)
	}
}

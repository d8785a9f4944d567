package laws

import (
	"fmt"
	"slices"
	"strings"
)

// Only the tests of the shipped kinds keep hints in a file.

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

// Remember adds the witnesses that the suite has found to its Hints.
func (s *Suite) Remember() {
	for k, w := range s.witnesses {
		if w == nil {
			continue
		}
		fields := []string{w.value, w.weather.name, fmt.Sprint(w.replication), w.otherKind}
		for _, c := range w.beside {
			fields = append(fields, c.String())
		}
		s.Hints[s.hintName(k)] = strings.Join(fields, hintSeparator)
	}
}

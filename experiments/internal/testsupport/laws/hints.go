package laws

import (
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
func (s *Suite) recall(k *key) *witness {
	fields := strings.Split(s.Hints[s.hintName(k)], hintSeparator)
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

package check

import (
	"slices"
	"strings"

	"nines/nodes/ask"
	"nines/workloads/history"
)

// pattern describes a chain of dependencies that begins with the write of an old
// value. Each letter leads from one operation to the next:
//
//	w   a later write of the same client
//	n   the same, on the key of the old value: it writes a newer one
//	r   a read of what has just been written, by any client
//	o   a later read of the same client that returns the old value
//	*   any number of w and r
type pattern string

// chainSearch looks for chains breadth first, and keeps the shortest of all.
type chainSearch struct {
	steps, limit, budget int64
	shortest             []*history.Op

	old     *vertex
	pattern pattern
	queue   []chainEnd
	tried   map[int]int // by session and letter: how many of the last operations
}

// chainEnd is the last operation of a chain that matches the pattern up to a letter.
type chainEnd struct {
	*vertex
	letter, length int
	previous       int // in the queue
}

// run searches from one of the writes of a key.
func (s *chainSearch) run(old *vertex, writes []*vertex, p pattern) {
	s.old, s.pattern, s.tried = old, p, map[int]int{}
	s.queue = append(s.queue[:0], chainEnd{vertex: old, length: 1})
	first := 0
	if isBeginning(old.Op) { // every write is newer than it, and it has no writer
		s.queue[0].length, first = 0, 1
		if p[0] == '*' {
			s.extend(0, writes[1:], 'w', len("*n"))
		}
	}
	for i := first; i < len(s.queue) && s.steps <= s.limit; i++ {
		end := s.queue[i]
		rest := string(p[end.letter:])
		switch {
		case s.shortest != nil && end.length+len(rest)-strings.Count(rest, "*") >= len(s.shortest):
		case rest == "":
			s.keep(end)
		case rest[0] == '*':
			s.follow(i, end.letter+1)
			s.extend(i, end.readers, 'r', end.letter)
			s.extend(i, s.untried(end.vertex, end.letter), 'w', end.letter)
		default:
			s.follow(i, end.letter)
		}
	}
}

// follow extends a chain of the queue by one letter of the pattern.
func (s *chainSearch) follow(i, letter int) {
	candidates := s.queue[i].readers
	if s.pattern[letter] != 'r' {
		candidates = s.untried(s.queue[i].vertex, letter)
	}
	s.extend(i, candidates, s.pattern[letter], letter+1)
}

// untried returns the later operations of a client that no chain has reached by
// this letter yet. So a search takes linear time.
func (s *chainSearch) untried(v *vertex, letter int) []*vertex {
	at := v.session*len(s.pattern) + letter
	tried := s.tried[at]
	if tried >= len(v.later) {
		return nil
	}
	s.tried[at] = len(v.later)
	return v.later[:len(v.later)-tried]
}

// extend queues a longer chain for each candidate of the right kind. Nothing
// matters that began after the last read of the old value.
func (s *chainSearch) extend(i int, candidates []*vertex, kind byte, next int) {
	for _, v := range candidates {
		if v.Invoke > s.old.value.latest || s.steps > s.limit {
			return
		}
		s.steps++
		writes := v.Verb == ask.Write
		if kind == 'r' || kind == 'w' && writes || kind == 'n' && writes && v.Key == s.old.Key || kind == 'o' && v.value == s.old.value {
			s.queue = append(s.queue, chainEnd{v, next, s.queue[i].length + 1, i})
		}
	}
}

// keep notes a complete chain. After the first, one budget is left for all keys.
func (s *chainSearch) keep(end chainEnd) {
	if s.shortest == nil {
		s.limit = s.steps + s.budget
	}
	s.shortest = make([]*history.Op, end.length)
	for i := range slices.Backward(s.shortest) {
		s.shortest[i], end = end.Op, s.queue[end.previous]
	}
}

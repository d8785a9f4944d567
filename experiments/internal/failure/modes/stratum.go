package modes

import (
	"cmp"
	"slices"
)

// stratum counts the incidents of one sort, and keeps a random choice of them for trials.
type stratum struct {
	count, lengths, squares, exposures float64 // sums over all incidents
	dependent                          float64 // those that hit a store more than once

	longest float64 // from the first onset to the end of the last incident

	example Draft   // the first one
	waiting []Draft // trim puts them in the order of their lots
	cut     uint64  // no higher lot can be among them
}

// waitingMax is how many trials a sort can get before the table must be extended.
const waitingMax = 512

// offer counts an incident, and may keep it. Its lot decides that, so calendars that are nearly
// the same choose nearly the same incidents.
func (s *stratum) offer(incidents []Incident, length, exposure float64) {
	s.count, s.exposures = s.count+1, s.exposures+exposure
	s.lengths, s.squares = s.lengths+length, s.squares+float64(length*length)
	s.longest = max(s.longest, incidents[len(incidents)-1].To-incidents[0].From)
	if hitsTwice(incidents) {
		s.dependent++
	}
	if incidents[len(incidents)-1].lot >= s.cut && len(s.waiting) >= waitingMax {
		return
	}
	if s.waiting = append(s.waiting, Draft{slices.Clone(incidents), length}); s.count == 1 {
		s.example = s.waiting[0]
	}
	if len(s.waiting) >= 2*waitingMax {
		s.trim()
	}
}

// trim keeps the waiting incidents with the lowest lots.
func (s *stratum) trim() {
	slices.SortFunc(s.waiting, func(a, b Draft) int { return cmp.Compare(a.lot(), b.lot()) })
	if len(s.waiting) > waitingMax {
		s.cut = s.waiting[waitingMax].lot()
		s.waiting = slices.Delete(s.waiting, waitingMax, len(s.waiting))
	}
}

// Waiting returns a random sample of the incidents that no trial has had. It must not be changed.
func (s *stratum) Waiting() []Draft { return s.waiting }

// Take removes the first of these, of which there must be one.
func (s *stratum) Take() Draft {
	first := s.waiting[0]
	s.waiting = s.waiting[1:]
	return first
}

// Longest returns the length of the longest incident or meeting that was drawn.
func (s *stratum) Longest() float64 { return s.longest }

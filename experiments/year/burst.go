package year

import (
	"errors"
	"math"
	"time"

	"nines/sim"
)

// burstDeviations is by how many standard deviations random arrivals exceed their mean once in
// 3.5 million windows, so several times in a year of seconds.
const burstDeviations = 5

// tryBursts finds out whether chance alone can tip a system in which requests wait. Episodes
// without a fault are too short to meet such a burst, and the collapse has no repair that ends it.
// The work is small and bounded, and is not taken from that of the episodes.
func (s *Study) tryBursts() error {
	if !s.queues {
		return nil
	}
	w := s.newWatch(0, 0, min(s.episodeMax(), WorkPerSecond))
	w.begin(atPeak)
	for requests := 25.0; requests <= 1600 && !s.tips && w.err == nil; requests *= 4 {
		length := span(requests / s.rate)
		w.pace(1 + burstDeviations/math.Sqrt(requests))
		w.run(length)
		w.pace(1)
		w.run(s.lag)
		s.tips = w.staysDown(20*(length+s.lag) + 2*s.reacts)
	}
	_, err := w.close()
	if _, spent := errors.AsType[*sim.LimitError](err); spent {
		return nil
	}
	return err
}

// staysDown tells whether a third more of the requests fail than usual, for some time or for as long
// as the work lasts.
func (w *watch) staysDown(d time.Duration) (down bool) {
	for began := w.now(); w.now().Sub(began) < d+2*w.prospect(began).Cycle; down = true {
		if seen := w.run(max(w.step(), w.now().Sub(began)/8)); w.err != nil {
			break
		} else if seen.share() < w.normal.share()+1.0/3 {
			return false
		}
	}
	return down
}

package trial

import (
	"errors"
	"math"
	"time"

	"nines/experiments/internal/failure/steady"
	"nines/sim"
)

// burstDeviations is by how many standard deviations of random arrivals the work exceeds its mean
// several times in a year of seconds. That is five of its own, which random service times make √2 larger.
const burstDeviations = 7

// tryBursts finds out whether chance alone can tip a system that a stall makes collapse. Trials
// without a fault are too short to meet such a burst, and the collapse has no repair that ends it.
func (s *Stage) tryBursts(t *Trial) error {
	const (
		shortest, longest, longer = 25.0, 1600, 4 // bursts, in requests: from 2.4 times the load to 1.2 times
		lengthsToHeal             = 20            // work the burst off even with little spare capacity
	)
	w := s.newWatch(0, steady.Effort{}, s.trialMax())
	w.begin(&Spec{Hour: atPeak})
	for requests := shortest; requests <= longest && t.Provocation.Outcome != Tips && w.err == nil; requests *= longer {
		length := steady.Span(requests / s.rate)
		w.pace(1 + burstDeviations/math.Sqrt(requests))
		w.run(length)
		w.pace(1)
		w.run(s.lag)
		if w.staysDown(lengthsToHeal*(length+s.lag) + reactionsToRest*s.reacts) {
			t.Provocation.Outcome = Tips
		}
	}
	o, err := w.close()
	t.Events += o.Events
	if _, spent := errors.AsType[*sim.LimitError](err); spent {
		if t.Provocation.Outcome != Tips {
			t.Provocation.Outcome, t.Provocation.Wants = Unprovoked, o.Events
		}
		return nil
	}
	return err
}

// staysDown tells whether far more requests fail than usual, for some time or for as long
// as the work lasts.
func (w *watch) staysDown(d time.Duration) (down bool) {
	const farMore = 1.0 / 3 // of the requests: a collapse fails most, and a short window seldom so many by chance
	for began := w.now(); w.now().Sub(began) < d+steady.CyclesWatched*w.prospect(began).Cycle; down = true {
		if seen := w.run(max(w.windowMin(), w.now().Sub(began)/closeLookPart)); w.err != nil {
			break
		} else if seen.Share() < w.stage.normal.Share()+farMore {
			return false
		}
	}
	return down
}

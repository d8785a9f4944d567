package year

import (
	"math"
	"slices"

	"nines/experiments/stats"
	"nines/nodes/ask"
	"nines/sim"
)

// A replica that was away for hours catches up in seconds, and in an episode within milliseconds.
// That is too short for any request to miss its deadline, so the absence of failures shows nothing.
// But a request that is answered as fast as ever, before the catching up is over, has not waited
// for it. The share of the others bounds the harm of the real catching up.

// brief tells whether that applies. A longer catching up may let a queue grow slowly, and has to be watched.
func (b backlog) brief() bool { return b.drained <= b.filled/100 && b.share == 0 }

// countWitnesses counts the requests that could have been answered during a catching up.
func (w *watch) countWitnesses() {
	mean, variance := w.usual.meanLatency()
	usual := span(2*mean + float64(3*math.Sqrt(variance*w.usual.offered)))
	for i := range w.demands {
		if !w.demands[i].counted {
			continue
		}
		entries := w.world.Groups[i].Journal().Entries
		for _, drain := range w.drains {
			first, _ := slices.BinarySearchFunc(entries, drain.From, func(e ask.Entry, at sim.Time) int { return int(max(-1, min(e.Invoke-at, 1))) })
			for _, e := range entries[first:] {
				if e.Invoke.Add(usual) > drain.To {
					break
				}
				if w.backlog.sent++; !e.Succeeded() || e.Return.Sub(e.Invoke) > usual {
					w.backlog.delayed++
				}
			}
		}
	}
}

// catchUps is what all episodes of a row know of catching up.
type catchUps struct {
	deepest    []backlog
	seen, most float64 // the share of the requests that a brief one delays, and its upper bound
}

func (r *row) catchUps() catchUps {
	var sent, delayed int64
	for i := range r.episodes {
		sent, delayed = sent+r.episodes[i].backlog.sent, delayed+r.episodes[i].backlog.delayed
	}
	return catchUps{r.deepest(), float64(delayed) / float64(max(1, sent)), stats.Round(stats.AtMost(delayed, sent, stats.Confidence))}
}

// harm returns the most bad seconds that the backlog of an episode's skipped time can cost, and
// the part of them that is only due to the lack of requests.
func (c catchUps) harm(e *episode) (most, unsampled float64) {
	for _, b := range e.models(c.deepest) {
		longer, open := float64(b.ratio()*e.backlog.unfilled), 0.0
		if b.brief() {
			longer, open = float64(longer*c.most), float64(longer*(c.most-c.seen))
		}
		if longer > most {
			most, unsampled = longer, open
		}
	}
	return most, unsampled
}

// unwitnessed returns the part of a row's unknown minutes that more requests can take away.
func (s *Study) unwitnessed(r *row) float64 {
	known := r.catchUps()
	return float64(s.perYear(r) / 60 * r.mean(func(e *episode) float64 {
		_, unsampled := known.harm(e)
		return unsampled
	}))
}

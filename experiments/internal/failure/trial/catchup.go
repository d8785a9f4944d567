package trial

import (
	"math"
	"slices"

	"nines/experiments/internal/failure/steady"
	"nines/nodes/ask"
	"nines/sim"
)

// A replica that was away for hours catches up in seconds, and in a trial within milliseconds.
// That is too short for any request to miss its deadline, so the absence of failures shows nothing.
// But a request that is answered as fast as ever, before the catching up is over, has not waited
// for it. The share of the others bounds the harm of the real catching up.

// Brief tells whether that applies. A longer catching up may let a queue grow slowly, and has to be watched.
func (b Backlog) Brief() bool {
	const faster = 100 // than it has piled up, so that an hour is caught up on in 36 s
	return b.Drained <= b.Filled/faster && b.Share == 0
}

// countWitnesses counts the requests that could have been answered during a catching up.
func (w *watch) countWitnesses() {
	const means, deviations = 2, 3 // of the latency, which few undisturbed requests exceed together
	mean, variance := w.usual.MeanLatency()
	usual := steady.Span(float64(means*mean) + float64(deviations*math.Sqrt(variance*w.usual.Offered)))
	for i := range w.stage.demands {
		if !w.stage.demands[i].counted {
			continue
		}
		entries := w.world.Groups[i].Journal().Entries
		for _, drain := range w.drains {
			first, _ := slices.BinarySearchFunc(entries, drain.From, func(e ask.Entry, at sim.Time) int { return int(max(-1, min(e.Invoke-at, 1))) })
			for _, e := range entries[first:] {
				if e.Invoke.Add(usual) > drain.To {
					break
				}
				w.out.Backlog.Sent++
				if !e.Succeeded() || e.Return.Sub(e.Invoke) > usual {
					w.out.Backlog.Delayed++
				}
			}
		}
	}
}

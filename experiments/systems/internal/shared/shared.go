package shared

import (
	"math"
	"time"

	"nines/experiments"
	"nines/sim"
	"nines/sim/dist"
)

// Millionths returns a share as a whole number, because protocols do not decide by floats.
func Millionths(share float64) int64 { return dist.Saturate(math.Round(float64(share * 1e6))) }

// Mean returns that of a time. A distribution that is not given takes none.
func Mean(d dist.Distribution) time.Duration {
	if d == nil {
		return 0
	}
	return time.Duration(dist.Saturate(d.Mean()))
}

// LastChange returns when a fault last began or ended.
func LastChange(w *experiments.World) (changed sim.Time) {
	for _, p := range w.Episodes {
		if changed = max(changed, p.From); p.To != sim.Never {
			changed = max(changed, p.To)
		}
	}
	return changed
}

// Beyond estimates the share of the operations of a load whose key is not among those of so many first files.
func Beyond(l *experiments.Load, files int64) float64 {
	const samples = 200
	count := 0
	for i := range uint64(samples) {
		draws := sim.Key(0).At(0, i)
		if l.Script == nil && (files == 0 || l.Keys != nil && dist.Index(l.Keys, &draws) >= uint64(files)) {
			count++
		}
	}
	return float64(count) / samples
}

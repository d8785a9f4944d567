package trial

import (
	"math"
	"slices"
	"time"

	"nines/experiments"
	"nines/sim"
)

// weigh refuses a study whose shortest trials are too large, before any is simulated. It lets
// no more run at a time than there is memory for.
func (s *Stage) weigh() error {
	const (
		span    = time.Second
		live    = 0.7 // of the memory; the rest is garbage
		advised = 0.8 // of the load that would just fit, so that the next attempt is not refused too
	)
	stage := *s.staged
	stage.Loads, stage.Window.To = slices.Clone(stage.Loads), sim.Time(span)
	for i := range stage.Loads {
		stage.Loads[i].From, stage.Loads[i].To = 0, sim.Time(span)
	}
	perSecond, withLoad := stage.Operations(), float64(stage.Memory())
	stage.Loads = nil
	fixed := float64(stage.Memory())
	each := (withLoad - fixed) / max(1, perSecond) // bytes
	operations := func(work int64) float64 { return float64(float64(work) / s.busy * perSecond) }

	room, least := math.Inf(1), operations(s.shortTrial())
	if s.Memory > 0 {
		room = float64(live * float64(s.Memory))
	}
	if most := min(experiments.OperationsMax, (room-fixed)/max(1, each)); least > most {
		return refuse("a trial has about %.2g operations, but memory has room for only %.2g. Scale down load and capacity by the same factor, to %.0f requests a second or fewer",
			least, max(0, most), max(0, math.Floor(advised*s.rate*most/least)))
	}
	largest := fixed + float64(each*min(experiments.OperationsMax, max(least, operations(max(s.Work, WorkMin)/trialPart))))
	s.Workers = int(max(1, min(float64(s.Workers), room/max(1, largest))))
	return nil
}

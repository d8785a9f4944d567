package year

import (
	"nines/experiments/internal/failure/estimate"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/judge"
	"nines/experiments/stats"
)

// machineTrials is what the trials of a mode have shown about one machine.
type machineTrials struct{ untilRepair, wholeFaults estimate.Period }

func trialsByMachine(lines []*estimate.Line) map[modes.Machine]machineTrials {
	all := make(map[modes.Machine]machineTrials)
	for _, l := range lines {
		// With a rank, turns are counted from the leader of each trial, so they name no machine.
		hitsNamedMachines := l.Class != nil && l.Along == nil && l.First.Machines != nil && l.Class.Rank == ""
		if !hitsNamedMachines || l.Class.Sole {
			continue
		}
		untilRepair, wholeFaults := l.UntilRepair(), l.WholeFaults()
		for g, turns := range l.Class.Groups {
			for _, turn := range turns {
				m := l.First.Machines[turn]
				all[m] = machineTrials{all[m].untilRepair.Plus(untilRepair[g]), all[m].wholeFaults.Plus(wholeFaults[g])}
			}
		}
	}
	return all
}

// singlePoints returns Mode.SinglePoints. The mean over a mode's machines would hide them.
func singlePoints(lines []*estimate.Line) map[string]float64 {
	trials, leastRate := trialsByMachine(lines), 1.0
	for _, t := range trials {
		if t.wholeFaults.Seconds > 0 {
			leastRate = min(leastRate, max(0, t.wholeFaults.ErrorRate()))
		}
	}
	points := make(map[string]float64)
	for machine, t := range trials {
		impact := judge.FailureImpact{
			Unreplicated:       machine.HostsSole,
			ReachedSteadyState: t.untilRepair.Seconds > 0,
			SteadyErrorRate:    min(t.untilRepair.ErrorRate(), 1),
			MeanErrorRate:      t.wholeFaults.ErrorRate(),
			PeerErrorRate:      leastRate,
		}
		if impact.IsSinglePoint() {
			points[machine.Name] = stats.Round(impact.LastingErrorRate())
		}
	}
	if len(points) == 0 {
		return nil
	}
	return points
}

package modestest

import (
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/modes"
	"nines/sim/dist"
)

// Crashes returns the modes of [CrashRisk]. The first mode is the time without any fault.
func Crashes(machines int64) []*modes.Mode {
	risks := []*modes.Risk{CrashRisk(machines)}
	return modes.New(modes.Options{Drawer: modes.Drawer{Scenario: new(experiments.Scenario)}, Risks: risks, Ripens: experiments.Endless}).Modes
}

// CrashRisk returns the risk of so many machines that all differ, each of which is down for an hour on
// average, twice a year. A risk counts the incidents drawn from it, so each table needs its own.
func CrashRisk(machines int64) *modes.Risk {
	f := &experiments.Fault{Name: "wear", Kind: new(experiments.FaultKind), Target: experiments.Target{Each: true}}
	f.Life, f.Mend = dist.Exponential(4382*time.Hour), dist.Exponential(time.Hour)
	r, class := modes.NewRisk(f, machines), &modes.Class{Part: modes.Part{System: "db", Size: int(machines)}}
	for turn := range machines {
		class.Groups = append(class.Groups, []int64{turn})
	}
	r.Classes, r.Stores = []*modes.Class{class}, make([]uint64, machines)
	return r
}

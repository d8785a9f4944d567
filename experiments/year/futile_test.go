package year_test

import (
	"testing"

	"nines/experiments"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/experiments/year"
	"nines/sim/tier"
)

// Two or more of so many machines are nearly always down, and no trial shows any harm.
const crowdedFleet = `
sites: {rack: {racks: 5, machines: 4}}
systems: {fs: {kind: hdfs, files: 10, size: 1MB}}
load: {users: {calls: fs, open: 1/s, reads: 100%, keys: uniform(10), deadline: 5m}}
faults: {wear: {crash: each(fs.datanode), mtbf: 1d, mttr: 4h}}
measure: {to: 10m}
`

const singleMachine = `
sites: {a: 1}
systems: {db: {kind: register}}
load: {users: {calls: db, open: 10/s}}
faults: {wear: {crash: db, mtbf: 30d, mttr: 1h}}
measure: {to: 10s}
`

func TestAStudyGivesUpOnlyIfItsBudgetIsFarTooSmall(t *testing.T) {
	tier.Middle(t)
	const budget = 8 * year.WorkMin
	for text, isFutile := range map[string]bool{crowdedFleet: true, singleMachine: false} {
		s := scenariotest.Decode(t, systems.Builtin(), text).Variants[0]
		asked := false
		o := year.Options{Seed: 1, Work: budget, GiveUp: func(*year.Result) bool { asked = true; return true }}
		points, err := year.Sweep([]*experiments.Scenario{s}, o, true)
		if err != nil || points[0].Refused != nil {
			t.Fatal(err, points)
		}
		work := points[0].Study.Work()
		if asked != isFutile || (work < budget/2) != isFutile {
			t.Errorf("gave up: %v, after the work %d of %d, for%s", asked, work, budget, text)
		}
	}
}

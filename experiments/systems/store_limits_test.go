package systems_test

import (
	"strings"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/param"
	"nines/experiments/systems"
	"nines/experiments/year"
	"nines/nodes"
	"nines/sim"
	"nines/sim/tier"
)

// foreseeing are options that have the outlook of their store.
type foreseeing struct{}

func (foreseeing) Params() []param.Param { return nil }

func (foreseeing) Boot() nodes.Protocol { return new(primary) }

func (foreseeing) Outlook(changed sim.Time) experiments.Outlook {
	return experiments.Outlook{Until: changed.Add(time.Second)}
}

func inFrontOf(t *testing.T, kind, measure string) *experiments.File {
	t.Helper()
	registry := systems.Builtin()
	registry.Systems = append(registry.Systems, systems.StoreWith("own", "It keeps values in memory.", func() systems.Protocol { return foreseeing{} }))
	file, err := decode.File("own.yaml", []byte("sites: {A: 3}\nsystems: {db: {kind: "+kind+"}}\nload: {users: {calls: db, open: 2/s, users: 1}}\n"+
		"faults: {wear: {crash: each(db), life: exponential(1y), repair: 1h}}\nmeasure: {to: 10s, report: ["+measure+"(users)]}"), nil, registry)
	if err != nil {
		t.Fatal(err)
	}
	return file
}

func TestAStoreThatHidesItsLossesIsNamed(t *testing.T) {
	tier.Middle(t)
	for kind, hides := range map[string]bool{"own": true, "register": false, "quorum": false, "raft": false, "service": false} {
		for _, measure := range []string{"fulfilled", "yield"} {
			if said := strings.Join(inFrontOf(t, kind, measure).Warnings, " "); strings.Contains(said, "writes that it loses") != (hides && measure == "fulfilled") {
				t.Errorf("%s of %s warns: %s", measure, kind, said)
			}
		}
		study, err := year.New(inFrontOf(t, kind, "yield").Variants[0], year.Options{Work: year.WorkMin})
		if err != nil {
			t.Fatal(err)
		}
		said := strings.Join(study.Result(0.95).Remarks, " ")
		if strings.Contains(said, "never to lose data") != hides || strings.Contains(said, "Settling") {
			t.Errorf("a year of %s remarks: %s", kind, said)
		}
	}
}

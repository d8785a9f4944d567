package inquiry

import (
	"strings"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/systems"
	"nines/experiments/year"
)

func TestAModeIsPlayedOnItsOwnMachines(t *testing.T) {
	registry := systems.Builtin()
	file, err := decode.File("design", []byte(`
systems:
  web: {kind: service, machines: 2, calls: {db: {}}}
  db: {kind: primary, replicas: 3}
load: {users: {calls: web, open: 1/s}}
faults: {wear: {crash: each(all), mtbf: 90d, repair: 1h}}
measure: {to: 1m}`), nil, registry)
	if err != nil {
		t.Fatal(err)
	}
	a := &asking{registry: registry, file: file, scenario: file.Variants[0]}
	for want, mode := range map[string]year.Mode{
		"random(1, web)":          {System: "web"},
		"random(1, web.balancer)": {System: "web", Role: "balancer"},
		"db.leader":               {System: "db", Rank: "leader"},
		"db.2":                    {System: "db", Rank: "follower"},
		"random(2, db)":           {System: "db", AtOnce: 2},
	} {
		mode.Name, mode.RiskName, mode.Cause = "wear: some", "wear", year.Cause{Fault: "wear", Twice: mode.AtOnce > 0}
		if play := a.strike(&mode); play == nil || !strings.Contains(play.Text, want) {
			t.Errorf("got %+v, want a crash of %s", play, want)
		}
	}
}

func TestAModeOfSitesOrPartitionsIsPlayed(t *testing.T) {
	for _, test := range []struct {
		fault, site string
		twice       bool
		want        string
	}{
		{"crash: each-site()", "b", false, "crash: b"},
		{"crash: each-site()", "", true, "crash: a+b"},
		{"partition: each-site(db)", "", true, "partition: each-site(a+b)"},
		{"one-way: [all, each(db)]", "", true, "each(random(2, db))"},
	} {
		registry := systems.Builtin()
		file, err := decode.File("design", []byte(`
sites: {a: 1, b: 1, c: 1}
systems: {db: {kind: register}}
load: {users: {calls: db, open: 1/s}}
faults: {cut: {`+test.fault+`, mtbf: 90d, repair: 1h}}
measure: {to: 1m}`), nil, registry)
		if err != nil {
			t.Fatal(err)
		}
		a, mode := &asking{registry: registry, file: file, scenario: file.Variants[0]}, year.Mode{Site: test.site}
		mode.Cause = year.Cause{Fault: "cut", Twice: test.twice}
		if play := a.strike(&mode); play == nil || !strings.Contains(play.Text, test.want) {
			t.Errorf("got %+v, want %s", play, test.want)
		}
	}
}

package rates_test

import (
	"fmt"
	"testing"

	"nines/experiments/internal/failure/rates"
)

func TestPremises(t *testing.T) {
	const (
		wear   = "faults.wear={crash: each(db), mtbf: 30d, mttr: 2h}"
		five   = "systems.db.replicas=5"
		inA    = "systems.db.replicas={a: 2}"
		shock  = ", every: exponential(1y), for: 1h}"
		silent = "[] [a b]"
		db     = "[{db 7200 []}] [a b]"
	)
	for _, c := range []struct {
		want     string
		settings []string
	}{
		{db, []string{wear}},
		{silent, []string{wear, "systems.db.replicas=1"}},
		{silent, []string{wear, "systems.web.calls.db={optional: true}"}},
		{silent, []string{risk("crash: db")}},
		{silent, []string{wear, risk("partition: db")}},
		{silent, []string{wear, "faults.wear.together=1%"}},
		{silent, []string{wear, "faults.shock={crash: db, hits: 30%" + shock}},
		{silent, []string{wear, "faults.oops={crash: 'random(1, db)', follows: wear, chance: 1%, for: 5m}"}},
		{db, []string{wear, "faults.shock={crash: db, hits: 0%" + shock}},
		{db, []string{wear, "faults.shock={crash: web, hits: 30%" + shock}},
		{db, []string{wear, "faults.once={crash: db, at: 10s}"}},
		{db, []string{wear, "faults.release={kill: rolling(db), every: 7d, stagger: 1m, for: 5s}"}},
		{db, []string{wear, risk("crash: db.leader"), "systems.db={kind: raft, replicas: 3}"}},
		{"[{db 7200 [wear]}] [a b]", []string{wear, five, "faults.wear.together=1%"}},
		{"[{db 7200 [own]}] [a b]", []string{wear, five, risk("crash: majority(db)")}},
		{"[{db 7200 [own]} {web 3600 []}] []", []string{wear, five, risk("crash: each-site()")}},
		{"[{web 3600 []}] []", []string{wear, inA, risk("crash: a")}},
		{"[{db 7200 []} {web 3600 []}] [a]", []string{wear, inA, risk("crash: b")}},
		{"[] []", []string{wear, "faults.shock={crash: each-site(), hits: 30%" + shock}},
		{"[] []", []string{wear, "faults.shock={crash: all, hits: 30%" + shock}},
		{"[{db 7200 []}] []", []string{wear, "sites=~"}},
	} {
		s := shopWith(t, c.settings...).Variants[0]
		if p := rates.PremisesOf(s, s.Loads); fmt.Sprint(p.Replicated, p.Zones) != c.want {
			t.Errorf("%v: got %v %v, want %s", c.settings, p.Replicated, p.Zones, c.want)
		}
	}
}

func TestAShockComesOnTopOfAssumedRates(t *testing.T) {
	for target, want := range map[string]string{
		"db":          "each(all) zone-a zone-b",
		"a":           "each(all) zone-a zone-b",
		"all":         "each(all) zone-a zone-b",
		"each-site()": "each(all)",
	} {
		file := shopWith(t, "faults.shock={crash: "+target+", hits: 30%, every: exponential(1y), for: 1h}")
		if got := summary(assume(t, file)); got != want {
			t.Errorf("%s: assumed %s, want %s", target, got, want)
		}
		if never := rates.Missing(file.Variants[0]).Systems; target == "db" && fmt.Sprint(never) != "[web]" {
			t.Errorf("%v are said never to crash", never)
		}
	}
}

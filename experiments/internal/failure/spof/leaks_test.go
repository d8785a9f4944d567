package spof_test

import (
	"strings"
	"testing"

	"nines/experiments/internal/failure/spof"
	"nines/sim/tier"
)

// hanging begins a service whose calls have no time limit.
const hanging = "s: {kind: service, pass-deadline: false, "

func TestALeakIsWatchedNoLongerThanItCanMatter(t *testing.T) {
	tier.Middle(t)
	// The heartbeats of db make each second dear. The simulation limit allows hours all the same.
	const db, watchedMax = ", db: {kind: raft, replicas: 3}", 1800
	for name, c := range map[string]struct {
		systems, target string
		want            spof.Outcome
	}{
		"no call hangs": {
			hanging + "threads: 60, calls: {db: {}}}", "db.2", spof.Harmless},
		"calls hang until TCP gives up": {
			hanging + "threads: 2000, calls: {tax: {chance: 50%}}}, tax: {kind: service}", "tax.1", spof.Degrades},
		"calls queue for a full pool": {
			hanging + "calls: {tax: {chance: 50%, tcp: false, pool: 10}}}, tax: {kind: service}", "tax.1", spof.Degrades},
		"a full bulkhead beside it": {
			hanging + "calls: {tax: {chance: 50%, tcp: false, pool: 10}, mid: {}}}, tax: {kind: service}," +
				"mid: {kind: service, calls: {tax: {tcp: false, optional: true, bulkhead: {permits: 5}}}}", "tax.1", spof.Degrades},
	} {
		t.Run(name, func(t *testing.T) {
			_, r := examine(t, spof.Options{}, alone(c.systems+db, "open: 5/s"))
			if l := loss(t, r, c.target); l.Outcome != c.want || l.Watched > watchedMax {
				t.Errorf("%+v, want %s within %ds", l.Fate, c.want, watchedMax)
			}
		})
	}
}

// Each of these takes over an hour to stop all requests.
func TestASlowLeakIsNotCutShort(t *testing.T) {
	tier.Middle(t)
	const db = ", db: {kind: service, machines: 2, balancer: caller, check: 1s}"
	for name, systems := range map[string]string{
		"a rare call": hanging + "threads: 3, calls: {tax: {chance: 0.01%, tcp: false}, db: {}}}, tax: {kind: service}" + db,
		// The calls to tax fill its pool at once, and count against that of mid, which fills later.
		"behind a full pool": hanging + "calls: {mid: {pool: 60}, tax: {chance: 30%, tcp: false, pool: 2}}}, tax: {kind: service}," +
			"mid: {kind: service, calls: {tax: {chance: 0.2%, tcp: false}}}",
	} {
		t.Run(name, func(t *testing.T) {
			_, r := examine(t, spof.Options{}, alone(systems, "open: 5/s"))
			if l := loss(t, r, "tax.1"); l.Outcome != spof.Stops {
				t.Errorf("%+v, want a lasting outage", l.Fate)
			}
		})
	}
}

// These take days to stop all requests, which is beyond the simulation limit.
func TestALeakThatOutlastsTheRunIsUndecided(t *testing.T) {
	tier.Middle(t)
	for name, systems := range map[string]string{
		"many threads":         hanging + "threads: 5000, calls: {tax: {chance: 0.2%, tcp: false}}}, tax: {kind: service}",
		"a few calls in a day": hanging + "threads: 20, calls: {tax: {chance: 0.0003%, tcp: false}}}, tax: {kind: service}",
	} {
		t.Run(name, func(t *testing.T) {
			// With this seed, no rare call comes in the second half of the run, so the threads look steady.
			_, r := examine(t, spof.Options{Seed: 4}, alone(systems, "open: 5/s"))
			if l := loss(t, r, "tax.1"); l.Outcome != spof.Undecided || !strings.Contains(l.Why, "still filling up") {
				t.Errorf("%+v, want undecided because of the threads", l.Fate)
			}
		})
	}
}

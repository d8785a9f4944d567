package hunt_test

import (
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"nines/experiments"
	"nines/experiments/hunt"
	"nines/experiments/internal/scenarios/traits"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/nodes"
	"nines/sim/tier"
)

// unshrunk hunts until a rule is broken, and leaves that world as it is.
func unshrunk(t *testing.T, worlds int64, settings ...string) *hunt.Result {
	t.Helper()
	var found atomic.Bool
	return hunted(t, store, hunt.Options{Worlds: worlds, Shrinking: func(uint64) { found.Store(true) }, Interrupted: found.Load}, settings...)
}

func TestWhichRulesAreJudged(t *testing.T) {
	const (
		promises = "linearizable(store); invariants(store); lost(store) = 0"
		monkey   = "faults.m={monkey: store, kinds: [clock-jump]}"
	)
	for _, c := range []struct {
		rules, skipped string
		settings       []string
	}{
		{promises, "", nil},
		{promises, "", []string{"measure.report=[yield(users)]"}},
		{"read-your-writes(store); " + promises, "", []string{"measure.report=[read-your-writes(store)]"}},
		{"invariants(store)", "", []string{"expect=[invariants(store)]"}},
		{promises, "fulfilled(users) >= 50%", []string{"expect=[fulfilled(users) >= 50%]"}},
		{"fulfilled(users) >= 50%; " + promises, "", []string{monkey, "expect=[fulfilled(users) >= 50%]"}},
		{"lost(store) <= 5; linearizable(store); invariants(store)", "", []string{monkey, "expect=[lost(store) <= 5]"}},
	} {
		r := unshrunk(t, 1, append(c.settings, "systems.store.kind=raft")...)
		var rules []string
		for _, rule := range r.Rules {
			rules = append(rules, rule.Text)
		}
		if strings.Join(rules, "; ") != c.rules+"; recovers(users, 2m)" || strings.Join(r.Skipped, "; ") != c.skipped {
			t.Errorf("%s: judged %q and skipped %q", c.settings, rules, r.Skipped)
		}
	}
}

func TestEveryKindThatCountsLossesPromisesNone(t *testing.T) {
	registry := systems.Builtin()
	for _, kind := range registry.Systems {
		if promises, counts := slices.Contains(traits.Of(kind.New()).Promises, traits.NoLoss), registry.Measure("lost", kind) != nil; counts && !promises {
			t.Errorf("%s does not promise %s", kind.Kind, traits.NoLoss)
		}
	}
}

func TestTheLostOfAUsersKindIsNoPromise(t *testing.T) {
	kind := systems.Store("primary", "It counts lost packets.", func() nodes.Protocol { return restless{} })
	kind.Usual, kind.Measures = []string{"lost(%s)"}, []*experiments.Measure{{
		Name: "lost", Unit: experiments.Count, Args: []experiments.Arg{{Name: "system", Type: experiments.ArgSystem}},
	}}
	registry := scenariotest.Registry(kind)
	if got := contract.Promises(scenariotest.Decode(t, registry, store).Variants[0], registry); !slices.Equal(got, []string{"linearizable(store)"}) {
		t.Errorf("it promises %q", got)
	}
}

func TestLossesAreFoundUnasked(t *testing.T) {
	tier.Middle(t)
	for _, system := range []string{"{ack: none, lag: 1s}", "{kind: log, brokers: 3, partitions: 1, acks: 1}"} {
		f := unshrunk(t, 30, "systems.store="+system, "load.users.keys=uniform(1000000)").Found
		if f == nil || f.Rule != "lost(store) = 0" || !f.Promised {
			t.Errorf("%s: found %+v", system, f)
		}
	}
}

func TestNoKindPromisesToSurviveManyDestroyedDisks(t *testing.T) {
	array := []string{"systems.store={kind: raid, replicas: ~, disks: 3, capacity: 64KiB, chunk: 4KiB}", "load=~",
		"faults.m={monkey: store, kinds: [fail], every: 50ms, for: 5s}"}
	if r := unshrunk(t, 2, array...); r.Found != nil {
		t.Errorf("%s was broken", r.Rule)
	}
	if unshrunk(t, 2, append(array, "expect=[lost(store) = 0]")...).Found == nil {
		t.Error("the expected rule was not broken")
	}
}

// Work that waits neither keeps a rule nor breaks it, and other rules do not vouch for it.
func TestARuleThatIsRarelyJudgedIsUndecided(t *testing.T) {
	for _, rule := range []string{"drains(store)", "fulfilled(users) >= 90%"} {
		r := unshrunk(t, 2, "systems.store={kind: log, replicas: 1, brokers: 1, groups: {billing: {calls: {worker: {}}}}}", "load.users.open=3/s",
			"systems.worker={kind: service, errors: 100%}", "faults.m={monkey: worker, kinds: [pause]}", "expect=["+rule+"]")
		if r.Found != nil || !strings.HasPrefix(r.Undecided(), rule+" could be checked in 0 of 2 fault schedules") {
			t.Errorf("%s: found %+v, undecided: %q", rule, r.Found, r.Undecided())
		}
	}
}

func TestARuleOfSessionsNeedsAClientWithTwoOperations(t *testing.T) {
	r := unshrunk(t, 2, "load.users={open: ~, keys: ~, script: [{at: 1s, write: 1}, {at: 2s, read: 1}]}", "expect=[read-your-writes(store)]")
	if r.Found != nil || !strings.HasSuffix(r.Undecided(), "no client read after another operation of its own") {
		t.Errorf("found %+v, undecided: %q", r.Found, r.Undecided())
	}
}

func TestStepsThatOverlapAreNoSession(t *testing.T) {
	const together = "script: [{at: 1s, user: 1, write: 1}, {at: 1s, user: 1, read: 1}]"
	r := unshrunk(t, 2, "load.users={open: ~, keys: ~, "+together+"}", "expect=[read-your-writes(store)]")
	if !strings.HasPrefix(r.Undecided(), "read-your-writes(store) could be checked in 0 of 2") {
		t.Errorf("found %+v, undecided: %q", r.Found, r.Undecided())
	}
}

func TestAShrunkScriptKeepsItsSites(t *testing.T) {
	const moving = `
sites: {A: 1, B: 1}
systems: {store: {kind: primary, ack: none, lag: 2s, reads: any, failover: false}}
load: {me: {calls: store, script: [{at: 2s, user: 1, site: A, write: 1}, {at: 2500ms, user: 2, site: A, read: 1}, {at: 3s, user: 1, site: B, read: 1}]}}
measure: {to: 10s}
expect: [read-your-writes(store)]`
	r := hunted(t, moving, hunt.Options{Worlds: 2})
	if r.Found == nil || !strings.Contains(string(r.Found.YAML()), "site: B") || strings.Contains(string(r.Found.YAML()), "user: 2") {
		t.Errorf("found %+v", r.Found)
	}
}

func TestAFaultKeepsOnlyTheTargetsThatItNeeds(t *testing.T) {
	f := found(t, store, "systems.store={kind: service, replicas: ~}", "systems.idle={kind: service, machines: 4}", "expect=[yield(users) = 100%]",
		"faults={m: {monkey: idle, kinds: [clock-jump]}, f: {crash: idle.1+idle.2+store.1+idle.3+idle.4, at: 1s, for: 2s}}")
	if !strings.Contains(string(f.YAML()), "{crash: store.1, ") {
		t.Error("the crash has other targets than store.1")
	}
}

// The shrinker tries a script without the site of its pinned users, which the decoder must refuse.
func TestAPinnedLoadIsShrunk(t *testing.T) {
	tier.Middle(t)
	found(t, store, "sites={A: 1, B: 2}", "systems.store={ack: none, lag: 1s}", "load.users={at: A, pinned: true}", "expect=[lost(store) = 0]")
}

package experiments_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim"
)

// distinct returns the different targets of a fault's episodes, sorted.
func distinct(t *testing.T, kind, target string) []string {
	return slices.Compact(slices.Sorted(slices.Values(chosen(t, kind, target))))
}

// A turn hits what the fault would hit if it named that machine or site.
func TestATurnIsLikeNamingItsTarget(t *testing.T) {
	machines := []string{"A1", "A2", "B1", "B2", "B3"}
	for _, test := range []struct {
		kind, target, like string // like has %s for one of the names
		names              []string
	}{
		{"partition", "each(store)", "%s", machines},
		{"partition", "each(all)", "%s", machines}, // clients get no turn
		{"partition", "rolling(B)", "%s", machines[2:]},
		{"partition", "[each(store), store]", "[%s, store]", machines},
		{"one-way", "[B, each(A)]", "[B, %s]", machines[:2]},
		{"late-message", "each(A)", "%s", machines[:2]},
		{"bridge", "[each(B), A1, A2]", "[%s, A1, A2]", machines[2:]},
		{"partition", "each-site()", "%s", []string{"A", "B"}},
		{"partition", "[each-site(store.B), A1]", "[%s, A1]", []string{"B"}},
		{"crash", "each-site(all)", "%s", []string{"A", "B"}},
		{"pause", "each-site(A1)", "%s", []string{"A"}},
	} {
		var want []string
		for _, name := range test.names {
			want = append(want, distinct(t, test.kind, fmt.Sprintf(test.like, name))...)
		}
		if got := distinct(t, test.kind, test.target); !slices.Equal(got, want) {
			t.Errorf("%s: %s hit %q, want %q", test.kind, test.target, got, want)
		}
	}
}

func TestTheGroupThatTakesTurnsChoosesFirst(t *testing.T) {
	want := []string{"A1 B1 B2 B3 | A2", "A2 B1 B2 B3 | A1"}
	if got := distinct(t, "one-way", "[store, each(A)]"); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// Two machines reach each other exactly while neither is cut off, whichever episode ends first.
func TestTheEndOfOnePartitionHealsNoOther(t *testing.T) {
	for _, fault := range []string{"partition: each(store)", "partition: each(store), hold: true", "partition: each-site()", "degrade: each(store), loss: 100%"} {
		w := build(t, "measure: {to: 500s}\nload: {left: {calls: store, open: 1/min}}\nfaults: {f: {"+fault+", life: exponential(10s), repair: exponential(5s)}}\n")
		a, b := w.machine("A1").ID(), w.machine("B1").ID()
		var seconds [3]int // with so many of the two cut off
		for second := range 500 {
			w.at(fmt.Sprint(second, "s"))
			cut := 0
			for _, p := range w.Episodes {
				if w.InForce(p) && (slices.Contains(p.Targets[0], a) || slices.Contains(p.Targets[0], b)) {
					cut++
				}
			}
			if seconds[cut]++; w.Network.Connected(a, b) != (cut == 0) {
				t.Fatalf("%s: at %ds, %d of the two are cut off, but connected is %t", fault, second, cut, cut != 0)
			}
		}
		if slices.Contains(seconds[:], 0) {
			t.Errorf("%s: seconds with none, one and both cut off: %v", fault, seconds)
		}
	}
}

func TestASiteKeepsItsScheduleBesideOthers(t *testing.T) {
	begins := func(target string) (all []time.Duration) {
		w := build(t, "measure: {to: 100s}\nfaults: {f: {crash: "+target+", life: exponential(10s), repair: 1s}}\n").at("100s")
		for _, p := range w.Episodes {
			if slices.Contains(p.Targets[0], w.machine("B1").ID()) {
				all = append(all, p.From.Sub(sim.Start))
			}
		}
		return all
	}
	if alone, beside := begins("each-site(B)"), begins("each-site()"); alone == nil || !slices.Equal(alone, beside) {
		t.Errorf("B fails at %v alone, and at %v beside A", alone, beside)
	}
}

func TestSitesOf(t *testing.T) {
	s := scenariotest.Decode(t, systems.Builtin(), `
sites: {east: {a: 1, b: 1}, west: {c: 1, d: 1}, office: 0}
systems:
  db: {kind: register, replicas: {a: 1, c: 2}}
  web: {kind: service, machines: {b: 1, c: 1, d: 1}}
  nodes: {kind: node-pool, machines: {a: 1, b: 1}}
  api: {kind: service, on: nodes, machines: 1, deploy: {}}
load: {users: {calls: web, at: office, open: 1/s}}
measure: {to: 1s}`).Variants[0]
	for of, want := range map[string]string{
		"all": "a b c d office", "west": "c d", "office+a": "a office", "db": "a c", "db.west": "c", "db+web": "a b c d",
		"web.balancer": "b c d", "web.balancer.d": "d", "c.2": "c", "api": "a b",
	} {
		selector, err := experiments.ParseSelector(of)
		if got := strings.Join(s.SitesOf(selector), " "); err != nil || got != want {
			t.Errorf("each-site(%s) has %q (%v), want %q", of, got, err, want)
		}
	}
}

func TestTargetsThatTakeTurnsPrintAsTheyAreRead(t *testing.T) {
	for written, want := range map[string]string{
		"each-site()": "each-site(all)", "each-site( store )": "each-site(store)", "[each(A)]": "each(A)",
		"[B1, each-site(A)]": "[B1, each-site(A)]", "[rolling(B), A]": "[rolling(B), A]",
	} {
		target := only(t, "faults: {f: {partition: "+written+", every: 5s, for: 1s}}\n").Faults[0].Target
		if target.Text != want || target.String() != want {
			t.Errorf("%s has the text %q and prints as %q, want %q", written, target.Text, target, want)
		}
	}
}

// The episodes remain, so that a study has a time during the fault at its first point too.
func TestRandomOfNoneHitsNobody(t *testing.T) {
	for _, kind := range []string{"crash", "partition"} {
		all := distinct(t, kind, `"random(0, store)"`)
		if first, _, _ := strings.Cut(all[0], " | "); len(all) != 1 || first != "" {
			t.Errorf("%s hit %q", kind, all)
		}
	}
	if got := distinct(t, "crash", "random(0)+A1"); !slices.Equal(got, []string{"A1"}) {
		t.Errorf("random(0)+A1 hit %q", got)
	}
}

func TestEachSiteNeedsSites(t *testing.T) {
	const text = "systems: {store: {kind: memory}}\nload: {users: {calls: store, open: 1/s}}\nmeasure: {to: 9s}\nfaults: {f: {crash: each-site(), at: 1s}}\n"
	if _, err := decode.File("a.yaml", []byte(text), nil, toys()); err == nil || !strings.Contains(err.Error(), "each-site() needs sites") {
		t.Error(err)
	}
}

package find_test

import (
	"fmt"
	"math"
	"os"
	"runtime/debug"
	"strings"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/find"
	"nines/experiments/systems"
)

// One outage with the mean m begins 1s into a run of 40s. Poisson arrivals see time averages,
// so the share m(1 − exp(−39/m))/40 fails. At the goal, runs vary by 1.4 times their mean.
const outage = `
links: {default: 1us}
systems: {web: {kind: service, machines: 1, service: 1us}}
load: {users: {calls: web, open: 1/s, users: 1, deadline: 1ms}}
faults: {down: {crash: web, at: 1s, repair: exponential(1s)}}
measure: {to: 40s, report: [yield(users)]}`

// The outages of 60 designs shrink from 30s to 1/30s, and each seed has others. Neighbours differ
// by 12%, so every search has two close calls. These take more than a fifth of a sweep of 400
// runs a design, and the runs are only logged.
func TestSixtySimulated(t *testing.T) {
	if os.Getenv("NINES_LONG") == "" {
		t.Skip("takes minutes: set NINES_LONG=1")
	}
	defer debug.SetGCPercent(debug.SetGCPercent(1000))
	const budget = 0.025
	registry := systems.Builtin()
	file, err := decode.File("outage", []byte(outage), nil, registry)
	if err != nil {
		t.Fatal(err)
	}
	var right, exact, undecided, runs int64
	for seed := range uint64(100) {
		var values []string
		var fails []float64
		for i := range 60 {
			m := math.Pow(30, 1-(float64(i)+float64(seed)/100)/30)
			values, fails = append(values, fmt.Sprintf("exponential(%.6fs)", m)), append(fails, m*(1-math.Exp(-39/m))/40)
		}
		s, err := find.New(file, find.Options{
			Registry: registry, Seed: seed, Zone: 0.1, Goals: []string{"97.5%"},
			Vary: []string{"faults.down.repair=" + strings.Join(values, ",")}, Cost: "1 / faults.down.repair",
		})
		if err != nil {
			t.Fatal(err)
		}
		r, err := s.Run()
		if err != nil {
			t.Fatal(err)
		}
		if r.Status != find.Met {
			undecided++
		}
		for i, c := range r.Candidates {
			for _, e := range c.Estimates {
				runs += e.N
			}
			if r.Status == find.Met && c == r.Best && fails[i] <= 1.1*budget && fails[i-1] > budget {
				if right++; fails[i] <= budget {
					exact++
				}
			}
		}
		if n := int64(seed + 1); n%10 == 0 {
			t.Logf("%d of %d right, %d of them exactly; %d undecided; %d runs a search", right, n, exact, undecided, runs/n)
		}
	}
	if right < 95 {
		t.Error("want 95 right")
	}
}

package cli_test

import (
	"math"
	"os"
	"path/filepath"
	"testing"

	"nines/experiments/internal/answer"
	"nines/experiments/scenariotest"
	"nines/experiments/year"
)

// TestCapYear checks the numbers of the lesson, and holds its curves against arithmetic.
func TestCapYear(t *testing.T) {
	if !scenariotest.Long() {
		t.Skip("takes ten seconds: NINES_LONG=1")
	}
	d := newDesk(t)
	d.enter("nines sweep cap-year --year -o swept")
	c, err := answer.ReadCurves(func(name string) ([]byte, error) { return os.ReadFile(filepath.Join(d.dir, "swept", name)) })
	if err != nil || len(c.Points) != 8 {
		t.Fatal(c, err)
	}
	answered, stale := make(map[string]year.Estimate), make(map[string]year.Estimate)
	for _, p := range c.Points {
		name := p.Variant + " " + p.Coordinates["faults.cut.for"]
		answered[name], stale[name] = p.Availability, *p.Shares[0].Estimate
	}
	// The other site writes a key every 4 s, and each write is on its way for 20 ms.
	const healthy, week = 0.020 / 4, 7 * 24 * 60
	holds := func(e year.Estimate, want float64) bool { return e.Low <= want && want <= e.High }
	for length, minutes := range map[string]float64{"1m": 1, "10m": 10, "1h": 60, "8h": 480} {
		cut, quorum, one := minutes/week, "quorum "+length, "one "+length
		if !holds(answered[quorum], 1-cut/2) || stale[quorum].Value != 0 {
			t.Errorf("%s answers %v, with %v stale", quorum, answered[quorum], stale[quorum])
		}
		if answered[one].Value != 1 || !holds(stale[one], cut/2+(1-cut)*healthy) {
			t.Errorf("%s answers %v, with %v stale", one, answered[one], stale[one])
		}
	}
	for _, said := range []struct {
		got                year.Estimate
		percent, lastDigit float64
	}{
		{answered["quorum 1h"], 99.7, 0.1}, {answered["quorum 8h"], 97.6, 0.1}, {stale["one 8h"], 3, 0.5}, {stale["one 1m"], 0.5, 0.1},
	} {
		if math.Abs(100*said.got.Value-said.percent) > said.lastDigit {
			t.Errorf("%v, and the lesson says %g%%", said.got, said.percent)
		}
	}
}

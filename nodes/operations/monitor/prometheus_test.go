package monitor

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"nines/nodes"
	"nines/sim"
)

// trial is a rule with the scrapes of its targets, from time 0 on.
type trial struct {
	Rule
	scrape, evaluation time.Duration
	targets            [][]reading
}

// firing returns whether the alert fires after each evaluation.
func (c *trial) firing() (states []bool) {
	a, next := &alert{Rule: &c.Rule, tell: func(Change) {}}, 0
	var ids []nodes.ID
	for i := range c.targets {
		ids = append(ids, nodes.ID(i))
	}
	a.discover(ids, 0, 0)
	scrapes := len(c.targets[0])
	for now := sim.Start; now <= c.targets[0][scrapes-1].at; now = now.Add(c.evaluation) {
		for ; next < scrapes && c.targets[0][next].at <= now; next++ {
			for i, s := range a.series {
				a.record(s, c.targets[i][next])
			}
		}
		a.evaluate(now)
		states = append(states, a.firing)
	}
	return states
}

// changes returns the times at which the alert fires and clears.
func (c *trial) changes() (times []time.Duration) {
	for i, firing := range c.firing() {
		if firing != (len(times)%2 == 1) {
			times = append(times, time.Duration(i)*c.evaluation)
		}
	}
	return times
}

// The times are those of promtool 2.42.0.
func TestFiresAndClearsAsPromtool(t *testing.T) {
	c := trial{Rule{Above: 0.05, Window: 5 * time.Minute, For: 2 * time.Minute}, time.Minute, time.Minute, make([][]reading, 1)}
	for i := range 41 {
		raw := counts{1000 * float64(i), 100 * float64(min(max(0, i-10), 10))}
		c.targets[0] = append(c.targets[0], reading{stamp{at: sim.Time(i) * sim.Time(time.Minute)}, raw, true})
	}
	if got := fmt.Sprint(c.changes()); got != "[15m0s 23m0s]" {
		t.Errorf("it fires and clears at %s", got)
	}
}

func oneOf[T any](draws *sim.Stream, all ...T) T { return all[draws.Below(uint64(len(all)))] }

// randomTrial has bouts of errors around its threshold, resets and gaps.
func randomTrial(n uint64) *trial {
	stream := sim.NewKey(n, 0, "trial", 0).At(0, 0)
	draws, minute := &stream, time.Minute
	c := &trial{scrape: oneOf(draws, 15*time.Second, 30*time.Second, minute), evaluation: oneOf(draws, 30*time.Second, minute)}
	switch c.For = oneOf(draws, 0, 0, 2*minute, 5*minute); n % 4 {
	case 0:
		c.Above, c.Window = oneOf(draws, 0.01, 0.05, 0.3), oneOf(draws, 2*minute, 5*minute, 10*minute)
	case 1, 2:
		c.Above, c.Window = oneOf(draws, 0.0144, 0.006, 0.144), oneOf(draws, 30*minute, time.Hour)
		c.Short = c.Window / 12
	default:
		c.Signal, c.Above, c.Window = Down, oneOf(draws, 0.013, 0.217, 0.617), oneOf(draws, 0, 3*minute, 10*minute)
	}
	c.targets = make([][]reading, 1+draws.Below(3))
	raws, gaps, share := make([]counts, len(c.targets)), make([]uint64, len(c.targets)), 0.0
	for at := sim.Start; at <= sim.Time(3*time.Hour); at = at.Add(c.scrape) {
		if draws.Below(uint64(10*minute/c.scrape)) == 0 {
			share = min(1, c.Above*oneOf(draws, 0, 0, 0, 0.5, 1, 1.3, 3, 10))
		}
		for i := range c.targets {
			switch gaps[i] -= min(1, gaps[i]); draws.Below(60) {
			case 0:
				raws[i] = counts{}
			case 1:
				raws[i], gaps[i] = counts{}, draws.Below(12)
			case 2:
				gaps[i] = draws.Below(25)
			}
			for range 100 + draws.Below(200) {
				if raws[i].all++; draws.Float64() < share {
					raws[i].bad++
				}
			}
			c.targets[i] = append(c.targets[i], reading{stamp{at: at}, raws[i], gaps[i] == 0})
		}
	}
	return c
}

// expression returns the rule in PromQL.
func (c *trial) expression() string {
	over := func(window time.Duration) string {
		if c.Signal == Down && window == 0 {
			return fmt.Sprintf("1 - avg(up) > %v", c.Above)
		} else if c.Signal == Down {
			return fmt.Sprintf("1 - avg(avg_over_time(up[%.0fs])) > %v", window.Seconds(), c.Above)
		}
		return fmt.Sprintf("sum(rate(bad_total[%.0fs])) / sum(rate(all_total[%.0[1]fs])) > %v", window.Seconds(), c.Above)
	}
	if c.Short > 0 {
		return over(c.Window) + " and " + over(c.Short)
	}
	return over(c.Window)
}

// test returns a file for promtool that expects the state of the alert at every evaluation.
func (c *trial) test() string {
	var b strings.Builder
	fmt.Fprintf(&b, "rule_files: [rules.yml]\nevaluation_interval: %.0fs\ntests:\n- interval: %.0fs\n  input_series:\n", c.evaluation.Seconds(), c.scrape.Seconds())
	for i, readings := range c.targets {
		var all, bad, up string
		for _, r := range readings {
			if r.up {
				all, bad, up = all+fmt.Sprintf(" %.0f", r.raw.all), bad+fmt.Sprintf(" %.0f", r.raw.bad), up+" 1"
			} else {
				all, bad, up = all+" _", bad+" _", up+" 0"
			}
		}
		for _, s := range [][2]string{{"all_total", all}, {"bad_total", bad}, {"up", up}} {
			fmt.Fprintf(&b, "  - {series: '%s{instance=\"%d\"}', values: '%s'}\n", s[0], i, s[1][1:])
		}
	}
	b.WriteString("  alert_rule_test:\n")
	for i, firing := range c.firing() {
		alerts := map[bool]string{true: "{}"}[firing]
		fmt.Fprintf(&b, "  - {eval_time: %.0fs, alertname: Bad, exp_alerts: [%s]}\n", float64(i)*c.evaluation.Seconds(), alerts)
	}
	return b.String()
}

// NINES_PROMTOOL names the program; .ci/long alerts sets it. Not one evaluation may differ.
func TestAgainstPrometheus(t *testing.T) {
	promtool := os.Getenv("NINES_PROMTOOL")
	if promtool == "" {
		t.Skip("set NINES_PROMTOOL")
	}
	const trials = 200
	var evaluations, changes int
	for n := range uint64(trials) {
		c, dir := randomTrial(n), t.TempDir()
		rules := fmt.Sprintf("groups: [{name: g, rules: [{alert: Bad, expr: '%s', for: %.0fs}]}]\n", c.expression(), c.For.Seconds())
		for name, text := range map[string]string{"rules.yml": rules, "test.yml": c.test()} {
			if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		if out, err := exec.Command(promtool, "test", "rules", filepath.Join(dir, "test.yml")).CombinedOutput(); err != nil {
			t.Errorf("trial %d, %s%v: %.600s", n, rules, err, out)
		}
		evaluations, changes = evaluations+len(c.firing()), changes+len(c.changes())
	}
	if t.Logf("%d trials, %d evaluations; alerts fired or cleared %d times", trials, evaluations, changes); changes < 2*trials {
		t.Error("too few alerts have fired")
	}
}

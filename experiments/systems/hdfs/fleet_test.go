package hdfs_test

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/experiments/systems/hdfs"
	"nines/experiments/systems/internal/stripes"
	"nines/sim/tier"
)

const fleet = `
sites: {rack: {racks: 5, machines: 4}}
systems: {fs: {kind: hdfs, fidelity: counters, files: 10, size: 12MiB}}
measure: {to: 1y}
`

const secondsPerYear = 365.25 * 86400

func fleetOf(t testing.TB, text string, settings ...string) *stripes.Fleet {
	t.Helper()
	f, err := hdfs.FleetOf(scenariotest.Decode(t, systems.Builtin(), text, settings...).Variants[0], "fs")
	if err != nil {
		t.Fatal(err)
	}
	return f
}

func follow(t testing.TB, f *stripes.Fleet, seed uint64) stripes.Result {
	t.Helper()
	r, err := f.Estimate(seed, 0.95, nil)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// closedForm is a value that follows from a formula. Times are in years of 365.25 days.
type closedForm struct {
	name     string
	settings []string
	of       func(stripes.Result) stripes.Estimate
	value    float64
	slack    float64 // the relative error of the formula
}

func closedForms() []closedForm {
	const (
		static   = "systems.fs.recheck=1d"
		rs63     = "systems.fs.erasure={data: 6, parity: 3}"
		rs104    = "systems.fs.erasure={data: 10, parity: 4}"
		lrc      = "systems.fs.erasure={data: 12, local: 2, parity: 2}"
		thousand = "sites={rack: {racks: 25, machines: 40}}"
		monthly  = "faults.a={crash: each(fs.datanode), mtbf: 30d, mttr: 4h}"
		brief    = "faults.a={crash: each(fs.datanode), mtbf: 8766h, mttr: 1h}"
		long     = "faults.a={crash: each(fs.datanode), mtbf: 8766h, mttr: 4h}"
		racks    = "faults.b={crash: each-site(fs.datanode), mtbf: 17532h, mttr: 2h}"
		disks    = "faults.a={fail: each(disk), mtbf: 438300h, repair: 7d}"
	)
	unreadable := func(r stripes.Result) stripes.Estimate { return r.Unreadable }
	unwritable := func(r stripes.Result) stripes.Estimate { return r.Unwritable }
	losses := func(r stripes.Result) stripes.Estimate { return r.Losses }
	traffic := func(r stripes.Result) stripes.Estimate { return r.Traffic }
	return []closedForm{
		// No fragment moves: the tail of a binomial distribution, or of a convolution of several.
		{"three replicas", []string{static, monthly}, unreadable, 1.68640e-07, 0},
		{"RS(10,4)", []string{static, monthly, rs104}, unreadable, 9.8865e-09, 0},
		{"LRC(12,2,2)", []string{static, brief, lrc}, unreadable, 4.2684e-14, 0},
		{"replicas on two racks", []string{static, brief, racks}, unreadable, 2.6023e-08, 0},
		{"RS(6,3) on five racks", []string{static, brief, racks, rs63}, unreadable, 7.8212e-08, 0},
		{"RS(6,3) at random", []string{static, brief, racks, rs63, thousand, "systems.fs.placement=random"}, unreadable, 7.0444e-07, 0},
		{"RS(10,4) at random on 100 racks", []string{static, brief, racks, rs104, "sites={rack: {racks: 100, machines: 10}}", "systems.fs.placement=random"}, unreadable, 9.56e-10, 0.001},
		{"bursts", []string{static, brief, rs104, thousand, `faults.b={crash: "random(20, fs.datanode)", every: exponential(90d), repair: 1h}`}, unreadable, 1.6192e-09, 0},
		{"a write needs 8 of 10", []string{monthly, "sites={rack: 10}", "systems.fs.erasure={data: 6, parity: 3, write: 8}"}, unwritable, 1.9658e-05, 0.0001},
		// Shocks: a mixture of such tails, over the number of shocks in force.
		{"shocks of machines", []string{static, rs63, "faults.a={crash: fs.datanode, hits: 1%, every: exponential(30d), for: 1h}"}, unreadable, 1.69643e-09, 0},
		{"shocks of racks", []string{static, "faults.a={crash: each-site(fs.datanode), hits: 1%, every: exponential(30d), for: 1h}"}, unreadable, 1.39078e-07, 0},
		{"shocks that never overlap", []string{static, thousand, "faults.a={partition: fs.datanode, hits: 20%, mtbf: 10h, for: 2h}"}, unreadable, 0.2 * 0.2 * 0.2 / 6, 0},
		{"shocks of disks", []string{"systems.fs.disks=12", "faults.a={fail: disk, hits: 0.001%, every: exponential(87660h), for: 2d}"}, losses, 1e-16 / secondsPerYear, 0},
		// All further faults must come before the first fragment is rebuilt: the leading term.
		{"three replicas, repaired", []string{long}, unreadable, 2.7035e-13, 0.003},
		{"RS(6,3), repaired", []string{long, rs63}, unreadable, 8.4318e-16, 0.008},
		{"rebuilt after an hour", []string{disks, rs63, thousand, "systems.fs={files: 1, size: 10782MB, block: 1797MB, copy-speed: 1MB/s}"}, losses, 1.1971e-16 / secondsPerYear, 0.0001},
		// The birth-and-death chain of 14 disks that are refilled in parallel.
		{"no spare disk", []string{rs104, "sites={rack: 14}", "faults.a={fail: each(disk), mtbf: 438300h, mttr: 24h}"}, losses, 1.7982e-15 / secondsPerYear, 0},
		// A repair reads six fragments and writes one, of which six hold the data.
		{"traffic of RS(6,3)", []string{long, rs63}, traffic, 51.136 * 7 / 6 / 6 / secondsPerYear, 0.002},
		// 14 fragments are rebuilt from six, and two from twelve.
		{"traffic of LRC(12,2,2)", []string{disks, lrc, thousand}, traffic, (14*7 + 2*13) / 50.0 / 12 / secondsPerYear, 0.001},
	}
}

func (c *closedForm) isCoveredBy(e stripes.Estimate) bool {
	return e.Low <= c.value*(1+c.slack) && e.High >= c.value*(1-c.slack)
}

// Over ten seeds, the mean of each estimate is within 5 % of the formula, and the intervals cover
// as often as they promise, within chance.
func TestStripesMatchClosedForms(t *testing.T) {
	if !scenariotest.Long() {
		t.Skip("it makes 190 estimates: NINES_LONG=1")
	}
	const seeds, meanErrorMax, coverageMin = 10, 0.05, 128.0 / 140
	covered, forms := 0, closedForms()
	for _, c := range forms {
		t.Run(c.name, func(t *testing.T) {
			f, mean, width, hits := fleetOf(t, fleet, c.settings...), 0.0, 0.0, 0
			for seed := range uint64(seeds) {
				e := c.of(follow(t, f, seed+1))
				if e.Withheld != "" {
					t.Fatal(e.Withheld)
				}
				mean, width = mean+e.Value/c.value/seeds, width+(e.High-e.Low)/2/c.value/seeds
				if c.isCoveredBy(e) {
					hits++
				}
			}
			covered += hits
			t.Logf("mean ratio %.3f, intervals ±%.3f, %d of %d cover", mean, width, hits, seeds)
			if math.Abs(mean-1) > meanErrorMax {
				t.Errorf("the mean ratio is %.3f", mean)
			}
		})
	}
	if intervals := seeds * len(forms); float64(covered) < coverageMin*float64(intervals) {
		t.Errorf("only %d of %d intervals cover", covered, intervals)
	}
}

// These formulas are matched at one seed in the quick tier. They cover the decoder, rare layouts and repair.
func TestStripesMatchSomeClosedForms(t *testing.T) {
	const errorMax = 0.25
	forms := closedForms()
	for _, name := range []string{"LRC(12,2,2)", "RS(10,4) at random on 100 racks", "three replicas, repaired", "rebuilt after an hour", "shocks of racks", "shocks of disks"} {
		c := forms[slices.IndexFunc(forms, func(c closedForm) bool { return c.name == name })]
		got := c.of(follow(t, fleetOf(t, fleet, c.settings...), 1))
		if math.Abs(got.Value/c.value-1) > errorMax {
			t.Errorf("%s: got %+v, want %v", c.name, got, c.value)
		}
	}
}

// Three zones are cut off independently, for too short a time for a repair.
func TestStripesUnderPartitionsOfZones(t *testing.T) {
	const text = `
sites: {front: 1, zone: {a: 5, b: 5, c: 5}}
systems: {fs: {kind: hdfs, fidelity: counters, machines: {a: 5, b: 5, c: 5}, namenodes: {front: 1}, size: 10MiB, placement: spread, recheck: 1h}}
faults:
  cut-a: {partition: a, mtbf: 30d, repair: 1h}
  cut-b: {partition: b, mtbf: 30d, repair: 1h}
  cut-c: {partition: c, mtbf: 30d, repair: 1h}
measure: {to: 1y}
`
	const errorMax = 0.05
	for _, days := range tier.Size(t, []int{30}, []int{7, 30, 90, 365}) {
		cut, zones := 1/float64(24*days+1), strings.ReplaceAll(text, "30d", fmt.Sprint(days, "d"))
		for setting, want := range map[string]float64{
			"systems.fs.copies=3":                      cut * cut * cut,
			"systems.fs.erasure={data: 6, parity: 3}":  3*cut*cut*(1-cut) + cut*cut*cut,
			"systems.fs.erasure={data: 10, parity: 4}": 1 - (1-cut)*(1-cut), // two zones have five fragments
			// A read that needs all fragments fails with any zone.
			"systems.fs.erasure={data: 6, parity: 3, read: 9}": 1 - (1-cut)*(1-cut)*(1-cut),
		} {
			r := follow(t, fleetOf(t, zones, setting), 1)
			if math.Abs(r.Unreadable.Value/want-1) > errorMax {
				t.Errorf("%d days, %s: got %+v, want %v", days, setting, r.Unreadable, want)
			}
			if r.Drifts || r.Traffic != (stripes.Estimate{Exact: true}) || r.Losses != (stripes.Estimate{Exact: true}) {
				t.Errorf("%d days, %s: nothing is repaired or lost, but got %+v", days, setting, r)
			}
		}
	}
}

// Only the machines of one rack in a hundred fail, so one block in a million is at risk.
func TestStripesFindTheFewBlocksAtRisk(t *testing.T) {
	const down, atRisk, errorMax = 1.0 / 25, 10.0 * 9 * 8 / (1000 * 999 * 998), 0.15
	got := follow(t, fleetOf(t, fleet, "sites={rack: {racks: 100, machines: 10}}", "systems.fs={placement: random, recheck: 1d}",
		"faults.a={crash: each(fs.datanode.rack7), mtbf: 1d, repair: 1h}", "measure.to=1d"), 1).Unreadable
	if math.Abs(got.Value/(atRisk*down*down*down)-1) > errorMax {
		t.Errorf("got %+v, want %v", got, atRisk*down*down*down)
	}
}

// RS(6,3) on three racks survives any rack while it is new, but not after repairs have moved fragments.
func TestStripesSeeLayoutsDrift(t *testing.T) {
	settings := []string{"sites={rack: {racks: 3, machines: 10}}", "systems.fs={files: 30, erasure: {data: 6, parity: 3}}",
		"faults.a={crash: each-site(fs.datanode), mtbf: 2y, mttr: 2h}"}
	young := follow(t, fleetOf(t, fleet, append(settings, "measure.to=1m")...), 1)
	old := follow(t, fleetOf(t, fleet, append(settings, "measure={from: 4y, to: 5y}")...), 1)
	if !young.Drifts || old.Unreadable.Low < 10*young.Unreadable.High {
		t.Errorf("in the first minute %+v, in the fifth year %+v", young.Unreadable, old.Unreadable)
	}
}

func TestStripesWithholdWhatTheyCannotEstimate(t *testing.T) {
	var zones []string
	for zone := range 60 {
		zones = append(zones, fmt.Sprintf("z%dx: {racks: 5, machines: 1}", zone))
	}
	for want, settings := range map[string][]string{
		"repair is busy":          {"systems.fs.files=100000", "measure.to=1d", "faults.a={fail: each(disk), mtbf: 1h, repair: 1m}"},
		"too rare to be sampled":  {"sites={" + strings.Join(zones, ", ") + "}", "systems.fs.erasure={data: 6, parity: 3}", "faults.a={crash: z1x, mtbf: 1y, mttr: 1h}"},
		"raise copy-timeout":      {"systems.fs={files: 1000, copy-speed: 10kB/s}", "faults.a={fail: each(disk), mtbf: 50y, repair: 1d}"},
		"a fault of their own":    {`faults.a={crash: each(fs.datanode), mtbf: 30d, repair: "mixture(0.99997: 1s, 0.00003: 2000m)"}`},
		"its longest occurrences": {`faults.a={crash: each(fs.datanode), mtbf: 30d, repair: "lognormal(5s, 2.5)"}`},
		"none of the sampled":     {"faults.a={crash: rack1, mtbf: 1y, mttr: 1h}"},
	} {
		got := follow(t, fleetOf(t, fleet, settings...), 1).Unreadable
		if !strings.Contains(got.Withheld, want) || got.Value != 0 {
			t.Errorf("got %+v, want no estimate because %q", got, want)
		}
	}
}

func TestStripesRefuseByName(t *testing.T) {
	const crash = "faults.a={crash: each(fs.datanode), mtbf: 30d, mttr: 1h, "
	for setting, want := range map[string]string{
		"systems.fs.capacity=1TB":                "`capacity`",
		"systems.fs.placement=copysets":          "`placement: copysets`",
		"systems.fs.erasure={share: 50%}":        "`erasure.share`",
		"systems.fs.supervisor=10s":              "`supervisor`",
		"systems.fs.files=0":                     "`files`",
		"links.uplink=1GB/s":                     "`links.uplink`",
		"links.core=1GB/s":                       "`links.core`",
		"links.default={latency: 1ms, loss: 1%}": "`loss`",
		crash + "together: 1%}":                  "`together`",
		crash + "until: 1d}":                     "`until`",
		crash + "at: 1d}":                        "`at`",
		crash + "if: calm}":                      "`if`",
		"faults.a={slow-disk: each(fs.datanode), mtbf: 1d, mttr: 1h}":                   "not slow-disk",
		"faults.a={crash: fs.datanode1, at: 1s, for: 1h}":                               "strikes once",
		"faults.a={crash: each(fs.datanode), mtbf: 30d}":                                "never ends",
		`faults.a={crash: each(fs.datanode), life: "weibull(2, 30d)", mttr: 1h}`:        "`life` must be exponential",
		"faults.a={crash: rack1, every: 7d, for: 1h}":                                   "`every` must be exponential",
		"faults.a={kill: rolling(fs.datanode), every: exponential(1d), for: 1h}":        "`rolling()`",
		"faults.a={crash: fs.namenode, mtbf: 30d, mttr: 1h}":                            "strikes no DataNode",
		"faults.a={crash: minority(fs.datanode), mtbf: 30d, mttr: 1h}":                  "its target",
		"faults.a={amnesia: each-site(fs.datanode), mtbf: 30d, mttr: 1h}":               "wipe the NameNode",
		"faults.a={partition: [rack1, rack2], mtbf: 30d, mttr: 1h}":                     "only the one group",
		"faults.a={fail: disk1, mtbf: 30d, mttr: 1h}":                                   "each(disk)",
		"faults.a={fail: each(disk), mtbf: 9y, repair: {time: 1d, delivery: 1d}}":       "`repair.delivery`",
		"faults.a={fail: disk1+disk2, hits: 5%, mtbf: 9y, mttr: 1d}":                    "all disks with `hits`",
		"faults.a={fail: each(disk), mtbf: 9y, repair: {time: 1d, discipline: serial}}": "`repair.discipline`",
	} {
		_, err := hdfs.FleetOf(scenariotest.Decode(t, systems.Builtin(), fleet, setting).Variants[0], "fs")
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want an error with %q", setting, err, want)
		}
	}
}

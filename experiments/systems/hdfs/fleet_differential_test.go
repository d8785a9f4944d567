package hdfs_test

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"gonum.org/v1/gonum/stat/combin"

	"nines/experiments"
	"nines/experiments/scenariotest"
	"nines/experiments/stats"
	"nines/experiments/systems"
	"nines/experiments/systems/hdfs"
	"nines/experiments/systems/internal/stripes"
	protocol "nines/nodes/storage/hdfs"
	"nines/sim"
)

// plain is what runs with messages have counted.
type plain struct{ Unreadable, Degraded, Losses, Traffic stats.Interval }

// countPlainly runs a scenario with messages, and looks at the disks from time to time.
func countPlainly(t *testing.T, text string, runs uint64) plain {
	const looks = 1000
	var missing, thin float64
	var blocks, lost float64
	s := scenariotest.Decode(t, systems.Builtin(), text, "measure.report=[transferred(cards), amount(replica-made)]").Variants[0]
	f := fleetOf(t, text)
	planner := protocol.NewPlanner(f.Options, f.Racks)
	hdfs.Watch(s, "fs", func(w *experiments.World, audit func() protocol.Audit) {
		window := s.Window
		for i := range looks {
			w.Engine.At(window.From.Add(window.Length()/looks*time.Duration(i+1)-1), func() {
				a := audit()
				blocks, lost = float64(a.Blocks), float64(a.Lost)
				missing += float64(a.Missing) / blocks / looks
				thin += float64(a.Missing+a.Thin) / blocks / looks
			})
		}
	})
	var unreadable, degraded, losses, traffic []float64
	for run := range runs {
		missing, thin = 0, 0
		o, err := s.Run(sim.Options{Seed: 1, Replication: run})
		if err != nil {
			t.Fatal(err)
		}
		// What a repair reads crosses the network, and so does what it writes to another DataNode.
		sent, made := number(s.Asked[0].Evaluate(o)), number(s.Asked[1].Evaluate(o))
		traffic = append(traffic, (sent*1e6+made*float64(planner.ReplicaBytes))/float64(planner.Bytes)/(blocks-lost/2)/f.To.Seconds())
		// A lost block is not replaced, so the survivors give the rate.
		rate := -math.Log1p(-min(lost, blocks-1)/blocks) / s.Window.To.Sub(sim.Start).Seconds()
		unreadable, degraded, losses = append(unreadable, missing), append(degraded, thin), append(losses, rate)
	}
	return plain{stats.Mean(unreadable, 0.95), stats.Mean(degraded, 0.95), stats.Mean(losses, 0.95), stats.Mean(traffic, 0.95)}
}

func number(q experiments.Quantity) float64 { return float64(q.Num) / float64(max(1, q.Den)) }

// difficulty is what a random fleet tries.
type difficulty uint8

const (
	ordinary difficulty = iota
	busyRepair
	fewRacks
)

// randomFleet is a scenario whose faults are frequent enough for runs to count.
type randomFleet struct {
	text   string
	loses  bool // its loss rate is compared, and otherwise its unreadable share
	layout string
}

type testCode struct {
	key                    string
	data, width, tolerates int
}

func drawFleet(seed uint64, kind difficulty) randomFleet {
	draws := sim.NewKey(seed, 0, "random fleet", sim.NoEntity).At(0, 0)
	among := func(low, high int) int { return low + int(draws.Below(uint64(high-low+1))) }
	codes := []testCode{
		{"copies: 2", 1, 2, 1}, {"copies: 3", 1, 3, 2}, {"erasure: {data: 3, parity: 2}", 3, 5, 2}, {"erasure: {data: 4, parity: 2}", 4, 6, 2},
		{"erasure: {data: 4, local: 2, parity: 1}", 4, 7, 2}, {"erasure: {data: 6, parity: 3}", 6, 9, 3},
	}
	code := codes[among(0, len(codes)-1)]
	racks, size := code.width+among(0, 2), among(2, 3)
	if kind == fewRacks {
		code = codes[among(2, len(codes)-1)]
		racks = (code.width+code.tolerates-1)/code.tolerates + among(0, 1)
		size = (code.width+racks-1)/racks + among(1, 3)
	}
	size = max(size, 12/racks)
	machines, files, heartbeat, recheck := racks*size, among(40, 160), 20*among(2, 4), 120*among(2, 5)
	placement := []string{"two-racks", "spread", "random"}[among(0, 2)]
	// The seconds in which a block lacks a replica after a fault.
	atRisk := 2.5*float64(recheck) + 11*float64(heartbeat)
	harm := []string{"crash", "crash", "amnesia", "disk"}[among(0, 3)]
	switch kind {
	case busyRepair:
		files, harm = among(20, 50)*machines*4/code.width, []string{"crash", "disk"}[among(0, 1)]
		atRisk += float64(files*code.width*heartbeat) / float64(machines*machines) / 2
	case fewRacks:
		placement, harm = "spread", "racks"
	}
	if harm == "disk" { // its DataNode reports it at once
		atRisk = float64(heartbeat) * (2 + float64(files*code.width)/float64(machines*machines)/3)
	}

	// The gap at which the leading term of the result is large enough to count.
	const window, unreadableWanted, lostWanted = 150 * 3600, 2e-3, 0.15
	sets, faults, repair := combin.Binomial(code.width, code.tolerates+1), float64(code.tolerates+1), 1800*among(2, 5)
	before := float64(sets) * math.Pow(atRisk, faults-1)
	gap := math.Pow(before*float64(repair)/unreadableWanted, 1/faults)
	loses := harm == "amnesia" || harm == "disk"
	if loses {
		gap = math.Pow(before*faults*window/lostWanted, 1/faults)
	}
	each := func(kind, target string, gap float64) string {
		return fmt.Sprintf("{%s: %s, mtbf: %.0fs, mttr: %ds}", kind, target, gap, repair)
	}
	all := map[string]string{
		"crash":   "a: " + each("crash", "each(fs.datanode)", gap),
		"amnesia": "a: " + each("amnesia", "each(fs.datanode)", gap),
		"disk":    fmt.Sprintf("a: {fail: each(disk), mtbf: %.0fs, repair: 1m}", gap),
		"racks":   "a: " + each("crash", "each(fs.datanode)", 4*gap) + ", b: " + each("crash", "each-site(fs.datanode)", float64(3600*among(30, 60))),
	}[harm]
	if harm == "crash" && among(0, 1) == 0 {
		all += fmt.Sprintf(`, b: {crash: "random(%d, fs.datanode)", every: exponential(20h), mttr: 1h}`, among(2, 5))
	}
	sites := make([]string, racks)
	for i := range sites {
		sites[i] = fmt.Sprintf("%c: %d", 'a'+i, size)
	}
	text := fmt.Sprintf(`
sites: {front: 1, %[1]s}
systems:
  fs: {kind: hdfs, fidelity: counters, machines: {%[1]s}, namenodes: {front: 1}, %s, placement: %s,
       files: %d, size: %dMiB, heartbeat: %ds, recheck: %ds}
faults: {%s}
measure: {to: %ds}
`, strings.Join(sites, ", "), code.key, placement, files, code.data, heartbeat, recheck, all, window)
	return randomFleet{text, loses, fmt.Sprintf("%s, %s on %d racks of %d, %s", code.key, placement, racks, size, harm)}
}

func difficultyOf(seed uint64) difficulty {
	return [...]difficulty{ordinary, ordinary, busyRepair, ordinary, ordinary, fewRacks}[seed%6]
}

// Stripes agree with runs of the protocol, where faults are frequent enough for these to count. A
// third of the fleets have busy repair, or fewer racks than fragments.
func TestStripesAgreeWithMessages(t *testing.T) {
	if !scenariotest.Long() {
		t.Skip("it simulates years of heartbeats: NINES_LONG=1")
	}
	const fleets, runs, estimatedMin, overlapMin, factorMax = 30, 20, 24, 0.9, 2
	estimated, overlapping := 0, 0
	for seed := range uint64(fleets) {
		f := drawFleet(seed, difficultyOf(seed))
		r, counted := follow(t, fleetOf(t, f.text), 1), countPlainly(t, f.text, runs)
		got, want := r.Unreadable, counted.Unreadable
		if f.loses {
			got, want = r.Losses, counted.Losses
		}
		if got.Withheld != "" {
			t.Logf("%s: no estimate: %s", f.layout, got.Withheld)
			continue
		}
		estimated++
		if got.Low <= want.High && want.Low <= got.High {
			overlapping++
		}
		t.Logf("%s: messages over stripes %.2f [%.2f, %.2f]; degraded %.2f, traffic %.2f", f.layout, want.Value/got.Value, want.Low/got.Value,
			want.High/got.Value, counted.Degraded.Value/r.Degraded.Value, counted.Traffic.Value/r.Traffic.Value)
		for _, c := range []comparison{{"the rare result", got, want}, {"degraded", r.Degraded, counted.Degraded}, {"traffic", r.Traffic, counted.Traffic}} {
			if c.got.Value > factorMax*c.want.High || c.got.Value < c.want.Low/factorMax {
				t.Errorf("%s: stripes give %+v, and messages %v, for%s", c.name, c.got, c.want, f.text)
			}
		}
	}
	t.Logf("%d of %d fleets have an estimate, and %d of these overlap", estimated, fleets, overlapping)
	if estimated < estimatedMin || float64(overlapping) < overlapMin*float64(estimated) {
		t.Error("these are too few")
	}
}

// A shock means the same to stripes as to the protocol, also where it starts repairs.
func TestStripesAgreeWithMessagesUnderShocks(t *testing.T) {
	if !scenariotest.Long() {
		t.Skip("it simulates years of heartbeats: NINES_LONG=1")
	}
	const runs = 20
	const fleet = `
sites: {front: 1, a: 3, b: 3, c: 3, d: 3, e: 3, f: 3}
systems:
  fs: {kind: hdfs, fidelity: counters, machines: {a: 3, b: 3, c: 3, d: 3, e: 3, f: 3}, namenodes: {front: 1}, erasure: {data: 3, parity: 2},
       disks: 2, files: 100, size: 3MiB, heartbeat: 60s, recheck: 300s}
faults: {shock: {%s, every: exponential(6h), repair: 1h}}
measure: {to: 150h}
`
	for _, shock := range []string{"crash: fs.datanode, hits: 25%", "crash: each-site(fs.datanode), hits: 30%", "fail: disk, hits: 10%"} {
		text := fmt.Sprintf(fleet, shock)
		r, counted := follow(t, fleetOf(t, text), 1), countPlainly(t, text, runs)
		for _, c := range []comparison{{"unreadable", r.Unreadable, counted.Unreadable}, {"degraded", r.Degraded, counted.Degraded}, {"losses", r.Losses, counted.Losses}} {
			t.Logf("%s, %s: stripes give %+v, and messages %v", shock, c.name, c.got, c.want)
			if c.got.Low > c.want.High || c.got.High < c.want.Low {
				t.Errorf("%s: the intervals of %s do not overlap", shock, c.name)
			}
		}
	}
}

type comparison struct {
	name string
	got  stripes.Estimate
	want stats.Interval
}

package glance_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/internal/lab/glance"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/nodes/disk"
	"nines/nodes/view"
	"nines/sim/tier"
)

// recorded starts a variant that somebody watches.
func recorded(t *testing.T, f *experiments.File, variant string) *experiments.World {
	w := start(t, f, variant)
	glance.Watch(w)
	return w
}

func recordedText(t *testing.T, text string) *experiments.World {
	return recorded(t, scenariotest.Decode(t, systems.Builtin(), text), "")
}

// shapesAt runs until an instant, and joins the shapes of the machines of a system or a load.
func shapesAt(t *testing.T, w *experiments.World, at time.Duration, name string) (all view.Drawing) {
	runTo(t, w, at)
	for _, n := range w.Cluster.All() {
		if strings.HasPrefix(n.Name(), name) {
			d := glance.Draw(w, n.ID(), 0)
			all.Rows, all.Grids = append(all.Rows, d.Rows...), append(all.Grids, d.Grids...)
			all.Gauges, all.StateMachines = append(all.Gauges, d.Gauges...), append(all.StateMachines, d.StateMachines...)
		}
	}
	return all
}

// amountOf returns the value of a measure of the scenario, which must be a whole number.
func amountOf(t *testing.T, w *experiments.World, text string) int64 {
	for _, m := range w.Scenario.Measures {
		if m.Text == text {
			q := m.Evaluate(w.Observe())
			return q.Num / max(1, q.Den)
		}
	}
	t.Fatalf("no measure %s", text)
	return 0
}

// looksOf prints cells: . blank, # solid, ~ tentative, / striped, * active, ! bad.
func looksOf(cells []view.Cell) (text string) {
	for _, c := range cells {
		text += strings.Repeat(string(".#~/*!"[c.Look]), int(max(1, c.Count)))
	}
	return text
}

func levelsOf(d view.Drawing) (text string) {
	for _, g := range d.Gauges {
		text += fmt.Sprintf("%s %d/%d; ", strings.TrimSpace(g.Title.Words+" "+g.Title.Name), g.Value, g.Most)
	}
	return text
}

// The numbers are those of the lesson: a call every 10 ms, which fails after 1 ms from the outage on.
func TestBreakerIsDrawnCallByCall(t *testing.T) {
	const ms = time.Millisecond
	r, worlds := strings.Repeat, map[string]*experiments.World{}
	for _, m := range []struct {
		breaker       string
		at, left      time.Duration
		state, window string
	}{
		{"resilience4j", 305 * ms, 0, "closed", r("#", 30) + r(".", 70)},
		{"resilience4j", 2195 * ms, 0, "closed", r("#", 80) + r("!", 20)},
		{"resilience4j", 3491 * ms, 59 * time.Second, "open", r("#", 50) + r("!", 50)},
		{"resilience4j", 62530*ms + ms/2, 0, "half-open", "!!!*......"},
		{"resilience4j", 63591 * ms, 59 * time.Second, "open", r("!", 10)},
		{"gobreaker", 2035 * ms, 0, "closed", "!!!!.."},
		{"gobreaker", 3051 * ms, 59 * time.Second, "open", "!!!!!!"},
		{"gobreaker", 62060*ms + ms/2, 0, "half-open", "*"},
		{"gobreaker", 63061 * ms, 59 * time.Second, "open", "!"},
		{"{window: 200}", 2395 * ms, 0, "closed", r("#", 80) + r("!", 20)},
	} {
		if worlds[m.breaker] == nil {
			worlds[m.breaker] = recorded(t, lesson(t, "breaker", "faults.outage.at=2s", "load.users.breaker="+m.breaker), "none")
		}
		d := shapesAt(t, worlds[m.breaker], m.at, "load")
		s, left := d.StateMachines[0], time.Duration(0)
		for _, g := range d.Gauges {
			left = time.Duration(g.Value)
		}
		if state, window := s.States[s.Current].Name, looksOf(d.Rows[0].Cells); state != m.state || window != m.window || left != m.left {
			t.Errorf("got %s %s for %v, want %+v", state, window, left, m)
		}
	}
}

// Nothing ends in the first second, so each of the 20 requests is in exactly one place.
func TestQueuesAndPoolsHoldAllRequests(t *testing.T) {
	w := recordedText(t, `
systems:
  front: {kind: service, threads: 12, queue: 8, calls: {back: {timeout: 1m, bulkhead: {permits: 9, queue: 5}, pool: {size: 4}}}}
  back: {kind: service, service: 10s}
  jobs: {kind: queue, prefetch: 3, calls: {worker: {}}}
  worker: {kind: service, cores: 2, service: 10s}
load:
  users: {calls: front, open: 20/s, arrivals: constant, deadline: 1m}
  senders: {calls: jobs, open: 20/s, arrivals: constant, deadline: 1m}
measure: {to: 2s, report: [yield(users)]}`)
	for name, want := range map[string]string{
		"front": "requests in the queue 8/8; threads in use 12/12; calls in the bulkhead → back 9/9; waiting for the bulkhead → back 3/5; " +
			"connection pool in use → back 4/4; waiting for a connection → back 5/0; ",
		"back":   "requests in the queue 3/0; ",
		"jobs":   "messages that wait 17/0; messages with the workers 3/3; ",
		"worker": "requests in the queue 1/0; cores in use 2/2; ",
	} {
		if got := levelsOf(shapesAt(t, w, 1040*time.Millisecond, name)); got != want {
			t.Errorf("%s: got %s\nwant %s", name, got, want)
		}
	}
}

// One client writes once, so the requests of the picture must be all that the disks have counted.
// The disk that dies has the data of the write, except on level 6, where it has Q.
func TestWriteIsDrawnAsTheDisksCountIt(t *testing.T) {
	for level, want := range map[string][2]int{"0": {1, 1}, "1": {6, 5}, "3": {6, 5}, "4": {4, 5}, "5": {4, 5}, "6": {6, 4}, "10": {2, 1}} {
		for i, faults := range []string{"{}", "{dead: {fail: array.disk1, at: 1ms}}"} {
			if level == "0" && i == 1 {
				continue // it has no write that succeeds
			}
			w := recordedText(t, `
systems: {array: {kind: raid, level: "`+level+`", disks: 6, capacity: 4MiB}}
load: {users: {calls: array, open: 1/s, arrivals: constant, reads: 0%, keys: uniform(1), deadline: 1s}}
faults: `+faults+`
measure: {to: 1500ms, report: [yield(users)]}`)
			g, count := shapesAt(t, w, 1500*time.Millisecond, "array").Grids[1], 0
			reads, writes := looksOf(g.Cells[0]), looksOf(g.Cells[1])
			for place, column := range g.Columns {
				c := w.System("array").(interface{ Disk(int64) *disk.Disk }).Disk(int64(place + 1)).Counts()
				if (reads[place] != '.') != (c.Reads == 1) || (writes[place] != '.') != (c.Writes == 1) || column.Bad != (i == 1 && place == 0) {
					t.Errorf("level %s, %s: reads %s, writes %s, but %+v has counted %+v", level, faults, reads, writes, column, c)
				}
				count += int(c.Reads + c.Writes)
			}
			read := len(reads) - strings.Count(reads, ".")
			if told := g.Rows[0].Name + g.Rows[1].Name; count != want[i] || told != fmt.Sprintf("×%d×%d", read, count-read) {
				t.Errorf("level %s, %s: %d requests, told as %s; want %d", level, faults, count, told, want[i])
			}
		}
	}
}

func TestStripesShowParityAndMirrors(t *testing.T) {
	for level, want := range map[string]string{
		"0": "#### #### ####", "1": "#/// #/// #///", "4": "###/ ###/ ###/", "5": "###/ ##/# #/##", "6": "/##/ ##// #//#", "10": "#/#/ #/#/ #/#/",
	} {
		w := recordedText(t, `{systems: {array: {kind: raid, level: "`+level+`", disks: 4}}, measure: {to: 1s, report: ["count(loss, array)"]}}`)
		cells := shapesAt(t, w, 0, "array").Grids[0].Cells
		if got := looksOf(cells[0]) + " " + looksOf(cells[1]) + " " + looksOf(cells[2]); got != want {
			t.Errorf("level %s: got %s, want %s", level, got, want)
		}
	}
}

// A rebuild makes 16 of the 64 rows a second. With bytes it rests after each row, and so is one ahead.
func TestRebuildPassesTheStripes(t *testing.T) {
	for ahead, fidelity := range []string{"counters", "bytes"} {
		w := recordedText(t, `
systems: {array: {kind: raid, level: 5, disks: 4, spares: 1, capacity: 4MiB, rebuild: 1MiB/s, fidelity: `+fidelity+`}}
faults: {a: {fail: array.disk2, at: 1s}, b: {fail: array.disk3, at: 100s}, c: {fail: array.disk4, at: 200s}}
measure: {to: 300s, report: ["count(loss, array)"]}`)
		for _, m := range []struct {
			at           time.Duration
			disk         int
			column, rest string
		}{
			{0, 5, ".....", ""}, // the spare
			{1530 * time.Millisecond, 2, "!!!!!", fmt.Sprintf("rebuild of disk2 %d/64; ", 8+ahead)},
			{1530 * time.Millisecond, 5, "#~~~~", fmt.Sprintf("rebuild of disk2 %d/64; ", 8+ahead)},
			{3030 * time.Millisecond, 5, "###~~", fmt.Sprintf("rebuild of disk2 %d/64; ", 32+ahead)},
			{6 * time.Second, 2, "#####", ""}, {101 * time.Second, 3, "!!!!!", ""}, {201 * time.Second, 4, "!!!!!", "lost"},
		} {
			d, column := shapesAt(t, w, m.at, "array"), ""
			for _, row := range d.Grids[0].Cells {
				column += strings.ReplaceAll(looksOf(row[m.disk-1:m.disk]), "/", "#")
			}
			rest := levelsOf(d)
			if d.Grids[0].Rows[0].Bad {
				rest += "lost"
			}
			if column != m.column || rest != m.rest {
				t.Errorf("%s: got %s %s, want %+v", fidelity, column, rest, m)
			}
		}
	}
}

func TestWriteNamesItsPieces(t *testing.T) {
	for level, want := range map[string]string{"5": "D1P D1P ", "6": "D2D3D4 QD1P "} {
		w := recordedText(t, `
systems: {array: {kind: raid, level: `+level+`, disks: 6}}
load: {users: {calls: array, open: 1/s, arrivals: constant, reads: 0%, keys: uniform(1)}}
measure: {to: 2s}`)
		got := ""
		for _, row := range shapesAt(t, w, 1500*time.Millisecond, "array").Grids[1].Cells {
			for _, c := range row {
				got += c.Text
			}
			got += " "
		}
		if got != want {
			t.Errorf("level %s: got %s, want %s", level, got, want)
		}
	}
}

// The spares are filled all the same, one after the other, in four seconds each.
func TestLostArrayShowsNoRebuild(t *testing.T) {
	const small, large = "capacity: 256KiB, rebuild: 64KiB/s, level: ", "capacity: 128MiB, rebuild: 32MiB/s, level: "
	for _, array := range []string{small + "0", small + "5", small + "10", large + "5", large + "0, fidelity: counters", large + "5, fidelity: counters"} {
		for _, first := range []string{"1s", "3s"} {
			w := recordedText(t, `
systems: {array: {kind: raid, disks: 4, spares: 2, chunk: 4KiB, `+array+`}}
faults: {a: {fail: disk1, at: `+first+`}, b: {fail: disk2, at: 3s}}
measure: {to: 15s}`)
			for at := 3100 * time.Millisecond; at < 15*time.Second; at += time.Second {
				gauges, v := levelsOf(shapesAt(t, w, at, "array")), glance.At(w, w.System("array").Members()[0], 0)
				if gauges != "" || v.Note != "data lost" || strings.Contains(fmt.Sprint(v.Parts), "rebuilding") {
					t.Errorf("%s, first at %s, at %v: %s %s %v", array, first, at, gauges, v.Note, v.Parts)
				}
			}
		}
	}
}

// checkBlock holds a row against the machines and the width of its scheme.
func checkBlock(t *testing.T, g view.Grid, row, width, needed int) {
	looks := looksOf(g.Cells[row])
	for i, column := range g.Columns {
		if column.Bad == column.Node.Up() || column.Bad && (looks[i] == '#' || looks[i] == '/') {
			t.Fatalf("%+v is %s, and %s is up: %v", g.Rows[row], looks, column.Node.Name(), column.Node.Up())
		}
	}
	if sound := strings.Count(looks, "#") + strings.Count(looks, "/"); g.Rows[row].Bad != (sound < needed) || len(looks)-strings.Count(looks, ".") < width {
		t.Fatalf("%+v is %s", g.Rows[row], looks)
	}
}

func TestBlocksAreLostWithTheirRack(t *testing.T) {
	for _, variant := range tier.Size(t, []string{"random"}, []string{"random", "two-racks", "erasure"}) {
		w, width, needed := recorded(t, lesson(t, "hdfs"), variant), 3, 1
		if variant == "erasure" {
			width, needed = 6, 4
		}
		var d view.Drawing
		var waiting []view.Heading
		copied := false
		for at := time.Duration(0); at <= 46*time.Minute; at += 10 * time.Second {
			d = shapesAt(t, w, at, "fs")
			g := d.Grids[0]
			if len(d.Grids) != 1 || len(g.Rows) != 7 || len(g.Columns) != 20 {
				t.Fatalf("%s at %v: %d grids, with %d rows and %d columns", variant, at, len(d.Grids), len(g.Rows), len(g.Columns))
			}
			for row := range g.Rows {
				checkBlock(t, g, row, width, needed)
				looks := looksOf(g.Cells[row])
				if copied = copied || strings.Contains(looks, "*"); g.Rows[row].Bad && (looks[:15] != strings.Repeat(".", 15) || strings.Count(looks, "!") != 3) {
					t.Fatalf("%s at %v: a lost block is %s, and not in the last rack", variant, at, looks)
				}
			}
			if at == 25*time.Minute {
				waiting = g.Rows
			} else if at > 25*time.Minute && at < 34*time.Minute && !slices.Equal(g.Rows, waiting) {
				t.Fatalf("%s at %v: the rows have changed from %v to %v, and nothing has happened", variant, at, waiting, g.Rows)
			}
		}
		if repaired := looksOf(d.Grids[0].Cells[3]); variant == "random" && strings.Count(repaired, "/") != strings.Count(repaired, "!") {
			t.Errorf("a repaired block is %s: it should have a new copy for each that was lost", repaired)
		}
		want, lost := "", amountOf(t, w, "lost(fs)")
		if lost > 0 {
			want = fmt.Sprintf("blocks permanently lost %d/300; ", lost)
		}
		if got := levelsOf(d); got != want || !copied || d.Grids[0].Rows[0].Bad != (variant == "random") {
			t.Errorf("%s: got %q, want %q; a copy was seen: %v; rows: %v", variant, got, want, copied, d.Grids[0].Rows)
		}
	}
}

func TestLostBlocksOfALargeClusterAreFound(t *testing.T) {
	w := recordedText(t, `
sites: {rack: {racks: 20, machines: 5}}
systems: {fs: {kind: hdfs, files: 100000, placement: random}}
faults: {rack: {amnesia: rack20, at: 1s}}
measure: {to: 2s, report: [lost(fs)]}`)
	d := shapesAt(t, w, 2*time.Second, "fs")
	g := d.Grids[0]
	for row := range g.Rows {
		checkBlock(t, g, row, 3, 1)
	}
	if lost := amountOf(t, w, "lost(fs)"); len(g.Columns) != 24 || !g.Rows[2].Bad || g.Rows[3].Bad || d.Gauges[0].Value != lost {
		t.Errorf("%d columns, rows %v and %s, with %d lost", len(g.Columns), g.Rows, levelsOf(d), lost)
	}
}

// The first step takes a second, and the second says no after another.
func TestOrderIsDrawnStepByStep(t *testing.T) {
	const text = `
systems:
  orders: {kind: saga, steps: {stock: {do: reserve, undo: release, timeout: 5s}, pay: {do: charge, undo: refund, timeout: 5s}}}
  stock: {kind: ledger, service: 1s}
  pay: {kind: ledger, service: 1s, declines: 100%}
load: {users: {calls: orders, open: 6/m, arrivals: constant, deadline: 5s}}
measure: {to: 15s, report: [stuck(orders)]}`
	const plain = "systems.orders.steps={stock: {undo: ~}, pay: {undo: ~}}"
	for _, c := range []struct {
		settings []string
		want     string
	}{
		{nil, "running order *. running order #* order being undone *! failed order /! "},
		{[]string{"systems.pay.declines=0%"}, "running order *. running order #* completed order ## completed order ## "},
		{[]string{plain}, "running order *. running order #* failed order !! failed order !! "},
		{[]string{plain, "systems.pay.declines=0%", "systems.orders.protocol=two-phase"}, "running order *. running order ~* completed order ## completed order ## "},
		{[]string{"systems.orders.durable=false", "faults.crash={crash: orders, at: 11600ms, for: 1s}"}, "running order *. running order #* forgotten order !! forgotten order !! "},
	} {
		w, got := recorded(t, scenariotest.Decode(t, systems.Builtin(), text, c.settings...), ""), ""
		for at := 10500 * time.Millisecond; at < 14*time.Second; at += time.Second {
			g := shapesAt(t, w, at, "orders").Grids[0]
			for row, h := range g.Rows {
				got += h.Words + " " + looksOf(g.Cells[row]) + " "
			}
		}
		if got != c.want {
			t.Errorf("%v: got %s\nwant %s", c.settings, got, c.want)
		}
	}
}

// Each lesson of these kinds runs alone and watched, with all machines down for a while.
func TestRecordingStorageChangesNothing(t *testing.T) {
	all := []string{"shop", "two-phase", "locality", "stragglers", "isolation", "idempotency", "raid", "breaker", "hdfs", "namenode", "scale-up-or-out", "durability", "parity-disk", "disk-seek", "drowning", "boutique"}
	for _, name := range tier.Size(t, all[:3], all) {
		f := lesson(t, name, "faults.all-down={crash: all, at: 200ms, for: 100ms}")
		for _, s := range f.Variants {
			alone, watched := start(t, f, s.Name), recorded(t, f, s.Name)
			for i := time.Duration(0); i <= 100 && alone.Engine.Processed() < 30_000; i++ {
				at := time.Duration(s.Window.End()) / 1e6 * i * i * i // dense at first, where the machines are down
				runTo(t, alone, at)
				for _, g := range shapesAt(t, watched, at, "").Grids {
					if len(g.Cells) != len(g.Rows) || slices.ContainsFunc(g.Cells, func(row []view.Cell) bool { return len(row) != len(g.Columns) }) {
						t.Fatalf("%s, %s at %v: the cells of %v do not fit its headings", name, s.Name, at, g.Title)
					}
				}
			}
			if alone.Engine.Digest() != watched.Engine.Digest() {
				t.Errorf("%s, %s: watching has changed the run", name, s.Name)
			}
		}
	}
}

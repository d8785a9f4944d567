package raid_test

import (
	"slices"
	"testing"

	"nines/experiments"
	"nines/nodes/ask"
	"nines/sim/tier"
)

// What is told as lost is what reads no longer return, whatever the level, and
// however far a rebuild had come. Where disks are lost as a whole, the counters
// say the same.
func TestTheAmountLostIsWhatReadsDoNotReturn(t *testing.T) {
	tier.Middle(t)
	const text = `
links: {default: 10us}
systems: {array: {kind: raid, disks: 6, capacity: 84KiB, chunk: 4KiB, block: 512B, order: sequential}}
load:
  writer: {calls: array, closed: {clients: 1}, reads: 0%, deadline: 5s, to: 150ms}
  reader: {calls: array, closed: {clients: 1}, reads: 100%, deadline: 5s, from: 400ms}
measure: {to: 700ms, report: [amount(loss), capacity(array), linearizable(array)]}
`
	two := "faults={one: {fail: array.disk2, at: 200ms}, two: {fail: array.disk5, at: 300ms}}"
	for _, c := range []struct {
		name   string
		levels []string
		alike  bool // the counters can tell the same
		set    []string
	}{
		{"one disk", []string{"0"}, true, []string{"faults={one: {fail: array.disk2, at: 200ms}}"}},
		{"two disks", []string{"0", "3", "4", "5", "10"}, true, []string{two}},
		{"a pair", []string{"10"}, true, []string{"faults={one: {fail: array.disk1+array.disk2, at: 200ms}}"}},
		{"four of six", []string{"0", "4", "5", "6", "10", "rs"}, true, []string{"faults={some: {fail: array.disk1+array.disk2+array.disk4+array.disk5, at: 200ms}}"}},
		{"three copies", []string{"10"}, true, []string{"systems.array.copies=3", "faults={some: {fail: array.disk1+array.disk2+array.disk3+array.disk6, at: 200ms}}"}},
		{"copies that overlap", []string{"10"}, true, []string{"systems.array.copies=4", "faults={some: {fail: array.disk1+array.disk2+array.disk3+array.disk4, at: 200ms}}"}},
		{"all", []string{"0", "1", "3", "4", "5", "6", "10", "rs"}, true, []string{"faults={all: {fail: array, at: 200ms}}"}},
		{"half a rebuild", []string{"4", "5", "10"}, false, []string{"systems.array.disk=hdd", "systems.array.rebuild=50%", "systems.array.spares=1", "measure.to=12s",
			"faults={one: {fail: array.disk1, at: 200ms}, two: {fail: array.disk2, at: 300ms}}"}},
		{"latent errors", []string{"3", "4", "5", "10"}, false, []string{"faults={bad: {latent-error: array.disk2, sectors: 5, at: 180ms}, one: {fail: array.disk1, at: 200ms}}"}},
		{"latent errors of the last copy", []string{"1"}, false, []string{"faults={bad: {latent-error: array.disk6, sectors: 5, at: 180ms}, most: {fail: array.disk1+array.disk2+array.disk3+array.disk4+array.disk5, at: 200ms}}"}},
	} {
		for _, level := range c.levels {
			settings := append(slices.Clone(c.set), "systems.array.level="+level)
			o := observe(t, text, 1, 0, settings...)
			block := int64(512)
			if level == "3" {
				block *= 5 // a sector of each disk
			}
			lost, all := unreturned(t, o, block)
			told := reported(t, o, "amount(loss)").Num
			if told != lost || (lost == 0) != (level == "10" && c.name == "two disks") {
				t.Errorf("level %s, %s: %d bytes are told as lost, reads do not return %d of %d", level, c.name, told, lost, all)
			}
			if counted := reported(t, observe(t, text, 1, 0, append(settings, "systems.array.fidelity=counters", "load=~", "measure.report=[amount(loss)]")...), "amount(loss)").Num; c.alike && counted != lost {
				t.Errorf("level %s, %s: the counters lose %d bytes, reads %d", level, c.name, counted, lost)
			}
		}
	}
}

// unreturned returns how many bytes of an array its readers do not get, of all
// its bytes: they read it from block to block.
func unreturned(t *testing.T, o *experiments.Observation, block int64) (lost, all int64) {
	all = reported(t, o, "capacity(array)").Num
	reads := o.Loads[1].Ops
	if int64(len(reads)) < all/block {
		t.Fatalf("%d reads of %d blocks", len(reads), all/block)
	}
	for _, op := range reads[:all/block] {
		if op.Outcome != ask.OK {
			lost += block
		}
	}
	return lost, all
}

package disk_test

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"nines/nodes/disk"
	"nines/sim"
	"nines/sim/dist"
	"nines/sim/tier"
)

// history is a log through several incarnations of its machine, and what
// must be true of it.
type history struct {
	engine *sim.Engine
	disk   *disk.Disk
	choose func(label string, n int) int
	early  bool // a broken log: it acknowledges before it has synced
	hasty  bool // a broken log: it discards before the checkpoint is durable

	damaged bool // bytes that were synced may be lost
	lies    bool // what the disk says it did it may not have done

	records   [][]byte        // in the log, in order, with the discarded ones
	discarded int             // how many came before the last acknowledged checkpoint
	acked     int             // how many of them were acknowledged
	appended  map[string]bool // all that ever were, with their numbers
	torn      int             // recoveries that found a tear
	corrupt   int             // recoveries that found corruption
}

// live is one incarnation: it recovers, appends and crashes, anywhere.
func (h *history) live(incarnation int) error {
	found := slices.Clone(h.records[:h.discarded])
	var wrong error
	l, recovered := disk.OpenLog(h.disk), false
	each := func(record []byte) { found = append(found, bytes.Clone(record)) }
	goOn := func() { recovered, h.records, h.acked = true, found, len(found) }
	l.Recover(each, func(r disk.Recovery) {
		if wrong = h.judge(found, r); r.Err == nil {
			goOn()
			return
		}
		l.Truncate(func(error) { goOn() })
	})
	h.pass(100 + 100*h.choose("recovery", 60))
	if !recovered || wrong != nil {
		h.disk.Crash()
		return wrong
	}
	n := h.choose("appends", 12)
	for i := range n {
		if record := h.record(incarnation, i); h.choose("checkpoint", 8) == 7 {
			h.checkpoint(l, [][]byte{record, h.record(incarnation, 100+i), h.record(incarnation, 200+i)}[:1+h.choose("parts", 3)])
		} else {
			h.append(l, record)
		}
		h.pass(100 * h.choose("pause", 10))
	}
	for i := range h.choose("burst", 4) {
		h.append(l, h.record(incarnation, n+i))
	}
	h.pass(100 * h.choose("moment", 5))
	h.disk.Crash()
	return nil
}

func (h *history) pass(microseconds int) {
	if err := h.engine.Run(h.engine.Now().Add(time.Duration(microseconds) * time.Microsecond)); err != nil {
		panic(err)
	}
}

// note adds a record to the history, and returns what acknowledges it.
func (h *history) note(record []byte) func(error) {
	h.records = append(h.records, record)
	position := len(h.records)
	h.appended[fmt.Sprintf("%d: %s", position, record)] = true
	return func(err error) {
		if err == nil {
			h.acked = max(h.acked, position)
		}
	}
}

func (h *history) checkpoint(l *disk.Log, records [][]byte) {
	before := len(h.records)
	var acknowledge func(error)
	for _, record := range records {
		acknowledge = h.note(record)
	}
	if h.hasty {
		l.DiscardAll()
	}
	l.Checkpoint(records, func(err error) {
		if acknowledge(err); err == nil {
			h.discarded = before
		}
	})
}

func (h *history) append(l *disk.Log, record []byte) {
	acknowledge := h.note(record)
	if h.early {
		l.Append(record, func(error) {})
		acknowledge(nil)
		return
	}
	l.Append(record, acknowledge)
}

// record makes a record that no other is equal to, of some length.
func (h *history) record(incarnation, n int) []byte {
	record := fmt.Appendf(nil, "%d/%d ", incarnation, n)
	return append(record, make([]byte, []int{0, 10, 100, 700, 5000}[h.choose("length", 5)])...)
}

// judge compares what was recovered with what was appended. No disk may make
// a log return what was never appended as that number; only one that lies can
// bring a record back that an earlier recovery did not find; only one that
// lies or is damaged can make it lose what was acknowledged.
func (h *history) judge(found [][]byte, r disk.Recovery) error {
	h.torn += count(r.Torn)
	h.corrupt += count(r.Err != nil)
	for i, record := range found {
		if !h.appended[fmt.Sprintf("%d: %s", i+1, record)] {
			return fmt.Errorf("record %d came back as %.20q, which it never was", i+1, record)
		}
		if !h.lies && (i >= len(h.records) || !bytes.Equal(record, h.records[i])) {
			return fmt.Errorf("record %d came back as %.20q from the dead", i+1, record)
		}
	}
	if !h.lies && !h.damaged && (r.Err != nil || len(found) < h.acked) {
		return fmt.Errorf("recovered %d records, %v, of %d acknowledged", len(found), r.Err, h.acked)
	}
	return nil
}

func count(yes bool) int {
	if yes {
		return 1
	}
	return 0
}

// newHistory draws a disk for a log, and draws all else through choose.
func newHistory(seed uint64, choose func(label string, n int) int) *history {
	e := sim.New(sim.Options{Seed: seed})
	o := disk.Options{
		Model: disk.Plain{
			Read: dist.Exponential(100 * time.Microsecond), Write: dist.Exponential(100 * time.Microsecond),
			Sync: dist.Exponential(300 * time.Microsecond),
		},
		Sector:      []int64{64, 512, 4096}[choose("sector", 3)],
		CacheBytes:  []int64{0, 2048}[choose("cache", 2)],
		Depth:       []int64{1, 4}[choose("depth", 2)],
		TornSectors: choose("torn sectors", 2) == 0,
	}
	return &history{engine: e, disk: disk.New(e, "d", o), choose: choose, appended: map[string]bool{}}
}

func (h *history) incarnations(n int) error {
	for i := range n {
		if err := h.live(i); err != nil {
			return fmt.Errorf("incarnation %d: %w", i, err)
		}
	}
	return nil
}

// chooser draws from a stream: fast, but nothing is shrunk.
func chooser(seed uint64) func(string, int) int {
	s := sim.NewKey(seed, 0, "test", 1).At(0, 0)
	return func(_ string, n int) int { return int(s.Below(uint64(n))) }
}

func TestALogKeepsItsPromises(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		choose := func(label string, n int) int { return rapid.IntRange(0, n-1).Draw(t, label) }
		h := newHistory(rapid.Uint64().Draw(t, "seed"), choose)
		if err := h.incarnations(1 + choose("incarnations", 5)); err != nil {
			t.Fatal(err)
		}
	})
}

func TestWhatALogAcknowledgedSurvivesInThousandsOfRuns(t *testing.T) {
	torn := 0
	for seed := range uint64(1000) {
		h := newHistory(seed, chooser(seed))
		if err := h.incarnations(5); err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		torn += h.torn
	}
	t.Logf("%d recoveries of 5000 found a tear", torn)
	if torn < 250 {
		t.Errorf("only %d recoveries found a tear: the test does not test", torn)
	}
}

// The broken variant: a log that acknowledges before Sync loses.
func TestALogThatAcknowledgesEarlyIsCaught(t *testing.T) {
	caught := 0
	for seed := range uint64(200) {
		h := newHistory(seed, chooser(seed))
		h.early = true
		if h.incarnations(5) != nil {
			caught++
		}
	}
	if caught < 100 {
		t.Errorf("caught in %d of 200 runs", caught)
	}
}

func TestALogThatDiscardsEarlyIsCaught(t *testing.T) {
	caught := 0
	for seed := range uint64(100) {
		h := newHistory(seed, chooser(seed))
		h.hasty = true
		caught += count(h.incarnations(5) != nil)
	}
	if caught < 25 {
		t.Errorf("caught in %d of 100 runs", caught)
	}
}

// A disk that breaks its promises can make a log lose records, never make it
// return wrong ones.
func TestNoFaultMakesALogReturnAWrongRecord(t *testing.T) {
	tier.Middle(t)
	for _, fault := range []disk.Fault{
		disk.LyingSync{}, disk.LostWrites{Probability: 0.2}, disk.MisdirectedWrites{Probability: 0.2},
		disk.Rot{Sectors: 2}, disk.Latent{Sectors: 2},
	} {
		t.Run(fmt.Sprintf("%T", fault), func(t *testing.T) {
			corrupt := 0
			for seed := range uint64(150) {
				h := newHistory(seed, chooser(seed))
				_, h.lies = fault.(disk.Condition)
				h.damaged = true
				for i := range 6 {
					h.disk.Inject(fault)
					if err := h.live(i); err != nil {
						t.Fatalf("seed %d, incarnation %d: %v", seed, i, err)
					}
				}
				corrupt += h.corrupt
			}
			t.Logf("%d of 900 recoveries found corruption", corrupt)
			if corrupt == 0 {
				t.Error("no recovery found corruption: the test does not test")
			}
		})
	}
}

// What was acknowledged and is damaged is reported, not taken for a tear, if
// a later batch is still good.
func TestDamageIsReportedWhereALaterRecordCanTell(t *testing.T) {
	reported := 0
	for seed := range uint64(500) {
		b := newBench(t, seed, disk.Options{})
		l, _, _ := b.recover()
		choose := chooser(seed)
		var ends []int64
		for range 20 {
			b.append(l, string(make([]byte, choose("", 1500))))
			ends = append(ends, l.Size())
		}
		hit := b.Inject(disk.Rot{Sectors: 1})[0]
		_, records, found := b.recover()
		whole := hit.Offset >= ends[19] || len(records) == 20 // it hit nothing that matters
		last := hit.Offset+hit.Length > ends[18]              // nobody is left to tell
		if whole || last {
			continue
		}
		reported++
		var damage *disk.CorruptError
		if !errors.As(found.Err, &damage) {
			t.Fatalf("seed %d: rot at %v, %d records, %+v", seed, hit, len(records), found)
		}
	}
	if reported < 300 {
		t.Errorf("rot hit %d of 500 logs", reported)
	}
}

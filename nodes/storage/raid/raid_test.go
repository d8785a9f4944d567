package raid

import (
	"errors"
	"math/bits"
	"testing"
	"time"

	"pgregory.net/rapid"

	"nines/nodes/disk"
	"nines/sim"
)

func TestWhatIsWrittenIsRead(t *testing.T) {
	eachArray(t, func(t *testing.T, r *rig) {
		r.check() // zeros
		r.fill()
		for range 60 {
			if err := r.write(r.block(40)); err != nil {
				t.Fatal(err)
			}
			if err := r.read(r.block(40)); err != nil {
				t.Fatal(err)
			}
		}
		r.check()
		if c := r.array.Counts(); c.Mismatches+c.Reconstructed+c.Failed > 0 {
			t.Errorf("a healthy array repaired something: %+v", c)
		}
	})
}

// lostBy tells by arithmetic alone whether dead disks take data along.
func lostBy(l Layout, dead uint64) bool {
	if l.LocalGroups > 0 {
		return lostWithLocalGroups(l, dead)
	}
	for _, group := range l.Groups() {
		n := int64(0)
		for _, d := range group {
			n += int64(dead >> d & 1)
		}
		if n > l.Tolerates() {
			return true
		}
	}
	return false
}

// Every set of disks that a level can lose: all bytes come back, can be written,
// and are there after the rebuild. Every other set: an honest error.
func TestEveryToleratedLossIsSurvivedAndEveryOtherSaid(t *testing.T) {
	for _, a := range everyArray {
		for dead := uint64(1); dead < 1<<a.disks; dead++ {
			r := newRig(t, a.level, a.disks, Options{Layout: Layout{Rows: 5, Checks: a.checks, LocalGroups: a.groups}})
			r.fill()
			for i := range a.disks {
				if dead>>i&1 != 0 {
					r.die(int64(i))
				}
			}
			if lostBy(r.array.layout, dead) {
				if err := r.read(0, int64(len(r.truth))); !errors.Is(err, ErrLost) {
					t.Fatalf("%v of %d without %b: %v, want ErrLost", a.level, a.disks, dead, err)
				}
				if r.array.Health() != Failed {
					t.Fatalf("%v of %d without %b is %v", a.level, a.disks, dead, r.array.Health())
				}
				continue
			}
			r.check()
			for range 5 {
				if err := r.write(r.block(20)); err != nil {
					t.Fatalf("%v of %d without %b: %v", a.level, a.disks, dead, err)
				}
			}
			r.check() // the array knows by now which disks are dead
			for range bits.OnesCount64(dead) {
				r.array.AddSpare(r.disk())
			}
			r.run()
			if r.array.Health() != Optimal {
				t.Fatalf("%v of %d without %b is %v after the rebuild", a.level, a.disks, dead, r.array.Health())
			}
			r.check()
		}
	}
}

// A sector that cannot be read is computed, and written over: the next read
// needs no help.
func TestAnUnreadableSectorIsRepaired(t *testing.T) {
	for _, fault := range []disk.Fault{disk.Latent{Sectors: 3}, disk.Rot{Sectors: 3}} {
		eachArray(t, func(t *testing.T, r *rig) {
			if r.array.layout.Tolerates() == 0 {
				t.Skip("no redundancy")
			}
			r.fill()
			r.array.Disk(1).Inject(fault)
			for range 8 {
				r.check()
				r.write(r.block(30))
			}
			r.scrub()                           // for a copy that nobody read
			r.array.Disk(0).Inject(disk.Dead{}) // now the others must be good
			r.array.AddSpare(r.disk())
			r.run()
			r.check()
		})
	}
}

// Without redundancy there is nothing to repair from; it is said.
func TestStripingAloneSaysWhatIsLost(t *testing.T) {
	for _, fault := range []disk.Fault{disk.Latent{Sectors: 1}, disk.Rot{Sectors: 1}} {
		r := newRig(t, Level0, 3, Options{})
		r.fill()
		r.array.Disk(1).Inject(fault)
		if err := r.read(0, int64(len(r.truth))); !errors.Is(err, ErrLost) {
			t.Errorf("%v: %v, want ErrLost", fault, err)
		}
		r.fill() // written over, all is well again
		r.check()
	}
}

// Damage in different sectors of one stripe leaves each sector decodable.
func TestDamageInDifferentSectorsOfAStripeIsRepaired(t *testing.T) {
	r := newRig(t, Level5, 4, Options{})
	r.fill()
	for i := range int64(4) {
		r.array.Disk(i).Inject(disk.Latent{Offset: i * 512, Length: 512})
	}
	r.check()
	if c := r.array.Counts(); c.Repaired == 0 || c.Unreadable == 0 {
		t.Errorf("nothing was repaired: %+v", c)
	}
	r.array.Disk(0).Inject(disk.Latent{Offset: 512, Length: 512})
	r.array.Disk(1).Inject(disk.Latent{Offset: 512, Length: 512})
	if err := r.read(0, int64(len(r.truth))); !errors.Is(err, ErrLost) {
		t.Errorf("two sectors of one row: %v, want ErrLost", err)
	}
}

// Writes that go astray or nowhere are found out too, for the checksums do not
// lie beside the bytes.
func TestLostAndMisdirectedWritesAreFoundOut(t *testing.T) {
	for _, fault := range []disk.Condition{disk.LostWrites{Probability: 0.5}, disk.MisdirectedWrites{Probability: 0.5}} {
		r := newRig(t, Level6, 5, Options{})
		r.fill()
		r.array.Disk(2).Inject(fault)
		for range 20 {
			if err := r.write(r.block(20)); err != nil {
				t.Fatal(err)
			}
		}
		r.array.Disk(2).Clear(fault)
		r.check()
		if r.array.Counts().Mismatches == 0 {
			t.Errorf("%v: nothing was found", fault)
		}
	}
}

// Damage that nobody reads waits for the rebuild, which it ruins; a scrub finds
// it in time.
func TestAScrubFindsDamageBeforeARebuildDoes(t *testing.T) {
	for _, scrubbed := range []bool{false, true} {
		r := newRig(t, Level5, 4, Options{})
		r.fill()
		r.array.Disk(1).Inject(disk.Latent{Sectors: 2})
		r.array.Disk(2).Inject(disk.Rot{Sectors: 2})
		if scrubbed {
			done := false
			r.array.Scrub(func() { done = true })
			r.run()
			if c := r.array.Counts(); !done || c.Repaired == 0 {
				t.Fatalf("done %v, %+v", done, c)
			}
		}
		r.array.Replace(3, r.disk())
		r.run()
		if err := r.read(0, int64(len(r.truth))); (err == nil) != scrubbed {
			t.Errorf("scrubbed %v: %v", scrubbed, err)
		}
	}
}

// Without checksums a scrub sees that something is wrong, but not what: it
// believes the data.
func TestAScrubWithoutChecksumsBelievesTheData(t *testing.T) {
	for _, rotten := range []int64{0, 3} { // stripe 0 has its parity on disk 3
		r := newRig(t, Level5, 4, Options{NoChecksums: true})
		r.fill()
		r.array.Disk(rotten).Inject(disk.Rot{Offset: 0, Length: 512})
		r.array.Scrub(func() {})
		r.run()
		if got := r.array.Counts().Mismatches; got != 1 {
			t.Errorf("disk %d: %d mismatches, want 1", rotten, got)
		}
		r.array.Replace(1, r.disk())
		r.run()
		if err := r.read(0, 3*testChunk); (err == errWrong) != (rotten == 0) {
			t.Errorf("disk %d: %v", rotten, err)
		}
	}
}

// A second disk dies while the first is rebuilt.
func TestASecondFailureDuringTheRebuild(t *testing.T) {
	for _, level := range []Level{Level5, Level6} {
		r := newRig(t, level, 5, Options{Spares: nil})
		r.fill()
		r.die(0)
		r.check()
		r.array.AddSpare(r.disk())
		for {
			if _, rows, ok := r.array.Rebuilding(); ok && rows >= testRows/2 {
				break
			}
			if more, err := r.engine.Step(); err != nil || !more {
				t.Fatalf("%v: the rebuild never came half way: %v", level, err)
			}
		}
		r.die(3)
		r.run()
		err := r.read(0, int64(len(r.truth)))
		if level == Level5 && !errors.Is(err, ErrLost) {
			t.Errorf("RAID-5: %v, want ErrLost", err)
		}
		if level == Level5 && r.read(0, 4*testChunk) != nil {
			t.Error("RAID-5: the first stripe was rebuilt in time, and is lost")
		}
		if level == Level6 && err != nil {
			t.Errorf("RAID-6: %v", err)
		}
	}
}

// The rebuild finds a sector unreadable that nobody had read: RAID-5 loses it,
// and nothing else; RAID-6 does not.
func TestALatentErrorIsFoundByTheRebuild(t *testing.T) {
	for _, level := range []Level{Level5, Level6} {
		r := newRig(t, level, 5, Options{})
		r.fill()
		r.array.Disk(2).Inject(disk.Latent{Offset: 3 * testChunk, Length: 512})
		r.array.AddSpare(r.disk())
		r.array.Fail(4)
		r.run()
		lost := r.array.Counts().SectorsLost
		if want := map[Level]uint64{Level5: 1, Level6: 0}[level]; lost != want {
			t.Errorf("%v: %d sectors lost, want %d", level, lost, want)
		}
		unreadable := 0
		for at := int64(0); at < int64(len(r.truth)); at += 512 {
			if r.read(at, 512) != nil {
				unreadable++
			}
		}
		// The sector that was lost, and the one that could not be read.
		if want := map[Level]int{Level5: 2, Level6: 0}[level]; unreadable > want || want > 0 && unreadable == 0 {
			t.Errorf("%v: %d sectors cannot be read, want %d", level, unreadable, want)
		}
	}
}

// A rebuild that trusts a rotten block makes wrong bytes; with checksums it
// does not. The broken array is one without them.
func TestARebuildThatTrustsARottenBlockIsCaught(t *testing.T) {
	for _, trusting := range []bool{false, true} {
		r := newRig(t, Level5, 4, Options{NoChecksums: trusting})
		r.fill()
		r.array.Disk(1).Inject(disk.Rot{Offset: 0, Length: 512})
		r.array.AddSpare(r.disk())
		r.array.Fail(0)
		r.run()
		err := r.read(0, int64(len(r.truth)))
		if want := map[bool]error{false: ErrLost, true: errWrong}[trusting]; !errors.Is(err, want) {
			t.Errorf("trusting %v: %v, want %v", trusting, err, want)
		}
	}
}

// Reads and writes go on while a disk is rebuilt, and the rebuild leaves them
// their share of time.
func TestARebuildSharesTheDisks(t *testing.T) {
	took := map[int64]time.Duration{}
	for _, percent := range []int64{100, 25} {
		r := newRig(t, Level5, 4, Options{RebuildPercent: percent})
		r.fill()
		r.array.Fail(2)
		begin := r.engine.Now()
		r.array.AddSpare(r.disk())
		r.run()
		took[percent] = r.engine.Now().Sub(begin)
		r.check()
	}
	if ratio := float64(took[25]) / float64(took[100]); ratio < 3 || ratio > 4.2 {
		t.Errorf("with a quarter of the time the rebuild takes %.2f times as long, want about 4", ratio)
	}
}

// A random life: writes, reads, damage, failures and rebuilds, never more than
// the level tolerates.
func TestALongLife(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		a := everyArray[rapid.IntRange(2, len(everyArray)-1).Draw(rt, "array")]
		r := newRig(t, a.level, a.disks, Options{Layout: Layout{Rows: 6, Checks: a.checks, LocalGroups: a.groups}, RebuildPercent: 50})
		r.stream = sim.NewKey(rapid.Uint64().Draw(rt, "seed"), 0, "life", 0).At(0, 0)
		r.fill()
		for range rapid.IntRange(1, 25).Draw(rt, "steps") {
			switch step := rapid.SampledFrom([]string{"write", "write", "read", "rot", "latent", "fail"}).Draw(rt, "step"); step {
			case "write":
				if err := r.write(r.block(30)); err != nil {
					rt.Fatal(err)
				}
			case "read":
				if err := r.read(r.block(30)); err != nil {
					rt.Fatal(err)
				}
			case "rot", "latent":
				r.scrub() // so that at most one disk is damaged
				fault := map[string]disk.Fault{"rot": disk.Rot{Sectors: 2}, "latent": disk.Latent{Sectors: 2}}[step]
				r.array.Disk(int64(rapid.IntRange(0, a.disks-1).Draw(rt, "disk"))).Inject(fault)
				r.check()
			case "fail":
				r.scrub()
				r.array.Fail(int64(rapid.IntRange(0, a.disks-1).Draw(rt, "disk")))
				if err := r.write(r.block(30)); err != nil {
					rt.Fatal(err)
				}
				r.array.AddSpare(r.disk())
			}
		}
		r.run()
		r.check()
	})
}

func (r *rig) scrub() {
	r.t.Helper()
	done := false
	r.array.Scrub(func() { done = true })
	r.run()
	if !done {
		r.t.Fatal("the scrub did not end")
	}
}

func TestTheSameSeedGivesTheSameRun(t *testing.T) {
	digest := func() uint64 {
		r := newRig(t, Level6, 6, Options{RebuildPercent: 30})
		r.fill()
		r.array.Disk(3).Inject(disk.Rot{Sectors: 4})
		r.array.Fail(1)
		r.array.AddSpare(r.disk())
		for range 20 {
			r.write(r.block(30))
		}
		return r.engine.Digest()
	}
	// Recorded once: the same on every machine.
	const recorded = 0x573b86547f841d25
	if a, b := digest(), digest(); a != b || a != recorded {
		t.Fatalf("digests %#x and %#x, recorded was %#x", a, b, uint64(recorded))
	}
}

func TestMisusePanics(t *testing.T) {
	r := newRig(t, Level3, 4, Options{})
	cached := disk.New(r.engine, "cached", disk.Options{Capacity: 1 << 20})
	for name, f := range map[string]func(){
		"half a block":    func() { r.array.Read(0, 512, func([]byte, error) {}) },
		"past the end":    func() { r.array.Write(int64(len(r.truth)), make([]byte, 1536), func(error) {}) },
		"a write cache":   func() { New(r.engine, []*disk.Disk{cached}, Options{}) },
		"too few disks":   func() { newRig(t, Level5, 2, Options{}) },
		"no such level":   func() { newRig(t, 7, 5, Options{}) },
		"a tiny disk":     func() { newRig(t, Level1, 2, Options{Layout: Layout{Rows: 1 << 20}}) },
		"more than 100 %": func() { newRig(t, Level1, 2, Options{RebuildPercent: 101}) },
	} {
		func() {
			defer func() {
				if recover() == nil {
					t.Errorf("%s: no panic", name)
				}
			}()
			f()
		}()
	}
}

package raid

import (
	"slices"
	"time"

	"nines/sim"
)

// A disk of 20 TB has 300 million rows, and a run writes few of them. The others
// are blank: zeros, with checks of zeros. Rebuilds and scrubs spend the time on
// them, in steps that keep the disks busy, but move no bytes. While the array is
// idle the steps are all alike, and one timer stands for many. A request cancels
// the timer and meets the step that would be under way.
//
//	█░█░█░█░█░█░█░█░█░█░█░   █ a step, ░ its rest
//	└──── one timer ────┘└ on the disks

const (
	// SmallDisk is the size in bytes up to which blank rows are copied like others.
	SmallDisk = 64 << 20

	stepBytes = 1 << 20 // of one disk: 7 ms of a spinning one

	// A timer stands for at most this part of a disk. That bounds how late a slow or
	// stuck disk is noticed, and how much progress a crash undoes.
	timersLeast = 256
)

// crossing is the way of a rebuild or a scrub over some blank rows.
type crossing struct {
	array        *Array
	cause        sim.Cause
	places       []int64 // of the disks that it keeps busy
	from, to     int64   // rows
	step         int64   // rows
	begun        sim.Time
	busy, period time.Duration // of a step, without and with its rest
	timer        sim.Handle
	then         func(reached int64)
}

// touch notes that the rows of a stripe are no longer blank.
func (a *Array) touch(stripe int64) {
	for _, piece := range [...]int64{0, a.layout.Pieces() - 1} {
		_, row := a.layout.Place(stripe, piece)
		a.written.ReplaceOrInsert(row)
	}
}

// blankUntil returns the first row of a range that must be copied, or its end.
func (a *Array) blankUntil(from, to int64) int64 {
	if a.layout.Rows*a.layout.Chunk <= SmallDisk {
		return from
	}
	a.written.AscendRange(from, to, func(row int64) bool {
		to = row
		return false
	})
	return to
}

// cross spends the time of some of the blank rows in a range, and tells how far
// it came. It stops before a row that was written meanwhile.
func (a *Array) cross(from, to int64, places []int64, then func(reached int64)) {
	c := &crossing{
		array: a, cause: a.engine.Cause(), from: from, to: to, then: then, begun: a.engine.Now(),
		places: slices.DeleteFunc(places, func(place int64) bool { return a.members[place].failed }),
		step:   max(1, stepBytes/a.layout.Chunk), busy: 1,
	}
	bytes := c.step * a.layout.Chunk
	for _, place := range c.places {
		c.busy = max(c.busy, a.members[place].disk.PassTime(bytes))
	}
	c.period = c.busy + a.pause(c.busy, bytes)
	steps := min(min(to-from-1, a.layout.Rows/timersLeast)/c.step, int64(time.Hour/c.period))
	if steps == 0 || len(a.stripes) > 0 {
		c.pass()
		return
	}
	a.crossings = append(a.crossings, c)
	c.timer = a.engine.At(c.begun.Add(time.Duration(steps)*c.period), c.pass)
}

// interrupt puts the present step of each crossing on the disks.
func (a *Array) interrupt() {
	cause := a.engine.Cause()
	for len(a.crossings) > 0 {
		c := a.crossings[0]
		a.engine.Cancel(c.timer)
		a.engine.SetCause(c.cause)
		c.pass()
	}
	a.engine.SetCause(cause)
}

// pass lets the disks do what is left of the present step, and then rests.
func (c *crossing) pass() {
	a := c.array
	a.crossings = slices.DeleteFunc(a.crossings, func(other *crossing) bool { return other == c })
	elapsed := a.engine.Now().Sub(c.begun)
	row, phase := c.from+int64(elapsed/c.period)*c.step, elapsed%c.period
	end := min(c.to, row+c.step)
	begun, bytes := c.begun.Add(elapsed-phase), (end-row)*a.layout.Chunk
	reached := func() { c.then(a.blankUntil(c.from, end)) }
	if phase >= c.busy || len(c.places) == 0 {
		a.after(c.period-phase, reached)
		return
	}
	left, flying := bytes-bytes*int64(1024*phase/c.busy)/1024, len(c.places)
	for _, place := range c.places {
		d := a.members[place].disk
		d.Pass(end*a.layout.Chunk-left, left, func(err error) {
			if err != nil {
				a.fail(place, d)
			}
			if flying--; flying == 0 {
				a.rest(begun, bytes, reached)
			}
		})
	}
}

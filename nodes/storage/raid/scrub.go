package raid

import (
	"bytes"
	"cmp"
	"time"

	"nines/nodes/storage/erasure"
	"nines/sim"
)

// Scrub reads everything that is there, so that damage is found and repaired
// while the rest of its stripe can still make up for it, and calls done. It
// takes RebuildPercent of the time. Without checksums it can only see that
// data and checks do not belong together; it then believes the data, as Linux
// md does. A crash ends it.
func (a *Array) Scrub(done func()) { a.scrubStripe(0, done) }

func (a *Array) scrubStripe(stripe int64, done func()) {
	if stripe >= a.layout.Stripes() {
		done()
		return
	}
	_, row := a.layout.Place(stripe, 0)
	if to := a.blankUntil(row, a.layout.Rows); to > row {
		places := make([]int64, a.layout.Disks)
		for i := range places {
			places[i] = int64(i)
		}
		a.cross(row, to, places, func(reached int64) {
			next, piece, _ := a.layout.At(0, reached)
			if a.layout.Level == Level10 && piece > 0 { // it began in a blank row
				next++
			}
			a.scrubStripe(max(stripe, next), done)
		})
		return
	}
	begun := a.engine.Now()
	b := band{stripe, 0, a.layout.Chunk, 0, a.layout.Data() - 1}
	a.begin(&operation{array: a, band: b, exclusive: true, run: func(op *operation) {
		present := a.all().Without(a.absent(stripe))
		op.fetch(present, func(err error) {
			op.compare(err == nil && present == a.all(), func() {
				op.end()
				a.rest(begun, a.layout.Chunk*a.layout.Pieces()/a.layout.Disks, func() { a.scrubStripe(stripe+1, done) })
			})
		})
	}})
}

// compare writes the checks anew where they do not belong to the data.
func (op *operation) compare(complete bool, then func()) {
	if !complete || !op.array.options.NoChecksums {
		then()
		return
	}
	var wrong erasure.Set
	found := make([][]byte, len(op.buffers))
	for p := range op.checks().All {
		found[p] = bytes.Clone(op.buffers[p])
	}
	op.array.code.Encode(op.buffers)
	for p := range op.checks().All {
		if !bytes.Equal(found[p], op.buffers[p]) {
			wrong.Add(p)
		}
	}
	op.array.counts.Mismatches += uint64(wrong.Len())
	op.put(wrong, then)
}

// rest leaves the disks their share of time for others before it goes on: a
// rebuild or a scrub at 25 % rests three times as long as the step took.
func (a *Array) rest(begun sim.Time, bytes int64, then func()) {
	a.after(a.pause(a.engine.Now().Sub(begun), bytes), then)
}

// pause returns the rest after a step over some bytes of each disk.
func (a *Array) pause(took time.Duration, bytes int64) time.Duration {
	percent := cmp.Or(a.options.RebuildPercent, 100)
	rest := int64(took) / percent * (100 - percent)
	if speed := a.options.RebuildBytesPerSecond; speed > 0 {
		rest = max(rest, bytes*int64(time.Second)/speed-int64(took))
	}
	return time.Duration(rest)
}

// after goes on later, unless the array crashes first.
func (a *Array) after(d time.Duration, then func()) {
	epoch := a.crashes
	a.engine.At(a.engine.Now().Add(d), func() {
		if a.crashes == epoch {
			then()
		}
	})
}

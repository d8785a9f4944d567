package disk

import (
	"time"

	"nines/sim"
)

// Pass keeps the disk busy as a transfer of a range would, but moves no bytes.
// It stands for a part of a long sequential read or write of which the content
// does not matter. Passes that follow each other are one stream: only a pass
// after another request pays for a seek. Of the Counts, it adds to Busy. It
// fails only with ErrDead.
func (d *Disk) Pass(offset, length int64, done func(error)) {
	r := d.admit(OpRead, offset, length)
	r.pass, r.done = true, done
	d.serve()
}

// PassTime returns how long a pass without a seek takes now.
func (d *Disk) PassTime(length int64) time.Duration {
	a := Access{Op: OpDestage, Length: length, Capacity: d.options.Capacity}
	return d.begin().slowed(d.options.Model.Duration(a, sim.Stream{}))
}

// pass adds the access of a pass.
func (t *stopwatch) pass() {
	s, r := t.disk.drive, t.request
	if s.passing {
		s.head, s.idle = r.offset, t.disk.engine.Now()
	}
	t.access(OpDestage, r.offset, r.length)
}

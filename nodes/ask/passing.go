package ask

import (
	"nines/nodes/internal/grow"
	"nines/sim"
)

// passing is what a journal has that passes its operations on.
type passing struct {
	to    func(number int64, e *Entry, r *Record)
	keeps bool // Entries
	begun int64
	open  []opened // by the numbers that calls know them by
	free  []int    // of these
}

// opened is an operation under way.
type opened struct {
	number int64   // in the order of beginnings; -1: the place is free
	entry  Entry   // unless it is among the Entries
	record *Record // nil if the journal is Brief
}

// Pass has the journal hand over each operation when it ends, with its number in the order of
// their beginnings. It then keeps no Records, and Entries only if keep is set.
// r is nil if the journal is Brief, and neither e nor r is valid after the call.
// Call Pass before anything is asked.
func (j *Journal) Pass(keep bool, to func(number int64, e *Entry, r *Record)) {
	j.passing = &passing{to: to, keeps: keep}
}

// Len returns how many operations have begun, whether or not the journal has kept them.
func (j *Journal) Len() int64 {
	if j.passing != nil {
		return j.passing.begun
	}
	return int64(len(j.Entries))
}

// Oldest returns when the oldest operation began that is yet to be passed on; sim.Never if there is none.
func (j *Journal) Oldest() sim.Time {
	oldest := sim.Never
	for i := 0; j.passing != nil && i < len(j.passing.open); i++ {
		if j.passing.open[i].number >= 0 {
			oldest = min(oldest, j.entry(i).Invoke)
		}
	}
	return oldest
}

// Flush passes on the operations that are still under way, when the run is over.
func (j *Journal) Flush() {
	for i := 0; j.passing != nil && i < len(j.passing.open); i++ {
		if j.passing.open[i].number >= 0 {
			j.pass(i)
		}
	}
}

// admit returns the place of an operation that begins.
func (j *Journal) admit() (place int) {
	p := j.passing
	if last := len(p.free) - 1; last >= 0 {
		place, p.free = p.free[last], p.free[:last]
	} else {
		place, p.open = len(p.open), append(p.open, opened{})
		if !j.Brief {
			p.open[place].record = new(Record)
		}
	}
	if p.keeps {
		j.Entries = append(grow.Doubled(j.Entries), Entry{})
	}
	p.open[place].number = p.begun
	p.begun++
	return place
}

func (j *Journal) pass(place int) {
	p := j.passing
	o := &p.open[place]
	p.to(o.number, j.entry(place), o.record)
	o.number, p.free = -1, append(p.free, place)
}

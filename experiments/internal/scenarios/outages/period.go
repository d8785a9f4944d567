package outages

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"nines/sim"
	"nines/sim/words"
)

const (
	century = 36525 * day

	// offsetMax is the latest start of a log whose times count from 0. A later one has Unix times.
	offsetMax = 500_000_000 * time.Second

	// lateRowsLeast is from how many rows on it is suspect that none lies in the first half of a log.
	lateRowsLeast = 10
)

// entry is an outage with the line that it was read from. Its times are those of the file.
type entry struct {
	Outage
	line int32
}

// tally counts rows of one sort, and remembers the first in the file.
type tally struct {
	count int
	line  int32
}

func (t *tally) add(e entry) {
	if t.count++; t.count == 1 || e.line < t.line {
		t.line = e.line
	}
}

// finish makes the log of the rows that were read.
func (r *reader) finish() error {
	from, to := r.readBound(r.From), r.readBound(r.To)
	if err := r.settle(); err != nil {
		return err
	}
	if err := r.settleUnits(); err != nil {
		return err
	}
	if r.zoned.text != "" && r.local.text != "" {
		r.warn("%v has a time zone, but %v has none, and is read as UTC; write all times in one way", r.zoned, r.local)
	}
	entries, err := r.entries()
	if err != nil {
		return err
	}
	p, err := r.period(entries, from, to)
	if err != nil {
		return err
	}
	entries = r.clip(entries, p)
	if len(entries) == 0 {
		return fmt.Errorf("no outage lies in the period %v: correct `from` and `to`", p)
	}
	if err := r.checkFleet(entries); err != nil {
		return err
	}
	r.merge(entries)
	r.log.Length = p.to - p.from
	r.doubtQuiet(entries)
	r.remark("%s of %s %v, read from %v, %v and %v",
		count(len(r.log.Outages), "outage"), count(len(r.log.Machines), "machine"), p, r.machine, r.down, r.end())
	return nil
}

// count returns "1 outage" or "8,683 outages".
func count(n int, thing string) string {
	return words.Count(words.Grouped(n), thing)
}

// entries returns what the rows mean, in the order of the file. An open outage ends when it begins, until clip extends it.
func (r *reader) entries() ([]entry, error) {
	all, ends := make([]entry, len(r.rows)), r.ends()
	for i, row := range r.rows {
		down, errDown := r.times.time(row.down)
		up, errUp := down, error(nil)
		if !row.open {
			up, errUp = ends.time(row.end)
		}
		if err := cmp.Or(errDown, errUp); err != nil {
			return nil, lineError{int(row.line), err.Error()}
		}
		if ends.isLength && !row.open {
			up += down
		}
		if up < down {
			const reversed = "the outage of %.40q ends %s before it begins: correct the row, or name the column with `duration` if it holds lengths"
			return nil, lineError{int(row.line), fmt.Sprintf(reversed, r.machines[row.machine], sim.FormatDuration(down-up))}
		}
		all[i] = entry{Outage{down, up, row.machine, row.open}, row.line}
	}
	r.rows = nil
	return all, nil
}

// bound is the key from or to. Its text is empty if the scenario has none.
type bound struct {
	text    string
	form    form
	reading reading
}

// readBound reads the key from or to. Like a cell, it may be ambiguous, or settle how the others are meant.
func (r *reader) readBound(text string) bound {
	b := bound{text: text}
	if text == "" {
		return b
	}
	b.reading, b.form = r.number(r.down.Column, 0, text)
	if b.form == unknown || r.times.form == dates {
		var isDate bool
		b.reading, isDate = r.date(0, text)
		if isDate {
			b.form = dates
		} else {
			b.form = unknown
		}
	}
	return b
}

// period is the time for which the fleet was watched, on the scale of the file.
type period struct {
	from, to time.Duration
	isDated  bool // the times count from 1970
}

func (p period) String() string {
	format := sim.FormatDuration
	if p.isDated {
		format = func(t time.Duration) string { return time.Unix(0, int64(t)).UTC().Format(time.DateTime) }
	}
	return fmt.Sprintf("from %s to %s", format(p.from), format(p.to))
}

// period returns the one that the scenario names, or else the one that the log spans.
func (r *reader) period(entries []entry, from, to bound) (p period, err error) {
	first, last := entries[0].Down, entries[0].Up
	for _, e := range entries {
		first, last = min(first, e.Down), max(last, e.Up)
	}
	p = period{from: min(0, first), to: last, isDated: r.times.form == dates || first > offsetMax}
	if p.isDated {
		p.from = first
	}
	p.from, err = r.boundOr(p.from, "from", from, p.isDated)
	if err != nil {
		return p, err
	}
	p.to, err = r.boundOr(p.to, "to", to, p.isDated)
	if err != nil {
		return p, err
	}
	switch {
	case p.to <= p.from:
		return p, fmt.Errorf("the period %v is empty: say when the fleet was watched with `from` and `to`", p)
	case p.to-p.from > century:
		return p, errors.New("the times span more than 100 years: check their unit, and the earliest and the latest row")
	case from.text == "" && len(entries) >= lateRowsLeast && first-p.from > p.to-first:
		r.warn("the times count from 0, but the first outage is at %s; if the log begins later, say so with `from`", sim.FormatDuration(first))
	}
	return p, nil
}

// boundOr returns the time of a bound, or usual if the scenario has none.
func (r *reader) boundOr(usual time.Duration, key string, b bound, isDated bool) (time.Duration, error) {
	s := r.times
	s.form = b.form
	switch {
	case b.text == "":
		return usual, nil
	case b.form == numbers && (s.unit != 0 || b.reading == reading{} && !isDated):
	case b.form == dates && isDated, b.form == measured && !isDated:
	case isDated:
		return 0, fmt.Errorf("`%s: %.40s` is not a date, but the times of the log are: write one such as 2025-03-31 14:00", key, b.text)
	default:
		return 0, fmt.Errorf("`%s: %.40s` is not a time since the start, but the times of the log are: write one such as 30d", key, b.text)
	}
	return s.time(b.reading)
}

// clip keeps what lies in a period, and lets times count from its start. Open outages last until its end.
func (r *reader) clip(entries []entry, p period) []entry {
	var outside, cut, open tally
	var ended, unended float64 // the downtime of outages with and without an end
	kept := entries[:0]
	for _, e := range entries {
		isBefore := e.Down < p.from && e.Up <= p.from && !e.Open
		isAfter := e.Down > p.to || e.Down == p.to && r.To != ""
		switch {
		case isBefore || isAfter:
			outside.add(e)
			continue
		case e.Open:
			e.Up = p.to
			open.add(e)
		case e.Down < p.from || e.Up > p.to:
			cut.add(e)
		}
		isCut := e.Up > p.to
		e.Down, e.Up = max(e.Down, p.from)-p.from, min(e.Up, p.to)-p.from
		if e.Open {
			unended += float64(e.Up - e.Down)
		} else {
			ended += float64(e.Up - e.Down)
		}
		e.Open = e.Open || isCut
		kept = append(kept, e)
	}
	r.tellOf(outside, "ignored as outside the period of `from` and `to`")
	r.tellOf(cut, "cut to the period of `from` and `to`")
	r.tellOf(open, "without an end, and so taken to last until the end of the log")
	if unended > ended {
		r.warn("outages without an end, such as that of line %d, make up most of the downtime; if their ends were only lost, fill them in", open.line)
	}
	return kept
}

// tellOf says what has become of some rows.
func (r *reader) tellOf(t tally, what string) {
	if t.count > 0 {
		r.remark("%s: %s (see line %d)", what, count(t.count, "outage"), t.line)
	}
}

// checkFleet names the first line whose machine is one too many.
func (r *reader) checkFleet(entries []entry) error {
	seen, machines := make([]bool, len(r.machines)), 0
	var extra entry
	for _, e := range entries {
		if seen[e.Machine] {
			continue
		}
		seen[e.Machine] = true
		if machines++; int64(machines) == r.Fleet+1 {
			extra = e
		}
	}
	if r.Fleet == 0 || int64(machines) <= r.Fleet {
		return nil
	}
	const tooMany = "%.40q is one machine more than `fleet: %d`, and the log names %d in all: raise `fleet`, or check that %v is the right column"
	return lineError{int(extra.line), fmt.Sprintf(tooMany, r.machines[extra.Machine], r.Fleet, machines, r.machine)}
}

// merge fills the log. Its order and the numbers of its machines do not depend on the order of the rows.
func (r *reader) merge(entries []entry) {
	slices.SortFunc(entries, func(a, b entry) int {
		if a.Down != b.Down {
			return cmp.Compare(a.Down, b.Down)
		}
		return cmp.Or(cmp.Compare(r.machines[a.Machine], r.machines[b.Machine]), cmp.Compare(a.line, b.line))
	})
	var merged, swallowed tally
	l := &r.log
	l.Outages = make([]Outage, 0, len(entries))
	latest := slices.Repeat([]int32{-1}, len(r.machines)) // the index of each machine's last outage
	for _, e := range entries {
		i, next := latest[e.Machine], e.Outage
		switch {
		case i < 0:
			next.Machine = int32(len(l.Machines))
			l.Machines = append(l.Machines, r.machines[e.Machine])
		case e.Down > l.Outages[i].Up:
			next.Machine = l.Outages[i].Machine
		default:
			if l.Outages[i].Open && l.Outages[i].Down < e.Down {
				swallowed.add(e)
			}
			l.Outages[i].Up, l.Outages[i].Open = max(l.Outages[i].Up, e.Up), l.Outages[i].Open || e.Open
			merged.add(e)
			continue
		}
		latest[e.Machine] = int32(len(l.Outages))
		l.Outages = append(l.Outages, next)
	}
	slices.SortFunc(l.Outages, compare) // only those that begin together move
	r.tellOf(merged, "merged with an overlapping outage of the same machine")
	if swallowed.count > 0 {
		r.warn("the machine of line %d fails again after an outage without an end, and is taken to be down all that time; if that end was lost, fill it in", swallowed.line)
	}
}

// compare orders outages as a Log does.
func compare(a, b Outage) int {
	return cmp.Or(cmp.Compare(a.Down, b.Down), cmp.Compare(a.Machine, b.Machine))
}

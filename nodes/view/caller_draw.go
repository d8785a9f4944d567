package view

import (
	"slices"

	"nines/nodes/ask"
	"nines/nodes/resilience/breaker"
)

// Caller adds the circuit breaker, the bulkhead and the pool of a caller, which may be nil. name
// tells it from the other callers of the machine, and may be empty.
func (d *Drawing) Caller(name string, c *ask.Caller) {
	if c == nil {
		return
	}
	if name != "" {
		name = "→ " + name
	}
	if s, ok := c.Breaker(); ok {
		d.breaker(name, s)
	}
	bulkhead, pool := c.Usage()
	if bulkhead.Limit > 0 {
		d.Level(Label{"calls in the bulkhead", name}, bulkhead.Used, bulkhead.Limit)
	}
	if bulkhead.Room != 0 {
		d.Level(Label{"waiting for the bulkhead", name}, bulkhead.Waiting, bulkhead.Room)
	}
	if pool.Limit > 0 {
		d.Level(Label{"connection pool in use", name}, pool.Used, pool.Limit)
		d.Level(Label{"waiting for a connection", name}, pool.Waiting, pool.Room)
	}
}

// Callers adds one caller for each system that is called, under the name of that system. Of
// several it takes the first whose breaker is not closed, or else the first.
func (d *Drawing) Callers(callers ...*ask.Caller) {
	var shown []*ask.Caller
	for _, c := range callers {
		if c == nil {
			continue
		}
		switch i := slices.IndexFunc(shown, func(other *ask.Caller) bool { return other.Name == c.Name }); {
		case i < 0:
			shown = append(shown, c)
		case shown[i].BreakerState() == breaker.Closed && c.BreakerState() != breaker.Closed:
			shown[i] = c
		}
	}
	for _, c := range shown {
		d.Caller(c.Name, c)
	}
}

// Level adds the gauge of a queue or a pool. A limit that is not above 0 is none.
func (d *Drawing) Level(title Label, value, limit int64) {
	d.Gauges = append(d.Gauges, Gauge{Title: title, Value: value, Most: max(0, limit), Bad: limit > 0 && value >= limit})
}

func (d *Drawing) breaker(name string, s breaker.Snapshot) {
	d.StateMachines = append(d.StateMachines, StateMachine{Title: Label{"circuit breaker", name}, Current: int64(s.State), States: []State{
		breaker.Closed:   {"closed", "calls go through", []int64{int64(breaker.Open)}},
		breaker.Open:     {"open", "calls are refused at once", []int64{int64(breaker.HalfOpen)}},
		breaker.HalfOpen: {"half-open", "only probes go through", []int64{int64(breaker.Closed), int64(breaker.Open)}},
	}})
	row := Row{Title: Label{"calls that the breaker judges by", name}}
	runs, scaled := fit(s.Window)
	if scaled {
		row.Title.Words = "calls that the breaker judges by, in percent"
	}
	for _, run := range runs {
		cell := slotCell(run.Slot, &s)
		cell.Count = run.Count
		row.Cells = append(row.Cells, cell)
	}
	d.Rows = append(d.Rows, row)
	if s.State == breaker.Open {
		g := Countdown("until the next probe", s.Left, s.Wait)
		g.Title.Name = name
		d.Gauges = append(d.Gauges, g)
	}
}

// fit turns a window of more than a hundred calls into their shares, because its last hundred
// would not show the rate by which the breaker judges.
func fit(window []breaker.Run) (runs []breaker.Run, scaled bool) {
	var counts [breaker.Vacant + 1]int64
	var total, sum, drawn int64
	for _, run := range window {
		counts[run.Slot] += run.Count
		total += run.Count
	}
	if total <= 100 {
		return window, false
	}
	for slot, count := range counts {
		sum += count
		if upTo := (100*sum + total/2) / total; upTo > drawn {
			runs, drawn = append(runs, breaker.Run{Slot: breaker.Slot(slot), Count: upTo - drawn}), upTo
		}
	}
	return runs, true
}

func slotCell(slot breaker.Slot, s *breaker.Snapshot) Cell {
	cell := [...]Cell{
		breaker.Succeeded: {Look: Solid, Says: "call succeeded"},
		breaker.Slow:      {Look: Striped, Says: "call was slow"},
		breaker.Failed:    {Look: Bad, Says: "call failed"},
		breaker.UnderWay:  {Look: Active},
		breaker.Vacant:    {Says: "no call yet"},
	}[slot]
	switch {
	case s.Probes:
		cell.Says = [...]string{"probe succeeded", "probe was slow", "probe failed", "probe under way", "probe not sent yet"}[slot]
	case s.Streak && slot == breaker.Failed:
		cell.Says = "failures in a row"
	case s.Streak:
		cell.Says = "further failures that would open it"
	}
	return cell
}

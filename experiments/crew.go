package experiments

import (
	"strconv"
	"time"

	"nines/experiments/document"
	"nines/experiments/param"
	"nines/sim"
)

// repairKeys are the keys of a schedule's repair, where that is written as a map.
type repairKeys struct{ *Schedule }

// Params returns them. Those of disks are in Repair.
func (k repairKeys) Params() []param.Param {
	return []param.Param{
		{Name: "time", Label: "%s", Needed: true, Value: param.Times(&k.Mend), Doc: "time from the start of a repair to its end, without the wait for a repairer"},
		{Name: "discipline", Label: "repair discipline", Value: param.Choice(&k.Repairers, "parallel serial", 0, 1),
			Doc: "`parallel`: every repair starts at once; `serial`: the same as `repairers: 1`; default: parallel"},
		{Name: "repairers", Label: "repairers", Value: param.Int(&k.Repairers, 1, param.MachinesMax),
			Doc: "with each() or each-site(): how many targets of this fault are repaired at a time; the others wait in the order of their failures; default: all"},
	}
}

func (k repairKeys) node() *document.Node {
	length := document.NewText(k.Mend.String())
	if k.Repairers == 0 {
		return length
	}
	repairers := document.NewText(strconv.FormatInt(k.Repairers, 10))
	return document.NewMap(document.NewEntry("time", length), document.NewEntry("repairers", repairers))
}

// crew is the repairers that the targets of one fault share. Invariant: orders wait only while nobody is idle.
type crew struct {
	idle    int64
	waiting []repairOrder // the oldest first
}

// repairOrder is the repair of one target.
type repairOrder struct {
	length time.Duration
	done   Calling
	event  sim.Event // that ends it
}

// newCrew returns nil if the repairers are not limited.
func newCrew(repairers int64) *crew {
	if repairers == 0 {
		return nil
	}
	return &crew{idle: repairers}
}

// request has a repair made as soon as a repairer is free.
func (c *crew) request(e *sim.Engine, order repairOrder) {
	c.waiting = append(c.waiting, order)
	c.dispatch(e)
}

// dispatch gives the oldest order to an idle repairer, if there are both.
func (c *crew) dispatch(e *sim.Engine) {
	if c.idle == 0 || len(c.waiting) == 0 {
		return
	}
	order := c.waiting[0]
	c.waiting = c.waiting[1:]
	c.idle--
	finish := func() {
		order.done()
		c.idle++
		c.dispatch(e)
	}
	e.Schedule(e.Now().Add(order.length), Calling(finish), order.event)
}

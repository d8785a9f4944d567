package saga

import (
	"slices"
	"strings"

	"nines/experiments/internal/vocabulary/fates"
	"nines/nodes/ask"
	protocol "nines/nodes/transactions/saga"
	"nines/nodes/view"
)

// openMax is how many of the latest unfinished orders a picture chooses from.
const openMax = 1000

// completedMax is of how many orders the messages are drawn.
const completedMax = 100

// recording is the orders that a picture chooses from.
type recording struct {
	open      []*protocol.Order
	completed []*protocol.Order // the latest, oldest first
	undone    *protocol.Order   // the latest
}

// Record follows the phases of the orders, so that a picture need not search the journal.
func (b *instance) Record() {
	r := &b.recording
	b.Journal.Changed = func(o *protocol.Order) {
		r.open = slices.DeleteFunc(r.open, func(other *protocol.Order) bool { return other == o })
		switch o.Phase {
		case protocol.Completed:
			r.completed = append(r.completed[max(0, len(r.completed)+1-completedMax):], o)
		case protocol.Undone:
			r.undone = o
		default:
			r.open = append(r.open[max(0, len(r.open)+1-openMax):], o)
		}
	}
}

// Draw gives the first machine the steps of some orders: the oldest that goes forward, the oldest
// that is being undone, and the latest that was completed, has failed or was forgotten in a crash.
// Below them stand the messages of the latest completed orders.
func (b *instance) Draw(d *view.Drawing) {
	if d.Node.ID() != b.machines[0] || len(b.names) == 0 {
		return
	}
	g := view.Grid{Title: view.Label{Words: "steps of some orders"}}
	for _, name := range b.names {
		g.Columns = append(g.Columns, view.Heading{Label: view.Label{Name: name}})
	}
	var oldest [protocol.Undoing + 1]*protocol.Order
	var lost *protocol.Order
	r, forgotten := &b.recording, b.forgets()
	for _, o := range r.open {
		if forgotten(o.ID) {
			lost = o
		} else if oldest[o.Phase] == nil {
			oldest[o.Phase] = o
		}
	}
	add := func(o *protocol.Order, words string, bad bool) {
		if o != nil {
			g.Rows = append(g.Rows, view.Heading{Label: view.Label{Words: words, Name: o.ID.String()}, Bad: bad})
			g.Cells = append(g.Cells, b.cells(o, o == lost))
		}
	}
	add(oldest[protocol.Doing], "running order", false)
	add(oldest[protocol.Undoing], "order being undone", false)
	if len(r.completed) > 0 {
		add(r.completed[len(r.completed)-1], "completed order", false)
	}
	add(r.undone, "failed order", true)
	add(lost, "forgotten order", true)
	if g.Rows != nil {
		d.Grids = append(d.Grids, g)
	}
	for _, c := range b.Publish {
		row := view.Row{Title: view.Label{Words: "messages of completed orders", Name: "→ " + b.targets[c].system}}
		for _, o := range r.completed {
			row.Cells = append(row.Cells, b.messageCell(o, c, forgotten(o.ID)))
		}
		if row.Cells != nil {
			d.Rows = append(d.Rows, row)
		}
	}
}

// messageCell returns what has become of a publication of a completed order.
func (b *instance) messageCell(o *protocol.Order, c *protocol.Call, forgotten bool) view.Cell {
	fate, last := b.fateOfCall(o, c, b.Outbox).Fate, progressOf(o, c).last
	switch answered := last != nil && last.What == protocol.Answered; {
	case fate == fates.Done:
		return view.Cell{Look: view.Solid, Says: "message delivered"}
	case fate == fates.Lost || forgotten || answered && !b.Outbox:
		return view.Cell{Look: view.Bad, Says: "message given up"}
	case b.Outbox:
		return view.Cell{Look: view.Active, Says: "kept in the outbox"}
	}
	return view.Cell{Look: view.Striped, Says: "under way"}
}

// cells returns what has become of the steps and the publications of an order.
func (b *instance) cells(o *protocol.Order, forgotten bool) []view.Cell {
	cells := make([]view.Cell, len(b.names))
	for i := range cells {
		step := protocol.Step{}
		if i < len(b.Steps) {
			step = b.Steps[i]
		} else {
			step.Do = b.Publish[i-len(b.Steps)]
		}
		c := view.Cell{Says: "not begun"}
		for j := range o.Events {
			if e := &o.Events[j]; e.Call != nil {
				c = after(c, &step, e)
			}
		}
		switch {
		case forgotten && c.Look == view.Active:
			c = view.Cell{Look: view.Bad, Text: "?", Says: "no response"}
		case c.Look == view.Solid && (forgotten || o.Phase == protocol.Undone):
			c.Look, c.Says = view.Bad, "done, and never undone"
		}
		cells[i] = c
	}
	return cells
}

// after returns the cell of a step after an event. An undo keeps the sign of why it was needed.
func after(c view.Cell, step *protocol.Step, e *protocol.Event) view.Cell {
	asked, ok := e.What == protocol.Asked, e.Outcome == ask.OK
	switch sign := strings.TrimSuffix(c.Text, "↩"); {
	case e.Call == step.Undo && asked:
		return view.Cell{Look: view.Active, Text: sign + "↩", Says: "being undone"}
	case e.Call == step.Undo && ok:
		return view.Cell{Look: view.Striped, Text: sign + "↩", Says: "undone"}
	case e.Call == step.Undo:
		return view.Cell{Look: view.Bad, Text: sign + "↩", Says: "undo failed"}
	case e.Call != step.Do && e.Call != step.Commit:
		return c
	case asked:
		return view.Cell{Look: view.Active, Text: "…", Says: "under way"}
	case e.Declined:
		return view.Cell{Look: view.Bad, Text: "✗", Says: "step declined"}
	case ok && e.Call == step.Do && step.Commit != nil:
		return view.Cell{Look: view.Tentative, Text: "✓", Says: "prepared, not committed"}
	case ok:
		return view.Cell{Look: view.Solid, Text: "✓", Says: "step done"}
	case e.Outcome == ask.Fail:
		return view.Cell{Look: view.Bad, Text: "✗", Says: "step failed"}
	}
	return view.Cell{Look: view.Bad, Text: "?", Says: "no response"}
}

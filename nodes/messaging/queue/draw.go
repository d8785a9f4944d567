package queue

import "nines/nodes/view"

// Draw adds the backlog and, if the queue pushes its messages, those that the workers have.
func (q *Queue) Draw(d *view.Drawing) {
	d.Level(view.Label{Words: "messages that wait"}, int64(q.ready.Len()), 0)
	if q.workers != nil {
		d.Level(view.Label{Words: "messages with the workers"}, q.busy, q.options.Prefetch)
	}
	d.Callers(q.workers.callers()...)
}

// Draw adds what the queue of the leader would. The log of the group would say little beside that.
func (r *Replica) Draw(d *view.Drawing) {
	if r.queue != nil {
		r.queue.Draw(d)
	}
}

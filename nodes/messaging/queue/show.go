package queue

import "nines/nodes/view"

// Show tells how many messages wait for their delivery.
func (q *Queue) Show(v *view.View) {
	v.Number("{} queued", int64(q.ready.Len()))
	v.Breakers(q.workers.callers()...)
}

// Show tells the role in the group, and of the leader what its queue would.
func (r *Replica) Show(v *view.View) {
	if r.Member.Show(v); r.queue != nil {
		r.queue.Show(v)
	}
}

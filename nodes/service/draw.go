package service

import "nines/nodes/view"

// Draw adds the queue, the threads or cores in use, and the callers. A single core is left out
// beside its queue, because it is busy whenever a request waits.
func (m *Machine) Draw(d *view.Drawing) {
	if _, bounded := m.options.Slots(); bounded && m.station != nil {
		u := m.station.Usage()
		if u.Room != 0 {
			d.Level(view.Label{Words: "requests in the queue"}, u.Waiting, u.Room)
		}
		if m.options.Threads > 0 {
			d.Level(view.Label{Words: "threads in use"}, u.Used, u.Limit)
		} else if u.Limit > 1 || u.Room == 0 {
			d.Level(view.Label{Words: "cores in use"}, u.Used, u.Limit)
		}
	}
	d.Callers(m.callers...)
}

package experiments

import "slices"

// A rescheduled process keeps its identity, and callers find it under the same name. So its new machine is
// modelled as the old one, repaired early.

// CrashBy crashes the machine until end, or else until its supervisor has rescheduled the process.
func (w *World) CrashBy(f *Fault, m *Machine) (end func()) {
	m.Crash()
	s := m.supervision
	reschedules := s != nil && s.Reschedule > 0
	isAlone := m.host == m && len(m.Node.Tenants()) <= 1
	if !reschedules || !isAlone || w.hitsWholeSites(f.Target) {
		return m.Restart
	}
	due, isOver := w.Engine.Now().Add(s.Reschedule+s.Start), false
	s.moves = append(s.moves, due)
	finish := func() {
		i := slices.Index(s.moves, due)
		s.moves, isOver = slices.Delete(s.moves, i, i+1), true
		m.Restart()
	}
	timer := w.Engine.At(due, func() {
		if s.Ephemeral {
			m.Amnesia()
			m.Restart() // the crash is still in force
		}
		s.moved = due
		finish()
	})
	return func() {
		if !isOver {
			w.Engine.Cancel(timer)
			finish()
		}
	}
}

// hitsWholeSites tells whether a target leaves no spare machine beside those that it hits. A volume cannot
// leave its zone.
func (w *World) hitsWholeSites(t Target) bool {
	if t.Sites != nil {
		return true
	}
	return !t.Each && !t.Rolling && slices.ContainsFunc(t.Groups, w.namesWholeSite)
}

func (w *World) namesWholeSite(s Selector) bool {
	if s.Any != nil {
		return slices.ContainsFunc(s.Any, w.namesWholeSite)
	}
	meant, whole := w.wholePlace(s)
	return whole && meant.system == ""
}

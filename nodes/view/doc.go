// Package view lets a machine say what it is and what it holds, for a picture of a
// run that goes on.
//
// A protocol that has a role or keeps values implements [Shower]:
//
//	func (m *member) Show(v *view.View) {
//		v.Role, v.Copy = "replica", true
//		v.Hold(m.values[v.Key])
//	}
//
// A protocol is asked only while its machine is up and has read its disk. The system
// that built the machine may be a Shower too. It is asked first, and also about a machine
// that is down, so it says what the machine is for.
//
// A [Drawer] adds shapes that show a mechanism: a [Row] of cells, a [Grid], a [Gauge] or a
// [StateMachine]. Whoever draws them needs to know no protocol.
package view

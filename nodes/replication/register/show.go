package register

import (
	"nines/nodes/ask"
	"nines/nodes/view"
)

// Show tells the value that the member would report to a coordinator.
func (m *Member) Show(v *view.View) {
	c := m.values[v.Key]
	if v.Hold(ask.Value(c.value)); c.version.Writer != 0 {
		v.Version = [3]int64{1, c.version.Counter, int64(c.version.Writer - 1<<63)} // as Version.Compare orders them
	}
}

package replicated

import "nines/nodes/view"

// Draw adds only the shapes of the state machine. A system may have several groups, and their
// logs would look like copies of one.
func (m *Member) Draw(d *view.Drawing) { d.Ask(m.state) }

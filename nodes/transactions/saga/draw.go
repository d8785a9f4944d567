package saga

import "nines/nodes/view"

// Draw adds the callers of the steps that have been called so far.
func (o *orchestrator) Draw(d *view.Drawing) { d.Callers(o.dialed...) }

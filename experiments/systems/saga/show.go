package saga

import "nines/nodes/view"

// Show tells what the machines are for.
func (b *instance) Show(v *view.View) { v.Role = "orchestrator" }

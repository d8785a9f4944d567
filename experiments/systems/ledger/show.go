package ledger

import "nines/nodes/view"

// Show tells that every machine keeps every account.
func (b instance) Show(v *view.View) { v.Role, v.Copy = "ledger", true }

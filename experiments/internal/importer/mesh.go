package importer

import (
	"nines/experiments/document"
	"nines/experiments/internal/importer/callgraph"
	"nines/sim"
)

// mesh adds the policy of the sidecar. It acts beside that of the program, which the traces have shown.
func (d *draft) mesh(k *keys, policy []document.Entry, c callgraph.Call) {
	for _, e := range policy {
		limit, _ := sim.ParseDuration(e.Value.Text) // only that of a time-out is used
		switch {
		case e.Key.Text == "timeout" && c.Timeout > 0 && c.Timeout < limit:
		case e.Key.Text == "retry" && c.Retries > 0:
			d.note("Calls of %s have the retries that the traces show, and not those of its route.", c.To.System.Name)
		default:
			k.set(e.Key.Text, e.Value)
		}
	}
}

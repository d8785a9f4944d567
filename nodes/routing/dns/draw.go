package dns

import (
	"slices"

	"nines/nodes/view"
)

// Draw adds how near the machine that the name stands for is to being given up.
func (c *Checker) Draw(d *view.Drawing) {
	if i := slices.Index(c.check.Targets, c.check.Record.Address()); i >= 0 {
		failures := min(c.targets[i].failures, c.check.Fall)
		d.Gauges = append(d.Gauges, view.Gauge{Title: view.Label{Words: "failed health checks"}, Value: failures, Most: c.check.Fall, Bad: c.lost()})
	}
}

package deployment

import "nines/nodes/view"

// Draw adds the shapes of the server.
func (p *process) Draw(d *view.Drawing) { d.Ask(p.Server) }

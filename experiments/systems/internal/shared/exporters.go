package shared

import "nines/nodes"

// Exporting is a system whose processes answer a metrics.Scrape.
type Exporting interface {
	// Exporters returns whom service discovery lists now, whether they are up or not.
	Exporters() (machines, balancers []nodes.ID)
}

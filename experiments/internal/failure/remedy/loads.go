package remedy

import (
	"fmt"
	"time"

	"nines/experiments/document"
	"nines/sim"
)

// renewedPools limits the lifetime of a load's connections to a system behind DNS. The catalog has that
// for the pools of services, but its entries can only change systems.
func (d design) renewedPools(c *cause) (all []option) {
	const lifetime = time.Minute
	for _, l := range d.Loads {
		pool, callee := l.Policies.Pool, d.System(l.Calls)
		lasts := pool != nil && (pool.MaxAge == 0 || pool.MaxAge > lifetime)
		if !lasts || c.symptom == ofLoss || c.symptom == ofLoad || routeOf(callee) != "dns" || !d.hits(c, callee) {
			continue
		}
		change := Change{
			ID: "connection-lifetime", System: l.Calls, Title: fmt.Sprintf("Renew the connections of %q to %q every minute", l.Name, l.Calls),
			Caution: "Each new connection costs a handshake.",
		}
		maxAge := document.NewEntry("max-age", document.NewText(sim.FormatDuration(lifetime)))
		size := document.NewEntry("size", document.NewText(number(pool.Size))) // a map replaces the short form
		edit := document.NewEntry("load."+l.Name+".pool", document.NewMap(size, maxAge))
		all = append(all, option{Change: change, key: optionKey{change.ID, l.Name, l.Calls}, apply: func() (design, error) { return d.with(d.tree(), edit) }})
	}
	return all
}

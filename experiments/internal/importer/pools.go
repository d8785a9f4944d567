package importer

import (
	"slices"

	"nines/experiments/document"
	"nines/experiments/internal/importer/callgraph"
	"nines/experiments/internal/importer/software"
	"nines/experiments/internal/importer/workload"
)

// This file writes node pools: machines that several systems share. System.Zones (from traces) and Pool.Zones (from
// manifests) count machines by zone, and are nil if unknown. Pool.Spread means that some pods must or should run on
// different nodes. Pool.Guess says why the node count is a guess.

// pool is a node pool of the scenario.
type pool struct {
	*workload.Pool
	name   string
	guests []*callgraph.System // the systems whose pods run on it
	zones  []string            // the zones of its nodes, in round-robin order; nil if the scenario has no sites
}

// findPools sets d.pools to the node pools that the systems run on. findSites must be called first.
func (d *draft) findPools() {
	known := map[*workload.Pool]*pool{}
	for _, s := range d.Systems {
		w := d.workloads[s]
		if w == nil || w.Pool == nil || software.Of(s.Kind).Has(software.Managed) {
			continue
		}
		if s.Zones != nil && w.Pool.Machines > 1 { // traces show where it really runs
			continue
		}
		if known[w.Pool] == nil {
			known[w.Pool] = &pool{Pool: w.Pool, name: d.usedNames.Take(w.Pool.Name)}
			d.pools = append(d.pools, known[w.Pool])
		}
		known[w.Pool].guests = append(known[w.Pool].guests, s)
	}
	for _, p := range d.pools {
		p.zones = d.zonesOfNodes(p)
	}
}

// poolOf returns the node pool that s runs on, or nil if s has dedicated machines.
func (d *draft) poolOf(s *callgraph.System) *pool {
	for _, p := range d.pools {
		if slices.Contains(p.guests, s) {
			return p
		}
	}
	return nil
}

// zonesOfNodes returns the zones of a pool's nodes, interleaved so that the first pods of a system land in
// different zones. If the input does not give them, they are derived from the systems on the pool.
func (d *draft) zonesOfNodes(p *pool) (zones []string) {
	if p.Zones != nil {
		for round := range p.Machines {
			for _, zone := range d.zones {
				if p.Zones[zone] > round {
					zones = append(zones, zone)
				}
			}
		}
		return zones
	}
	for _, s := range p.guests {
		if p.Spread && s.Zones == nil && d.workloads[s].ZoneNames == nil {
			zones = append(zones, d.zones...)
		}
		zones = append(zones, d.zonesOf(s)...)
	}
	slices.Sort(zones)
	zones = slices.Compact(zones)
	return zones[:min(len(zones), int(p.Machines))]
}

// pool returns the scenario entry for p. A guessed node count is written as guess(N), so that other commands warn
// about it.
func (d *draft) pool(p *pool) *document.Node {
	machines := document.NewText(formatInt(p.Machines))
	if p.Guess != "" {
		machines = d.capacityGuess(machines.Text, p.Guess)
	}
	if p.zones != nil {
		machines = d.bySite(machines, roundRobin(p.Machines, p.zones))
	}
	var k mapBuilder
	k.setText("kind", "node-pool")
	k.set("machines", machines)
	return k.node()
}

package log

import (
	"nines/nodes"
	"nines/nodes/disk"
)

// Survey returns the records that a broker has in its page cache or else on its
// disk, for whoever judges a run.
func (o *Options) Survey(n *nodes.Node) (has map[*Entry]bool, health disk.Health) {
	var b broker
	for range o.Replicas {
		b.replicas = append(b.replicas, new(replica))
	}
	has, health = make(map[*Entry]bool), n.SurveyCached(b.replay)
	for p := range o.Partitions() {
		for _, r := range b.replicas[p].log {
			has[o.Ledger.entry(&r, p)] = true
		}
	}
	return has, health
}

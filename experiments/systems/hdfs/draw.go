package hdfs

import "nines/nodes/view"

// Record keeps what the picture of the blocks needs.
func (s *system) Record() { s.cluster.Record() }

// Draw gives the picture of the blocks to the first NameNode, also while that is down.
func (s *system) Draw(d *view.Drawing) {
	if d.Node.ID() == s.machines.NameNodes[0] {
		s.cluster.DrawBlocks(d)
	}
}

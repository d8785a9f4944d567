package hdfs

import (
	"slices"

	"nines/nodes"
	"nines/sim"
)

// Machines are the nodes of a cluster.
type Machines struct {
	DataNodes    []nodes.ID // in ascending order, those of a site side by side; each has Spec.Disks
	NameNodes    []nodes.ID // one with a Spec.Disk for its edit log, or a pair
	JournalNodes []nodes.ID // for a pair; each has a Spec.Disk
	Controllers  []nodes.ID // for a pair: a guest of each NameNode
}

// Cluster is what outlives the processes of a file system: the configuration, the directories
// on the disks, and the books of the experiment.
type Cluster struct {
	options  Options
	machines Machines
	world    *nodes.Cluster
	engine   *sim.Engine

	geometry
	image   []uint16 // the DataNodes of the first files; see holders
	racks   []span   // of the DataNodes
	rackOf  map[string]int
	stores  []store // by DataNode
	leaving []int64 // by DataNode: the orders in force that it is to leave
	observer
}

// span is the DataNodes from first up to end.
type span struct{ first, end int }

// New returns a cluster without machines.
func New(world *nodes.Cluster, o Options) *Cluster {
	return &Cluster{options: o, world: world, engine: world.Engine(), geometry: o.geometry()}
}

// DataNode is the Boot of a DataNode.
func (c *Cluster) DataNode() nodes.Protocol { return &dataNode{Cluster: c} }

// NameNode is the Boot of a NameNode.
func (c *Cluster) NameNode() nodes.Protocol { return &nameNode{Cluster: c} }

// JournalNode is the Boot of a JournalNode.
func (c *Cluster) JournalNode() nodes.Protocol { return &journal{cluster: c} }

// Controller is the Boot of a failover controller.
func (c *Cluster) Controller() nodes.Protocol { return &controller{Cluster: c} }

// Open takes the machines, before any of them has started, and lays out the first files.
func (c *Cluster) Open(m Machines) {
	c.machines, c.rackOf = m, make(map[string]int)
	c.stores, c.leaving = make([]store, len(m.DataNodes)), make([]int64, len(m.DataNodes))
	for i, id := range m.DataNodes {
		n := c.world.Node(id)
		if i == 0 || n.Site() != c.world.Node(m.DataNodes[i-1]).Site() {
			c.rackOf[n.Site()], c.racks = len(c.racks), append(c.racks, span{first: i})
		}
		c.racks[len(c.racks)-1].end = i + 1
		c.stores[i].open(c, i, len(c.racks)-1, n)
	}
	c.startObserver()
	c.layOut(c.engine.Key("hdfs.image", sim.HashString(c.world.Node(m.NameNodes[0]).Name())))
}

// firstStart tells a process whether it is the first on its node. That one finds the cluster
// running, as if it had been started long ago.
func (c *Cluster) firstStart(env *nodes.Env) bool { return c.world.Node(env.ID()).Starts() == 1 }

// journals returns the nodes that keep the edit log.
func (c *Cluster) journals() []nodes.ID {
	if c.machines.JournalNodes == nil {
		return c.machines.NameNodes
	}
	return c.machines.JournalNodes
}

// Decommission asks the NameNodes to move all blocks off a DataNode, until undo. It returns
// nil if the node is no DataNode.
func (c *Cluster) Decommission(id nodes.ID) (undo func()) {
	i, found := slices.BinarySearch(c.machines.DataNodes, id)
	if !found {
		return nil
	}
	c.leaving[i]++
	return func() { c.leaving[i]-- }
}

// Erase loses all replicas on a disk of a DataNode. Both are counted from 0.
func (c *Cluster) Erase(dataNode, disk int) { c.stores[dataNode].erase(disk) }

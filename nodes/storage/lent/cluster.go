package lent

import (
	"slices"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
)

// Cluster is what outlives the processes of a system: the configuration, what is on the disks,
// and the observer of the experiment.
type Cluster struct {
	options Options
	world   *nodes.Cluster
	code    code

	broker   nodes.ID
	devices  []nodes.ID
	stores   []store // by device
	catalog  catalog
	observer observer
}

// New returns a cluster without machines.
func New(world *nodes.Cluster, o Options) *Cluster {
	return &Cluster{options: o, world: world, code: newCode(&o)}
}

// Device is the Boot of a device. It needs one disk in Spec.Disks, whose speed is that of its line.
func (c *Cluster) Device() nodes.Protocol { return &device{Cluster: c} }

// Broker is the Boot of the broker. It needs a Spec.Disk.
func (c *Cluster) Broker() nodes.Protocol { return &broker{Cluster: c} }

// Open takes the machines, before any of them has started, and lays out the first files. The
// devices are in ascending order.
func (c *Cluster) Open(broker nodes.ID, devices []nodes.ID) {
	c.broker, c.devices, c.stores = broker, devices, make([]store, len(devices))
	c.observer.open(c)
	c.catalog.open(c)
	for i, id := range devices {
		c.stores[i].open(c, i, c.world.Node(id))
		c.catalog.member(who{device: i})
	}
	layout := c.world.Engine().Key("lent.layout", sim.HashString(c.world.Node(broker).Name()))
	for key := range uint64(c.options.Files) {
		draws, pieces := layout.At(0, key), c.code.encode(c.code.original(key, ask.Nil))
		r := record{hashes: c.code.hashes(pieces), places: c.catalog.choose(&draws, c.code.pieces, nil, anyMember)}
		for i := range r.places {
			r.places[i].index = i
			c.stores[r.places[i].device].preload(r.places[i].ticket, pieces[i])
		}
		c.catalog.enter(key, r)
	}
}

// Goodbye lets a device that is about to be switched off say so. It does not say for how long.
func (c *Cluster) Goodbye(id nodes.ID) {
	n := c.world.Node(id)
	if d, runs := n.Protocol().(*device); runs && d.env != nil && !n.Paused() {
		d.env.Send(c.broker, d.report(true))
	}
}

// storeOf returns the store of a node; nil if that is no device.
func (c *Cluster) storeOf(id nodes.ID) *store {
	if i, found := slices.BinarySearch(c.devices, id); found {
		return &c.stores[i]
	}
	return nil
}

// firstStart tells a process whether it is the first on its node. That one finds the system
// running, as if it had been started long ago.
func (c *Cluster) firstStart(env *nodes.Env) bool { return c.world.Node(env.ID()).Starts() == 1 }

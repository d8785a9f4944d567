package raid

import (
	"fmt"
	"time"

	"nines/nodes"
	"nines/nodes/replication/register"
	"nines/sim/dist"
)

// controller serves the blocks of an array as registers: key n is the n-th
// block. It has no memory of its own but the array's checksums, which survive
// it, as those of a controller with a battery do.
type controller struct {
	blocks *blockArray
	size   int64 // of a block
	env    *nodes.Env
	ready  bool
	next   uint64 // block, of a sequential order
}

// Start recovers the array after a crash.
func (c *controller) Start(env *nodes.Env) {
	c.blocks.env = env
	c.env, c.size = env, c.blocks.options.requestSize()
	if !c.blocks.crashed {
		c.begin()
		return
	}
	c.blocks.restart(c.begin)
}

// Crashed switches the disks off with the machine.
func (c *controller) Crashed() { c.blocks.crash() }

// begin serves, and reads everything from time to time, at first in a phase of the
// machine's own.
func (c *controller) begin() {
	c.ready = true
	if c.blocks.options.scrub != nil {
		c.scrubAfter(c.env.Phase("scrub", max(c.pause(), 1)))
	}
}

// pause draws how long after a scrub the next one begins.
func (c *controller) pause() time.Duration {
	s := c.env.Draw("scrub")
	return dist.Delay(c.blocks.options.scrub, &s)
}

func (c *controller) scrubAfter(d time.Duration) {
	c.env.After(d, func() { c.blocks.beginScrub(func() { c.scrubAfter(c.pause()) }) })
}

// Receive reads or writes a block.
func (c *controller) Receive(env *nodes.Env, _ nodes.ID, m nodes.Message) {
	r := env.Request()
	if !c.ready {
		r.Reply(env, register.Result{Outcome: register.Failed, Reason: "recovers from a crash"})
		return
	}
	switch m := m.(type) {
	case register.Read:
		if block, ok := c.block(r, m.Key); ok {
			c.read(r, block)
		}
	case register.Write:
		if block, ok := c.block(r, m.Key); ok {
			c.write(r, block, m.Value)
		}
	}
}

// block returns which block an operation is on; a client that asks for one
// beyond the end is told so.
func (c *controller) block(r nodes.Request, key uint64) (block uint64, ok bool) {
	blocks := uint64(c.blocks.layout.Capacity() / c.size)
	if c.blocks.options.sequential {
		key = c.next % blocks
		c.next++
	}
	if key >= blocks {
		r.Reply(c.env, register.Result{Outcome: register.Failed, Reason: fmt.Sprintf("there are %d blocks", blocks)})
		return 0, false
	}
	return key, true
}

func (c *controller) read(r nodes.Request, block uint64) {
	c.blocks.underWay++
	c.blocks.array.Read(int64(block)*c.size, c.size, func(data []byte, err error) {
		c.blocks.underWay--
		if err != nil {
			r.Reply(c.env, register.Result{Outcome: register.Failed, Reason: "data is lost"})
			return
		}
		value, right := imprinted(data, block)
		if !right {
			c.blocks.wrong++
		}
		r.Reply(c.env, register.Result{Outcome: register.Done, Value: value})
	})
}

// write answers that nothing is known where some of a write may have been done.
func (c *controller) write(r nodes.Request, block, value uint64) {
	c.blocks.fits(c.size)
	data := make([]byte, c.size)
	imprint(data, block, value)
	c.blocks.underWay++
	c.blocks.array.Write(int64(block)*c.size, data, func(err error) {
		c.blocks.underWay--
		if err != nil {
			r.Reply(c.env, register.Result{Outcome: register.Unknown, Reason: "data is lost"})
			return
		}
		r.Reply(c.env, register.Result{Outcome: register.Done})
	})
}

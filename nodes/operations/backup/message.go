package backup

import (
	"nines/nodes"
	"nines/nodes/replication/primary"
	"nines/sim"
)

// inquiry asks an archive or a delayed replica what it has.
type inquiry struct{}

// offer is one way to get data back.
type offer struct {
	base       sim.Time     // the time of the data from which the replay of the log begins
	data       primary.Copy // after the replay
	isSnapshot bool         // it must be downloaded
	unreadable bool         // nobody may look at this before the download
}

// catalogue answers an inquiry.
type catalogue struct {
	boot   uint64 // a download breaks if this changes
	offers []offer
}

// probe asks whether the machine still runs; boot answers it.
type (
	probe struct{}
	boot  struct{ number uint64 }
)

func (c catalogue) Fold(d *sim.Digest) {
	d.Word(c.boot)
	for _, o := range c.offers {
		d.Word(uint64(o.base))
		o.data.Fold(d)
	}
}

func (inquiry) Size() int64     { return nodes.WireSize(0) }
func (probe) Size() int64       { return nodes.WireSize(0) }
func (boot) Size() int64        { return nodes.WireSize(1) }
func (c catalogue) Size() int64 { return nodes.WireSize(1 + 6*int64(len(c.offers))) }

// answer replies to the operator.
func (m *medium) answer(env *nodes.Env, message nodes.Message, offers func() []offer) {
	switch message.(type) {
	case inquiry:
		env.Reply(catalogue{m.boots, offers()})
	case probe:
		env.Reply(boot{m.boots})
	}
}

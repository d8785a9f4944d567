package backup

import (
	"nines/nodes"
	"nines/nodes/replication/primary"
)

// delayed is a replica that receives the log at once, and applies it late.
type delayed struct {
	DelayedOptions
	*medium
	fetcher
	// received are the states of the log since the one that it has applied, which is the first.
	received []item
}

// Delayed returns the Boot of one machine, which needs a disk. After the loss of its disk it
// begins with the store's present data.
func Delayed(o DelayedOptions) func() nodes.Protocol {
	m := new(medium)
	return func() nodes.Protocol { return &delayed{DelayedOptions: o, medium: m} }
}

func (d *delayed) Start(env *nodes.Env) {
	d.fetcher = fetcher{env: env, store: d.Store}
	d.recover(env, d.note, func(first bool) {
		if first {
			d.keep(env, item{data: primary.Copy{At: env.Now()}, since: env.Now().Add(-d.By)}, d.note)
		}
		d.follow(d.pause(), d.take)
	})
}

func (d *delayed) Receive(env *nodes.Env, _ nodes.ID, m nodes.Message) { d.answer(env, m, d.offers) }

// take keeps what is new of the log.
func (d *delayed) take(c primary.Copy) {
	switch last := len(d.received) - 1; {
	case last < 0 || !d.received[last].data.Continues(c):
		d.keep(d.env, item{data: c, since: d.env.Now()}, d.note)
	case c.Continues(d.received[last].data):
		d.received[last].data.At = c.At
	}
}

func (d *delayed) note(it item) {
	d.received = append(d.received, it)
	d.apply()
}

// apply moves on to the latest state that has waited long enough.
func (d *delayed) apply() {
	for len(d.received) > 1 && d.env.Now().Sub(d.received[1].since) >= d.By {
		d.received = d.received[1:]
	}
}

// offers returns the data up to the damage, unless the replica has applied that too.
func (d *delayed) offers() []offer {
	if d.apply(); len(d.received) == 0 {
		return nil
	}
	applied, latest := d.received[0], d.received[len(d.received)-1].data.Sound()
	if applied.data.Damaged() && !latest.Continues(applied.data) {
		return nil
	}
	return []offer{{base: max(applied.since, d.env.Now().Add(-d.By)), data: latest}}
}

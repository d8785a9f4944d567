package lent

import (
	"time"

	"nines/nodes"
)

// device is the program that a lender runs. It keeps pieces and checks in.
type device struct {
	*Cluster
	env   *nodes.Env
	store *store
}

func (d *device) Start(env *nodes.Env) {
	d.env, d.store = env, d.storeOf(env.ID())
	env.Every("check-in", d.options.CheckIn, d.checkIn)
	if !d.firstStart(env) {
		d.announce(d.options.Timeout)
	}
}

// Crashed lets the observer see what the disk has kept.
func (d *device) Crashed() { d.store.disturbed() }

func (d *device) report(goodbye bool) checkIn {
	d.store.serial++
	return checkIn{who: d.store.who, serial: d.store.serial, goodbye: goodbye, full: d.store.full()}
}

// checkIn does nothing while the disk is dead, so that the device is absent and fails no audits.
func (d *device) checkIn() {
	if !d.store.disk.Dead() {
		d.env.Send(d.broker, d.report(false))
	}
}

// announce checks in until the broker answers, with pauses that double up to the usual one.
func (d *device) announce(pause time.Duration) {
	if d.store.disk.Dead() {
		return
	}
	d.env.Call(d.broker, d.report(false), d.options.Timeout, func(reply nodes.Message, _ bool) {
		if o, ok := reply.(orders); ok {
			d.obey(o)
		} else if pause < d.options.CheckIn {
			d.env.After(pause, func() { d.announce(2 * pause) })
		}
	})
}

func (d *device) obey(o orders) {
	if o.identity != d.store.identity {
		return
	}
	for _, ticket := range o.trash {
		d.store.remove(ticket)
	}
	if o.disqualified && d.options.Dismissed != nil {
		d.options.Dismissed(d.env.ID())
	}
}

// Receive leaves unanswered what is meant for an earlier member: that one is simply gone.
func (d *device) Receive(env *nodes.Env, _ nodes.ID, m nodes.Message) {
	s, request := d.store, env.Request()
	reply := func(a answer) { request.Reply(env, a) }
	switch m := m.(type) {
	case rollCall:
		d.checkIn()
	case orders:
		d.obey(m)
	case hello:
		if m.identity == s.identity {
			reply(answer{status: servedIf(!s.disk.Dead())})
		}
	case get:
		if m.identity == s.identity {
			s.read(m.ticket, m.audit, reply)
		}
	case put:
		if m.identity == s.identity {
			s.write(m.ticket, m.content, func(ok bool) { reply(answer{status: servedIf(ok)}) })
		}
	}
}

func servedIf(ok bool) status {
	if ok {
		return served
	}
	return unavailable
}

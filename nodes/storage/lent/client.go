package lent

import (
	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
)

// Verbs are what the system can be asked for. Each key is a file.
var Verbs = []*ask.Verb{ask.Read, ask.Write, ask.Delete}

// Why an operation fails.
const (
	tooFewPieces  = "too few pieces"
	tooFewDevices = "too few devices"
)

type client struct {
	*Cluster
	env *nodes.Env
}

// Dial makes a client; it is an ask.Port.Dialer.
func (c *Cluster) Dial(env *nodes.Env, _ ask.Port, _ ask.Habits) ask.Client { return &client{c, env} }

func (c *client) Next(sim.Time, *ask.Attempt, ask.Heard, nodes.Message) ask.Step {
	return ask.Step{To: c.broker}
}

// operation is one read, write or deletion of a file.
type operation struct {
	task
	asked ask.Operation
	done  func(ask.Answer)
}

func (c *client) Conduct(asked ask.Operation, done func(ask.Answer)) (stop func()) {
	o := &operation{task{Cluster: c.Cluster, env: c.env}, asked, done}
	switch asked.Verb {
	case ask.Read:
		o.ask(locate{key: asked.Key}, o.read)
	case ask.Write:
		o.ask(reserve{}, o.write)
	default:
		o.commit(record{})
	}
	return o.stop
}

func (o *operation) fail(reason string) { o.done(ask.Answer{Outcome: ask.Fail, Reason: reason}) }

// ask asks the broker. Only a commit that is not answered leaves the outcome unknown.
func (o *operation) ask(m nodes.Message, then func(record)) {
	o.env.Call(o.broker, m, o.options.Timeout, func(reply nodes.Message, ok bool) {
		r, _ := reply.(response)
		_, commits := m.(commit)
		_, refused := reply.(nodes.Refusal)
		switch {
		case o.stopped:
		case !ok && commits && !refused:
			o.done(ask.Answer{Reason: "no broker"})
		case !ok:
			o.fail("no broker")
		case r.refusal != "":
			o.fail(r.refusal)
		default:
			then(r.record)
		}
	})
}

func (o *operation) read(r record) {
	if r.places == nil {
		o.done(ask.Answer{Outcome: ask.OK})
		return
	}
	o.download(r.hashes, r.places, func(place, bool) {}, func(whole content, ok bool) {
		if ok {
			o.observer.delivered(o.asked.Key, r.value, whole)
			o.done(ask.Answer{Outcome: ask.OK, Result: r.value})
			return
		}
		// The pieces may have been deleted because the file was replaced.
		o.ask(locate{key: o.asked.Key}, func(now record) {
			if now.places != nil && now.value == r.value {
				o.fail(tooFewPieces)
			} else {
				o.read(now)
			}
		})
	})
}

func (o *operation) write(offered record) {
	pieces := o.code.encode(o.code.original(o.asked.Key, o.asked.Arg))
	indexes := make([]int, len(pieces))
	for i := range indexes {
		indexes[i] = i
	}
	o.upload(pieces, indexes, offered.places, int(o.options.Write), func(stored []place) {
		if int64(len(stored)) < o.options.Write {
			o.fail(tooFewDevices)
			return
		}
		o.commit(record{o.asked.Arg, o.code.hashes(pieces), stored})
	})
}

func (o *operation) commit(r record) {
	o.ask(commit{key: o.asked.Key, record: r}, func(record) { o.done(ask.Answer{Outcome: ask.OK}) })
}

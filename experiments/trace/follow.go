package trace

import (
	"strings"

	"nines/experiments"
	"nines/network"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
)

// Follow runs a scenario twice, to choose some requests and then to follow them. It returns
// what Record puts into Trace.Requests, but needs no memory for other messages, however long
// the run is. The trace has no messages and no events.
func Follow(s *experiments.Scenario, o sim.Options, among Selection) (*Trace, *experiments.Observation, error) {
	traced := *s
	traced.Traced = true
	first, err := traced.Run(o)
	if err != nil {
		return nil, nil, err
	}
	only := make(map[sim.Cause]bool)
	for _, c := range among.shortlist(first) {
		only[c.record.Cause] = true
	}
	r := newRecorder(Options{Options: o, Requests: &among})
	r.limit, r.calls.only, r.calls.numbers = 0, only, make(map[uint64]bool)
	return r.record(s)
}

// followedMax is how many messages are kept to follow requests. Record chooses none if a run has more.
const followedMax = 3 * Limit

// calls is what a recorder keeps besides, to follow requests.
type calls struct {
	legs     [][]leg // one for each message, in pages, because a list that grows copies itself
	count    int     // of the legs
	timeouts []timeout
	crashes  map[int64][]sim.Time // by machine
	overflow bool                 // there were more than followedMax messages

	only    map[sim.Cause]bool // whose messages are kept; nil: all
	numbers map[uint64]bool    // of the calls in these causes
}

// leg says which part a message has in a call.
type leg struct {
	call   uint64          // 0: none
	id     ask.ID          // of the operation that it asks for; 0: it does not say
	name   string          // the same
	answer network.Message // nil unless it is the reply
}

// timeout is the end of a caller's patience.
type timeout struct {
	call uint64
	at   sim.Time
}

// asking is a message that embeds an ask.Operation.
type asking interface {
	Attempt(n, most int64) ask.Operation
}

// keep notes a message if it is of use for following requests. A reply may be sent in another
// cause than its request, as when a process is killed.
func (c *calls) keep(p *network.Packet, cause sim.Cause) bool {
	if c.only != nil && !c.only[cause] && !c.numbers[p.Call] {
		return false
	}
	if c.count == followedMax {
		c.overflow = true
		return false
	}
	l := leg{call: p.Call}
	if p.Reply {
		l.answer = p.Message
	} else if m, ok := p.Message.(asking); ok {
		if o := m.Attempt(0, 1); o.Verb != nil {
			l.id, l.name = o.ID, nameOf(&o)
		}
	}
	if c.only != nil && p.Call != 0 {
		c.numbers[p.Call] = true
	}
	if c.count%legsPerPage == 0 {
		c.legs = append(c.legs, make([]leg, legsPerPage))
	}
	*c.leg(c.count) = l
	c.count++
	return true
}

const legsPerPage = 1024

// leg returns that of a message.
func (c *calls) leg(message int) *leg { return &c.legs[message/legsPerPage][message%legsPerPage] }

func (c *calls) timedOut(rec sim.Record) {
	if !c.overflow && (c.only == nil || c.numbers[rec.Arg]) {
		c.timeouts = append(roomy(c.timeouts), timeout{rec.Arg, rec.At})
	}
}

// hops is what is known of the causes of some requests.
type hops struct {
	*Trace
	*calls
	scenario *experiments.Scenario
	places   []Place
	messages map[sim.Cause][]int // but no replies
	replies  map[uint64][]int    // by call
	patience map[uint64]sim.Time // when it first ended, by call
	asked    map[sim.Cause][]asked
}

// asked is an operation in the journal of a load or a system.
type asked struct {
	from, to string
	*ask.Record
}

// requests chooses some requests and follows them.
func (r *recorder) requests(seen *experiments.Observation) []Request {
	list := r.options.Requests.shortlist(seen)
	if len(list) == 0 || r.calls.overflow {
		return nil
	}
	h := &hops{
		Trace: &r.trace, calls: r.calls, scenario: seen.Scenario, places: r.places(seen), messages: make(map[sim.Cause][]int),
		replies: make(map[uint64][]int), patience: make(map[uint64]sim.Time), asked: make(map[sim.Cause][]asked),
	}
	for _, c := range list {
		h.messages[c.record.Cause] = nil
	}
	h.index(seen)
	return h.choose(list)
}

// index finds what belongs to the causes in h.messages.
func (h *hops) index(seen *experiments.Observation) {
	for i := range h.count {
		if l := h.leg(i); l.answer != nil {
			if known, wanted := h.replies[l.call]; wanted {
				h.replies[l.call] = append(known, i)
			}
		} else if known, wanted := h.messages[h.Messages[i].Cause]; wanted {
			h.messages[h.Messages[i].Cause], h.replies[l.call] = append(known, i), nil
		}
	}
	for _, t := range h.timeouts {
		if _, wanted := h.replies[t.call]; wanted && h.patience[t.call] == 0 {
			h.patience[t.call] = t.at
		}
	}
	for _, a := range seen.Askings {
		for i := range a.Journal.Records {
			r := &a.Journal.Records[i]
			if _, wanted := h.messages[r.Cause]; wanted {
				h.asked[r.Cause] = append(h.asked[r.Cause], asked{a.From, a.To, r})
			}
		}
	}
}

// places says of each machine what it belongs to.
func (r *recorder) places(seen *experiments.Observation) []Place {
	places := make([]Place, len(r.trace.Nodes))
	for id, n := range r.trace.Nodes {
		system, rest, _ := strings.Cut(r.world.Cluster.Node(nodes.ID(id)).Name(), ".")
		if strings.HasPrefix(rest, "balancer.") {
			system += ".balancer"
		}
		places[id] = Place{system, n.Name, n.Site}
	}
	for _, l := range seen.Loads {
		for _, id := range l.Machines {
			places[id].System = l.Load.Name
		}
	}
	return places
}

// crashed returns when a machine first crashed from an instant on; sim.Never if it did not.
func (h *hops) crashed(machine int64, from sim.Time) sim.Time {
	for _, at := range h.crashes[machine] {
		if at >= from {
			return at
		}
	}
	return sim.Never
}

// faultName returns the name of an episode's fault; nothing for None.
func (h *hops) faultName(episode int64) string {
	if episode == None {
		return ""
	}
	return h.Faults[episode].Name
}

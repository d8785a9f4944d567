package balancer

import (
	"math"
	"slices"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
)

// Nearest returns a client of a port whose machines are balancers, each of which may be asked.
// It spreads its users over the nearest ones. It avoids a balancer that has refused a request
// or left one unanswered, until that answers a probe. It has the form of ask.Port.Dialer.
func Nearest(env *nodes.Env, p ask.Port, h ask.Habits) ask.Client {
	return WatchedNearest(env, p, h, func() {})
}

// WatchedNearest is Nearest. It calls failedOver whenever another balancer has served the client
// between two failed probes of one. That function must not act on the simulation.
func WatchedNearest(env *nodes.Env, p ask.Port, h ask.Habits, failedOver func()) ask.Client {
	first := env.Key("home of "+p.Name).At(0, 0)
	n := &nearest{env: env, failedOver: failedOver, first: first.Below(math.MaxUint32)}
	c := &direct{choice: n, codec: p.Codec, stays: h.Stays}
	for _, m := range p.Machines {
		e := frontend{id: m.ID}
		if m.Site == h.Site {
			e.distance = -1 // even if all links are alike
		} else if p.Distance != nil {
			e.distance = p.Distance(h.Site, m.Site)
		}
		n.frontends, c.machines = append(n.frontends, e), append(c.machines, m.ID)
	}
	return c
}

// nearest chooses among balancers.
type nearest struct {
	env       *nodes.Env
	frontends []frontend
	first     uint64 // turns the users, so that user 0 has another balancer in each run
	equal     []int  // room for the best ones

	failedOver func()
	served     sim.Time // when a request last succeeded
}

// frontend is what a caller knows of a balancer.
type frontend struct {
	id       nodes.ID
	distance time.Duration
	suspect  bool
	trusted  sim.Time // it has just answered, so failures up to then lie behind it
	next     sim.Time // no probe is sent before
	down     sim.Time // since when its probes have failed; 0: the last one has not
}

// recheck is the time between two probes of a suspect, and how long each may take. A probe
// goes with a request, so an idle caller sends none.
const recheck = time.Second

func (n *nearest) pick(now sim.Time, user uint64, tried []int) (int, bool) {
	n.equal = n.equal[:0]
	for i := range n.frontends {
		e := &n.frontends[i]
		n.probe(now, e)
		switch {
		case slices.Contains(tried, i):
		case len(n.equal) == 0 || e.better(&n.frontends[n.equal[0]]):
			n.equal = append(n.equal[:0], i)
		case !n.frontends[n.equal[0]].better(e):
			n.equal = append(n.equal, i)
		}
	}
	if len(n.equal) == 0 {
		return 0, false
	}
	return n.equal[(n.first+user)%uint64(len(n.equal))], true
}

func (n *nearest) pickOther(now sim.Time, user uint64, busy []int) (int, bool) {
	i, ok := n.pick(now, user, busy)
	return i, ok && !slices.ContainsFunc(busy, func(b int) bool { return n.frontends[b].better(&n.frontends[i]) })
}

func (e *frontend) better(than *frontend) bool {
	if e.suspect != than.suspect {
		return than.suspect
	}
	return e.distance < than.distance
}

// trust is for how long an answer shows that a balancer works. Without it, each request to a
// dead machine would drive callers away from a healthy balancer.
const trust = 100 * time.Millisecond

// ended suspects a quiet balancer at once, although the fault may lie behind it: a probe
// clears it within a round trip.
func (n *nearest) ended(now sim.Time, i int, failure Failures) {
	e := &n.frontends[i]
	if failure&^Erred == 0 {
		e.trusted = now.Add(trust)
	}
	if failure == 0 {
		n.served, e.down = now, 0
	}
	e.suspect = now >= e.trusted && len(n.frontends) > 1
	n.probe(now, e)
}

func (n *nearest) probe(now sim.Time, e *frontend) {
	if !e.suspect || now < e.next {
		return
	}
	e.next = now.Add(recheck)
	servedElsewhere := e.down != 0 && n.served > e.down
	n.env.Call(e.id, Probe{}, recheck, func(answer nodes.Message, _ bool) {
		if condition, _ := answer.(Condition); condition.Serving {
			e.suspect, e.next, e.down = false, 0, 0
		} else if servedElsewhere {
			n.failedOver()
		} else if e.down == 0 {
			e.down = n.env.Monotonic()
		}
	})
}

package workloads

import (
	"slices"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/dist"
	"nines/workloads/history"
)

// Group is a load at work: a client machine at the load's site (a script has
// one at each site it names) and the history of what its clients saw.
type Group struct {
	load    Load
	number  uint64 // among the run's groups, from 0
	groups  uint64 // that the run has; with number, it makes identifiers unique
	most    uint64 // operations
	engine  *sim.Engine
	cluster *nodes.Cluster
	desks   []*desk
	clients []closed            // of a closed load
	journal *ask.Journal        // every operation that was begun, in that order
	known   map[known]ask.Value // nil: no verb of the load needs it
	draws   draws
	arrival sim.Kind
	source  uint32
	rereads uint32 // the source of the reads of Open.ReadBack
	pacing  pacing
}

// identitiesMax is how many operations an ask.ID tells apart.
const identitiesMax = 1 << 40

// draws are the keys of the group's random choices. Each is addressed by the
// cause of the operation that it is for, so that no choice shifts another.
type draws struct{ gap, user, verb, key, think, slow sim.Key }

// closed is a client that waits for its answers.
type closed struct {
	source uint32 // of its operations
	count  uint64 // of these
}

// desk is the client machine of a group at one site. It runs no protocol of
// its own: it is where requests are sent from and answers come back to.
type desk struct {
	seat
	group   *Group
	machine nodes.ID
	caller  *ask.Caller
}

// seat says where clients are and whom they may ask. Clients with equal seats share a desk.
type seat struct {
	site  string
	local bool   // they ask only the machines at their site, if it has any
	asks  string // the name of the only machine that they may ask; empty: any
}

// Caller returns what makes the calls of the machine's clients; nil before its start.
func (d *desk) Caller() *ask.Caller { return d.caller }

// Start opens the machine for the group's clients.
func (d *desk) Start(env *nodes.Env) {
	l := &d.group.load
	port, stays := l.Port, l.Pinned
	if there := port.At(d.site); d.local && len(there.Machines) > 0 {
		port, stays = there, true
	}
	if d.asks != "" {
		port, stays = port.Only(func(m ask.Machine) bool { return d.group.cluster.Node(m.ID).Name() == d.asks }), true
	}
	var backup *ask.Backup
	if l.Backup != nil {
		backup = l.Backup(env, ask.Habits{Site: d.site, Sessions: l.Users, Patience: l.Patience})
	}
	d.caller = ask.NewCaller(env, ask.Options{
		Name:     port.Name,
		Client:   port.Dial(env, ask.Habits{Site: d.site, Sessions: l.Users, Stays: stays, Patience: l.Patience}),
		Policies: l.Policies, Journal: d.group.journal, Told: l.Told, Backup: backup, Follower: l.Follower,
	})
}

// Receive drops what nobody waits for: answers go to their calls.
func (d *desk) Receive(*nodes.Env, nodes.ID, nodes.Message) {}

// Start adds the load's client machines to the cluster and schedules its first
// operations. number is the load's position, from 0, among the groups of the
// run. It panics on a load that Validate refuses.
func Start(e *sim.Engine, c *nodes.Cluster, number, groups uint64, l Load) *Group {
	if err := l.Validate(); err != nil {
		panic("workloads: " + err.Error())
	}
	l = l.defaults()
	g := &Group{load: l, number: number, groups: groups, engine: e, cluster: c, arrival: e.Kind("arrival"),
		source: e.Source("load "+l.Name, sim.NoEntity), journal: ask.NewJournal(e)}
	entity := sim.HashString(l.Name)
	g.journal.Brief = l.Brief
	if g.most = OperationsMax; l.Prepare != nil {
		g.most = identitiesMax/max(1, groups) - 1
		l.Prepare(g.journal)
	} else {
		g.journal.Expect(l.Expected())
	}
	g.draws = draws{
		gap: e.Key("load.gap", entity), user: e.Key("load.user", entity), verb: e.Key("load.kind", entity),
		key: e.Key("load.key", entity), think: e.Key("load.think", entity), slow: e.Key("load.slow", entity),
	}
	if len(l.Script) > 0 || slices.ContainsFunc(l.Asks, func(s Share) bool { return s.Verb.Takes("OLD") }) {
		g.known = make(map[known]ask.Value)
	}
	if len(l.Script) > 0 {
		g.runScript()
		return g
	}
	g.openDesk(seat{site: l.Site})
	if l.Open != nil {
		if l.Open.ReadBack != nil {
			g.rereads = e.Source("load "+l.Name+" read-back", sim.NoEntity)
		}
		g.nextArrival(l.From, 0)
	} else {
		g.admitClients()
	}
	return g
}

// openDesk returns the group's client machine for a seat.
func (g *Group) openDesk(at seat) *desk {
	for _, d := range g.desks {
		if d.seat == at {
			return d
		}
	}
	d := &desk{group: g, seat: at}
	name := "load " + g.load.Name
	if len(g.desks) > 0 {
		name += "/" + at.site + at.asks
	}
	if at.local && g.load.ByUsers() { // the same site may also have a desk for steps that name none
		name += " (local)"
	}
	d.machine = g.cluster.Add(nodes.Spec{Name: name, Site: at.site, Boot: func() nodes.Protocol { return d }}).ID()
	g.desks = append(g.desks, d)
	return d
}

// Machines returns the group's client machines.
func (g *Group) Machines() []nodes.ID {
	machines := make([]nodes.ID, len(g.desks))
	for i, d := range g.desks {
		machines[i] = d.machine
	}
	return machines
}

// Name returns the load's name.
func (g *Group) Name() string { return g.load.Name }

// Load returns what the group does, defaults filled in.
func (g *Group) Load() Load { return g.load }

// Journal returns the operations that were invoked, in that order. Read it when
// the run has drained: an operation that is still under way is in it as Unknown,
// for its effects may be seen already.
func (g *Group) Journal() *ask.Journal { return g.journal }

// History returns what the journal says, for checkers: nothing if the load is Brief.
func (g *Group) History() history.History { return history.Of(g.load.Name, g.journal) }

// Operations returns how many were invoked so far.
func (g *Group) Operations() int { return int(g.journal.Len()) }

// nextArrival schedules arrival n of an open load, reckoned from the arrival
// before it.
func (g *Group) nextArrival(after sim.Time, n uint64) {
	s := g.draws.gap.At(0, n)
	at := g.load.Open.advance(after, g.load.To, s)
	g.pacing.number, g.pacing.from, g.pacing.left = n, after, at.Sub(after)
	g.scheduleArrival()
}

// Handle invokes an operation that has arrived: it is how the engine delivers
// the group's events. Arg is the count of an open load's arrival, or the
// number of a closed load's client.
func (g *Group) Handle(e *sim.Engine, ev sim.Event) {
	if g.load.Closed != nil {
		if !g.pacing.parks(ev.Arg) {
			g.invoke(g.desks[0], g.choose(e.Cause(), ev.Arg), g)
		}
		return
	}
	g.nextArrival(e.Now(), ev.Arg+1)
	s := g.draws.user.At(e.Cause(), 0)
	o, asker := g.choose(e.Cause(), s.Below(uint64(g.load.Users))), ask.Asker(g)
	if g.load.Open.ReadBack != nil && o.Verb.Mutates {
		asker = &readBack{g, sim.NewCause(g.rereads, ev.Arg), o.Client, o.Key}
	}
	g.invoke(g.desks[0], o, asker)
}

// choose draws what the operation with this cause does.
func (g *Group) choose(cause sim.Cause, client uint64) ask.Operation {
	share := g.share(cause)
	o := ask.Operation{Client: client, Verb: share.Verb, Endpoint: share.Endpoint}
	if g.load.Keys != nil {
		s := g.draws.key.At(cause, 0)
		o.Key = dist.Index(g.load.Keys, &s)
		if o.Verb.Each != nil {
			o.More = g.load.further(o.Key, &s)
		}
		if o.Verb == ask.ListAppend {
			o.Body = listAppend(&o, &s)
		}
	}
	return o
}

// share draws what is asked for.
func (g *Group) share(cause sim.Cause) Share {
	s := g.draws.verb.At(cause, 0)
	at := s.Float64()
	for _, share := range g.load.Asks {
		if at -= share.Of; at < 0 {
			return share
		}
	}
	switch last := len(g.load.Asks) - 1; {
	case last >= 0:
		return g.load.Asks[last]
	case at < g.load.Reads:
		return Share{Verb: ask.Read}
	}
	return Share{Verb: ask.Write}
}

// invoke has a machine ask for an operation, which gets its identity and, if it
// writes, its value. It is in the journal from now on: if the run ends first, it
// may have taken effect.
func (g *Group) invoke(d *desk, o ask.Operation, asker ask.Asker) {
	begun := uint64(g.Operations())
	if begun == g.most {
		panic(&sim.LimitError{Limit: "operations of load " + g.load.Name, Max: g.most, At: g.engine.Now()})
	}
	o.ID = ask.ID(begun*g.groups + g.number + 1)
	o.Load, o.Priority = uint32(g.number+1), g.load.Priority
	if g.load.Slow != nil {
		s := g.draws.slow.At(g.engine.Cause(), 0)
		o.Sending = dist.Delay(g.load.Slow, &s)
	}
	if o.Verb.Takes("NEW") {
		o.Arg = ask.Value(o.ID)
	}
	if o.Verb.Takes("OLD") {
		o.Old = g.known[g.knowing(&o)]
	}
	d.caller.Do(o, g.engine.Now().Add(g.load.Deadline).Add(o.Body.Length()), asker)
}

// known is what a client knows the value of.
type known struct{ client, key uint64 }

// knowing returns what an operation's client knows. The steps of a script have clients of
// their own, who tell each other.
func (g *Group) knowing(o *ask.Operation) known {
	if g.load.chained() {
		return known{key: o.Key}
	}
	return known{o.Client, o.Key}
}

// learn notes the value that a client has read or written last. What it published
// without a key is nowhere that it knows of.
func (g *Group) learn(o *ask.Operation, a *ask.Answer) {
	switch {
	case a.Outcome != ask.OK || a.Degraded || a.Mismatch:
	case o.Verb.Each != nil:
		for i, key := range append([]uint64{o.Key}, o.More...) {
			value := o.Arg
			if i < len(a.List) {
				value = a.List[i]
			}
			g.known[g.knowing(&ask.Operation{Client: o.Client, Key: key})] = value
		}
	case o.Verb.Returns:
		g.known[g.knowing(o)] = a.Result
	case o.Verb.Takes("NEW") && o.Verb.Takes("KEY"), o.Verb == ask.Delete:
		g.known[g.knowing(o)] = o.Arg
	}
}

// Answered lets the client of a closed load pause and ask again.
func (g *Group) Answered(_ *ask.Caller, o *ask.Operation, a *ask.Answer) {
	if g.known != nil {
		g.learn(o, a)
	}
	if g.load.Closed != nil {
		g.nextRequest(o.Client, g.engine.Now())
	}
}

// admitClients begins a closed load: each client thinks once, then asks.
func (g *Group) admitClients() {
	g.clients = make([]closed, g.load.Users)
	for i := range g.clients {
		g.clients[i].source = g.engine.Source("load "+g.load.Name, uint64(i))
		g.nextRequest(uint64(i), g.load.From)
	}
}

func (g *Group) nextRequest(client uint64, from sim.Time) {
	u := &g.clients[client]
	cause := sim.NewCause(u.source, u.count)
	u.count++
	var pause time.Duration
	if g.load.Closed.Think != nil {
		s := g.draws.think.At(cause, 0)
		pause = dist.Delay(g.load.Closed.Think, &s)
	}
	if at := from.Add(pause); at < g.load.To {
		g.engine.ScheduleAs(cause, at, g, sim.Event{Kind: g.arrival, Arg: client})
	}
}

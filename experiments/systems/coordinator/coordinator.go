package coordinator

import (
	"cmp"
	"embed"
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/scenarios/mistake"
	"nines/experiments/measures"
	"nines/experiments/param"
	"nines/experiments/systems/internal/shared"
	"nines/experiments/systems/raft"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/consensus/host"
	protocol "nines/nodes/coordination/coordinator"
	"nines/sim"
)

//go:embed lessons products references
var files embed.FS

// Kind is the coordination service.
func Kind() *experiments.System {
	return &experiments.System{
		Kind: "coordinator",
		Doc: "A coordination service like ZooKeeper (Hunt et al., 2010), replicated with Raft. It has sessions that expire, ephemeral " +
			"and sequential nodes (znodes), and watches. Systems of kind `workers` use it for locks, leader election and group membership. A system " +
			"of kind `primary` uses it for leader election if its key `elect` names the coordinator. Workloads can read and write its nodes through any server.",
		Differences: differences(),
		Verbs:       protocol.Verbs,
		Weak:        true,
		Keeps:       105,
		Usual:       []string{"invariants(%s)", "count(session-expired, %s)"},
		Events:      append(raft.Events(), protocol.Expired, protocol.Notified),
		Measures: append(raft.Measures(), &experiments.Measure{
			Name: "expiry", Args: []experiments.Arg{measures.System, {Name: "fault", Type: experiments.ArgFault}}, Unit: experiments.Span, Whole: true, Evaluate: expiry,
			Clause: "the time from fault FAULT to the expiry of a session in SYSTEM was VALUE", Label: "time from FAULT to the expiry of a session in SYSTEM",
			Title: "time until a session expires", Example: "expiry(zk, crash)",
			Doc: "The time from the first occurrence of a fault until the next expiry of any session. It is unknown if no session expires.",
		}),
		Files: files,
		New: func() experiments.Options {
			o := new(options)
			o.Host.EagerCommit = true // clients and watches wait at followers
			return o
		},
	}
}

type options struct {
	raft.Options
	server                 protocol.Options
	session                time.Duration
	sessionMin, sessionMax time.Duration // of a client that asks for its own; 0: no limit
	asked                  time.Duration // the longest session that a client asks for by itself; Check finds that out
	read                   protocol.Op
	syncLimit              int64
	dialled                bool // another system opens sessions here; Check finds that out
	granted                bool // and leaves their time-out to session
}

func (o *options) Params() []param.Param {
	s, unasked := &o.server, param.Unless(func() bool { return o.asked > 0 }, "no primary requests its own session timeout")
	return append(o.raftParams(), []param.Param{
		{Name: "session", Label: "session timeout", Value: param.Duration(&o.session, time.Millisecond, param.Day), Default: "10s", Idle: o.withoutSessions,
			Doc: "the session timeout, from 2 to 20 ticks. A client pings after a third of the timeout, and disconnects after two thirds " +
				"without a response. A new leader restarts the timeouts of all sessions"},
		{Name: "session-min", Label: "shortest session timeout", Value: param.Duration(&o.sessionMin, time.Millisecond, param.Day), Idle: unasked,
			Doc: "the shortest session timeout granted to a system of kind `primary` that sets its own `session` (ZooKeeper's " +
				"minSessionTimeout). Default: no limit"},
		{Name: "session-max", Label: "longest session timeout", Value: param.Duration(&o.sessionMax, time.Millisecond, param.Day), Idle: unasked,
			Doc: "the longest session timeout granted to a system of kind `primary` that sets its own `session` (ZooKeeper's " +
				"maxSessionTimeout). Default: no limit"},
		{Name: "tick", Label: "tick length", Value: param.Duration(&s.Tick, time.Millisecond, param.Day), Default: "2s", Doc: "how often the leader checks for expired " +
			"sessions (ZooKeeper's tickTime). Followers report live sessions twice per tick. With `timing: zookeeper`, the leader also sends two " +
			"heartbeats per tick"},
		{Name: "timing", Label: "leader failure detection", Value: param.Choice(&s.Connected, "raft zookeeper", false, true),
			Doc: "how the servers detect a failed leader; `raft`: by the timeout in `election`; `zookeeper`: after `tick` × `sync-limit` " +
				"if the leader is unresponsive, and at once if it is killed, because its connections close. With `zookeeper`, an election takes 200ms " +
				"plus three round trips, and a server that loses its leader disconnects its clients, whose sessions stay valid. Default: raft"},
		{Name: "sync-limit", Value: param.Int(&o.syncLimit, 1, 1000), Idle: o.withoutSyncLimit,
			Doc: "with `timing: zookeeper`; the number of ticks without contact after which a follower drops its leader, and a leader " +
				"drops its followers (ZooKeeper's syncLimit). Default: 5, as in ZooKeeper's sample configuration"},
		{Name: "reads", Label: "read mode", Value: param.Choice(&o.read, "local sync", protocol.Get, protocol.SyncGet), Default: "local",
			Doc: "how reads from workloads are served; `local`: from the data of the contacted server, which may be stale but is never " +
				"older than what that user has already seen; `sync`: through the replicated log, which is linearizable"},
		{Name: "read-cost", Label: "CPU time per read", Value: param.Duration(&s.ReadCost, 0, time.Minute), Default: "0s", Idle: o.withoutLocalReads, Doc: "CPU time of a local read on its server"},
		{Name: "write-cost", Label: "CPU time per write", Value: param.Duration(&s.WriteCost, 0, time.Minute), Default: "0s", Doc: "CPU time of a write on the leader"},
		{Name: "copy-cost", Label: "CPU time per follower", Value: param.Duration(&s.CopyCost, 0, time.Minute), Default: "0s", Idle: o.alone, Doc: "additional CPU time of a write on the leader " +
			"for each follower, on top of `write-cost`"},
		{Name: "defect", Value: param.Choice(&s.Defect, "none kept-clocks any-server late-notices", protocol.NoDefect, protocol.KeptClocks, protocol.AnyServer, protocol.LateNotices), Default: "none",
			Idle: param.Unless(func() bool { return s.Defect != protocol.AnyServer || o.read != protocol.SyncGet || o.dialled }, "reads is sync, so no server serves reads from "+
				"its local data"),
			Doc: "a deliberate bug, which the consistency checks should find; `kept-clocks`: a new leader does not restart the session " +
				"timeouts; `any-server`: a server serves a client that has already seen newer data; `late-notices`: a client may read a change before " +
				"its watch fires"},
	}...)
}

// Check returns what is wrong with the parameters together.
func (o *options) Check(s *experiments.Scenario) (string, error) {
	// A product has a setting for the upper limit.
	if tick := o.server.Tick; o.session < 2*tick || o.session > 20*tick && !shared.IsProduct(s, o) {
		return "session", fmt.Errorf("the session timeout must be from 2 to 20 ticks, which is %v to %v; change session or tick", 2*tick, 20*tick)
	}
	o.findClients(s)
	return o.Options.Check(s)
}

type service struct {
	*raft.Group
	options *options
}

// Build adds the servers.
func (o *options) Build(w *experiments.World, name string) experiments.Instance {
	core := host.Raft
	if o.server.Connected {
		core = o.timing().Core
	}
	return service{o.Group(w, name, core, o.server.Server), o}
}

// Port returns all servers, because followers forward writes.
func (s service) Port() ask.Port {
	port := s.Servers.Port()
	port.Codec, port.Relayed = protocol.NewCodec(s.options.read), s.options.read == protocol.SyncGet
	return port
}

// Outlook adds the time in which silent sessions expire.
func (s service) Outlook(changed sim.Time) experiments.Outlook {
	o, server := s.Group.Outlook(changed), &s.options.server
	if server.Connected {
		o.Until = o.Until.Add(time.Duration(2*s.options.timing().SyncLimit+1) * server.Tick)
	}
	if s.options.dialled {
		o.Until = o.Until.Add(max(s.options.session, s.options.sessionMin) + 2*server.Tick)
	}
	return o
}

// Check returns an error unless the scenario has a coordinator of that name.
func Check(s *experiments.Scenario, name string) error {
	if p := s.System(name); p != nil {
		if _, ok := p.Options.(*options); ok {
			return nil
		}
		return fmt.Errorf("expected the name of a system of kind coordinator, found %q, which has no sessions: give it the kind coordinator or zookeeper", name)
	}
	return mistake.Error{Name: name, Message: fmt.Sprintf("expected the name of a system of kind coordinator, found %q", name)}
}

// Dial opens a machine's session with a coordinator. The machine tries the servers at its
// own site first, and starts at a random one.
func Dial(w *experiments.World, name string, env *nodes.Env) *protocol.Client {
	return DialFor(w, name, env, 0)
}

// DialFor is Dial with a session time-out of the client's own. 0 is the coordinator's. session-min and session-max limit it.
func DialFor(w *experiments.World, name string, env *nodes.Env, session time.Duration) *protocol.Client {
	s, draws := w.System(name).(service), env.Draw("coordinator")
	start := draws.Below(uint64(len(s.All)))
	var near, far []nodes.ID
	for _, id := range slices.Concat(s.All[start:], s.All[:start]) {
		if w.Cluster.Node(id).Site() == w.Cluster.Node(env.ID()).Site() {
			near = append(near, id)
		} else {
			far = append(far, id)
		}
	}
	return protocol.Dial(env, append(near, far...), s.options.grant(session))
}

// grant returns the session time-out of a client that asks for one, or with 0 for none.
func (o *options) grant(asked time.Duration) time.Duration {
	if asked == 0 {
		return o.session
	}
	return min(max(asked, o.sessionMin), cmp.Or(o.sessionMax, param.Day))
}

func expiry(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	first := slices.IndexFunc(o.Episodes, func(e *experiments.Episode) bool { return e.Fault == args["fault"] && !e.Missed })
	for _, c := range o.Occurrences {
		if first >= 0 && c.System == args["system"] && c.Event == protocol.Expired.Name && c.From >= o.Episodes[first].From {
			return experiments.Quantity{Unit: experiments.Span, Num: int64(c.From.Sub(o.Episodes[first].From))}
		}
	}
	return experiments.Quantity{Unit: experiments.Span, Missing: true, Unknown: first >= 0}
}

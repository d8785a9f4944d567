package coordinator

import (
	"errors"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/param"
	"nines/nodes"
	"nines/nodes/ask"
	protocol "nines/nodes/coordination/coordinator"
	"nines/sim"
	"nines/sim/dist"
)

var twoHolders = &nodes.Event{Name: "two-holders", Noun: "period with two holders", Doc: "two workers both believe that they hold the " +
	"lock or are the leader; a worker that was paused while holding the lock still counts"}

// Workers is the kind of system that runs the recipes.
func Workers() *experiments.System {
	return &experiments.System{
		Kind: "workers",
		Doc: "Machines that use a coordinator for a distributed lock, leader election or group membership. Use this kind to see when two " +
			"machines believe that they hold the same lock, and how fencing tokens prevent lost updates. The lock holder serves requests and runs " +
			"jobs; faults target it as SYSTEM.leader. A job reads a counter and later writes back the value plus one. The counter is on a storage " +
			"machine at the workers' first site.",
		Verbs:  []*ask.Verb{protocol.Serve},
		Weak:   true,
		Usual:  []string{"count(two-holders, %s)", "count(lost-update, %s)"},
		Events: []*nodes.Event{protocol.Holding, twoHolders, protocol.Updated, protocol.Overwritten, protocol.Fenced, protocol.Viewed, protocol.Missed},
		Exceptions: []experiments.Exception{
			{Law: experiments.Health, Case: "over regions", Reason: movingLock},
			{Law: experiments.Symmetry, Case: "over regions", Reason: "Requests wait while the lock passes between regions, so how many " +
				"miss their deadline depends on the distances between the surviving regions."},
		},
		New: func() experiments.Options { return new(workerOptions) },
	}
}

const movingLock = "With `recipe: lock`, the lock passes to another worker after each job, and no requests are served during the " +
	"handoff. Between regions the handoff takes so long that requests miss their deadline. With `recipe: election` the holder keeps the " +
	"lock."

type workerOptions struct {
	experiments.Placement
	worker      protocol.Worker
	storage     protocol.Storage
	coordinator string
}

func (o *workerOptions) Params() []param.Param {
	w := &o.worker
	return []param.Param{
		{Name: "replicas", Value: param.Places(&o.Replicas), Doc: "machines, by site; default: all machines of all sites"},
		{Name: "coordinator", Value: param.Text(&o.coordinator), Doc: "the name of a system of kind coordinator; required"},
		{Name: "recipe", Value: param.Choice(&w.Recipe, "lock election membership", protocol.Locking, protocol.Electing, protocol.Joining), Default: "lock",
			Doc: "what the workers use the coordinator for; `lock`: they take turns holding a lock, for one job each; `election`: the " +
				"holder keeps the lock as the leader; `membership`: each worker registers, watches the list of members, and serves requests while it is " +
				"connected"},
		{Name: "job", Label: "job length", Value: param.Times(&w.Job), Default: "1s", Doc: "time between the read and the write of a job, at least 1ms; with " +
			"`recipe: membership`, the time between two checks for missed membership changes"},
		{Name: "fencing", Value: param.Bool(&o.storage.Fencing), Default: "true", Idle: param.Unless(func() bool { return w.Recipe != protocol.Joining }, "the recipe membership has no lock and no storage"), Doc: "whether the storage rejects a fencing token " +
			"lower than the highest that it has seen. With `false`, it accepts requests from any worker that believes it holds the lock"},
		{Name: "defect", Value: param.Choice(&w.Defect, "none until-expired trusted-watch unmarked-node herd blind-release late-watch owner-by-name",
			protocol.NoDefect, protocol.UntilExpired, protocol.TrustedWatch, protocol.UnmarkedNode, protocol.Herd, protocol.BlindRelease, protocol.LateWatch, protocol.OwnerByName), Default: "none",
			Doc: "a deliberate bug, which the consistency checks should find; `until-expired`: the lock holder keeps working while it is " +
				"disconnected; `trusted-watch`: a waiting worker takes the lock as soon as its predecessor in the queue is gone; `unmarked-node`: a " +
				"worker cannot find its lock node (a ZooKeeper znode) after a lost response; `herd`: all waiting workers watch the holder (thundering herd); " +
				"`blind-release`: a release frees the lock even if another worker holds it; `late-watch`: a worker reads the member list before it sets " +
				"its watch; `owner-by-name`: a restarted worker relies on the znode of its old session, which will expire"},
	}
}

// Check returns what is wrong with the parameters together.
func (o *workerOptions) Check(s *experiments.Scenario) (string, error) {
	if o.Machines() < 1 {
		return "replicas", errors.New("workers need a machine")
	}
	if o.coordinator == "" {
		return "coordinator", errors.New("workers need the key coordinator, with the name of a system of that kind")
	}
	if w := &o.worker; w.Defect != protocol.NoDefect && (w.Defect == protocol.LateWatch) != (w.Recipe == protocol.Joining) {
		return "defect", errors.New("this defect has no effect on this recipe: late-watch needs membership, and the others need lock or election")
	}
	return "coordinator", Check(s, o.coordinator)
}

type workers struct {
	experiments.Servers
	options *workerOptions
	name    string
	led     bool
	holders []nodes.ID              // in their own belief, oldest first
	overlap *experiments.Occurrence // nil with fewer than two holders
}

// Build adds the workers and their storage.
func (o *workerOptions) Build(w *experiments.World, name string) experiments.Instance {
	s := &workers{Servers: experiments.Servers{World: w, Codec: ask.Plain{}}, options: o, name: name, led: o.worker.Recipe != protocol.Joining}
	template, storage := o.worker, o.storage
	template.Path = "/" + name
	template.Dial = func(env *nodes.Env) *protocol.Client { return Dial(w, o.coordinator, env) }
	if s.led {
		template.Storage = w.AddMachine(name+".storage", o.Replicas[0].Name, nodes.Spec{Boot: func() nodes.Protocol { return &storage }})
	}
	s.All = w.AddMachines(name, o.Replicas, nodes.Spec{Boot: func() nodes.Protocol {
		worker := template
		return &worker
	}})
	w.Cluster.Watch(func(i nodes.Incident) {
		if i.What == nodes.Crashed {
			s.note(i.Node.ID(), false)
		}
	})
	return s
}

// Port returns the workers.
func (s *workers) Port() ask.Port {
	port := s.Servers.Port()
	port.Led = s.led
	return port
}

// Outlook tells when the lock has moved on: a session must expire first, and a job must end.
func (s *workers) Outlook(changed sim.Time) experiments.Outlook {
	job := time.Duration(dist.Saturate(s.options.worker.Job.Mean()))
	o := experiments.Outlook{Until: s.World.Settled(changed, s.options.coordinator).Add(3 * job)}
	if s.options.worker.Recipe == protocol.Locking {
		o.Cycle = time.Duration(len(s.All)) * job
		o.Until = o.Until.Add(o.Cycle)
	}
	return o
}

// Hear follows who holds the lock.
func (s *workers) Hear(n nodes.Notice) {
	if n.Event == protocol.Holding {
		s.note(n.Node.ID(), n.Phase == nodes.Began)
	}
}

func (s *workers) note(id nodes.ID, holds bool) {
	s.holders = slices.DeleteFunc(s.holders, func(other nodes.ID) bool { return other == id })
	if holds {
		s.holders = append(s.holders, id)
	}
	switch two := len(s.holders) > 1; {
	case two && s.overlap == nil:
		s.overlap = s.World.Begin(s.name, twoHolders)
	case !two && s.overlap != nil:
		s.World.Over(s.overlap)
		s.overlap = nil
	}
}

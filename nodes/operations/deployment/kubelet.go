package deployment

import (
	"cmp"
	"fmt"
	"time"

	"nines/nodes"
	"nines/sim"
	"nines/sim/dist"
)

// Runtime starts and ends the process of the pod on one machine.
type Runtime interface {
	Run(Version)           // a process listens from now on
	Kill()                 // it ends, if there is one
	Worked() time.Duration // as nodes.Node.Worked
}

// Kubelet is one incarnation of the agent on a machine. It implements nodes.Protocol.
type Kubelet struct {
	options *Options
	images  func(revision int64) Version
	control nodes.ID
	node    nodes.ID // of the pod
	runtime Runtime
	env     *nodes.Env
	polled  bool // another kubelet sends the heartbeats of its machine

	assigned  assignment
	status    status
	container *container    // nil while none runs
	backoff   time.Duration // before the next restart

	due     sim.Time      // this and the next three are for the Prospect: its timers have run out
	lived   time.Duration // the last container
	served  bool          // it was ready at some time
	slowest bool          // it has waited for backoffMax

	readiness, liveness, startup                                    *prober
	listenTimer, oomTimer, restartTimer, sigtermTimer, sigkillTimer *nodes.Timer
}

// container is one process of a pod.
type container struct {
	version             Version
	began               sim.Time
	worked              time.Duration // by the machine before it
	listening, stopping bool
	started             bool // the startup probe has passed
	served              bool // it has been ready
	adopted             bool // it ran before the simulation began
}

// The waits between restarts double. They begin anew after a process that has lived for long.
const (
	backoffFirst = 10 * time.Second
	backoffMax   = 5 * time.Minute
	backoffReset = 2 * backoffMax
)

// heartbeats is how many a kubelet sends within NodeGrace.
const heartbeats = 5

// Kubelet returns a new incarnation of the kubelet of a host. The first one finds its process
// running, if the host begins with a pod. The controller must have started.
func (c *Controller) Kubelet(number int, r Runtime) *Kubelet {
	h := &c.hosts[number]
	k := &Kubelet{options: &c.options, images: c.image, control: c.env.ID(), node: h.Pod, runtime: r, polled: !h.sendsHeartbeats()}
	if !h.booted {
		k.assigned = h.assignment()
	}
	h.booted = true
	return k
}

// Start begins the heartbeats.
func (k *Kubelet) Start(env *nodes.Env) {
	o := k.options
	k.env, k.status = env, status{Pod: k.assigned.Pod, Boot: env.Monotonic()}
	k.readiness = k.newProber("readiness probe", o.Readiness, k.setReady)
	k.liveness = k.newProber("liveness probe", o.Liveness, k.livenessDecided)
	k.startup = k.newProber("startup probe", o.Startup, k.startupDecided)
	k.listenTimer, k.oomTimer, k.restartTimer = env.NewTimer("start", k.listen), env.NewTimer("full memory", k.exit), env.NewTimer("back-off", k.restart)
	k.sigtermTimer, k.sigkillTimer = env.NewTimer("SIGTERM", k.signal), env.NewTimer("SIGKILL", k.exit)
	if !k.polled {
		env.Every("heartbeat", o.NodeGrace/heartbeats, k.report)
	}
	if k.assigned.Pod != 0 {
		k.container, k.status.Ready = &container{listening: true, started: true, adopted: true}, true
		k.readiness.adopt()
		k.liveness.adopt()
	} else { // a machine that is back from a crash refuses connections until its pod listens
		k.runtime.Kill()
	}
	if !k.polled {
		k.report()
	}
}

// Receive takes an assignment, or the question for the usage.
func (k *Kubelet) Receive(env *nodes.Env, from nodes.ID, message nodes.Message) {
	switch m := message.(type) {
	case assignment:
		k.assign(m)
		if k.polled {
			k.report()
		}
	case meter:
		var u usage
		if c := k.container; c != nil {
			u = usage{true, c.began, env.Monotonic().Sub(c.began), k.runtime.Worked() - c.worked}
		}
		env.Reply(u)
	default:
		panic(fmt.Sprintf("deployment: unknown message %T from %d", message, from))
	}
}

func (k *Kubelet) report() {
	k.status.Number++
	k.env.Call(k.control, k.status, k.options.NodeGrace/heartbeats, func(answer nodes.Message, ok bool) {
		if ok {
			k.assign(answer.(assignment))
		}
	})
}

// assign acts on an assignment only if it is news: a later pod, or the order to end the present
// one. Assignments may be late or repeated, and an incarnation never runs a pod again that it was
// told to end.
func (k *Kubelet) assign(a assignment) {
	switch {
	case a.Pod > k.assigned.Pod:
		k.status.Pod, k.status.Gone, k.status.Restarts, k.backoff = a.Pod, false, 0, 0
	case a.Pod < k.assigned.Pod || !a.Terminate || k.assigned.Terminate:
		return
	}
	switch k.assigned = a; {
	case !a.Terminate:
		k.run()
	case k.container != nil:
		k.stop()
	default:
		k.exit()
	}
}

// run starts a container.
func (k *Kubelet) run() {
	v := k.images(k.assigned.Revision)
	if v.Defect == NoImage {
		return
	}
	k.container = &container{version: v, began: k.env.Monotonic(), worked: k.runtime.Worked()}
	v.Start = cmp.Or(v.Start, k.options.Start)
	if v.Fills != nil {
		k.oomTimer.Reset(k.draw("fills", v.Fills))
	}
	if v.Defect != Hangs {
		k.await(k.listenTimer, k.draw("start", v.Start))
	}
	k.liveness.begin()
	if k.startup.begin(); k.startup == nil {
		k.startupDecided(true)
	}
}

func (k *Kubelet) await(t *nodes.Timer, d time.Duration) {
	t.Reset(d)
	k.due = max(k.due, k.env.Monotonic().Add(d))
}

func (k *Kubelet) draw(purpose string, d dist.Distribution) time.Duration {
	if d == nil {
		return 0
	}
	draws := k.env.Draw(purpose)
	return dist.Delay(d, &draws)
}

func (k *Kubelet) listen() {
	c := k.container
	if c.version.Defect == Crashes {
		k.exit()
		return
	}
	k.runtime.Run(c.version)
	c.listening = true
}

// startupDecided takes the verdict of the startup probe. Without a readiness probe, a pod is ready
// from then on, whether it listens or not.
func (k *Kubelet) startupDecided(passed bool) {
	k.startup.end()
	if k.container.started = passed; !passed {
		k.stop()
	} else if k.readiness.beginNow(); k.readiness == nil {
		k.setReady(true)
	}
}

func (k *Kubelet) livenessDecided(passed bool) {
	if !passed {
		k.stop()
	}
}

func (k *Kubelet) setReady(ready bool) {
	if k.container.served = k.container.served || ready; ready != k.status.Ready {
		k.status.Ready = ready
		k.report()
	}
}

// stop ends the container gracefully.
func (k *Kubelet) stop() {
	if c := k.container; !c.stopping {
		c.stopping = true
		k.liveness.end()
		k.startup.end()
		k.sigtermTimer.Reset(k.options.PreStop)
		k.await(k.sigkillTimer, k.options.Grace)
	}
}

func (k *Kubelet) signal() {
	if k.container.listening {
		k.env.Send(k.node, sigterm{})
	} else {
		k.exit()
	}
}

// Exited tells the kubelet that the process has ended, or wants to. It acts in an event of its
// own, because the whole machine may be crashing.
func (k *Kubelet) Exited() {
	if c := k.container; c != nil && c.listening {
		k.env.After(0, func() {
			if k.container == c {
				k.exit()
			}
		})
	}
}

// exit clears away the container, and restarts it unless the pod terminates.
func (k *Kubelet) exit() {
	c := k.container
	k.container, k.due = nil, 0
	k.runtime.Kill()
	for _, t := range []*nodes.Timer{k.listenTimer, k.oomTimer, k.restartTimer, k.sigtermTimer, k.sigkillTimer} {
		t.Stop()
	}
	for _, p := range []*prober{k.readiness, k.liveness, k.startup} {
		p.end()
	}
	k.env.Over(backingOff)
	if k.status.Ready, k.status.Gone = false, k.assigned.Terminate; !k.status.Gone {
		k.status.Restarts++
	}
	if k.report(); k.status.Gone {
		return
	}
	if k.lived = k.env.Monotonic().Sub(c.began); k.lived > backoffReset {
		k.backoff = 0
	}
	k.slowest, k.served = k.backoff == backoffMax, c.served
	if k.await(k.restartTimer, k.backoff); k.backoff > 0 {
		k.env.Begin(backingOff)
	}
	k.backoff = min(max(2*k.backoff, backoffFirst), backoffMax)
}

func (k *Kubelet) restart() {
	k.env.Over(backingOff)
	k.env.Tell(restarted, 1)
	k.run()
}

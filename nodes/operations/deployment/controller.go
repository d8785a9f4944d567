package deployment

import (
	"fmt"
	"slices"
	"time"

	"nines/nodes"
	"nines/nodes/operations/metrics"
	"nines/nodes/routing/balancer"
	"nines/sim"
)

// Controller is the control plane of one service. It implements nodes.Protocol, and must never
// crash: it stands for a replicated one.
type Controller struct {
	options  Options
	env      *nodes.Env
	replicas int64
	hosts    []host
	machines []machine
	byNode   map[nodes.ID]*host // of its kubelet
	weights  map[string]int64   // how many pods each site has at first
	pods     []*pod             // that are not terminating, oldest first
	created  int64
	versions []Version // by revision
	census   Census

	rollout
	scaling
	listed    []nodes.ID // the ready pods; the directory has them after the propagation
	directory *balancer.Directory
}

// machine is one as the controller knows it.
type machine struct {
	slots  []*host // several only on a shared node
	heard  sim.Time
	lost   sim.Time // it was found silent; 0: it is not
	drains []*drain // no pod is put on it during these
}

func (m *machine) schedulable() bool { return m.lost == 0 && len(m.drains) == 0 }

// host is a Host as the controller knows it. It has at most one pod, and stays taken until its
// kubelet reports that pod gone. So a silent host never gets a second one.
type host struct {
	Host
	*machine
	pod    *pod
	status status
	booted bool
	freed  int64 // how many pods had been created when its last one was gone
}

// adopt gives the host a pod that has been ready for long.
func (h *host) adopt(p *pod) {
	h.pod, p.host = p, h
	p.ready, p.placed, p.changed = true, longAgo, longAgo
}

type pod struct {
	number      int64
	set         *replicaSet
	host        *host // nil: it is pending
	placed      sim.Time
	ready       bool
	changed     sim.Time // it became ready, or ceased to be
	terminating bool

	scraped metrics.Sample
	metric
}

// longAgo is when the first pods were started.
const longAgo = sim.Time(-1 << 60)

// monitorPeriod is the time between two looks for silent machines, and two tries of an eviction.
const monitorPeriod = 5 * time.Second

// New returns a controller whose replicas are all ready.
func New(o Options) *Controller {
	c := &Controller{options: o, replicas: o.Replicas, byNode: make(map[nodes.ID]*host), weights: make(map[string]int64), versions: []Version{{}}}
	c.target = &replicaSet{size: o.Replicas}
	c.sets, c.newest = []*replicaSet{c.target}, new(replicaSet)
	c.hosts, c.machines = make([]host, len(o.Hosts)), make([]machine, len(o.Hosts))
	for i, h := range o.Hosts {
		m := &c.machines[i]
		if c.sharesNodes() {
			m = &c.machines[h.Node]
		}
		c.hosts[i] = host{Host: h, machine: m}
		c.byNode[h.Kubelet], m.slots = &c.hosts[i], append(m.slots, &c.hosts[i])
		if int64(i) < o.Replicas && !c.sharesNodes() {
			c.hosts[i].adopt(c.create(c.target))
			c.weights[h.Site]++
		}
	}
	c.createOn(o.FirstNodes)
	c.listAtOnce()
	return c
}

// Start sets the timers.
func (c *Controller) Start(env *nodes.Env) {
	c.env = env
	env.Every("node monitor", monitorPeriod, c.monitor)
	if c.sharesNodes() {
		c.options.Workload.Freed = func() { env.After(0, c.reconcile) }
	}
	c.startRollouts()
	c.startScaling()
	c.count()
}

// Listing returns what a balancer hears that starts now.
func (c *Controller) Listing() balancer.Listing { return c.directory.Listing() }

// Holds tells whether a host has a pod that is not terminating.
func (c *Controller) Holds(number int) bool {
	p := c.hosts[number].pod
	return p != nil && !p.terminating
}

func (c *Controller) image(revision int64) Version { return c.versions[revision] }

// Receive takes the status of a kubelet, or the question of a balancer.
func (c *Controller) Receive(env *nodes.Env, from nodes.ID, message nodes.Message) {
	switch m := message.(type) {
	case status:
		h := c.byNode[from]
		if m.after(h.status) && c.hear(h, m) {
			c.reconcile()
		}
		env.Reply(h.assignment())
		if h.sendsHeartbeats() {
			c.poll(h.machine)
		}
	case balancer.Watch:
		c.directory.Answer(env, m)
	default:
		panic(fmt.Sprintf("deployment: unknown message %T from %d", message, from))
	}
}

// hear notes a status, and tells whether it is news.
func (c *Controller) hear(h *host, s status) (news bool) {
	restarts := s.Restarts
	if s.Pod == h.status.Pod {
		restarts -= h.status.Restarts
	}
	news, h.status, h.heard, h.lost = h.lost != 0, s, c.env.Monotonic(), 0
	ofTarget := h.pod != nil && h.pod.number == s.Pod && h.pod.set == c.target
	if ofTarget && restarts > 0 {
		defer c.countRestarts(restarts)
	}
	switch p := h.pod; {
	case p == nil:
		return news
	case s.Pod == p.number && s.Gone:
		h.pod, h.freed = nil, c.created
		if c.sharesNodes() {
			c.options.Workload.Release(int(h.Node))
		}
		return true
	default:
		return c.setReady(p, s.Pod == p.number && s.Ready) || news
	}
}

func (c *Controller) setReady(p *pod, ready bool) (changed bool) {
	if p.ready == ready {
		return false
	}
	p.ready, p.changed = ready, c.env.Monotonic()
	if ready && c.options.MinReady > 0 {
		c.env.After(c.options.MinReady, c.reconcile)
	}
	return true
}

func (h *host) assignment() assignment {
	if h.pod == nil {
		return assignment{}
	}
	return assignment{h.pod.number, h.pod.set.revision, h.pod.terminating}
}

// monitor gives up the pods of silent machines, in two steps.
func (c *Controller) monitor() {
	now := c.env.Monotonic()
	for i := range c.hosts {
		h := &c.hosts[i]
		if h.lost == 0 && now.Sub(h.heard) > c.options.NodeGrace {
			h.lost = now
		}
		if h.lost == 0 || !c.Holds(i) {
			continue
		}
		if c.setReady(h.pod, false); now.Sub(h.lost) >= c.options.Toleration {
			c.env.Tell(replaced, 1)
			c.terminate(h.pod)
		}
	}
	c.evict()
	c.reconcile()
}

// reconcile does all that the present state calls for. It looks only at that state, not at what has
// changed, so it may be called at any time. Whoever changes pods, hosts or sets must call it.
func (c *Controller) reconcile() {
	for c.syncPods(); c.roll(); {
		c.syncPods()
	}
	for _, p := range c.pods {
		if p.host == nil {
			c.schedule(p)
		}
	}
	c.reboot()
	c.review()
	if ready := c.readyNodes(); !slices.Equal(ready, c.listed) {
		c.listed = ready
		c.env.After(c.options.Propagation, func() { c.directory.Publish(c.env, ready) })
	}
	c.count()
}

func (c *Controller) readyNodes() (ready []nodes.ID) {
	for _, p := range c.pods {
		if p.ready {
			ready = append(ready, p.host.Pod)
		}
	}
	return ready
}

func (c *Controller) count() {
	n := Census{Desired: c.replicas, Pods: int64(len(c.pods)), Ready: int64(len(c.listed)), Updated: c.newest.pods}
	for i := range c.hosts {
		h := &c.hosts[i]
		if h.pod != nil && (!h.pod.terminating || h.lost == 0) {
			n.Machines++
		}
		if h.pod != nil && h.pod.terminating {
			n.Terminating++
		}
	}
	for _, p := range c.pods {
		if p.host == nil {
			n.Pending++
		}
	}
	if c.sharesNodes() {
		c.notePending(n.Pending)
	}
	if n != c.census && c.options.Changed != nil {
		c.options.Changed(n)
	}
	if c.assumed.pods > 0 {
		c.addUpAssumed()
	}
	c.census = n
}

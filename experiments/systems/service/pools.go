package service

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/param"
	"nines/experiments/policies"
	"nines/nodes/ask"
	"nines/nodes/service"
	"nines/sim"
	"nines/sim/words"
)

// connecting is what a scenario says of the connections of a service.
type connecting struct {
	pools      []param.Named[policies.Pool]
	shared     policies.Pools // these, and those that calls name; nil until Check
	perRequest bool
	pooled     bool // see NotePool
}

func (o *options) connectingParams() []param.Param {
	return []param.Param{
		{Name: "pools", Value: param.EachShort(&o.pools, "system", "size"),
			Doc: "the pool of connections that each machine has for a system that it calls, as in {db: 10}. All its endpoints and calls share it; default: that which one of these calls names, or none"},
		o.ConnectionsParam(),
		{Name: "balance-per", Value: param.Choice(&o.perRequest, "connection request", false, true),
			Idle: param.Unless(o.mayBind, "no caller has a pool, there is one machine, or a proxy in the caller balances each request anyway"),
			Doc:  "for callers with a pool; connection: a connection stays with the machine that it got when it opened, as with a Kubernetes Service; request: each request is balanced, as by an HTTP proxy; default: connection"},
		{Name: "hang-up", Value: param.Choice(&o.HangUp, "ignore leave abort", service.Ignore, service.Leave, service.Abort),
			Doc: "what happens when a caller stops waiting; leave: the request leaves the queue at once, and begins no further call, as with a Go context; abort: its work on a core ends, too; default: ignore"},
	}
}

func (o *options) mayBind() bool {
	return o.pooled && (o.Machines() > 1 || o.deployed()) && (o.balancer != inCaller || o.forward == nil)
}

func (o *options) binds() bool { return !o.perRequest && o.mayBind() }

// NotePool says that a caller has one for the service.
func (o *options) NotePool() { o.pooled = true }

// Pool implements experiments.Pooling.
func (o *options) Pool(system string) *ask.PoolOptions { return o.shared[system] }

// SeesHangUps implements experiments.Serving.
func (o *options) SeesHangUps() bool { return o.HangUp != service.Ignore }

// checkPools finds the pool for each system, or what is wrong and where.
func (o *options) checkPools(s *experiments.Scenario) (string, error) {
	if l := o.Listener(); l != nil && l.Active > 0 {
		return "connections.active", fmt.Errorf("a service runs no queries: threads and cores limit its work")
	}
	o.shared = make(policies.Pools)
	for i := range o.pools {
		p, used := &o.pools[i], s.System(s.NameOf(o)).Uses()
		if !slices.Contains(used, p.Name) {
			return "pools." + p.Name, fmt.Errorf("the service does not call %s: it calls %s", p.Name, cmp.Or(words.List(slices.Compact(slices.Sorted(slices.Values(used))), "and"), "nobody"))
		}
		if err := p.Options.Check(s, p.Name); err != nil {
			return "pools." + p.Name, err
		}
		o.shared[p.Name] = p.Options.Settings()
	}
	key, err := o.addPools("calls.", o.calls)
	for i := 0; i < len(o.endpoints) && err == nil; i++ {
		key, err = o.addPools("endpoints."+o.endpoints[i].Name+".calls.", o.endpoints[i].Options.calls)
	}
	return key, err
}

func (o *options) addPools(path string, all calls) (string, error) {
	for i := range all {
		if err := o.shared.Add(callee(&all[i]), all[i].Options.Settings().Pool); err != nil {
			return path + all[i].Name + ".pool", err
		}
	}
	return "", nil
}

// Held returns for how long a thread has been held on average, summed over the machines.
func (f *farm) Held() (sum time.Duration) {
	for i := 0; f.slots > 0 && i < len(f.ledger.Visits); i++ {
		if v := &f.ledger.Visits[i]; v.Freed != sim.Never && v.Began < v.Freed {
			sum += v.Freed.Sub(v.Began) / time.Duration(f.slots)
		}
	}
	return sum
}

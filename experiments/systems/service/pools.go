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
		{Name: "pools", Label: "connection pools", Value: param.EachShort(&o.pools, "system", "size"),
			Doc: "the connection pools that each machine keeps to downstream systems, as in `{db: 10}`. All endpoints and calls to a system share its pool; " +
				"default: the `pool` set on one of those calls, or none"},
		o.ConnectionsParam(),
		{Name: "balance-per", Label: "unit of balancing", Value: param.Choice(&o.perRequest, "connection request", false, true),
			Idle: param.Unless(o.mayBind, "no caller has a pool, there is one machine, or a proxy in the caller balances each request anyway"),
			Doc: "what is load-balanced for callers with a connection pool; " +
				"connection: each connection stays with the machine chosen when it was opened, as with a Kubernetes Service; " +
				"request: each request is balanced separately, as by an HTTP proxy; default: connection"},
		{Name: "hang-up", Label: "action on hang-up", Value: param.Choice(&o.HangUp, "ignore leave abort", service.Ignore, service.Leave, service.Abort),
			Doc: "what happens to a request when its caller stops waiting; ignore: nothing; " +
				"leave: it leaves the queue immediately and starts no more calls, as with a cancelled Go context; abort: like `leave`, and any processing in progress stops too; " +
				"default: ignore"},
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
		return "connections.active", fmt.Errorf("a service runs no queries: use `threads` and `cores` to limit its concurrency")
	}
	o.shared = make(policies.Pools)
	for i := range o.pools {
		p, used := &o.pools[i], s.System(s.NameOf(o)).Uses()
		if !slices.Contains(used, p.Name) {
			return "pools." + p.Name, fmt.Errorf("the service does not call %q: it calls %s", p.Name, cmp.Or(words.List(words.Quoted(slices.Compact(slices.Sorted(slices.Values(used)))), "and"), "no system"))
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

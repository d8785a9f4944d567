package service

import (
	"cmp"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/param"
)

// conditional notes in the table of a service when its keys have no effect.
func (o *options) conditional(table []param.Param) []param.Param {
	several := param.Unless(func() bool { return o.Machines() > 1 || o.deployed() }, "there is one machine, so nothing is balanced")
	watched := param.Unless(func() bool { return o.Machines() > 1 || o.Balanced() || o.balancer == inCaller }, "there is one machine, and no balancer")
	queued := param.Unless(o.queues, "no request waits without a service time, threads or cores")
	idle := map[string]func() string{
		"balance": several, "check": watched, "eject": watched,
		"queue": queued, "order": queued, "shed": queued,
		"cancel": func() string {
			return cmp.Or(queued(), param.Unless(func() bool { return !o.SeesHangUps() }, "hang-up has dropped such a request already")())
		},
		"balancer": param.Unless(func() bool {
			return o.Machines() > 1 || o.deployed() || o.balancer != inCaller || o.check != nil || o.eject != nil || o.forward != nil
		}, "there is one machine, and neither check nor eject"),
		"balancers":     param.Unless(o.Balanced, "the service has no balancer"),
		"choices":       param.Unless(func() bool { return strings.HasPrefix(o.balance, "two-choices") && several() == "" }, "balance is not two-choices, or there is one machine"),
		"cross-site":    param.Unless(func() bool { return !slices.ContainsFunc(o.Replicas, o.hasAll) }, "all machines are at one site"),
		"cores":         param.Unless(o.works, "there is no service time, so no request needs a core"),
		"parallel":      param.Unless(func() bool { return slices.ContainsFunc(o.routes(), calls.several) }, "a request leads to one call at most"),
		"pass-deadline": param.Unless(func() bool { return o.Fanout() > 1 }, "the service calls nobody"),
		"service":       o.overridden(func(e *endpoint) bool { return e.service != nil }),
		"service-after": o.overridden(func(e *endpoint) bool { return e.after != nil }),
		"errors":        o.overridden(func(e *endpoint) bool { return e.errors != nil }),
		"calls":         o.overridden(func(e *endpoint) bool { return e.calls != nil }),
	}
	for i := range table {
		if why := idle[table[i].Name]; why != nil {
			table[i].Idle = why
		}
	}
	return table
}

// noteParallel tells each call whether every request makes it at once with all others.
func (o *options) noteParallel() {
	shared := o.Parallel
	for i := range o.endpoints {
		e := &o.endpoints[i].Options
		parallel := *cmp.Or(e.parallel, &o.Parallel)
		shared = shared && (parallel || e.calls != nil)
		for j := range e.calls {
			e.calls[j].Options.together = parallel
		}
	}
	for i := range o.calls {
		o.calls[i].Options.together = shared
	}
}

func (o *options) hasAll(site experiments.Site) bool { return site.Machines == o.Machines() }

// queues tells whether a request may have to wait for its turn.
func (o *options) queues() bool {
	_, bounded := o.Slots()
	return bounded || o.works()
}

// works tells whether any request has a service time.
func (o *options) works() bool {
	return o.Service != nil || o.After != nil || slices.ContainsFunc(o.endpoints, func(e param.Named[endpoint]) bool { return e.Options.service != nil || e.Options.after != nil })
}

func (all calls) several() bool { return len(all) > 1 || len(all) == 1 && all[0].Options.times > 1 }

// overridden is the Idle of a key that endpoints can have, too.
func (o *options) overridden(has func(*endpoint) bool) func() string {
	return param.Unless(func() bool {
		return len(o.endpoints) == 0 || slices.ContainsFunc(o.endpoints, func(e param.Named[endpoint]) bool { return !has(&e.Options) })
	}, "each endpoint has its own")
}

var differences = []experiments.Difference{
	{
		Product: "services behind DNS", ID: "dns-failover", Direction: "optimistic",
		When: "fact(site-failover) > 0",
		Text: "Users reach another site only after health checks and the TTL, which can take minutes. Here they all switch at once; set route: dns.",
	},
	{
		Product: "TCP clients", ID: "tcp-keepalive", Direction: "pessimistic",
		When: "fact(half-open) > 0 and hung-call > 3m",
		Text: "Many clients switch TCP keep-alive on. Here a call whose machine vanishes after it got the request hangs for ever, unless it has tcp.keepalive or a time-out.",
	},
	{
		Product: "TCP clients", ID: "unseen-half-open", Direction: "optimistic",
		When: "fact(unbounded-call) > 0 and fact(half-open) = 0 and hung-call > 2m",
		Text: "A call hangs for ever if its machine vanishes after it got the request. A few runs can miss that, so set tcp.keepalive or a time-out.",
	},
	{
		Product: "HTTP load balancers", ID: "tcp-balancer", Direction: "optimistic",
		When: "fact(empty-balancer) > 0",
		Text: "They keep a connection when all backends are dead, so a pool ignores DNS. Here the balancer closes it, as one for TCP does; set balance-per: request.",
	},
	{
		Product: "HTTP load balancers", ID: "lasting-keep-alive", Direction: "pessimistic",
		When: "fact(empty-proxy) > 0",
		Text: "Some limit a connection, as nginx does to 1,000 requests. Here a pool stays with a site whose backends are dead, whatever DNS says, until its max-age.",
	},
	{
		Product: "TCP clients", ID: "lazy-pool", Direction: "optimistic",
		When: "fact(lazy-pool) > 0 and hung-call > 2m",
		Text: "A pool that is fully open can hang for 15 minutes. Here its unused connections are new, and give up after 127s; for a full pool, set eager: true.",
	},
	{Product: "Route 53", Text: "With route: dns, the name service never fails, and every resolver keeps to the TTL. A site is healthy if any of its machines answers; Route 53 asks that more than 18% of its checkers succeed."},
	{Product: "Cloud load balancers", Text: "A balancer takes no time, and never fails for being overloaded."},
	{Product: "Envoy", Text: "proxy: envoy follows the documentation, and was not measured. Only errors in a row eject a machine, not its success rate. Retries have neither back-off nor budget."},
	{Product: "nginx", Text: "proxy: nginx has one worker, and keeps connections to the machines open. Without a shared zone each real worker counts failures by itself. There are no weights or backup servers, and all statuses from 500 on are one failure."},
	{Product: "nginx", Text: "Its limit_req answers 503, and can delay a burst. Here nothing is delayed; set rate-limit.status. It reads a whole request before it passes it on: set buffer: true."},
	{Product: "Netflix concurrency-limits", Text: "Its Vegas measures the latency without load while the load goes on, and so drifts upwards. Here the limit is lowered for that."},
	{Product: "HAProxy", Text: "proxy: haproxy has no fastinter, observe, slowstart, or queue behind maxconn."},
	{
		Product: "HAProxy", ID: "listen-queue", Direction: "pessimistic",
		When: "key(proxy) = haproxy and key(check.probe) = tcp and longest(pause) > 1m",
		Text: "A paused process passes a TCP check for ever; a real one fails it once its listen queue is full.",
	},
	{
		Product: "Kubernetes", ID: "shared-nodes",
		When: "fact(unplaced-pods) > 0",
		Text: "By default, pods can share a node and are then lost together. Here each waits for a machine of its own, as with required anti-affinity: set deploy.pods-per-machine, or use a node-pool.",
	},
	{
		Product: "Kubernetes", ID: "pending-pods", Direction: "pessimistic",
		When: "events(unschedulable) > 0",
		Text: "Pods were pending, because no node had room or their anti-affinity forbade it. Here no cluster autoscaler adds nodes.",
	},
	{
		Product: "Kubernetes", ID: "blocked-drain", Direction: "optimistic",
		When: "fact(blocked-drain) > 0",
		Text: "A drain waits for as long as the disruption budget blocks it. Here the maintenance ended with pods still on the node, so it was never done.",
	},
	{
		Product: "Kubernetes", ID: "overcommitted-node", Direction: "optimistic",
		When: "fact(overcommitted) > 0",
		Text: "Pods compete for the CPU of a node that has fewer cores than their limits together. Here each pod always gets its cores.",
	},
	{
		Product: "Kubernetes", ID: "control-plane-side", Direction: "optimistic",
		When: "hit(partition) > 0 and events(replaced) > 0",
		Text: "Its control plane can be on either side of a partition. Here it is on the side with the most machines, and replaces the other pods.",
	},
	{Product: "Kubernetes", Text: "With deploy, the control plane never fails. It replaces the pods of silent machines after the toleration, however many they are; Kubernetes slows down or stops when most nodes are silent. Machines are never added, and images need no time to be pulled: put that into start."},
	{Product: "Kubernetes", Text: "The autoscaler goes by the CPU alone, never goes to zero, and has one policy of each sort. A process uses no CPU while it starts."},
	{Product: "Argo Rollouts and Flagger", Text: "A canary has one step, and its share of the requests is its share of the pods. One failed judgement takes a version back, by the counters of its own pods; it is not compared with the old version."},
	{Product: "gRPC and HTTP", Text: "Each request is balanced by itself unless its caller has a pool: a gRPC channel is pool: {size: 1, streams: 100000}. A maximum age has no jitter. After a hang-up, calls that have begun go on until their deadline."},
	{Product: "gRPC", Text: "It cancels the losers of a hedged call, and sends the next hedge at once after a non-fatal error. Here losers run to their end, and only retry follows an error."},
	{Product: "gRPC", Text: "A call has retries or hedges, at most 5 attempts, and no time-out for one attempt. Here all three combine. Servers cannot push back."},
	{Product: "gRPC", Text: "Only listed status codes are retried, or take a token. Here retry.on lists five sorts of failure, and a hedged attempt takes one token however many of its requests fail."},
	{Product: "Envoy", Text: "It hedges when the time-out of one try ends, as a retry. Here hedge has its own time, and timeout ends an attempt together with its hedges."},
	{Product: "resilience4j", Text: "Its bulkhead is innermost, so each attempt takes a permit and the breaker sees refusals. Here a call holds one permit for all its attempts."},
	{Product: "resilience4j", Text: "It waits 500 ms before each retry: write retry: {backoff: constant, base: 500ms}. It also retries what the breaker refused: write retry-refused: true. Rate limits are at the server here: rate-limit with algorithm: fixed-window. No error can be ignored."},
	{Product: "AWS SDK", Text: "The SDK for Go waits up to 2 s before the first retry: write retry: {base: 2s}. It adds one more token when a retry succeeds. Its adaptive mode and its retry behaviour 2.1 are not modelled."},
}

package cache

import (
	"embed"
	"errors"
	"fmt"
	"slices"

	"nines/experiments"
	"nines/experiments/measures"
	"nines/experiments/param"
	"nines/experiments/policies"
	"nines/experiments/systems/internal/shared"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/storage/cache"
	"nines/sim"
)

//go:embed lessons products references remedies.yaml
var files embed.FS

// Kind is a cache in front of any other system.
func Kind() *experiments.System {
	return &experiments.System{
		Kind: "cache",
		Doc: "A read-through cache in front of another system. A hit is served from memory. On a miss, the cache reads from the backing store and keeps the value. " +
			"A write goes to the store, and by default then invalidates the cached key. A full cache evicts the least recently used key, and a crash empties it.\n\n" +
			"Keys are sharded across the machines, as memcached clients do. " +
			"While a machine is down, another machine takes over its keys, so some reads may be stale until the value expires, or indefinitely without `ttl`. Multi-key operations are rejected. " +
			"A caller's consistency level (`read-level`) applies only to reads that miss. " +
			"With `edge: true`, the cache is a content delivery network (CDN): each site caches values separately for its own clients.",
		Differences: []experiments.Difference{
			{
				Product: "memcached", ID: "cache-aside", Direction: "pessimistic",
				When: "hit(crash|kill|pause|amnesia) >= machines and longest(crash|kill|pause|amnesia) > 10s and failed-calls > 0", // after a mere restart, the empty cache is what matters
				Text: "Real applications query the store themselves after a miss, or when the cache is down. " +
					"In the model the cache queries the store, so requests fail while all its machines are down, unless the call has a fallback.",
			},
			{Product: "memcached", Text: "memcached limits memory in bytes, and evicts within each slab class. In the model, `size` is a number of keys, and a machine evicts the least recently used of all its keys."},
			{Product: "memcached", Text: "With plain get and set, a slow read can put an old value into the cache after a newer write. In the model, leases prevent that by default: set `leases: false` to allow it."},
			{Product: "content delivery networks", Text: "A real CDN can have an origin shield between the edge and the origin, and can revalidate with conditional requests. In the model, every fetch is a full read. " +
				"To model a shield, have the edge call a second cache."},
		},
		Single:   true,
		Usual:    []string{"hit-rate(%s)"},
		Events:   []*nodes.Event{cache.Stale, cache.Revalidating, cache.Purged},
		Measures: measuresOfCaches(),
		Files:    files,
		New:      func() experiments.Options { return new(options) },
	}
}

// sizeMax keeps a mistyped number from eating the memory. It is that of all machines
// together.
const sizeMax = 10_000_000

// options are the parameters of a cache. Those that its machines know go straight
// into their options.
type options struct {
	experiments.Placement
	cache.Options
	calls []param.Named[policies.Policies]
	edge  bool
	ring  bool

	reconnect shared.Reconnect
}

func (o *options) Params() []param.Param {
	return []param.Param{
		{Name: "machines", Value: param.Places(&o.Replicas), Default: "1",
			Doc: "number of machines, across which the keys are sharded"},
		{Name: "ring", Label: "hash ring", Idle: param.Unless(func() bool { return o.Machines() > 2 }, "there are fewer than three machines"), Value: param.Bool(&o.ring),
			Doc: "true: all clients move the keys of a failed machine to the next machine, as on a hash ring. " +
				"Default: each calling machine picks a substitute at random, so one caller may not see another's writes"},
		{Name: "edge", Label: "edge caching", Idle: param.Unless(func() bool { return len(o.Replicas) > 1 }, "all machines are at one site"), Value: param.Bool(&o.edge),
			Doc: "true: clients use the cache machines at their own site, as in a CDN. Each site caches a key separately. " +
				"If a site has no cache machines, or they fail, its clients use those with the lowest mean latency. Default: each key is on one machine, which all sites use"},
		{Name: "calls", Label: "backing store", Value: param.Systems(&o.calls), Doc: "the backing store, and the policies for calls to it"},
		{Name: "size", Label: "cache size", Value: param.Int(&o.Size, 1, sizeMax), Default: "10000", Doc: "maximum number of keys per machine; adding another key evicts the least recently used one"},
		{Name: "ttl", Label: "TTL", Value: param.Duration(&o.TTL, 1, param.Day), Doc: "time to live of a cached value, counted from when the cache requested it from the store; default: until the key is evicted, purged, or written through this cache machine"},
		{Name: "jitter", Label: "TTL jitter", Value: param.Duration(&o.Jitter, 0, param.Day), Default: "0s", Doc: "each time to live is shortened at random by up to this much, so that values do not expire together"},
		{Name: "write", Label: "write policy", Value: param.Choice(&o.Update, "invalidate update", false, true), Default: "invalidate",
			Doc: "what a write does to the cached value; invalidate: the key is removed (write-around); update: the new value is cached (write-through)"},
		{Name: "single-flight", Label: "request coalescing", Value: param.Bool(&o.SingleFlight), Default: "false", Doc: "true: concurrent misses on the same key share one request to the store (request coalescing). That request continues even if the first reader gives up; " +
			"false: each miss sends its own request"},
		{Name: "stale-if-error", Label: "stale-if-error time", Value: param.Duration(&o.StaleIfError, 1, param.Day), Doc: "how long an expired value may still be served if the store is unavailable. " +
			"If the store hangs, this helps only if the call to it has a `timeout` shorter than the client's deadline. Default: disabled"},
		{Name: "stale-while-revalidate", Label: "revalidation window", Value: param.Duration(&o.StaleWhileRevalidate, 1, param.Day),
			Doc: "how long an expired value is still served while the cache refreshes it in the background. Such a read counts as a hit. " +
				"Clients' deadlines do not cancel the refresh; default: disabled"},
		{Name: "purge", Label: "purge delay", Value: param.Times(&o.Purge),
			Doc: "delay between a write through one cache machine and the purge messages that it sends to invalidate the key on the others. Network latency comes on top. " +
				"A purge is resent every second until it is acknowledged, but is lost if its sender crashes. Writes that bypass the cache purge nothing. Default: no purges"},
		{Name: "leases", Label: "cache leases", Value: param.Choice(&o.Unleased, "true false", false, true), Default: "true",
			Doc: "true: if a key is purged or written through a cache machine while that machine is fetching it, the stale fetched value is not cached; false: the stale value is cached, as in a simple cache, and served until it expires"},
		o.ConnectionsParam(),
		o.reconnect.Param(),
	}
}

// Check returns what is wrong with the parameters together.
func (o *options) Check(s *experiments.Scenario) (string, error) {
	if len(o.calls) > 1 || len(o.calls) == 0 && !shared.IsProduct(s, o) {
		return "calls", fmt.Errorf("a cache needs exactly one system behind it, not %d: name it, as in calls: {db: {}}", len(o.calls))
	}
	for i := range o.calls {
		c := &o.calls[i]
		if param, err := c.Options.Check(s, c.Name, o.Machines()); err != nil {
			return "calls." + c.Name + "." + param, err
		}
		if !slices.Contains(s.Verbs(c.Name), ask.Read) {
			return "calls", fmt.Errorf("a cache stores only the results of `read`, but system %q has no such operation", c.Name)
		}
	}
	switch {
	case o.Size > sizeMax/o.Machines():
		return "size", fmt.Errorf("%d keys on each of %d machines are too many: at most %d in total", o.Size, o.Machines(), sizeMax)
	case o.Jitter > 0 && o.Jitter >= o.TTL:
		return "jitter", fmt.Errorf("a jitter of %v needs a longer ttl, because jitter is subtracted from the ttl", o.Jitter)
	case o.StaleIfError > 0 && o.TTL == 0:
		return "stale-if-error", errors.New("without a ttl no value expires")
	case o.StaleWhileRevalidate > 0 && o.TTL == 0:
		return "stale-while-revalidate", errors.New("without a ttl no value expires")
	case o.Purge != nil && o.Machines() == 1:
		return "purge", errors.New("there is no other machine to purge: add some, as in machines: {eu: 1, us: 1}")
	}
	return "", nil
}

// Passes returns the system behind the cache.
func (o *options) Passes() []string { return param.Uses(o.Params()) }

// Hops returns the call of a request that the memory cannot answer.
func (o *options) Hops(_ *experiments.Scenario, endpoint string) (all []experiments.Hop) {
	for _, c := range o.calls {
		all = append(all, experiments.Hop{Key: "calls." + c.Name, System: c.Name, Fallback: c.Options.Settings().Backup, Endpoint: endpoint})
	}
	return all
}

// Fanout is how many requests one may lead to, one step down the graph.
func (o *options) Fanout() int64 {
	requests := int64(1)
	for i := range o.calls {
		requests += o.calls[i].Options.Requests()
	}
	if o.Purge != nil {
		requests += o.Machines() - 1
	}
	return requests
}

// tier is a cache that has been built.
type tier struct {
	experiments.Servers
	edge  bool
	reads []read // in the order in which they came

	options *options
	journal *ask.Journal // of the calls of the store
	held    int64        // keys in all memories
}

// Build adds the machines.
func (o *options) Build(w *experiments.World, name string) experiments.Instance {
	t := &tier{edge: o.edge, options: o}
	settings := o.Options
	settings.Dial = func(env *nodes.Env) *ask.Caller {
		if len(o.calls) == 0 {
			return nil
		}
		store := &o.calls[0]
		caller := w.Caller(env, name, store.Name, store.Options.Settings())
		t.journal = caller.Journal
		return caller
	}
	settings.Held = func(more int64) { t.held += more }
	settings.Told = func(hit bool) { t.reads = append(t.reads, read{w.Engine.Now(), hit, int32(t.held)}) }
	if g := w.Gathering(); g != nil {
		hits, _ := g.Tally(hitsOf(name), false, 0)
		settings.Told = func(hit bool) { hits.Add(w.Engine.Now(), measures.One(hit)) }
	}
	members := w.AddMachines(name, o.Replicas, nodes.Spec{Boot: func() nodes.Protocol { return cache.New(settings) }})
	w.Cluster.SetMembers(members)
	t.Servers = experiments.Servers{World: w, All: members, Codec: ask.Plain{}}
	return t
}

// Port returns the machines, each of which has keys of its own.
func (t *tier) Port() ask.Port {
	port := t.Servers.Port()
	port.Spread, port.Ring, port.GivesUp = true, t.options.ring, t.options.reconnect.GivesUp()
	if t.edge {
		port.Distance = t.World.Scenario.Topology.MeanLatency
	}
	return port
}

// read is one that a cache was asked for.
type read struct {
	at   sim.Time
	hit  bool
	held int32 // keys in memory before it
}

// Account returns all reads.
func (t *tier) Account() any { return t.reads }

func measuresOfCaches() []*experiments.Measure {
	return []*experiments.Measure{
		{Name: "hit-rate", Args: []experiments.Arg{measures.System, measures.When}, Unit: experiments.Share, Evaluate: hitRate, Gather: gatherHits,
			Clause:  "VALUE of the reads of SYSTEM were cache hits WHEN",
			Label:   "cache hit rate of SYSTEM WHEN",
			Title:   "cache hit rate",
			Example: "hit-rate(cache)",
			Doc:     "Share of reads that a cache served from memory."},
	}
}

func hitsOf(system string) string { return "hits of " + system }

func gatherHits(g *experiments.Gathering, args experiments.Arguments) {
	g.Tally(hitsOf(args["system"]), false, 0)
}

func hitRate(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	if o.Gathered {
		sum := measures.Measured(o, args, hitsOf(args["system"]))
		return experiments.Quantity{Unit: experiments.Share, Num: sum.Over(1), Den: sum.Count}
	}
	reads := measures.Began(o, args, o.Account(args["system"]).([]read), func(r *read) sim.Time { return r.at })
	return measures.ShareOf(reads, func(r *read) bool { return r.hit })
}

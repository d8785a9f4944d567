package decode

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/param"
	"nines/experiments/policies"
	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/dist"
	"nines/workloads"
)

// loads reads the load groups.
func (d *decoder) loads(s *experiments.Scenario, n *document.Node) {
	expected, before := 0.0, d.Reports()
	for _, entry := range d.Named(d.Inherit(n, "like")) {
		path := "load." + entry.Key.Text
		if at(s.Resolved, path+".like") != nil {
			if path = ""; entry.Value.Get("calls") == nil || d.Refused(n.Get(entry.Key.Text).Get("like")) {
				continue // what it is like is wrong, and that was said
			}
		}
		l := d.load(s, entry, path)
		s.Loads = append(s.Loads, l)
		if expected <= experiments.GatheredMax && !s.Computed() {
			expected += l.Expected()
			d.atMost(entry.Key, expected, experiments.GatheredMax, "operations")
		}
	}
	d.wrongLoad = d.Reports() > before
	busy := func(p experiments.Placed) bool { return len(p.Kind.Usual) > 0 } // also when nobody calls it
	if len(d.named.loads) == 0 && len(s.Systems) > 0 && !s.Computed() && !slices.ContainsFunc(s.Systems, busy) {
		d.Errorf(cmp.Or(n, s.Resolved), "a scenario needs at least one workload under `load`: a %s does nothing unless it is called", s.Systems[0].Kind.Kind)
	}
}

// loading is a load group that is being read.
type loading struct {
	*decoder
	scenario *experiments.Scenario
	load     *experiments.Load
	calls    *document.Node
	policies policies.Policies
}

// Which keys have no meaning for a closed load, and which for a script.
var (
	ofOpen       = []string{"surge", "arrivals", "users", "read-back"}
	ofOperations = []string{"reads", "asks", "keys", "touches", "from", "to"}
	ofUsers      = []string{"at", "pinned", "patience"} // unless its steps name their users
)

// Params returns the keys of a load, but those of open loads only.
func (g *loading) Params() []param.Param {
	l := g.load
	return append([]param.Param{
		{Name: "calls", Label: "called system", Value: param.Custom("system", g.callee), Needed: true, Doc: "the system that the clients call"},
		{Name: "at", Label: "client site", Value: param.Custom("site", func(n *document.Node) { l.Site = g.Site(n) }), Doc: "the site of the clients; default: no site, so a network partition affects the clients only if it names the workload, or if it isolates one group and they call a service behind DNS or on shared nodes"},
		{Name: "pinned", Label: "client pinning", Value: param.Bool(&l.Pinned), Doc: "true: the clients call only machines at their own site, and do not fail over, even within it; false: they fail over to any other machine"},
		{Name: "open", Label: "arrival rate", Synonyms: []param.Synonym{{Name: "rate"}}, Value: param.Custom("rate, or a curve", g.open), Doc: "the arrival rate of an open-loop workload, such as 80/s, which does not depend on the responses; see `open`. With a map, the rate follows a daily pattern or a file; see `daily`"},
		{Name: "closed", Label: "closed-loop workload", Value: param.Custom("map", g.closed), Doc: "a closed-loop workload: each client waits for a response before it sends its next request; see `closed`"},
		{Name: "script", Value: param.Custom("list", g.script), Doc: "a list of operations, sent one after another; see `script`"},
		{Name: "schedule", Label: "transaction schedule", Value: param.Custom("text", func(*document.Node) {}), Doc: "transactions with interleaved steps, such as r1(x) w2(x=11) c2 r1(x) c1; see `schedule`"},
		{Name: "patience", Label: "client patience", Value: param.Duration(&l.Patience, time.Microsecond, param.Day), Doc: "how long a client waits for one machine of a store before it also sends a read to another; the first response is used. " +
			"Writes, and requests to a service, are not sent again; default: a third of the timeout or deadline, or half with two machines",
			Idle: g.idlePatience},
		{Name: "deadline", Value: param.Duration(&l.Deadline, time.Microsecond), Default: "1s", Doc: "how long a client waits for a response; a later response does not count as a success"},
		{Name: "fulfil-within", Label: "completion deadline", Value: param.Duration(&l.FulfilWithin, time.Microsecond), Doc: "the time limit for completing all work of an operation, including asynchronous work in queues, logs and sagas; it counts from when the operation is sent. An operation that takes longer does not count as `fulfilled`; default: no limit"},
		{Name: "reads", Label: "share of reads", Value: param.Share(&l.Reads), Default: "50%", Doc: "share of reads; the other operations are writes. If the system has no read operation, this key is ignored with a warning, and the clients send the system's first operation, such as `publish`",
			Idle: func() string { return "" }}, // so that it is known to act here, if it is idle in another variant or load
		{Name: "asks", Label: "operation mix", Value: param.Custom("map of shares, by operation or endpoint", g.asks), Doc: "the mix of operations, as in {read: 80%, compare-and-set: 20%}; replaces `reads`. nines explain KIND lists the operations of a kind of system. For a service with endpoints, give the mix of endpoints: {home: 70%, order: 30%}"},
		{Name: "keys", Label: "key distribution", Value: param.Numbers(&l.Keys), Doc: "the distribution of the data keys that operations access, such as uniform(100) or zipf(1000, 0.99); default: only key 0"},
		{Name: "touches", Label: "keys per operation", Value: param.Int(&l.Touches, 2, 1000), Doc: "how many keys an operation such as read-many uses; default: 2",
			Idle: param.Unless(func() bool {
				return l.Touches == 2 || slices.ContainsFunc(l.Asks, func(s workloads.Share) bool { return s.Verb != nil && s.Verb.Each != nil })
			}, "the workload sends no multi-key operation")},
		{Name: "from", Label: "workload start", Value: instant(&l.From), Doc: "when the workload begins; default: 0s"},
		{Name: "to", Label: "workload end", Value: instant(&l.To), Doc: "when the workload ends; default: the end of the measurement"},
		{Name: "like", Label: "base workload", Value: param.Custom("workload", func(*document.Node) {}), Doc: "another workload, from which this one inherits all values that it does not set"},
	}, append(g.crowdTable(), param.Without(g.policies.Params(), "deadline")...)...)
}

// openTable are the keys of open loads only.
func (g *loading) openTable() []param.Param {
	l := g.load
	return []param.Param{
		{Name: "arrivals", Label: "interarrival time", Value: param.Custom("poisson, constant or distribution of time", func(n *document.Node) { l.Open.Gap = g.gaps(n) }), Default: arrivalsPoisson,
			Doc: "how the times between arrivals are distributed; they are scaled to match the rate"},
		{Name: "users", Value: param.Int(&l.Users, 1, workloads.UsersMax), Default: strconv.Itoa(workloads.UsersDefault), Doc: "how many users send the operations"},
		{Name: "surge", Value: param.Custom("map or list of maps", func(n *document.Node) { l.Open.Surges = g.surges(n) }), Doc: "a temporary change of the rate, such as a traffic spike; see `surge`"},
		{Name: "read-back", Label: "read-back delay", Value: param.Custom("distribution of time", g.readBack),
			Doc: "the delay after which a user reads back the key of an acknowledged write, like a page that reloads. These reads are in addition to the rate; default: no such reads"},
	}
}

func (g *loading) readBack(n *document.Node) {
	g.load.Open.ReadBack = g.Delays(n)
	if system := g.load.Calls; g.scenario.System(system) != nil && g.scenario.Verb(system, ask.Read.Name) == nil {
		g.Errorf(n, "`read-back` needs a system with a read operation, and %q has none", system)
	}
}

// instant is a time since the start of the run.
func instant(into *sim.Time) param.Value { return param.Duration((*time.Duration)(into)) }

// load reads one group; path is where its defaults belong.
func (d *decoder) load(s *experiments.Scenario, entry document.Entry, path string) experiments.Load {
	l := experiments.Load{Load: workloads.Load{Name: entry.Key.Text, To: s.Window.To}}
	g := loading{decoder: d, scenario: s, load: &l}
	f := d.Map(d.withCallee(entry.Value))
	kind, _ := f.Choose("open", "closed", "script", "schedule")
	table := param.Without(g.Params(), slices.DeleteFunc([]string{"open", "closed", "script", "schedule"}, func(other string) bool { return other == kind })...)
	switch kind {
	case "open", "": // if it is not clear which, the keys of an open load are no further mistakes
		l.Open = new(workloads.Open)
		table = append(table, g.openTable()...)
	case "closed":
		g.senseless(f, kind, ofOpen...)
	case "script":
		unused := ofOperations
		if steps := f.Get(kind).Items; len(steps) == 0 || steps[0].Get("user") == nil {
			unused = slices.Concat(unused, ofUsers)
		}
		g.senseless(f, kind, append(ofOpen, unused...)...)
		table = param.Without(table, unused...)
	case "schedule":
		unused := []string{"reads", "asks", "keys", "touches", "to"}
		g.senseless(f, kind, append(ofOpen, unused...)...)
		table = append(param.Without(table, unused...), g.scheduleTable()...)
	}
	if f.Get("asks") != nil {
		g.senseless(f, "asks", "reads")
		table = param.Without(table, "reads")
	} else if kind != "script" && kind != "schedule" && g.writesOnly(f) {
		table = append(param.Without(table, "reads"), g.idleReads(f)...)
	}
	if d.Read(f, table, path) {
		g.guard(f)
		g.checkSlow(f)
		if kind == "schedule" {
			g.schedule(f.Get(kind))
		}
		g.evenly()
		g.usual()
	}
	f.Done()
	g.checkPinned(f)
	if kind != "script" {
		g.check(f)
	}
	g.reachable(entry)
	return l
}

// guard puts policies around the operations.
func (g *loading) guard(f *document.Fields) {
	if param, err := g.policies.Check(g.scenario, g.load.Calls, 1); err != nil {
		name, _, _ := strings.Cut(param, ".")
		g.Errorf(f.Get(name), "%w", err)
		return
	}
	g.policies.Within(g.load.Deadline)
	g.load.Policies = g.policies.Settings()
	g.load.Guarded = len(param.Print(param.Without(g.policies.Params(), "read-level", "write-level"))) > 0
}

// usual has clients who do not say what they ask for ask for what is usual, where they
// cannot read and write.
func (g *loading) usual() {
	if l := g.load; l.Asks == nil && g.scenario.Verb(l.Calls, ask.Read.Name) == nil {
		l.Asks = []workloads.Share{{Verb: g.scenario.UsualVerb(l.Calls), Of: 1}}
		for _, v := range g.scenario.Verbs(l.Calls)[1:] {
			if !v.Mutates { // the system's own way to read
				l.Asks = []workloads.Share{{Verb: v, Of: l.Reads}, {Verb: l.Asks[0].Verb, Of: 1 - l.Reads}}
				break
			}
		}
	}
}

// asks reads the shares of what a load asks for.
func (g *loading) asks(n *document.Node) {
	sum, before := 0.0, g.Reports()
	for _, entry := range g.Named(n) {
		share := g.share(entry.Key)
		share.Of = g.Percent(entry.Value)
		sum += share.Of
		g.load.Asks = append(g.load.Asks, share)
	}
	if math.Abs(sum-1) > 1e-9 && g.Reports() == before {
		g.Errorf(n, "the shares add up to %.4g%%: they must add up to 100%%", 100*sum)
	}
}

// senseless reports keys that have no meaning for a kind of load. It may inherit those
// that have a default, because a kept scenario has them written out.
func (g *loading) senseless(f *document.Fields, kind string, keys ...string) {
	own, table := g.scenario.Resolved.Get("load").Get(g.load.Name), append(g.Params(), g.openTable()...)
	for _, key := range keys {
		if n := f.Get(key); n != nil && (own.Get(key) != nil || param.Find(table, key).Default == "") {
			g.Errorf(n, "%q does not apply to a workload with %q", key, kind)
		}
	}
}

func (g *loading) callee(n *document.Node) {
	if g.calls = n; g.named.systems != nil {
		g.load.Calls = g.OneOf(n, g.named.systems...)
	}
}

// checkPinned reports pinned clients without a site.
func (g *loading) checkPinned(f *document.Fields) {
	l := g.load
	userWithoutSite := slices.ContainsFunc(l.Script, func(s workloads.Step) bool { return s.User > 0 && s.Site == "" })
	if l.Pinned && f.Get("at") == nil && (len(l.Script) == 0 || userWithoutSite) {
		g.Report(f.Get("pinned"), "pinned clients need a site, but this workload has none", "say where they are, such as at: A")
	}
}

// check reports when a load cannot be.
func (g *loading) check(f *document.Fields) {
	l, window := g.load, g.scenario.Window
	to := f.Get("to")
	if to != nil && l.To > window.To && window.To > 0 {
		g.Errorf(to, "the measurement ends at %v: a workload cannot continue after that", seconds(window.To))
	}
	if l.From >= l.To && l.To > 0 {
		g.Errorf(cmp.Or(f.Get("from"), to), "the workload ends before it begins")
	}
}

// rateLeast, per second, is once in a thousand years.
const rateLeast = 0.001 / (365 * 24 * 3600)

// open reads a rate that is constant, or follows a curve.
func (g *loading) open(n *document.Node) {
	if n.Kind == document.Map {
		g.curve(n)
	} else {
		g.rate(n)
	}
}

// rate reads how often operations arrive that wait for no answer.
func (g *loading) rate(n *document.Node) {
	before := g.Reports()
	perSecond := g.Rate(n)
	switch {
	case perSecond > workloads.RateMax:
		g.Errorf(n, "the rate %s is too high: at most one operation per nanosecond", n.Text)
	case perSecond < rateLeast && g.Reports() == before:
		g.Errorf(n, "the rate %s is too low: at least 0.001/y", n.Text)
	}
	g.load.Open.PerSecond = perSecond
}

// arrivalsPoisson are independent arrivals, whose gaps are exponential;
// arrivalsConstant come like the ticks of a clock.
const (
	arrivalsPoisson  = "poisson"
	arrivalsConstant = "constant"
)

// gaps reads how arrivals follow each other. Only the shape matters: the rate
// scales it.
func (d *decoder) gaps(n *document.Node) dist.Distribution {
	if n.Kind == document.Text {
		switch n.Text {
		case arrivalsPoisson:
			return nil
		case arrivalsConstant:
			return dist.Constant(time.Second)
		}
	}
	gap := d.Delays(n)
	if gap != nil && !(gap.Mean() > 0 && gap.Mean() < math.Inf(1)) {
		d.Errorf(n, "the times between arrivals need a finite mean above 0, which %s does not have", n.Text)
	}
	return gap
}

func closedTable(c *workloads.Closed) []param.Param {
	return []param.Param{
		{Name: "clients", Label: "clients", Value: param.Int(&c.Clients, 1, workloads.ClientsMax), Needed: true, Doc: "number of clients; each has one operation in progress"},
		{Name: "think", Label: "think time", Value: param.Times(&c.Think), Doc: "think time: the pause between a response and the client's next operation; default: none"},
	}
}

func (g *loading) closed(n *document.Node) {
	g.load.Closed = new(workloads.Closed)
	g.ReadMap(n, closedTable(g.load.Closed), "")
}

func surgeTable(s *workloads.Surge) []param.Param {
	return []param.Param{
		{Name: "at", Label: "surge start", Value: instant(&s.At), Needed: true, Doc: "when the surge begins"},
		{Name: "for", Label: "surge length", Synonyms: []param.Synonym{{Name: "duration"}}, Value: param.Duration(&s.For), Needed: true, Doc: "how long the surge lasts"},
		{Name: "times", Label: "surge factor", Value: param.Number(&s.Times, 0, 1e6), Needed: true, Doc: "the rate is multiplied by this"},
		{Name: "every", Label: "surge period", Value: param.Duration(&s.Every, 1), Doc: "the time from the start of one surge to the start of the next, for a surge that repeats; default: it occurs once"},
		{Name: "name", Value: param.Text(&s.Name), Doc: "a name by which measures refer to the surge, such as `sale` in yield(users, during sale); default: no name. `during surge` means all surges of all workloads"},
	}
}

// surges reads one surge or a list of them.
func (d *decoder) surges(n *document.Node) (surges []workloads.Surge) {
	items := d.oneOrMore(n)
	if len(items) > surgesMax {
		d.Errorf(n, "%d surges are too many: at most %d", len(items), surgesMax)
		return nil
	}
	for _, item := range items {
		var surge workloads.Surge
		d.ReadMap(item, surgeTable(&surge), "")
		if surge.Every > 0 && surge.Every <= surge.For {
			d.Errorf(item.Get("every"), "a surge must end before it begins again, and this one lasts %s", sim.FormatDuration(surge.For))
		}
		if name := item.Get("name"); name != nil && slices.Contains(d.named.faults, surge.Name) {
			d.Errorf(name, "the name %q is already used by a fault", surge.Name)
		} else if name != nil {
			d.Named(document.NewMap(document.Entry{Key: name, Value: name})) // it must be a name
		}
		surges = append(surges, surge)
	}
	return surges
}

// script reads operations that are made one after another.
func (g *loading) script(n *document.Node) {
	items, steps := g.List(n), &g.load.Script
	switch {
	case n.Kind == document.List && len(items) == 0:
		g.Errorf(n, "a script needs at least one step")
	case len(items) > workloads.StepsMax:
		g.Errorf(n, "%d steps are too many: at most %d", len(items), workloads.StepsMax)
		return
	}
	if g.stored == nil && (slices.Contains(g.wrong, g.load.Calls) || g.load.Calls == "") {
		return // what it can be asked for is not known
	}
	for _, item := range items {
		step := g.step(item)
		if when := item.Get("at"); when != nil && len(*steps) > 0 && step.At < (*steps)[len(*steps)-1].At {
			g.Errorf(when, "this step begins earlier than the previous step")
		}
		switch user := item.Get("user"); {
		case (user == nil) != (items[0].Get("user") == nil):
			g.Errorf(item, "either all steps name their user, or none does")
		case user == nil && step.Number > 0:
			g.Errorf(item.Get("number"), "%q applies only to a step with %q", "number", "user")
		case user != nil && step.Repeat > 1:
			g.Errorf(user, "a step with `user` cannot have `repeat`: use the workload's key `retry`")
		}
		*steps = append(*steps, step)
	}
}

// stepTable are the keys of one step of a script, of which one is what the system is
// asked for.
func (d *decoder) stepTable(step *workloads.Step, verbs ...*ask.Verb) []param.Param {
	table := []param.Param{
		{Name: "at", Value: instant(&step.At), Needed: true, Doc: "the earliest time at which the operation is sent"},
		{Name: "site", Value: param.Custom("site", func(n *document.Node) { step.Site = d.Site(n) }), Doc: "the site of the client, which calls a machine at that site; default: any machine"},
		{Name: "machine", Value: param.Text(&step.Asks), Doc: "the machine to call, such as store.A1; default: any machine at the step's site"},
		{Name: "user", Value: param.Int(&step.User, 1, workloads.UsersMax), Doc: "the user who sends the operation: 1, 2 and so on. Checks such as `read-your-writes` follow a user from step to step, and from site to site. Steps with users do not wait for each other. Without `site` and `machine`, they choose machines as the users of an open-loop workload do; default: each step is a client of its own"},
		{Name: "number", Value: param.Int(&step.Number, 1, workloads.OperationsMax), Doc: "with `user`: the step gets the same random message delays and losses as the operation with this number in an open-loop workload; nines hunt sets it where a counterexample depends on them; default: the step's position in the script"},
		{Name: "level", Value: param.Custom("text", func(n *document.Node) { step.Level = &ask.Level{Name: d.String(n)} }), Doc: "the consistency level of the operation, if the store has levels; default: the workload's `read-level` or `write-level`"},
		{Name: "endpoint", Value: param.Custom("text", func(*document.Node) {}), Doc: "the endpoint to call, if the service has endpoints; default: the first"},
		{Name: "repeat", Value: param.Int(&step.Repeat, 1, 1_000_000), Doc: "the most attempts that are made to get a response; default: 1"},
	}
	for _, verb := range verbs {
		key := param.Custom("key", func(n *document.Node) { step.Key, step.Verb = uint64(d.Int(n, 0, math.MaxInt64)), verb })
		if verb == ask.Transact {
			table = append(table, param.Param{Name: verb.Name, Value: d.transaction(step), Doc: "the operation: a transaction, written as in `schedule` but without transaction numbers: r(x) w(y=5). The step w(y=5)@2s is due 2 s after the transaction begins"})
			continue
		}
		does := verb.Does
		if verb.Each != nil {
			does = strings.ReplaceAll(does, "KEY", "these keys")
			key = param.Custom("list of keys", func(n *document.Node) {
				var keys []uint64
				for _, item := range d.List(n) {
					keys = append(keys, uint64(d.Int(item, 0, math.MaxInt64)))
				}
				if len(keys) == 0 {
					d.Errorf(n, "%s needs keys, as in %s: [3, 5]", verb.Name, verb.Name)
					return
				}
				step.Key, step.More, step.Verb = keys[0], keys[1:], verb
			})
		}
		table = append(table, param.Param{Name: verb.Name, Value: key, Doc: "the operation: its client " + meaning.Replace(does)})
	}
	return table
}

// meaning puts what a verb does into words for somebody who writes a step.
var meaning = strings.NewReplacer("KEY", "this key", "NEW", "a new value", "OLD", "what it has read or written last")

// step reads one step: {at: 11s, site: B, write: 7}.
func (g *loading) step(n *document.Node) workloads.Step {
	f, step, window := g.Map(n), workloads.Step{Repeat: 1}, g.scenario.Window
	verbs := g.scenario.Verbs(g.load.Calls)
	var names []string
	for _, verb := range verbs {
		names = append(names, verb.Name)
	}
	f.Choose(names...)
	g.Read(f, g.stepTable(&step, verbs...), "")
	f.Done()
	g.stepEndpoint(&step, f.Get("endpoint"))
	if step.Level != nil && step.Verb != nil {
		var err error
		if step.Level, err = g.scenario.Level(g.load.Calls, step.Level.Name, step.Verb.Mutates); err != nil {
			g.Errorf(f.Get("level"), "%w", err)
		}
	}
	if machine := f.Get("machine"); machine != nil && !slices.Contains(g.scenario.Askable(g.load), step.Asks) {
		g.Missing(machine, "machine for these clients called", step.Asks, g.scenario.Askable(g.load))
	}
	if when := f.Get("at"); when != nil && step.At >= window.To && window.To > 0 {
		g.Errorf(when, "the measurement ends at %v: this step is too late", seconds(window.To))
	}
	return step
}

// reachable reports a load that finds no machine to ask where it may ask.
func (g *loading) reachable(entry document.Entry) {
	l, p := g.load, g.scenario.System(g.load.Calls)
	if p == nil || !g.sited || slices.Contains(g.wrong, l.Calls) {
		return // that is wrong already
	}
	if unserved, ok := p.Options.(experiments.Unserved); ok {
		if err := unserved.Unserved(); err != nil {
			g.Errorf(g.calls, "system %q cannot be called: %w", l.Calls, err)
			return
		}
	}
	asked := func(site string) (machines int64) {
		for _, place := range p.Asked() {
			if site == "" || place.Name == site {
				machines += place.Machines
			}
		}
		return machines
	}
	if asked("") == 0 && p.Roles() != nil && g.Reports() > 0 {
		return // a system that is wrong already may not have placed its roles
	}
	if asked("") == 0 {
		g.Errorf(g.calls, "system %q has no machine that clients can call", l.Calls)
		return
	}
	why := ""
	if b, ok := p.Options.(experiments.Balanced); ok && b.Balanced() {
		why = ": it has no load balancer there"
		if at := p.Asked(); len(at) == 1 {
			why = ": its load balancer is at site " + strconv.Quote(at[0].Name)
		}
	}
	if l.Pinned && slices.Contains(g.named.sites, l.Site) && asked(l.Site) == 0 {
		g.Errorf(cmp.Or(entry.Value.Get("at"), entry.Key), "system %q has no machine at site %q that the clients there can call%s", l.Calls, l.Site, why)
	}
	for i, step := range l.Script {
		if slices.Contains(g.named.sites, step.Site) && asked(step.Site) == 0 {
			g.Errorf(entry.Value.Get("script").Items[i].Get("site"), "system %q has no machine at site %q that the clients there can call%s", l.Calls, step.Site, why)
		}
	}
}

// seconds returns an instant as a file would have it.
func seconds(t sim.Time) string { return sim.FormatDuration(time.Duration(t)) }

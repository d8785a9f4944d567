package service

import (
	"cmp"
	"errors"
	"time"

	"nines/experiments/param"
	"nines/nodes/resilience/balance"
	"nines/nodes/routing/balancer"
)

// balancing is what a scenario says of the balancers of a service.
type balancing struct {
	balance                string
	balancer, balancerSite string // one of the words, or else a site
	reach                  reach
	balancersPerSite       int64 // 0: one

	proxy   string
	forward *forward
	choices int64
	check   *check
	eject   *eject
}

// reach is which machines a balancer uses.
type reach uint8

const (
	allSites reach = iota + 1 // 0: the scenario does not say
	ownSite
)

// reaches tells whether a balancer at one site uses the machines of another.
func (o *options) reaches(from, to string) bool {
	switch {
	case o.reach == ownSite:
		return from == to
	case o.reach == allSites:
		return true
	case o.usesDNS():
		return o.regionOf(from) == o.regionOf(to)
	}
	return !o.hasPassiveSite() || o.isPassive(from) == o.isPassive(to)
}

func (o *options) balancingParams() []param.Param {
	return []param.Param{
		{Name: "proxy", Label: "load balancer", Value: param.Presets(&o.proxy, proxies()),
			Doc: "the load balancer product to model. It supplies the defaults of `balance`, `redispatch`, `check`, `eject` and `forward`. " +
				"Any key that you set overrides them, even inside one of these maps, and `off` disables a whole map. " +
				"To see a product's values, run for example `nines explain nginx`; default: none"},
		{Name: "balancer", Label: "balancer placement", Value: param.WordOrSite(&o.balancer, &o.balancerSite, atEachSite, inCaller),
			Doc: "where the load balancers run; " +
				"each-site: every site with machines of the service has a balancer on a separate machine, and callers use the nearest one that responds; " +
				"a site's name: only that site has a balancer; caller: each caller does its own load balancing and health checks, as in a service mesh; " +
				"default: each-site, if there are several machines, or with `deploy`, `autoscale` or `forward`"},
		{Name: "balancers", Label: "balancers per site", Value: param.Int(&o.balancersPerSite, 1, 9),
			Doc: "number of load balancers at each site that has any. Callers spread their users across these balancers, and avoid a balancer that does not respond; default: 1"},
		{Name: "cross-site", Label: "cross-site balancing", Value: param.Choice(&o.reach, "true false", allSites, ownSite),
			Doc: "whether a load balancer sends requests to machines at other sites; true: it uses the machines of all sites; " +
				"false: it uses only those at its own site. Callers leave a site that refuses connections at once, but one whose machines " +
				"do not respond only when `check` or `eject` has removed them all; " +
				"default: true, except between sites for which `prefer` or `route: dns` handles failover"},
		{Name: "balance", Label: "balancing algorithm", Value: param.Word(&o.balance, "round-robin", "random", "least-connections", "ip-hash", "two-choices", "two-choices-with-replacement"), Default: "round-robin",
			Doc: "the load balancing algorithm; two-choices: pick two machines at random, and use the one with fewer requests in progress; " +
				"two-choices-with-replacement: the same, but one machine may be picked twice"},
		{Name: "choices", Label: "machines compared", Value: param.Int(&o.choices, 2, 16), Default: "2", Doc: "number of machines that the `two-choices` algorithms pick at random and compare"},
		{Name: "check", Label: "health check", Value: param.OrOff(param.MaybeGroup(&o.check, "interval")), Doc: "active health checks, with which the load balancer takes machines out of rotation and puts them back; default: none"},
		{Name: "eject", Label: "outlier detection", Value: param.OrOff(param.MaybeGroup(&o.eject, "errors")), Doc: "passive health checks (outlier detection): the load balancer temporarily ejects machines that return errors, refuse requests or do not respond; default: no ejection"},
		{Name: "forward", Label: "balancer", Value: param.OrOff(param.MaybeGroup(&o.forward, "timeout")),
			Doc: "the load balancer's own timeouts and retries. When they are exhausted, the balancer returns an error, and the caller does not try another balancer. " +
				"Setting `forward` gives even a single machine a balancer; " +
				"default: the balancer waits as long as its caller does, up to a minute, and retries only as `redispatch` specifies"},
	}
}

// checkBalancing completes the maps that depend on other keys, and returns what is wrong with them.
func (o *options) checkBalancing() (string, error) {
	if o.forward != nil {
		o.forward.service = o
	}
	if o.check != nil {
		o.check.service = o
	}
	if e := o.eject; e != nil {
		if e.service = o; e.on != nil && len(*e.on) == 0 {
			return "eject.on", errors.New("the list is empty, so no failure would eject a machine: name a type of failure, or set eject: off")
		}
	}
	return "", nil
}

// check are health checks.
type check struct {
	balancer.Check
	panic   float64
	probe   string
	follows bool     // the time-out is the interval
	service *options // once it has been checked
}

// errorsAreAlike says why an error of a probe needs no rule of its own, or returns "".
func (c *check) errorsAreAlike() string {
	turnsAway := c.service.queue != nil || c.service.ShedAfter > 0
	switch {
	case c.Fall == 1:
		return "with fall: 1, any failed probe already removes a machine"
	case c.probe != "deep" && (c.probe != "request" || !turnsAway):
		return "this type of probe never gets an error response: set probe: deep"
	}
	return ""
}

// rules returns the settings as a balancer takes them.
func (c *check) rules() balancer.Check {
	rules := c.Check
	rules.Connect, rules.Kernel = c.probe == "connect" || c.probe == "tcp", c.probe == "tcp"
	if c.follows {
		rules.Timeout = c.Interval
	}
	return rules
}

// lasts returns the longest time until so many further checks of a machine have ended.
func (c *check) lasts(checks int64) time.Duration {
	timeout := c.rules().Timeout
	if c.Late {
		timeout = max(timeout, c.Interval)
	}
	if c.FromEnd {
		return time.Duration(checks)*(c.Interval+timeout) + timeout
	}
	return time.Duration(checks)*c.Interval + timeout
}

func (c *check) Params() []param.Param {
	return []param.Param{
		{Name: "interval", Value: param.Duration(&c.Interval, 1e6, param.Day), Default: "10s", Doc: "time between two probes of a machine"},
		{Name: "from", Label: "health check timing", Value: param.Choice(&c.FromEnd, "start end", false, true), Doc: "whether `interval` is measured from the start or the end of the previous probe. With `end`, it takes longer to remove an unresponsive machine; default: start"},
		{Name: "timeout", Value: param.Or(param.Duration(&c.Timeout, 1e6, param.Day), "interval", &c.follows), Default: "1s", Doc: "how long the balancer waits for a response before the probe fails"},
		{Name: "late", Label: "late probe timeouts", Value: param.Bool(&c.Late), Idle: param.Unless(func() bool { return c.rules().Timeout < c.Interval }, "timeout is not shorter than interval"),
			Doc: "true: the balancer notices late that a probe has timed out, as HAProxy 2.6 does. " +
				"The effective timeout is the shorter of `interval` and `forward.connect-timeout`, minus a random time of up to `interval` / `machines`, but never less than `timeout`; " +
				"default: false"},
		{Name: "fall", Label: "failed probes", Value: param.Int(&c.Fall, 1, 1000), Default: "3", Doc: "number of consecutive failed probes after which a machine is taken out of rotation; one that fails its very first probe is taken out at once"},
		{Name: "error-removes", Label: "removal on one error", Value: param.Bool(&c.ErrorRemoves), Idle: c.errorsAreAlike,
			Doc: "true: a single error response to a probe, such as a 503, takes the machine out of rotation. `fall` then counts only timeouts and refused connections; default: false"},
		{Name: "rise", Label: "successful probes", Value: param.Int(&c.Rise, 1, 1000), Default: "1", Doc: "number of consecutive successful probes after which a machine is put back into rotation"},
		{Name: "probe", Label: "health check type", Value: param.Word(&c.probe, "request", "connect", "deep", "tcp"), Default: "request",
			Doc: "what the health check tests; request: like an HTTP probe, it queues for a thread or core, so an overloaded machine fails it. " +
				"It is not affected by `errors`, and calls no dependency; " +
				"connect: it passes whenever the process is running, however busy, like a status page that needs no worker; " +
				"tcp: like `connect`, but a paused process also passes, because the kernel accepts the connection; " +
				"deep: like `request`, but it also fails at the service's error rate, and whenever a dependency that every request needs accepts no connections"},
		{Name: "panic", Label: "panic threshold", Value: param.Share(&c.panic), Default: "0%",
			Doc: "panic threshold: if the share of healthy machines falls below this, the balancer ignores health and uses all machines; 0%: disabled"},
	}
}

// eject is what errors do.
type eject struct {
	balancer.Eject
	on      *[]string
	panic   float64
	service *options // once it has been checked
}

// rules returns the settings as a balancer takes them.
func (e *eject) rules() balancer.Eject {
	rules := e.Eject
	rules.On = failures(*cmp.Or(e.on, &failureWords))
	return rules
}

func (e *eject) Params() []param.Param {
	table := []param.Param{
		{Name: "errors", Label: "errors before ejection", Value: param.Int(&e.Errors, 1, 1000), Default: "5", Doc: "number of consecutive errors after which a machine is ejected"},
		{Name: "on", Label: "failures that eject", Value: failureList(&e.on, failureWords),
			Doc: "the types of failure that count towards ejection. Besides the values of `forward.retry-on`, there are two more; hang-up: the caller stopped waiting; " +
				"retried: any failure that the balancer may retry; default: all"},
		{Name: "trial", Label: "nginx error counting", Value: param.Bool(&e.Trial),
			Doc: "true: count errors as nginx does, even if they are not consecutive. " +
				"Once a machine has had no error for the duration `for`, it gets one trial request, which resets its error count unless it also fails. " +
				"Repeated ejections do not get longer, and a service's only machine is never ejected; default: false"},
		{Name: "panic", Label: "ejection panic threshold", Value: param.Share(&e.panic), Idle: param.Unless(func() bool { return e.service.check == nil }, "check.panic applies instead"), Doc: "panic threshold for a balancer without `check`: if the share of healthy machines falls below this, it uses all machines; default: 0%"},
		{Name: "for", Label: "ejection time", Value: param.Duration(&e.For, 1e6, param.Day), Default: "30s",
			Doc: "how long the first ejection of a machine lasts. By default it can last up to a third longer (see `interval`). " +
				"The second ejection lasts twice as long, the third three times, and so on, up to `longest`. A successful health check ends an ejection immediately"},
		{Name: "most", Label: "ejection limit", Value: param.Percent(&e.Most), Default: "10%",
			Doc: "the balancer stops ejecting machines once this share of them is ejected. Unless `strict` is set, it can always eject at least one"},
		{Name: "strict", Label: "strict ejection limit", Value: param.Bool(&e.Strict), Doc: "true: never eject a machine if that would bring the ejected share above `most`; default: false"},
		{Name: "interval", Label: "ejection check interval", Value: param.Duration(&e.Interval, 1e6, param.Day), Doc: "how often the balancer checks for ejections that have expired; default: a third of `for`"},
		{Name: "longest", Label: "longest ejection time", Value: param.Duration(&e.Longest, 1e6, param.Day), Idle: param.Unless(func() bool { return !e.Trial }, "with trial: true, repeated ejections do not get longer"),
			Doc: "maximum duration of a repeated ejection. It never makes an ejection shorter than `for`; default: ten times `for`"},
	}
	capped := param.Unless(func() bool { return !e.Strict || e.Most*e.service.Machines() >= 100 || e.service.deployed() },
		"with eject.strict, ejecting even one machine would exceed eject.most: raise eject.most")
	for i, p := range table {
		switch {
		case p.Name == "most" || p.Name == "strict":
		case p.Idle == nil:
			table[i].Idle = capped
		default:
			table[i].Idle = func() string { return cmp.Or(capped(), p.Idle()) }
		}
	}
	return table
}

// ejectsAtOnce tells whether the first refusal takes any machine out of rotation.
func (o *options) ejectsAtOnce() bool {
	e := o.eject
	atFirstRefusal := e != nil && e.Errors == 1 && e.rules().On&balancer.Unconnected != 0
	anyMachine := atFirstRefusal && e.Most == 100 && e.panic == 0
	fixedGroup := o.Machines() > 1 && !o.deployed()
	return anyMachine && fixedGroup && o.check == nil
}

// policy makes what chooses the machine, for each incarnation of the balancer.
func (o *options) policy() balance.Policy {
	switch o.balance {
	case "random":
		return balance.Random{}
	case "least-connections":
		return balance.LeastConnections{}
	case "ip-hash":
		return balance.IPHash{}
	case "two-choices":
		return &balance.Choices{Of: o.choices}
	case "two-choices-with-replacement":
		return &balance.Choices{Of: o.choices, WithReplacement: true}
	}
	return &balance.RoundRobin{}
}

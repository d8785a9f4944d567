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
	return !o.HasPassiveSite() || o.isPassive(from) == o.isPassive(to)
}

func (o *options) balancingParams() []param.Param {
	return []param.Param{
		{Name: "proxy", Value: param.Presets(&o.proxy, proxies()),
			Doc: "the product that balances. It gives its defaults to balance, redispatch, check, eject and forward. The scenario's own keys win, also within these maps, and off leaves a map out. To see the values, explain the product's name; default: none"},
		{Name: "balancer", Value: param.WordOrSite(&o.balancer, &o.balancerSite, atEachSite, inCaller),
			Doc: "where requests are balanced; each-site: each site that has machines has a balancer, on a machine of its own, and callers use the nearest one that answers; " +
				"a site: there is one balancer, at that site; caller: each caller balances and checks by itself, as in a service mesh; default: each-site, if there are several machines"},
		{Name: "balancers", Value: param.Int(&o.balancersPerSite, 1, 9),
			Doc: "how many balancers a site has, if it has any. Callers spread their users over them, and avoid one that does not answer; default: 1"},
		{Name: "cross-site", Value: param.Choice(&o.reach, "true false", allSites, ownSite),
			Doc: "true: a balancer uses the machines of all sites; false: only those of its own site, and callers turn to another site only while none of these is in rotation; default: true, but not across the sites between which prefer or route: dns fails over"},
		{Name: "balance", Value: param.Word(&o.balance, "round-robin", "random", "least-connections", "ip-hash", "two-choices", "two-choices-with-replacement"), Default: "round-robin",
			Doc: "how the balancer chooses a machine; two-choices draws two machines and takes the one with fewer requests; with replacement, it may draw the same one twice"},
		{Name: "choices", Value: param.Int(&o.choices, 2, 16), Default: "2", Doc: "two-choices only: how many machines are drawn"},
		{Name: "check", Value: param.OrOff(param.MaybeGroup(&o.check, "interval")), Doc: "health checks of the balancer, which remove machines and readmit them; default: none"},
		{Name: "eject", Value: param.OrOff(param.MaybeGroup(&o.eject, "errors")), Doc: "the balancer removes machines that answer with errors, refuse requests or do not answer; default: it does not"},
		{Name: "forward", Value: param.OrOff(param.MaybeGroup(&o.forward, "timeout")),
			Doc: "the balancer's own time-outs and retries. When they are used up it answers with an error, and the caller tries no other balancer. With forward, even one machine has a balancer; default: it waits as long as its caller, a minute at most, and only redispatch applies"},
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
			return "eject.on", errors.New("no failure would eject a machine: name one, or write eject: off")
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
		return "any failure removes a machine, with fall: 1"
	case c.probe != "deep" && (c.probe != "request" || !turnsAway):
		return "no probe is answered with an error: say probe: deep"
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
		{Name: "from", Value: param.Choice(&c.FromEnd, "start end", false, true), Doc: "whether the interval counts from the start of the last probe or from its end. With end, a silent machine is removed later; default: start"},
		{Name: "timeout", Value: param.Or(param.Duration(&c.Timeout, 1e6, param.Day), "interval", &c.follows), Default: "1s", Doc: "time after which a probe fails"},
		{Name: "late", Value: param.Bool(&c.Late), Idle: param.Unless(func() bool { return c.rules().Timeout < c.Interval }, "timeout is not shorter than interval"),
			Doc: "true: a short timeout is noticed late, up to interval / machines before the interval or forward.connect-timeout is over; default: false"},
		{Name: "fall", Value: param.Int(&c.Fall, 1, 1000), Default: "3", Doc: "failures in a row that remove a machine"},
		{Name: "error-removes", Value: param.Bool(&c.ErrorRemoves), Idle: c.errorsAreAlike,
			Doc: "true: a probe that is answered with an error, such as 503, removes its machine at once, and fall counts only time-outs and refused connections; default: false"},
		{Name: "rise", Value: param.Int(&c.Rise, 1, 1000), Default: "1", Doc: "successes in a row that readmit it"},
		{Name: "probe", Value: param.Word(&c.probe, "request", "connect", "deep", "tcp"), Default: "request",
			Doc: "request: a probe waits for a thread or core as all requests do, like an HTTP probe, so that an overloaded machine fails it, but it sees neither errors nor calls; " +
				"connect: a probe only checks that the process runs, however busy it is, like a page that needs no worker; " +
				"tcp: as connect, but a paused process passes, because its kernel takes the connection; " +
				"deep: as request, but it also fails with the share of errors, and if a system that every request needs takes no connection"},
		{Name: "panic", Value: param.Share(&c.panic), Default: "0%",
			Doc: "if less than this share of the machines is healthy, the balancer uses all machines, healthy or not; " +
				"0%: this never happens"},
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
		{Name: "errors", Value: param.Int(&e.Errors, 1, 1000), Default: "5", Doc: "errors in a row that eject a machine"},
		{Name: "on", Value: failureList(&e.on, failureWords),
			Doc: "the failures that count as errors: those of forward.retry-on; hang-up: the caller stopped waiting; retried: any failure that the balancer may retry; default: all"},
		{Name: "trial", Value: param.Bool(&e.Trial),
			Doc: "true: errors need not come in a row. After the time \"for\" without one, a single request tries the machine, and clears its errors unless it adds one. Ejections do not grow, and a lone machine is never ejected; default: false"},
		{Name: "panic", Value: param.Share(&e.panic), Idle: param.Unless(func() bool { return e.service.check == nil }, "check.panic applies"), Doc: "as check.panic, for a balancer without check; default: 0%"},
		{Name: "for", Value: param.Duration(&e.For, 1e6, param.Day), Default: "30s",
			Doc: "how long a machine stays out the first time, or up to a third longer. The second time is twice as long, the third time three times, and so on, up to ten times. If a health check passes, the machine returns at once"},
		{Name: "most", Value: param.Percent(&e.Most), Default: "10%",
			Doc: "when this share of the machines is ejected, the balancer ejects no further machine; it can always eject one"},
		{Name: "strict", Value: param.Bool(&e.Strict), Doc: "true: no machine is ejected if more than that share would then be out; default: false"},
		{Name: "interval", Value: param.Duration(&e.Interval, 1e6, param.Day), Doc: "time between two looks for ejections that are over; default: a third of \"for\""},
		{Name: "longest", Value: param.Duration(&e.Longest, 1e6, param.Day), Idle: param.Unless(func() bool { return !e.Trial }, "ejections do not grow with trial"),
			Doc: "no ejection lasts longer, unless the first one does; default: ten times \"for\""},
	}
	capped := param.Unless(func() bool { return !e.Strict || e.Most*e.service.Machines() >= 100 || e.service.deployed() },
		"eject.strict lets none of so few machines be ejected: raise eject.most")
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

package service

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"nines/experiments"
	"nines/experiments/param"
	"nines/experiments/policies"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/service"
	"nines/sim/words"
)

// timesMax keeps a mistyped number from eating the memory.
const timesMax = 1000

// call is how another system is asked.
type call struct {
	policies.Policies
	to          string // empty: the system that the call is named after
	verb        string // or an endpoint; empty: for what the service is asked for
	byClient    bool
	times       int64    // 0 is 1
	chance      *float64 // nil: always
	share       *float64 // nil: it is made whichever other calls are
	keepsAnswer bool
	atOnce      bool
	with        string
	detached    bool
	optional    bool
	together    bool // all calls of its list are made at once

	when     []string         // nil: it is made in all branches
	branches []service.Branch // those of when; nil until Check
}

func (c *call) Params() []param.Param {
	return append([]param.Param{
		{Name: "to", Label: "called system", Value: param.System(&c.to), Doc: "the system to call, if it differs from the name of the call. Use it to make two different calls to the same system; default: the name of the call"},
		{Name: "do", Label: "operation", Value: param.Text(&c.verb), Doc: "the operation (such as `write`) or endpoint to call. The call uses the data key of the incoming request, unless `key` is set; default: the same as the incoming request"},
		{Name: "key", Label: "data key", Value: param.Choice(&c.byClient, "same user", false, true), Default: "same", Doc: "the data key that a call with `do` uses; same: the key of the incoming request; user: a separate key for each user"},
		{Name: "times", Label: "calls per request", Value: param.Int(&c.times, 1, timesMax), Doc: "how many times the call is made per request, always with the same data key; default: 1"},
		{Name: "parallel", Label: "parallel repetition", Value: param.Bool(&c.atOnce), Doc: "true: the repeated calls set by `times` are made concurrently; false: they are made one after another; default: false",
			Idle: param.Unless(func() bool { return c.times > 1 && !c.detached && !c.together }, "the call is made only once, has wait: false, or all calls are already parallel")},
		{Name: "with", Label: "concurrent call", Value: param.Text(&c.with), Idle: param.Unless(func() bool { return !c.together }, "all calls are already parallel"),
			Doc: "the name of the call listed just above, to run concurrently with this one. The next call waits for both; default: this call starts when all calls above it have finished"},
		{Name: "chance", Label: "call probability", Value: param.Maybe(&c.chance, param.Share), Doc: "share of the requests for which the call is made; default: 100%"},
		{Name: "share", Label: "traffic share", Value: param.Maybe(&c.share, param.Share),
			Doc: "share of the requests that are routed to this call, as in a gateway's weighted routing. " +
				"Each request makes at most one of the calls that have `share`, plus all calls that do not; default: no routing"},
		{Name: "when", Label: "branches of the call", Value: param.Names(&c.when),
			Doc: "branch names from the service's `branches`. The call is made only for requests that take one of these branches, and `chance` then applies to those requests; default: all requests"},
		{Name: "pass-answer", Label: "passing of the answer", Value: param.Choice(&c.keepsAnswer, "true false", false, true),
			Idle: param.Unless(func() bool { return c.verb == "" && c.plain() }, "the call sets `do`, is not made exactly once per request, or has wait: false"),
			Doc:  "false: the service waits for the call, but does not return its result to the service's own caller. Use it to forward reads and writes to a second store; default: true"},
		{Name: "wait", Label: "synchronous call", Value: param.Choice(&c.detached, "true false", false, true),
			Doc: "false: the call is asynchronous (fire and forget). The request's deadline does not cancel it, and its failure does not change the response. " +
				"If it fails, however, the request does not count as completed (`fulfilled`), unless the call is `optional`; default: true"},
		{Name: "optional", Label: "optional call", Value: param.Bool(&c.optional),
			Doc: "true: the request succeeds even if this call fails. " +
				"The response is then incomplete, which lowers `harvest`, but the request counts as completed (`fulfilled`) whatever happens to this call. " +
				"A service with `degrade` skips optional calls under overload; default: false"},
	}, c.Policies.Params()...)
}

// calls are those of a service or of an endpoint, in their order.
type calls []param.Named[call]

// callee returns the system that a call goes to.
func callee(c *param.Named[call]) string { return cmp.Or(c.Options.to, c.Name) }

// plain tells whether the call is made exactly once for each request, and waited for.
func (c *call) plain() bool {
	return c.times <= 1 && c.when == nil && c.awaited()
}

// probability returns the share of the requests that make the call.
func (c *call) probability() float64 {
	if c.branches == nil {
		return c.inBranches()
	}
	return float64(c.inBranches() * shareTaking(c.branches))
}

// inBranches is probability among the requests that take one of the call's branches.
func (c *call) inBranches() float64 { return *cmp.Or(c.chance, c.share, new(1.0)) }

// awaited tells whether every request makes the call, and waits for it.
func (c *call) awaited() bool { return c.probability() == 1 && !c.detached }

// meanTimes returns how often the call is made for a request on average.
func (c *call) meanTimes() float64 {
	return float64(float64(max(c.times, 1)) * c.probability())
}

// passed returns the systems that get each request once, as it came, and nothing else.
func (all calls) passed() (systems []string) {
	count := make(map[string]int, len(all))
	for i := range all {
		count[callee(&all[i])]++
	}
	for i := range all {
		if c := &all[i]; count[callee(c)] == 1 && c.Options.verb == "" && c.Options.plain() && !c.Options.keepsAnswer {
			systems = append(systems, callee(c))
		}
	}
	return systems
}

// shareRounding is by how much shares may miss 100%, as three of 33.3% do.
const shareRounding = 0.002

// shares returns the sum of the shares, and how many calls have one.
func (all calls) shares() (total float64, count int) {
	for i := range all {
		if share := all[i].Options.share; share != nil {
			total, count = total+*share, count+1
		}
	}
	return total, count
}

// sharesAdvice warns of requests that no route takes. They succeed whatever fails behind the service.
func (o *options) sharesAdvice() string {
	for _, route := range o.routes() {
		if total, count := route.shares(); count > 1 && total < 1-shareRounding {
			return fmt.Sprintf("the shares add up to %.4g%%, so the other requests make none of these calls", 100*total)
		}
	}
	return ""
}

// need tells whether a request fails whenever a system does not answer.
func (all calls) need(system string) bool {
	var needing []service.Branch
	for i := range all {
		c := &all[i]
		p := c.Options.Settings()
		dispensable := c.Options.optional || p.Fallback || p.Backup != ""
		if callee(c) != system || dispensable || c.Options.detached || c.Options.inBranches() < 1 {
			continue
		}
		if c.Options.when == nil {
			return true
		}
		needing = append(needing, c.Options.branches...)
	}
	return shareTaking(needing) == 1
}

// asks returns what a call asks for; nil: for what the service was asked for. Those are the
// verbs in incoming. A store that has none of that sort is asked for what is usual there.
func asks(s *experiments.Scenario, c *param.Named[call], incoming []*ask.Verb) (*ask.Verb, *ask.Endpoint) {
	system := callee(c)
	if e := s.Endpoint(system, c.Options.verb); e != nil {
		return e.Verb, e
	}
	foreign := func(v *ask.Verb) bool { return s.Verb(system, v.Name) == nil }
	if c.Options.verb == "" && s.Store(system) != "" && slices.ContainsFunc(incoming, foreign) {
		return s.UsualVerb(system), nil
	}
	return s.Verb(system, c.Options.verb), nil
}

// check returns what is wrong with the calls, and where. endpoints are the names of those whose
// requests they are made for.
func (all calls) check(s *experiments.Scenario, machines int64, endpoints []string) (string, error) {
	var together []string // the calls that the next one can begin with
	for i := range all {
		c := &all[i]
		if key, err := c.Options.check(s, callee(c), machines, endpoints); err != nil {
			return c.Name + "." + key, err
		}
		if total, _ := all[:i+1].shares(); total > 1+shareRounding {
			return c.Name + ".share", fmt.Errorf("the shares add up to %.4g%%, but a request takes only one of these calls", 100*total)
		}
		if with := c.Options.with; with == "" {
			together = nil
		} else if !slices.Contains(together, with) {
			return c.Name + ".with", fmt.Errorf("%q is not the call above %q: list concurrent calls next to each other, and set `with` on all but the first", with, c.Name)
		}
		together = append(together, c.Name)
	}
	return "", nil
}

func (c *call) check(s *experiments.Scenario, system string, machines int64, endpoints []string) (string, error) {
	if c.detached {
		c.NoteBackground()
	}
	if key, err := c.Policies.Check(s, system, machines); err != nil {
		return key, err
	}
	offered := s.EndpointNames(system)
	unknown := func(name string) bool { return !slices.Contains(offered, name) }
	switch {
	case c.chance != nil && c.share != nil:
		return "chance", errors.New("a call cannot have both `chance` and `share`")
	case c.verb == "" && c.byClient:
		return "key", fmt.Errorf("a forwarded request keeps its key: to use another key, name the operation to call on %q, as in do: write", system)
	case c.verb != "" && offered != nil && unknown(c.verb):
		return "do", fmt.Errorf("system %q has no endpoint %q, only %s", system, c.verb, words.List(words.Quoted(offered), "and"))
	case c.verb != "" && offered == nil && s.Verb(system, c.verb) == nil:
		return "do", s.CannotDo(system, c.verb)
	case c.verb == "" && len(offered) > 1 && (endpoints == nil || slices.ContainsFunc(endpoints, unknown)):
		return "", fmt.Errorf("system %q has several endpoints: choose %s, as in do: %s", system, words.List(words.Quoted(offered), "or"), offered[0])
	}
	return "", nil
}

// answers tells whether a system that gets the requests of a service leads to the store whose answer is passed back.
func answers(s *experiments.Scenario, self, system string) bool {
	return s.Store(system) != "" && s.Store(system) == s.Store(self)
}

// dependencies returns whom a machine asks for requests with some verbs. What it passes on to a
// store keeps its identity; the others are beside it, and beside each other.
func (f *farm) dependencies(all calls, incoming []*ask.Verb) []service.Dependency {
	w, passes := f.world, f.options.Passes()
	made := make([]service.Dependency, len(all))
	for i := range all {
		c, system := &all[i].Options, callee(&all[i])
		d := service.Dependency{
			Dial:     func(env *nodes.Env) *ask.Caller { return w.Caller(env, f.name, system, c.Settings()) },
			ByClient: c.byClient, Answers: answers(w.Scenario, f.name, system) && slices.Contains(passes, system),
			Times: max(c.times, 1), Apart: w.CallWays(system, c.Settings()), AtOnce: c.atOnce, WithPrevious: c.with != "", Detached: c.detached, Optional: c.optional,
		}
		d.Verb, d.Endpoint = asks(w.Scenario, &all[i], incoming)
		d.Skipped, d.Exclusive, d.When = 1-c.inBranches(), c.share != nil, c.branches
		if !d.Answers {
			d.Beside = f.beside
			f.beside += uint64(d.Times) * d.Apart
		}
		made[i] = d
	}
	return made
}

package saga

import (
	"cmp"
	"fmt"
	"time"

	"nines/experiments"
	"nines/experiments/param"
	"nines/experiments/policies"
	"nines/nodes/ask"
	"nines/nodes/transactions/ledger"
	"nines/sim/words"
)

// call is how another system is asked, by a step or for a publication.
type call struct {
	policies.Policies
	to       string // empty: the system that the call is named after
	verb     string // or an endpoint; empty: the usual one
	byClient bool
}

// Params leaves out the fallback: a step that is skipped or done elsewhere could not be undone.
// And no step uses what it reads, so a level for that would change nothing.
func (c *call) Params() []param.Param {
	around := param.Without(c.Policies.Params(), "fallback", "read-level")
	for i := range around {
		if around[i].Name == "timeout" {
			around[i].Default, around[i].Doc = "1s", "timeout for each attempt of the call. The attempt continues even after the user's deadline has passed"
		}
	}
	return append([]param.Param{
		{Name: "to", Label: "called system", Value: param.System(&c.to), Doc: "the system to call, if the call is not named after it; default: the name of the call"},
		{Name: "do", Label: "operation", Value: param.Text(&c.verb),
			Doc: "what to request: an operation such as `reserve`, or an endpoint of a service; " +
				"default: `write` if the called system supports it, otherwise its first operation"},
		{Name: "key", Label: "data key", Value: param.Choice(&c.byClient, "same user", false, true), Default: "same", Doc: "which data key the call uses. `same`: the key of the order; `user`: one key per user"},
	}, around...)
}

// step is a call that an order needs, with its compensation.
type step struct {
	call
	undo       *undo
	persistent bool
}

func (s *step) Params() []param.Param {
	own := s.call.Params()
	return append(own[:2:2], append([]param.Param{
		{Name: "undo", Label: "compensation", Value: param.MaybeGroup(&s.undo, "do"),
			Doc: "the compensating call that undoes this step. It uses the step's key and " +
				"timeout; default: none, so the step's effect remains if the order fails"},
		{Name: "persist", Label: "endless retries", Value: param.Bool(&s.persistent), Default: "false",
			Doc: "whether to retry the step indefinitely. `true`: retry with backoff until the step succeeds or is declined. This suits " +
				"a step that cannot be undone, and all later steps; `false`: undo the order once the step's retries are exhausted"},
	}, own[2:]...)...)
}

// undo is a compensation.
type undo struct {
	verb, to string
	attempts int64
}

func (u *undo) Params() []param.Param {
	return []param.Param{
		{Name: "do", Label: "compensating operation", Value: param.Text(&u.verb), Needed: true, Doc: "the operation or endpoint that undoes the step, such as refund"},
		{Name: "to", Label: "compensating system", Value: param.System(&u.to), Doc: "the system that receives the compensating call; default: the system that the step calls"},
		{Name: "attempts", Value: param.Int(&u.attempts, 1, 1000),
			Doc: "after this many failed attempts, the saga gives up compensating this step and continues with the earlier steps; default: no limit"},
	}
}

// callee returns the system that a call of a name goes to.
func (c *call) callee(name string) string { return cmp.Or(c.to, name) }

// resolve returns what a system is asked for under a name, or why it cannot be.
func resolve(s *experiments.Scenario, system, name string) (*ask.Verb, *ask.Endpoint, error) {
	switch offered := s.Endpoints(system); {
	case s.Endpoint(system, name) != nil:
		return s.Endpoint(system, name).Verb, s.Endpoint(system, name), nil
	case len(offered) == 1 && name == "":
		return offered[0].Verb, offered[0], nil
	case offered != nil && name == "":
		return nil, nil, fmt.Errorf("%q offers %s: choose one, as in do: %s", system, words.List(s.EndpointNames(system), "or"), offered[0].Name)
	case offered != nil:
		return nil, nil, fmt.Errorf("%q has no endpoint %q, only %s", system, name, words.List(s.EndpointNames(system), "and"))
	case name == "":
		return s.UsualVerb(system), nil, nil
	case s.Verb(system, name) == nil && s.Store(system) == "":
		return nil, nil, fmt.Errorf("%w: give it an endpoint %q, or let it call a ledger", s.CannotDo(system, name), name)
	case s.Verb(system, name) == nil:
		return nil, nil, s.CannotDo(system, name)
	}
	return s.Verb(system, name), nil, nil
}

// check returns what is wrong with a call, and at which of its keys.
func (c *call) check(s *experiments.Scenario, name string, machines int64) (string, error) {
	system := c.callee(name)
	if s.System(system) == nil {
		return "", nil // the decoder has said so
	}
	if key, err := c.Policies.Check(s, system, machines); err != nil {
		return key, err
	}
	verb, _, err := resolve(s, system, c.verb)
	if err == nil && ledger.Undoes(verb) {
		err = fmt.Errorf("%s is a compensation, so it belongs in `undo`", verb.Name)
	}
	return "do", err
}

func (t *step) check(s *experiments.Scenario, name string, machines int64) (string, error) {
	if key, err := t.call.check(s, name, machines); err != nil || t.undo == nil {
		return key, err
	}
	system := cmp.Or(t.undo.to, t.callee(name))
	if s.System(system) == nil {
		return "", nil
	}
	verb, endpoint, err := resolve(s, system, t.undo.verb)
	if err == nil && endpoint == nil && isLedger(s, s.Store(system)) && !ledger.Undoes(verb) {
		err = fmt.Errorf("%s would take another unit: to compensate at a ledger, use release, refund or cancel", verb.Name)
	}
	return "undo", err
}

func isLedger(s *experiments.Scenario, system string) bool {
	p := s.System(system)
	return p != nil && len(p.Kind.Verbs) > 0 && p.Kind.Verbs[0] == ledger.Verbs[0]
}

// limit returns how long all attempts of a call can take, with the waits between them.
func limit(p ask.Policies) time.Duration {
	total := p.Timeout
	if p.Bulkhead != nil {
		total += p.Bulkhead.MaxWait
	}
	if p.Retry != nil {
		for n, wait := int64(1), p.Retry.Backoff.Base; n < p.Retry.Attempts; n++ {
			wait = min(3*wait, p.Retry.Backoff.Max) // no backoff grows faster
			total += p.Timeout + wait
		}
	}
	return total
}

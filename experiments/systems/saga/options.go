package saga

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/param"
	"nines/experiments/policies"
	"nines/experiments/systems/internal/shared"
	"nines/nodes/ask"
	protocol "nines/nodes/transactions/saga"
)

// options are the parameters of an orchestrator. Those that the protocol knows go straight into its options.
type options struct {
	shared.Logged
	protocol.Options
	steps   []param.Named[step]
	pools   policies.Pools // nil until Check
	publish []param.Named[call]
}

func (o *options) Params() []param.Param {
	repeats := param.Unless(o.repeats, "no call is retried indefinitely: the saga uses no `undo`, `persist`, outbox or two-phase commit")
	return o.Around(
		param.Param{Name: "steps", Value: param.Systems(&o.steps), Doc: "the systems to call for each order, one after another in the sequence listed; default: none"},
		param.Param{Name: "publish", Label: "published messages", Value: param.Systems(&o.publish),
			Doc: "the systems that receive a message when an order is completed, such as a " +
				"queue or a log. The user does not wait for these messages; default: none"},
		param.Param{Name: "outbox", Value: param.Bool(&o.Outbox), Default: "true", Idle: param.Unless(func() bool { return len(o.publish) > 0 }, "nothing is published"),
			Doc: "whether the messages of `publish` use a transactional outbox. `true`: they are stored atomically with the " +
				"completed order, and a relay retries each until it gets a response, preserving their sequence per key; `false`: they " +
				"are sent from memory after the order is stored, and dropped once their retries are exhausted. With `durable: false`, a crash loses the outbox too"},
		param.Param{Name: "relay", Label: "outbox poll interval", Value: param.Duration(&o.Poll, 0, param.Day), Default: "100ms", Idle: param.Unless(o.relays, "there is no outbox"),
			Doc: "how often the relay polls the outbox for messages to publish; 0s: it tails the log, and sends them immediately"},
		param.Param{Name: "protocol", Value: param.Choice(&o.TwoPhase, "saga two-phase", false, true), Default: "saga", Idle: param.Unless(func() bool { return len(o.steps) > 0 }, "there is no step"),
			Doc: "how the steps of an order are made atomic. `saga`: each step takes effect immediately, and is compensated if a later " +
				"step fails; `two-phase`: each step is prepared at a ledger, which locks its key until the order commits or aborts"},
		param.Param{Name: "durable", Label: "durable orders", Value: param.Choice(&o.Volatile, "true false", false, true), Default: "true",
			Doc: "whether orders survive a crash of the orchestrator. `true`: the result of each step is logged, and orders " +
				"resume after a crash (with `protocol: two-phase`, undecided orders abort); `false`: orders are kept only in memory, as in a service that makes plain calls"},
		param.Param{Name: "wait", Label: "waiting for the outcome", Value: param.Choice(&o.Accepts, "true false", false, true), Default: "true", Idle: param.Unless(func() bool { return len(o.steps) > 0 }, "there is no step"),
			Doc: "whether the user waits for the outcome. `true`: the saga responds when all steps have succeeded, or as soon as one fails or " +
				"is declined, before any compensation; `false`: it responds as soon as the order has begun"},
		param.Param{Name: "backoff", Label: "initial backoff", Value: param.Duration(&o.Backoff.Base, time.Millisecond, param.Day), Default: "1s", Idle: repeats,
			Doc: "initial backoff before retrying a compensation, a step with `persist`, a commit or an " +
				"outbox message. It doubles with each retry, and random jitter shortens it by up to half"},
		param.Param{Name: "backoff-max", Label: "backoff limit", Value: param.Duration(&o.Backoff.Max, time.Millisecond, param.Day), Default: "30s", Idle: repeats, Doc: "upper limit for the exponential `backoff` between retries"},
	)
}

func (o *options) relays() bool { return o.Outbox && len(o.publish) > 0 }

func (o *options) repeats() bool {
	return o.relays() || slices.ContainsFunc(o.steps, func(t param.Named[step]) bool { return o.TwoPhase || t.Options.undo != nil || t.Options.persistent })
}

// Check returns what is wrong with the parameters together.
func (o *options) Check(s *experiments.Scenario) (string, error) {
	askForHistories(s, s.NameOf(o))
	if o.Backoff.Max < o.Backoff.Base {
		return "backoff", fmt.Errorf("the initial backoff, %v, is longer than backoff-max, %v", o.Backoff.Base, o.Backoff.Max)
	}
	o.pools = make(policies.Pools)
	for i := range o.steps {
		t := &o.steps[i]
		key, err := t.Options.check(s, t.Name, o.Machines())
		if err == nil {
			key, err = "pool", o.pools.Add(t.Options.callee(t.Name), t.Options.Settings().Pool)
		}
		if err == nil && o.TwoPhase {
			key, err = o.checkPrepared(s, i)
		}
		if err != nil {
			return strings.TrimSuffix("steps."+t.Name+"."+key, "."), err
		}
	}
	for i := range o.publish {
		c := &o.publish[i]
		if key, err := c.Options.check(s, c.Name, o.Machines()); err != nil {
			return "publish." + c.Name + "." + key, err
		}
		if err := o.pools.Add(c.Options.callee(c.Name), c.Options.Settings().Pool); err != nil {
			return "publish." + c.Name + ".pool", err
		}
	}
	return o.Logged.Check(s)
}

// Pool implements experiments.Pooling.
func (o *options) Pool(system string) *ask.PoolOptions { return o.pools[system] }

// checkPrepared returns why a step cannot take part in a two-phase commit.
func (o *options) checkPrepared(s *experiments.Scenario, i int) (string, error) {
	t := &o.steps[i]
	system := t.Options.callee(t.Name)
	same := func(other param.Named[step]) bool {
		return s.Store(other.Options.callee(other.Name)) == s.Store(system) && other.Options.byClient == t.Options.byClient
	}
	switch {
	case s.System(system) == nil:
	case !isLedger(s, s.Store(system)):
		return "", fmt.Errorf("%q cannot prepare: two-phase commit needs a ledger, or a service that passes all requests on to one", system)
	case slices.ContainsFunc(o.steps[:i], same):
		return "", fmt.Errorf("an earlier step prepares the same key at %q, and an order can lock it only once", s.Store(system))
	case t.Options.undo != nil:
		return "undo", fmt.Errorf("two-phase commit aborts its steps, so it needs no compensation: remove `undo` (in a variant, write undo: ~)")
	}
	return "", nil
}

// Advice also warns if the round trips of an order may outlast the deadline of a load. The user's
// request and the first record need one each. A step needs one for its record, and two for a
// call of a replicated system.
func (o *options) Advice(s *experiments.Scenario) string {
	text, took := o.Logged.Advice(s), time.Duration(2+3*len(o.steps))*o.Trip(s)
	for i := range s.Loads {
		if l := &s.Loads[i]; o.Machines() > 1 && !o.Accepts && s.Store(l.Calls) == s.NameOf(o) && took > l.Deadline {
			return strings.TrimSpace(fmt.Sprintf("%s An order can take %v, because its "+
				"machines are far apart. That is more than the deadline of workload %q.", text, took.Round(time.Millisecond), l.Name))
		}
	}
	return text
}

// Weigh refuses steps that multiply without bounds.
func (o *options) Weigh(s *experiments.Scenario, _ *experiments.Placed) (string, error) {
	return "steps", s.CheckWays()
}

// Repeats names the system of a step again for the call that ends it there. Each call needs
// identities of its own.
func (o *options) Repeats() (systems []string) {
	for i := range o.steps {
		if t := &o.steps[i].Options; o.TwoPhase || t.undo != nil && t.undo.to == "" {
			systems = append(systems, t.callee(o.steps[i].Name))
		}
	}
	return systems
}

// Orders names what its calls ask for.
func (o *options) Orders(each func(system, verb string)) {
	for i := range o.steps {
		t := &o.steps[i].Options
		if each(t.callee(o.steps[i].Name), t.verb); t.undo != nil {
			each(cmp.Or(t.undo.to, t.callee(o.steps[i].Name)), t.undo.verb)
		}
	}
	for i := range o.publish {
		each(o.publish[i].Options.callee(o.publish[i].Name), o.publish[i].Options.verb)
	}
}

// MeanCalls names the calls of an order that needs no compensation.
func (o *options) MeanCalls(_ string, each func(system, asked string, times, serial float64)) {
	for _, t := range o.steps {
		each(t.Options.callee(t.Name), t.Options.verb, 1, 1)
	}
	for _, c := range o.publish {
		each(c.Options.callee(c.Name), c.Options.verb, 1, 1)
	}
}

// Relays names the calls of an order that is completed.
func (o *options) Relays(string) (all []shared.Relay) {
	for i := range o.steps {
		all = append(all, shared.Relay{System: o.steps[i].Options.callee(o.steps[i].Name), Asked: o.steps[i].Options.verb})
	}
	for i := range o.publish {
		all = append(all, shared.Relay{System: o.publish[i].Options.callee(o.publish[i].Name), Asked: o.publish[i].Options.verb, Detached: !o.Outbox})
	}
	return all
}

// Fanout returns to how many requests one order leads if all goes well.
func (o *options) Fanout() int64 {
	return o.Machines()*int64(1+len(o.steps)+len(o.publish)) + int64(len(o.steps)+len(o.publish))
}

// Key says what the key of an order is.
func (o *options) Key() string { return "item" }

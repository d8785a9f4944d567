package ledger

import (
	"embed"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/param"
	"nines/experiments/systems/internal/shared"
	"nines/nodes"
	"nines/nodes/ask"
	protocol "nines/nodes/transactions/ledger"
	"nines/sim"
)

//go:embed lessons references
var files embed.FS

// Kind is a service that counts what orders hold.
func Kind() *experiments.System {
	return &experiments.System{
		Kind: "ledger",
		Doc: "A service with its own database that tracks stock, payments or bookings per key. Use it, alone or as a step of a " +
			"`saga`, to study double charges, overselling and idempotency keys.\n\n" +
			"The operations `reserve`, `charge` and `book` each take one unit for an order. Their compensations (undos), `release`, `refund` " +
			"and `cancel`, give one unit back. " +
			"An order is one operation of a workload, including all calls that it causes. The ledger may decline a request, for example when an item is " +
			"sold out. That counts as a response, not as a failure, but it ends the order: a calling service skips its remaining calls, and a saga undoes its earlier steps.\n\n" +
			"An operation's effect and its idempotency key are written atomically. A ledger can also take part in a " +
			"saga's two-phase commit. It has no thread limit: to model one, put a `service` in front of it.",
		Differences: []experiments.Difference{
			{Product: "Stripe", Text: "Stripe keeps an idempotency key for at least 24 hours and compares each retry with the " +
				"original request, like `idempotency: 24h`. It responds with 409 to a retry while the first request is still running. In the " +
				"model both requests are processed, and the second to commit receives the response of the first."},
			{Product: "Stripe", Text: "Stripe's API v1 also stores a 500 error under the idempotency key. In the model " +
				"errors are not stored, so a retry can succeed. Payments in the model have no amounts: each is one unit."},
			{Product: "Apache Seata", Text: "Seata's TCC fence corresponds to `undo: fenced`: it accepts a rollback that arrives " +
				"before its try request, and then rejects the late try. In the model the fence record is never cleaned up."},
		},
		Verbs:    protocol.Verbs,
		Keeps:    190,
		Usual:    []string{"at-most-once(%s)", "repeated(%s)", "excess-undos(%s)"},
		Events:   []*nodes.Event{protocol.Replays},
		Measures: measuresOfLedgers(),
		Files:    files,
		New:      func() experiments.Options { return new(options) },
	}
}

// options are the parameters of a ledger. Those that the protocol knows go straight into its options.
type options struct {
	shared.Logged
	protocol.Options
	keys *keys
	undo *protocol.Undo
}

func (o *options) Params() []param.Param {
	return o.Around(
		param.Param{Name: "stock", Value: param.Maybe(&o.Stock, func(n *int64) param.Value { return param.Int(n, 0, 1e12) }),
			Doc: "how many units of each key (item) are in stock. Once all are taken, the item is sold out, and it is never restocked; default: no limit"},
		param.Param{Name: "service", Label: "service time", Value: param.Times(&o.Service),
			Doc: "how long a request is processed before it takes effect. Any number of requests can run " +
				"concurrently. A request with a known idempotency key takes no time; default: no time"},
		param.Param{Name: "declines", Label: "decline rate", Value: param.Share(&o.Declines), Default: "0%",
			Doc: "share of the operations that the ledger declines, like a declined credit card. Their " +
				"retries are declined too. A compensation, such as a refund, is never declined"},
		param.Param{Name: "errors", Label: "error rate", Value: param.Share(&o.Errors), Default: "0%",
			Doc: "share of the attempts, including compensations, that fail without taking effect. The caller cannot tell whether the attempt took effect"},
		param.Param{Name: "idempotency", Value: param.MaybeGroup(&o.keys, "retention"),
			Doc: "store each response under an idempotency key, and replay it for later " +
				"requests with the same key; default: every request is treated as new"},
		param.Param{Name: "undo", Label: "compensation mode", Value: param.Maybe(&o.undo, func(u *protocol.Undo) param.Value {
			return param.Choice(u, "blind matched fenced", protocol.Blind, protocol.Matched, protocol.Fenced)
		}),
			Doc: "how a compensation, such as a refund, is handled. `blind`: always give a unit back, " +
				"even if the order never took one; `matched`: give back only what the order holds; " +
				"`fenced`: like `matched`, and also reject any operation of that order that arrives after the compensation; default: `fenced` if `idempotency` is set, otherwise `blind`"},
	)
}

// keys are idempotency keys.
type keys struct{ protocol.Keys }

func (k *keys) Params() []param.Param {
	return []param.Param{
		{Name: "retention", Label: "idempotency key retention", Value: param.Duration(&k.Retention, time.Millisecond, 365*param.Day), Default: "24h",
			Idle: param.Unless(func() bool { return k.Scope != protocol.PerAttempt }, "with `per: attempt`, no idempotency key is ever reused"),
			Doc:  "how long an idempotency key is kept after its first response. A retry that arrives later is treated as a new request"},
		{Name: "per", Label: "idempotency key scope", Value: param.Choice(&k.Scope, "request attempt user", protocol.PerRequest, protocol.PerAttempt, protocol.PerUser), Default: "request",
			Doc: "how callers generate idempotency keys. `request`: one key for a request and all its retries; `attempt`: a " +
				"new key for each retry; `user`: one key for all requests of a user. The last two are common mistakes"},
		{Name: "compare", Label: "request comparison", Value: param.Choice(&k.Unchecked, "true false", false, true), Default: "true",
			Idle: param.Unless(func() bool { return k.Scope == protocol.PerUser }, "different requests share an idempotency key only with `per: user`"),
			Doc:  "what happens when a different request reuses an idempotency key. `true`: it is declined; `false`: it receives the stored response, and has no effect"},
	}
}

// Usual has oversold for a ledger with a stock.
func (o *options) Usual(s *experiments.Scenario, name string) []string {
	usual := s.System(name).Kind.Usual
	if o.Stock == nil {
		return usual
	}
	return append(slices.Clip(usual), "oversold(%s)")
}

// Build adds the machines.
func (o *options) Build(w *experiments.World, name string) experiments.Instance {
	s := o.Options
	if o.keys != nil {
		s.Keys, s.Undo = &o.keys.Keys, protocol.Fenced
	}
	if o.undo != nil {
		s.Undo = *o.undo
	}
	s.Luck, s.Spacing = w.Engine.Key("declines", sim.HashString(name)), w.Spacing()
	s.Group, s.Books = shared.Group(o.Election), &protocol.Books{Now: w.Engine.Now}
	return instance{w, o.Add(w, name, func() nodes.Protocol { return protocol.New(&s) }), &s, new(recording)}
}

// Outlook waits for elections, and for the requests at work.
func (o *options) Outlook(changed sim.Time) experiments.Outlook {
	return experiments.Outlook{Until: changed.Add(o.Settling() + 10*shared.Mean(o.Service))}
}

// instance is a ledger that has been built.
type instance struct {
	world    *experiments.World
	machines []nodes.ID
	settings *protocol.Options

	recording *recording
}

// Members returns the machines.
func (b instance) Members() []nodes.ID { return b.machines }

// Port returns them for those who ask.
func (b instance) Port() ask.Port { return protocol.Port(b.world.Cluster, b.machines) }

// Account returns the books without their clock, which would keep the whole world alive.
func (b instance) Account() any {
	s := *b.settings
	s.Books = &protocol.Books{Entries: s.Books.Entries, Busy: s.Books.Busy}
	return shared.Books{Options: &s, Keeper: b.survey()}
}

// DoesAs lets the steps of two-phase commit pass through a service. Only a saga asks for them, so the
// kind does not declare them.
func (*options) DoesAs(v *ask.Verb) *ask.Verb {
	if v == protocol.Prepare || v == protocol.Commit || v == protocol.Abort {
		return v
	}
	return nil
}

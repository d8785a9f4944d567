package ledger

import (
	"slices"

	"nines/nodes/ask"
	"nines/nodes/consensus/host"
	"nines/sim"
	"nines/sim/deque"
)

// command is a request as the log has it.
type command struct {
	verb        *ask.Verb
	id          ask.ID
	client, key uint64
	at          sim.Time // by the clock of the leader, so that all members let keys expire alike
}

func (c *command) encode() []byte {
	return host.Encode(nil, uint64(slices.Index(allVerbs, c.verb)), uint64(c.id), c.client, c.key, uint64(c.at))
}

func decode(d host.Decoder) command {
	return command{allVerbs[d.Number()], ask.ID(d.Number()), d.Number(), d.Number(), sim.Time(d.Number())}
}

// claim is the part of an order that concerns one key.
type claim struct {
	order ask.ID
	key   uint64
}

// holding is what a claim has.
type holding struct {
	units  int64
	fenced bool
}

// idempotencyKey names a request, as far as its caller has made that possible.
type idempotencyKey struct {
	of   uint64
	undo bool
}

// stored is the first answer to a key.
type stored struct {
	request claim
	result  Result
	until   sim.Time
}

// accounts are the durable state. Only commands of the log change it, and its time is that of the
// commands, so all members come to the same state. For each key, taken is the sum of the units of
// its holdings.
type accounts struct {
	*Options
	taken    map[uint64]int64 // of each key; blind undos can make that negative
	holdings map[claim]holding
	locks    map[uint64]ask.ID // the order that has prepared a key
	answers  map[idempotencyKey]stored
	keys     deque.Deque[idempotencyKey] // of these, oldest first
}

func newAccounts(o *Options) accounts {
	return accounts{Options: o, taken: make(map[uint64]int64), holdings: make(map[claim]holding), locks: make(map[uint64]ask.ID), answers: make(map[idempotencyKey]stored)}
}

func (a *accounts) claimOf(c *command) claim { return claim{a.Order(c.id), c.key} }

// execute does a command. replayed tells that the result is a stored one. The effect and the stored
// answer come from one command, so no crash can keep one without the other.
func (a *accounts) execute(c *command) (result Result, replayed bool) {
	switch {
	case c.verb == Prepare:
		return a.prepare(c), false
	case c.verb == Commit || c.verb == Abort:
		return a.resolve(c), false
	case !Undoes(c.verb) && a.holdings[a.claimOf(c)].fenced: // before the key, whose yes no longer holds
		return TooLate, false
	case a.Keys == nil:
		return a.perform(c), false
	}
	a.expire(c.at)
	key := a.keyOf(c)
	if first, known := a.answers[key]; known {
		if first.request != a.claimOf(c) && !a.Keys.Unchecked {
			return KeyInUse, false
		}
		return first.result, true
	}
	result = a.perform(c)
	a.answers[key] = stored{a.claimOf(c), result, c.at.Add(a.Keys.Retention)}
	a.keys.Push(key)
	return result, false
}

func (a *accounts) keyOf(c *command) idempotencyKey {
	return idempotencyKey{[...]uint64{PerRequest: uint64(c.id.Operation()), PerAttempt: uint64(c.id), PerUser: c.client}[a.Keys.Scope], Undoes(c.verb)}
}

// knows tells whether a command will probably find its key.
func (a *accounts) knows(c *command) bool {
	if a.Keys == nil {
		return false
	}
	first, known := a.answers[a.keyOf(c)]
	return known && first.until > c.at
}

func (a *accounts) expire(now sim.Time) {
	for a.keys.Len() > 0 && a.answers[*a.keys.First()].until <= now {
		delete(a.answers, a.keys.Pop())
	}
}

func (a *accounts) perform(c *command) Result {
	if Undoes(c.verb) {
		return a.giveBack(a.claimOf(c), a.Undo)
	}
	return a.take(c)
}

// take gives the order one more unit, unless the key is sold out or the order is declined. It never
// lets taken exceed the stock. A blind undo can still cause overselling, because it lowers taken
// for a unit that nobody held.
func (a *accounts) take(c *command) Result {
	if a.Stock != nil && a.taken[c.key] >= *a.Stock {
		return SoldOut
	}
	if a.declines(c.id) {
		return Declined
	}
	h := a.holdings[a.claimOf(c)]
	h.units++
	a.holdings[a.claimOf(c)] = h
	a.taken[c.key]++
	return Taken
}

// declines draws by the place of the order among all orders, because its identity depends on the
// design. So two designs meet the same cards.
func (a *accounts) declines(id ask.ID) bool {
	order := a.Order(id)
	draws := a.Luck.At(sim.Cause(uint64(order-1)/max(a.Spacing, 1)), uint64(id.Operation()-order))
	return a.Declines > 0 && draws.Float64() < a.Declines
}

// giveBack undoes one unit of a claim. With Fenced it leaves a mark even if there is nothing to
// give back, so that an operation which its own undo has overtaken is refused.
func (a *accounts) giveBack(of claim, rule Undo) Result {
	h, result := a.holdings[of], Nothing
	if h.units > 0 || rule == Blind {
		h.units--
		a.taken[of.key]--
		result = GivenBack
	}
	h.fenced = rule == Fenced
	a.holdings[of] = h
	return result
}

// prepare takes a unit at once, so that operations which ignore locks cannot take it away. At most
// one order holds the lock of a key, and a repeated prepare takes no second unit.
func (a *accounts) prepare(c *command) Result {
	of := a.claimOf(c)
	switch h := a.holdings[of]; {
	case h.fenced:
		return TooLate
	case h.units > 0:
		return Nothing
	case a.locks[c.key] != 0:
		return Locked
	}
	result := a.take(c)
	if result == Taken {
		a.locks[c.key] = of.order
	}
	return result
}

// resolve commits or aborts, and frees the key only if this order has locked it. Both may be
// repeated. The coordinator must never send both for one order: an abort gives the unit back even
// after a commit.
func (a *accounts) resolve(c *command) Result {
	of := a.claimOf(c)
	if a.locks[c.key] == of.order {
		delete(a.locks, c.key)
	}
	if c.verb == Abort {
		return a.giveBack(of, Fenced)
	}
	if a.holdings[of].units == 0 {
		return Unprepared
	}
	return Nothing
}

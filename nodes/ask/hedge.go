package ask

import (
	"slices"
	"time"

	"nines/nodes"
	"nines/nodes/resilience/breaker"
	"nines/sim"
)

// Hedge sends further attempts while the first is still under way. The first good answer
// wins. The others are not cancelled: their machines do the work, and a write may take effect
// after its operation is over.
//
// To the time-out, the breaker and the retries, an attempt and its hedges are one. A hedge needs
// what a retry needs of the budget, and a breaker that is closed.
type Hedge struct {
	After     time.Duration // from one attempt to the next; 0 sends all at once
	Times     int64         // further attempts at most; 0 is 1
	ReadsOnly bool          // operations that mutate are not hedged
}

// Overtaken is the Reason of a request that lost to another attempt of a hedged operation, and
// has not failed.
const Overtaken = "another attempt was faster"

// arm sets the alarm for the next hedge, if there is to be one.
func (k *call) arm(now sim.Time) {
	h := k.caller.Policies.Hedge
	applies := h != nil && !(h.ReadsOnly && k.asked.Verb.Mutates)
	if !applies || k.hedged == max(h.Times, 1) || now.Add(h.After) >= k.limit {
		return
	}
	if k.hedging == nil {
		k.hedging = k.hedge
	}
	k.alarm = k.caller.env.After(h.After, k.hedging)
}

// hedge makes another attempt beside those that are under way.
func (k *call) hedge() {
	c, now := k.caller, k.caller.env.Monotonic()
	barred := now >= k.limit || c.breaker != nil && c.breaker.state != breaker.Closed
	if barred || c.retry != nil && !c.retry.Hedge(now) {
		return
	}
	avoid := []nodes.ID{k.first.Machine}
	for _, t := range k.hedges[:k.hedged] {
		avoid = append(avoid, t.Machine)
	}
	if k.hedged++; int64(len(k.hedges)) < k.hedged {
		k.hedges = append(k.hedges, new(try))
	}
	k.arm(now)
	k.hedges[k.hedged-1].begin(k, now, k.limit, avoid)
}

// turnTo gives the record of the call to a try. A record has room for one request that is
// under way, so those of the other tries wait among the earlier ones.
func (k *call) turnTo(t *try) {
	if k.head == t {
		return
	}
	k.head.parked = k.caller.Journal.swap(k.record, &t.Operation, t.parked)
	k.head, t.parked = t, nil
}

// swap makes the last request of a record an earlier one, and returns it. An earlier one of an
// attempt takes its place; nil leaves the place free.
func (j *Journal) swap(number int, o *Operation, earlier *Turn) (parked *Turn) {
	r := j.record(number)
	if r == nil {
		return nil
	}
	if r.Node >= 0 {
		parked = &Turn{r.ID, r.Node, r.Sent, r.Return, r.Outcome, r.Reason, r.Earlier}
		r.Earlier, r.Node = parked, -1
	}
	for link := &r.Earlier; *link != nil; link = &(*link).Earlier {
		if *link == earlier {
			*link = earlier.Earlier
			r.Operation, r.Answer = *o, Answer{Outcome: earlier.Outcome, Reason: earlier.Reason}
			r.Node, r.Sent, r.Return, r.Origin = earlier.Node, earlier.Sent, earlier.Return, Origin{}
			break
		}
	}
	return parked
}

// lost notes how a request ended after another attempt had won. A good answer counts as
// unknown, because nobody has looked at it.
func (j *Journal) lost(request *Turn, answer *Answer) {
	if request == nil {
		return
	}
	request.Return, request.Outcome, request.Reason = j.engine.Now(), answer.Outcome, answer.Reason
	if answer.Outcome == OK {
		request.Outcome, request.Reason = Unknown, Overtaken
	}
}

// hedge begins an attempt beside others. It goes to another machine if that can answer as well,
// at the client's own site if possible. Its session stays where it is.
func (s *seeker) hedge(now sim.Time, a *Attempt) Step {
	needsLeader := s.Led && (a.Verb.Mutates || !s.ReadAny)
	choosesAnew := s.Resolver != nil || s.Spread
	if choosesAnew || needsLeader && s.sessions != nil {
		return s.send(now, a)
	}
	free := func(i int32) bool { return !slices.Contains(a.Avoid, s.Machines[i].ID) }
	draws := s.env.Draw("choice of " + s.Name)
	at, found := s.pick(draws, func(i int32) bool { return free(i) && s.Machines[i].Site == s.habits.Site })
	if !found {
		at, found = s.pick(draws, free)
	}
	switch {
	case !found:
	case s.sessions == nil:
		return Step{To: s.Machines[at].ID, Message: s.Codec.Request(&a.Operation, a.Until.Sub(now))}
	default:
		a.detour, a.aside = session{home: at, at: at}, true
	}
	return s.send(now, a)
}

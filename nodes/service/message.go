package service

import (
	"fmt"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
)

// Response is the answer.
type Response struct {
	Outcome  Outcome
	StandIn  bool // the answer is that of a fallback, and tells nothing
	Mismatch bool // this and the next two are as in an ask.Answer
	Result   ask.Value
	List     []ask.Value
	Declined bool `trace:"omitzero"` // by a system that it called; the calls after that one were not made

	Harvest ask.Harvest
}

// Fold folds the content into the digest of the run.
func (r Response) Fold(d *sim.Digest) {
	d.Word(uint64(r.Outcome))
	d.Word(uint64(r.Result))
}

// Faulty tells a balancer whether the request came to nothing, and the client is not to blame.
func (r Response) Faulty() bool { return r.Outcome.faulty() }

// Ending tells a trace what the response means.
func (r Response) Ending() ask.Answer { return Codec{}.Answer(nil, r) }

// faulty is false for what HTTP answers with a status of 4xx.
func (o Outcome) faulty() bool { return !o.OK() && o != Limited && o != Unread }

// Outcome is what became of a request.
type Outcome uint8

const (
	Answered  Outcome = iota
	Degraded          // answered, with a fallback for a call
	Failed            // by its own error
	Uncalled          // a call that it needs came to nothing
	Rejected          // the queue was full
	Shed              // it waited too long
	Expired           // its sender had hung up when its turn came
	Lost              // the machine crashed
	Present           // it is still there
	Limited           // by the rate limit
	Throttled         // by the adaptive limit
	Displaced         // its priority was too low
	Unread            // its client was too slow for the header time-out
)

// Events are what machines tell their users: requests that they turned away, and calls that they
// left out.
var Events = []*nodes.Event{
	{Name: "rejected", Unit: "rejected requests", Frequent: true, Doc: "requests were rejected because the queue was full"},
	{Name: "shed", Unit: "shed requests", Frequent: true, Doc: "requests were dropped from the queue because they had waited too long"},
	{Name: "expired", Unit: "expired requests", Frequent: true, Doc: "requests were dropped because their caller had stopped waiting"},
	{Name: "rate-limited", Unit: "rate-limited requests", Frequent: true, Doc: "requests were rejected by the rate limit"},
	{Name: "throttled", Unit: "throttled requests", Frequent: true, Doc: "requests were rejected by the adaptive concurrency limit"},
	{Name: "displaced", Unit: "displaced requests", Frequent: true, Doc: "lower-priority requests were rejected to shed load"},
	{Name: "header-timed-out", Unit: "header timeouts", Frequent: true, Doc: "clients were too slow to send their requests"},
	leftOut,
}

var leftOut = &nodes.Event{Name: "left-out", Unit: "skipped calls", Frequent: true, Doc: "optional calls were skipped because of overload"}

// event returns what is told of a request that was turned away.
func (o Outcome) event() *nodes.Event {
	if o >= Limited {
		return Events[3+o-Limited]
	}
	return Events[o-Rejected]
}

// String returns "answered", "degraded", and so on.
func (o Outcome) String() string {
	return [...]string{
		"answered", "degraded", "failed", "dependency failed", "rejected", "shed", "expired", "lost", "present",
		"rate-limited", "throttled", "displaced", "header timed out",
	}[o]
}

// OK tells whether the sender has got what it asked for, or a stand-in.
func (o Outcome) OK() bool { return o <= Degraded }

// TurnedAway tells whether the request was Limited, Throttled or Displaced.
func (o Outcome) TurnedAway() bool { return o >= Limited && o <= Displaced }

// Codec speaks to the machines of a service.
type Codec struct{ ask.Plain }

// Answer reads an answer. Who was turned away at the door has certainly changed
// nothing; of others that failed one does not know.
func (Codec) Answer(_ *ask.Operation, m nodes.Message) (a ask.Answer) {
	r, ok := m.(Response)
	if !ok {
		panic(fmt.Sprintf("service: a service must answer with a service.Response, not with the %T %+v", m, m))
	}
	a = ask.Answer{Reason: r.Outcome.String(), Mismatch: r.Mismatch, Result: r.Result, List: r.List, Degraded: r.StandIn, Declined: r.Declined, Harvest: r.Harvest}
	switch r.Outcome {
	case Answered:
		a.Outcome, a.Reason = ask.OK, ""
	case Degraded:
		a.Outcome = ask.OK
	case Rejected, Shed, Expired, Limited, Throttled, Displaced, Unread:
		a.Outcome = ask.Fail
	}
	return a
}

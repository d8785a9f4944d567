package fates

import (
	"nines/experiments"
	"nines/nodes/ask"
)

// This file records calls that went wrong during asynchronous work. A holder is a system, such as a
// queue, that accepts a job and processes it after responding. A part is a call whose outcome the
// response to the user does not show. The fate of an operation is its outcome including asynchronous
// work, ordered from Done (best) to Lost (worst). Work tracks these fates, and is the run's Follower
// (its observer of calls) if tracking is on. Declined means refused for a business reason, such as
// "sold out".

// Shortfall is a required call, made for a job, that failed, was declined or is unfinished without
// the job's Holder knowing.
type Shortfall struct {
	Result
	ID      ask.ID
	OwnID   bool // it leads to a store, so no other call of the job has its ID
	Request Request
}

// Shortfalls returns the shortfalls of one job of a system. The run must be over.
func Shortfalls(o *experiments.Observation, system string, id ask.ID) []Shortfall {
	if w, follows := o.Follower().(*Work); follows {
		return w.shortfalls[job{w.holderOf(system).number, id.Operation()}]
	}
	return nil
}

// noteShortfalls records the Shortfalls of an operation. It must be called before Close drops the
// holders.
func (w *Work) noteShortfalls(op *operation, last Result) {
	for p := op.parts; p != nil && last.Fate != Done; p = p.next { // harm behind an optional call only degrades it
		if p.parent.holder == workloadHolder || p.optional { // workloadHolder: made for the request itself, not for a job
			continue
		}
		r := w.partResult(op, p)
		silentlyDeclined := r.Fate == Declined && p.caller.declining != nil // the callee declines inside a successful response
		if r.Fate >= Waiting || silentlyDeclined {
			w.shortfalls[p.parent] = append(w.shortfalls[p.parent], Shortfall{r, p.id, p.caller.storePaths(p.endpoint) > 0, Request{p.caller.to, p.verb, p.endpoint}})
		}
	}
}

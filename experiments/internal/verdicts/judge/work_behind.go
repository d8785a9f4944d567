package judge

import (
	"nines/experiments"
	"nines/nodes/ask"
)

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
		return w.harmed[job{w.holderOf(system).number, id.Operation()}]
	}
	return nil
}

// noteHarm records the Shortfalls of an operation. It must be called before Close drops the
// holders.
func (w *Work) noteHarm(op *operation, last Result) {
	for p := op.parts; p != nil && last.Fate != Done; p = p.next { // harm behind an optional call only degrades it
		if p.parent.holder == ofLoads || p.optional {
			continue
		}
		r := w.ofPart(op, p)
		silentlyDeclined := r.Fate == Declined && p.caller.declining != nil
		if r.Fate >= Waiting || silentlyDeclined {
			w.harmed[p.parent] = append(w.harmed[p.parent], Shortfall{r, p.id, p.caller.ways(p.endpoint) > 0, Request{p.caller.to, p.verb, p.endpoint}})
		}
	}
}

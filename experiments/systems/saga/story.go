package saga

import (
	"cmp"
	"fmt"

	"nines/experiments"
	"nines/nodes/ask"
	protocol "nines/nodes/transactions/saga"
)

// Narrate tells what the orchestrator did for an operation of a load.
func (a account) Narrate(name string, order ask.ID) (all []experiments.Moment) {
	for _, o := range a.Journal.Orders {
		if a.origin(o.ID) != order {
			continue
		}
		for i := range o.Events {
			all = append(all, experiments.Moment{At: o.Events[i].At, Text: a.tell(name, o, i)})
		}
	}
	return all
}

// Completed adds the operations of loads for which it has completed an order.
func (a account) Completed(to map[ask.ID]bool) {
	for _, o := range a.Journal.Orders {
		if o.Phase == protocol.Completed {
			to[a.origin(o.ID)] = true
		}
	}
}

func (a account) tell(name string, o *protocol.Order, event int) string {
	switch e := &o.Events[event]; {
	case e.What == protocol.TakenOver:
		return name + " finds it unfinished in its log"
	case e.What == protocol.Asked:
		return fmt.Sprintf("%s asks %s to %s", name, a.targets[e.Call].system, a.asked(e.Call))
	case e.What == protocol.Answered:
		return fmt.Sprintf("%s at %s %s", a.asked(e.Call), a.targets[e.Call].system, ending(e))
	case e.Phase == protocol.Doing && event > 0:
		return name + " has no record of it, receives a retry, and starts over"
	case e.Phase == protocol.Doing:
		return fmt.Sprintf("%s begins it, for item %d", name, o.Key)
	case e.Phase == protocol.Undoing:
		return name + " begins to undo it"
	case e.Phase == protocol.Completed:
		return name + " completes it"
	}
	return name + " closes it as failed"
}

func (a account) asked(c *protocol.Call) string {
	if c.Endpoint != nil && !a.TwoPhase {
		return c.Endpoint.Name
	}
	return c.Verb.Name
}

func ending(e *protocol.Event) string {
	switch {
	case e.Declined:
		return "is declined: " + cmp.Or(e.Reason, "declined")
	case e.Outcome == ask.OK && e.Strays:
		return "succeeds, after an attempt with an unknown outcome"
	case e.Outcome == ask.OK:
		return "succeeds"
	case e.Outcome == ask.Fail:
		return "fails without an effect: " + e.Reason
	}
	return "ends with an unknown outcome: " + cmp.Or(e.Reason, "no answer")
}

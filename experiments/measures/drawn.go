package measures

import (
	"slices"

	"nines/experiments"
	"nines/workloads/history"
)

// drawnHistory is Measure.History for the rules. That of a workload omits what other workloads write to
// keys that it never uses. Nobody in the judged history reads those writes, so no verdict depends on them.
func drawnHistory(o *experiments.Observation, args experiments.Arguments) history.History {
	of := args["of"]
	store := judged(o.Scenario, of)
	if store.Name == of {
		return o.Asked(of)
	}
	h, isUsed := told(o.Seen(store.Name), of), make(map[uint64]bool)
	for _, op := range h {
		if op.Group != of {
			continue
		}
		for part := range op.Parts() {
			isUsed[part.Key] = true
		}
	}
	return slices.DeleteFunc(h, func(op history.Op) bool {
		return !isUsed[op.Key] && !slices.ContainsFunc(op.More, func(key uint64) bool { return isUsed[key] })
	})
}

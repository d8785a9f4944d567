package experiments

// factOf is one of the System.Facts of a system.
type factOf struct{ system, name string }

// NoteFact records an amount for one of the System.Facts of a system. The run keeps the greatest.
// Unlike an event, a fact is in no measure, story or trace: only Difference.When reads it.
func (w *World) NoteFact(system, name string, amount int64) {
	if w.facts == nil {
		w.facts = make(map[factOf]int64)
	}
	key := factOf{system, name}
	w.facts[key] = max(w.facts[key], amount)
}

// Fact returns the greatest amount that a system has noted, or 0.
func (o *Observation) Fact(system, name string) int64 { return o.facts[factOf{system, name}] }

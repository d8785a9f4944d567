package view

import "nines/nodes/ask"

// Caller adds the circuit breaker and the pool of a caller, which may be nil. name tells it
// from the other callers of the machine, and may be empty.
func (d *Drawing) Caller(name string, c *ask.Caller) {}

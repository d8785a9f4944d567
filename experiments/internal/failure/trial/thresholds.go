package trial

// These thresholds are judgments that several files share. The others stand where they are used, or in
// package steady. One that is called a part is a divisor: 4 means a quarter.

// closeLookPart is steady.LookPart in an overload, whose seconds cost many events.
const closeLookPart = 8

// reactionsToRest of the slowest system are awaited, because one may set off another.
const reactionsToRest = 2

// What a run may spend.
const (
	extraPart       = 4 // of its work, on what only makes it more exact; later phases need the rest
	cycleAllowances = 2 // on a cycle, which comes on top of the wait for the steady state
)

// divisorMin stands in for a divisor of 0. As a time, it is one tick of the clock.
const divisorMin = 1e-9

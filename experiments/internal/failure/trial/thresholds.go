package trial

// These thresholds are judgments that several files share. The others stand where they are used.
// One that is called a part is a divisor: 4 means a quarter.

// A window is a part of the wait so far. So a long wait needs few looks, and overshoots by only that part.
const (
	lookPart      = 4
	closeLookPart = 8 // in an overload, whose seconds cost many events
)

// How long something is watched.
const (
	cyclesWatched   = 2 // of a breaker or the like; these hold a whole one wherever they begin
	reactionsToRest = 2 // of the slowest system, because one may set off another
	turnsOfAll      = 6 // after which only one user in 400 has not asked
	thinWindowsMin  = 3 // a shorter time at a thin load saves next to nothing
)

// What a run may spend.
const (
	extraPart       = 4 // of its work, on what only makes it more exact; later phases need the rest
	stridesPerWait  = 4 // at least, because the allowance is checked only between them
	cycleAllowances = 2 // on a cycle, which comes on top of the wait for the steady state
)

// A Doubt that cannot tell what it Wants asks for so many times the work so far. Much less would
// take many repetitions, and much more would look unaffordable.
const (
	moreWork    = 2 // of a whole run
	farMoreWork = 4 // of a wait or a warm-up whose end is not in sight
)

// divisorMin stands in for a divisor of 0. As a time, it is one tick of the clock.
const divisorMin = 1e-9

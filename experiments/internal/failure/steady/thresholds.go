package steady

import "time"

// These thresholds are judgments that several files or packages share. The others stand where they are
// used. One that is called a part is a divisor: 4 means a quarter.

// LookPart makes a window a part of the wait so far. So a long wait needs few looks, and overshoots by
// only that part.
const LookPart = 4

// How long something is watched.
const (
	CyclesWatched  = 2    // of a breaker or the like; these hold a whole one wherever they begin
	TurnsOfAll     = 6    // after which only one user in 400 has not asked
	WatchedMax     = 3000 // requests are watched for the sake of many users, if none of them fails
	ThinWindowsMin = 3    // a shorter time at a thin load saves next to nothing
	Slices         = 12   // samples stand for a wait at a thin load

	// RelaxationArrivals times q² arrivals let a queue at its limit wander by ten times its length q.
	// One that has kept its length for so long is not at its limit.
	RelaxationArrivals = 50

	// FailoverMax is how long the usual failover of a store, or the removal of a dead pod, takes at most.
	FailoverMax = 75 * time.Second
	// LongCycle is the shortest that a few windows, which cover a failover, may not hold in full.
	LongCycle = FailoverMax
)

// Shares of failing requests.
const (
	Stopped   = 0.9  // above it, a short window cannot tell a collapse from the state itself
	NearlyAll = 0.99 // from it on, a state cannot get worse
)

// NearCapacity is the utilisation above which queues build up by chance, so that neither probes
// nor short windows tell how requests fare.
const NearCapacity = 0.7

// WaitMax is the most events of one wait. What it leaves in memory takes up to 50 bytes for each.
const WaitMax = 12_000_000

// stridesPerWait is their least number, because the allowance is checked only between them.
const stridesPerWait = 4

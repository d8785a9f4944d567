package parallel

import (
	"fmt"
	"runtime/debug"
	"time"

	"nines/sim"
)

// askEvery is how often Unless asks whether it is interrupted.
const askEvery = 100 * time.Millisecond

// Unless waits for a computation that may not notice an interruption, such as the check of a long
// history. Once interrupted says so, it returns sim.ErrInterrupted and leaves the computation to end
// by itself, so that must write nothing which the caller still uses. interrupted may be nil.
func Unless[T any](interrupted func() bool, compute func() (T, error)) (none T, _ error) {
	if interrupted == nil {
		return compute()
	}
	var (
		value    T
		err      error
		panicked string
	)
	done := make(chan struct{})
	go func() {
		defer close(done)
		defer func() {
			if thrown := recover(); thrown != nil {
				panicked = fmt.Sprintf("%v\n%s", thrown, debug.Stack())
			}
		}()
		value, err = compute()
	}()
	for tick := time.Tick(askEvery); ; {
		select {
		case <-done:
			if panicked != "" {
				panic(panicked) // where the caller can recover it
			}
			return value, err
		case <-tick:
			if interrupted() {
				return none, sim.ErrInterrupted
			}
		}
	}
}

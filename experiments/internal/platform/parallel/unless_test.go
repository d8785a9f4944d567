package parallel

import (
	"errors"
	"testing"

	"nines/sim"
)

func TestUnlessLeavesAComputationThatNeverAsks(t *testing.T) {
	stuck := make(chan int)
	defer close(stuck)
	_, err := Unless(func() bool { return true }, func() (int, error) { return <-stuck, nil })
	if !errors.Is(err, sim.ErrInterrupted) {
		t.Errorf("the error is %v", err)
	}
}

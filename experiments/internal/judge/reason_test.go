package judge_test

import (
	"testing"

	"nines/experiments/internal/judge"
)

func TestDisplayReason(t *testing.T) {
	const (
		stored = "no fault was left after 2s, but from 3s on, all 9 write operations of users failed"
		want   = `all faults had ended by 2s, but from 3s on, all 9 write requests from "users" failed`
	)
	if got := judge.DisplayReason(stored); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

package judge_test

import (
	"testing"

	"nines/experiments/internal/verdicts/judge"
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

func TestMarkOperations(t *testing.T) {
	got := judge.MarkOperations("read 15 returned 5 before write 5 of value 5 began")
	if want := "read #15 returned 5 before write #5 of value 5 began"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

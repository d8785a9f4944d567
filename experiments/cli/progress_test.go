package cli

import (
	"testing"
	"time"

	"nines/experiments/report"
)

func TestTheBarFitsTheTerminal(t *testing.T) {
	for _, c := range []struct {
		done, total int64
		style       report.Style
		want        string
	}{
		{4, 10, report.Style{Width: 60, Unicode: true}, "|████      | 4 of 10 runs, about 12s to go"},
		{10, 10, report.Style{Width: 22}, "|=====| 10 of 10 runs"},
		{1, 3, report.Style{}, "|==========                    | 1 of 3 runs, about 16s to go"},
		{0, 0, report.Style{Width: 40}, "|     | working on the first runs"},
	} {
		p := progress{done: c.done, total: c.total, what: "runs"}
		if got := p.bar(c.style, 8*time.Second); got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}

func TestAPercentageIsNotShownAsACount(t *testing.T) {
	p := progress{done: 20, total: 100, what: "runs", unit: asPercentOfWork}
	if got, want := p.tell(8*time.Second), "20% of the runs, about 32s to go"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestNoEndIsPromisedBeyondTheLimit(t *testing.T) {
	p := progress{done: 99, total: 100, what: "trials", unit: asPercentOfLimit}
	if got, want := p.tell(time.Minute), "finishing the last trials and any soak test"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestTheBarLeavesRoomForTheLongestText(t *testing.T) {
	p := progress{done: 10, total: 100, what: "trials", unit: asPercentOfLimit}
	want := "|=               | 10% of the simulation limit (--budget), up to 1h15m9s to go"
	if got := p.bar(report.Style{Width: 80}, 501*time.Second); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	p.step = `availability of variant "three-replicas"`
	want = `|       | 10% of the simulation limit: availability of variant "three-replicas"`
	if got := p.bar(report.Style{Width: 80}, time.Second); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

package stripes

// The quantities that histories add up.
const (
	unreadable = iota // seconds
	degraded
	losses
	traffic // replicas that are read or written
	quantities
)

// sum is a weighted sum, and what it would be if everything doubtful were at its best or its worst.
type sum struct{ value, low, high float64 }

func (s *sum) add(value float64, d doubt) {
	s.value += value
	s.low += value / d.down
	s.high += float64(value * d.up)
}

func (s sum) plus(other sum) sum {
	return sum{s.value + other.value, s.low + other.low, s.high + other.high}
}

func (s sum) times(factor float64) sum {
	return sum{float64(s.value * factor), float64(s.low * factor), float64(s.high * factor)}
}

// tally is what some histories have seen.
type tally struct {
	time float64 // of the measured window
	of   [quantities]sum
}

func (t *tally) add(other *tally) {
	t.time += other.time
	for i, s := range other.of {
		t.of[i] = t.of[i].plus(s)
	}
}

// spend notes some weighted time in the present state of a block.
func (t *tally) spend(h history, time float64) {
	t.time += time
	if h.unavailable > 0 {
		t.of[degraded].add(time, h.doubt)
	}
	if !h.readable {
		t.of[unreadable].add(time, h.doubt)
	}
}

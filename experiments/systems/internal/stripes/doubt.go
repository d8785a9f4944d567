package stripes

// doubt is by which factors the weight of a history may be too high or too low, because the history
// rests on a model and not on the protocol. The doubts of a history multiply, as if all erred in one
// direction.
type doubt struct{ down, up float64 }

// By these factors a wait for other blocks differs from that in runs with messages, if repair is
// mostly idle. Half of the share of the time in which it is busy is added.
const (
	usualDoubt  = 1.25
	urgentDoubt = 1.6
)

var (
	certain = doubt{1, 1}
	// driftDoubt is that of a repair that leaves a more crowded layout, which depends on the fills.
	driftDoubt = doubt{2, 2}
)

func (d doubt) and(other doubt) doubt { return doubt{d.down * other.down, d.up * other.up} }

// doubtOf returns the doubt of the time that a block spends in its present state. A fault that
// strikes in this time inherits it, so a result that needs three faults within one wait is as
// doubtful as the cube of that wait.
func (m *mover) doubtOf(b *block) doubt {
	d := certain
	if b.repair.waits() {
		d = doubt{b.repair.doubt, b.repair.doubt}
	}
	if b.readable && hasSilentSource(b) {
		d.up *= 1 + m.queue.stalling
	}
	return d
}

// hasSilentSource tells whether the NameNode may order a repair from a DataNode that is down: one
// replica is given up while another still counts.
func hasSilentSource(b *block) bool {
	first, last, returns := never, 0.0, 0.0
	for _, r := range b.replicas {
		if r.down || r.wiped {
			first = min(first, r.givenUp)
		}
		if r.down && r.counted {
			last = max(last, r.givenUp)
		}
	}
	for _, o := range b.outages {
		returns = max(returns, o.until)
	}
	return first < min(last, returns)
}

// stalling returns by which share a silent source may lengthen the time in which a block is at risk.
// A rebuild waits for it until the time-out. An order to copy is stuck at it until that expires, but
// a DataNode holds only so many orders. Histories leave this out, as the usual formulas do.
func (m *model) stalling(q *queue) float64 {
	// The last fault of several tends to come late in that time, so a delay counts about twice.
	const lateness = 2
	chosen := float64(m.data) / max(1, q.width-1)
	stall := m.Timeout.Seconds()
	if !m.planner.Coded {
		perDataNode := q.batch(1/q.fleet.machines) / q.fleet.machines
		stall = min(m.expiry(), m.detection()/2) * min(1, float64(m.Streams)/perDataNode)
	}
	return lateness * chosen * min(stall, m.detection()) / m.detection()
}

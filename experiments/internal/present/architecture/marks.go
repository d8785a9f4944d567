package architecture

// Severity says how much a mark stands out.
type Severity int

// The severities, rising.
const (
	Plain    Severity = iota
	Doubtful          // the box gets a dashed frame
	Weak              // the box gets a thick frame
)

func (s Severity) class() string { return [...]string{"quiet", "doubtful", "weak"}[s] }

// mark is a line that a caller has added to a box.
type mark struct {
	severity Severity
	text     string
}

// Mark adds a short line to the box of a system.
func (g *Graph) Mark(system string, severity Severity, text string) {
	for _, b := range g.boxes {
		if b.name == system && !b.load {
			b.marks, b.severity = append(b.marks, mark{severity, text}), max(b.severity, severity)
		}
	}
}

// HitAll shows all machines of a system as hit. It is needed for pods, which the graph shows in their
// initial placement, although they may have moved before the fault.
func (g *Graph) HitAll(system string) {
	for _, b := range g.boxes {
		for i := 0; b.name == system && i < len(b.sites); i++ {
			counts := &b.sites[i].counts
			counts[machine], counts[hitMachine] = 0, counts[hitMachine]+counts[machine]
		}
	}
}

// DescribeLoad replaces the words beside the name of a load.
func (g *Graph) DescribeLoad(load, text string) {
	for _, b := range g.boxes {
		if b.name == load && b.load {
			b.kind = text
		}
	}
}

// BalancersOf returns the number of load balancers of a system.
func (g *Graph) BalancersOf(system string) (count int) {
	for _, b := range g.boxes {
		for _, s := range b.sites {
			if b.name == system {
				count += s.counts[balancer] + s.counts[hitBalancer]
			}
		}
	}
	return count
}

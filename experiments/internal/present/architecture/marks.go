package architecture

// Severity says how much a mark stands out.
type Severity int

// The severities, rising.
const (
	Plain    Severity = iota
	Doubtful          // the box gets a dashed frame
	Weak              // and a thick one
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

// HitAll shows all machines of a system as hit. The graph has pods where they begin, and not where a fault met them.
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

// BalancersOf counts those of a system.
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

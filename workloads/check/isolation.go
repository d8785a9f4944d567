package check

import (
	"slices"

	"nines/nodes/ask"
	"nines/workloads/history"
)

// level is how far a check of transactions goes. Each level includes those before it,
// so that a history is accused of the gravest anomaly that it has.
type level uint8

const (
	soundReads  level = iota // every read shows committed appends, in one order
	writeCycles              // G0
	readCycles               // G1c
	snapshots                // G-single and G-nonadjacent
	serial                   // G2-item
	realTime                 // any cycle with real time
)

// Isolations returns the rules for transactions, the strictest first. They judge the
// operations that have a Transaction, and no others.
func Isolations() []Rule {
	const (
		always   = " The check looks for these anomalies, which `nines explain anomalies` defines: G0, G1a, G1b, G1c, incompatible orders, duplicates, garbage reads"
		snapshot = always + ", internal inconsistency, lost updates, write conflicts, G-single"
	)
	return []Rule{
		realTime.rule("strict-serializable", "Transactions appear to run one at a time, and one that ended before another began comes first."+
			snapshot+", G-nonadjacent, G2-item, and the same cycles with real time."),
		serial.rule("serializable", "Transactions appear to run one at a time, in some order."+snapshot+", G-nonadjacent and G2-item."),
		snapshots.rule("snapshot-isolation", "A transaction reads from one snapshot, and if two transactions write the same key, one of them sees the other's write."+
			snapshot+" and G-nonadjacent."),
		readCycles.rule("read-committed", "A transaction sees its own writes, and otherwise only what was committed."+always+" and internal inconsistency."),
	}
}

func (l level) rule(name, doc string) Rule {
	return Rule{name, doc, func(h history.History, budget int64) Verdict {
		if budget <= 0 {
			budget = DefaultBudget
		}
		v := l.judge(h, budget)
		v.Check = name
		return v
	}}
}

// Dependency says that one transaction or operation must come before another.
type Dependency struct {
	From, To int64  // places in the witness
	Kind     string // "ww", "wr", "rw", "session" or "real time"
	Key      uint64 // on which they meet, unless the kind is session or real time
	Reason   Reason // in a few words
}

// anomaly is what is wrong with a history. The zero value says that nothing is.
type anomaly struct {
	status  Status
	level   level
	name    string  // of a violation: "dirty read (G1a)"
	reason  Reason  // without the cycle
	cycle   []edge  // may be empty
	parties []int32 // the transactions that show it
	keys    []int32 // and the keys

	hasRemedy bool // as in Verdict
}

func (l level) judge(h history.History, budget int64) Verdict {
	whole := newVersions(h)
	found := whole.find(l, budget)
	v := Verdict{Status: found.status, Reason: found.reason, HasRemedy: found.hasRemedy, Steps: whole.steps}
	if found.status != Violated {
		return v
	}
	// The witness is judged again, so that the words fit what is shown.
	v.Witness = shrinkTransactions(whole.excerpt(found), found.level, budget)
	part := newVersions(v.Witness)
	again := part.find(found.level, budget)
	if again.status != Violated { // the part ran out of a budget that was enough for the whole
		return v
	}
	v.Key, v.Reason = part.keys[again.keys[0]].key, again.reason
	v.Anomaly = again.name
	for i, e := range again.cycle {
		d := part.dependency(e)
		closesPair := i == 1 && len(again.cycle) == 2 && d.Key == v.Cycle[0].Key
		if closesPair && d.Kind == "rw" && v.Cycle[0].Kind == "rw" {
			d.Reason = because("%v, and both wrote it, so one arrow is also ww", d.Reason)
		}
		v.Cycle = append(v.Cycle, d)
		if i == 0 {
			v.Reason = because("%v: %v", v.Reason, d.Reason)
		} else {
			v.Reason = because("%v; %v", v.Reason, d.Reason)
		}
	}
	return v
}

// find returns the gravest anomaly up to a level.
func (vs *versions) find(l level, budget int64) anomaly {
	if a := vs.observe(); a.status != NoViolation {
		return a
	}
	var lost anomaly
	if l >= snapshots {
		lost = vs.lostUpdate()
	}
	if lost.status == Violated {
		l = readCycles // only these are graver
	}
	edges, vertices := vs.edges(l)
	vs.steps += int64(len(edges))
	edges = newDigraph(vertices, edges).cyclic() // mostly none
	var open anomaly
	for at := writeCycles; at <= l && len(edges) > 0; at++ {
		allowed := slices.DeleteFunc(slices.Clone(edges), func(e edge) bool { return e.kind.level() > at })
		cycle := vs.cycleOf(vertices, allowed, at == snapshots)
		switch {
		case cycle != nil:
			return vs.report(at, vs.nameOf(cycle), cycle)
		case at == snapshots:
			if open = vs.orderUnread(vertices, allowed, budget); open.status == Violated {
				return open
			}
		}
	}
	if lost.status == Violated {
		return lost
	}
	return open
}

// report adds to a cycle the readers that show the order of its appends, or that a
// transaction without an answer has committed.
func (vs *versions) report(at level, name Reason, cycle []edge) anomaly {
	a := anomaly{status: Violated, level: at, name: name.String(), reason: name, cycle: cycle}
	for _, e := range cycle {
		a.parties = append(a.parties, e.from)
		if e.kind != earlier {
			a.keys = append(a.keys, vs.writes[e.write].key)
		}
		if e.kind == writeWrite {
			vs.addLongest(&a, vs.writes[e.write].key)
		}
		vs.addProof(&a, e.from)
	}
	return a
}

func (vs *versions) addLongest(a *anomaly, key int32) {
	if longest := vs.keys[key].longest; longest != absent {
		a.parties, a.keys = append(a.parties, vs.reads[longest].by), append(a.keys, key)
	}
}

func (vs *versions) addProof(a *anomaly, t int32) {
	if vs.all[t].Outcome != ask.OK {
		vs.addLongest(a, vs.all[t].seenOn)
	}
}

// nameOf names a cycle as Adya and Elle do, and plainly if it has such a name.
func (vs *versions) nameOf(cycle []edge) Reason {
	var count [earlier + 1]int
	adjacent, oneKey := false, true
	for i, e := range cycle {
		next := cycle[(i+1)%len(cycle)]
		count[e.kind]++
		adjacent = adjacent || e.kind == readWrite && next.kind == readWrite
		aboutKeys := e.kind != earlier && next.kind != earlier
		oneKey = oneKey && aboutKeys && vs.writes[e.write].key == vs.writes[next.write].key
	}
	name, plain := "G0", "dirty write"
	switch {
	case adjacent && count[writeRead] == 0:
		name, plain = "G2-item", "write skew"
	case adjacent:
		name, plain = "G2-item", ""
	case count[readWrite] == 2 && count[writeRead] == 2 && len(cycle) == 4:
		name, plain = "G-nonadjacent", "long fork"
	case count[readWrite] > 1:
		name, plain = "G-nonadjacent", ""
	case count[readWrite] == 1 && oneKey && count[writeRead] == 0:
		name, plain = "G-single", "lost update"
	case count[readWrite] == 1 && oneKey:
		name, plain = "G-single", "non-repeatable read"
	case count[readWrite] == 1 && count[writeRead] > 0:
		name, plain = "G-single", "read skew"
	case count[readWrite] == 1:
		name, plain = "G-single", ""
	case count[writeRead] > 0:
		name, plain = "G1c", "circular information flow"
	}
	switch {
	case count[earlier] > 0 && count[readWrite] == 1:
		return because("stale read (%s-realtime)", name)
	case count[earlier] > 0:
		return because("%s-realtime", name)
	case plain == "":
		return because("%s", name)
	}
	return because("%s (%s)", plain, name)
}

// dependency puts an edge into words.
func (vs *versions) dependency(e edge) Dependency {
	from, to := vs.all[e.from].ID, vs.all[e.to].ID
	d := Dependency{From: int64(e.from), To: int64(e.to), Kind: [...]string{"ww", "wr", "rw", "real time"}[e.kind]}
	if e.kind == earlier {
		d.Reason = because("T%v ended before T%v began", from, to)
		return d
	}
	w := vs.writes[e.write]
	d.Key = vs.keys[w.key].key
	switch key := keyName(d.Key); {
	case w.number: // its value only names the write
		d.Reason = because([...]string{
			"T%v wrote %v before T%v did", "T%v wrote %v, and T%v read that", "T%v read %v without the write of T%v",
		}[e.kind], from, key, to)
	case e.kind == writeWrite:
		d.Reason = because("T%v appended to %v before T%v appended %v", from, key, to, w.value)
	case e.kind == writeRead:
		d.Reason = because("T%v appended %v to %v, which T%v read", from, w.value, key, to)
	default:
		d.Reason = because("T%v read %v without the %v that T%v appended", from, key, w.value, to)
	}
	return d
}

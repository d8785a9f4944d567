package check

import (
	"cmp"
	"slices"

	"nines/nodes/ask"
	"nines/workloads/history"
)

// absent stands in the place of an index where there is nothing to refer to.
const absent = -1

// versions is what the reads of a history of transactions tell of the order of its
// appends. Its parts refer to each other by index, which keeps them small.
type versions struct {
	all     []transaction
	keys    []keyOrder
	writes  []appended
	reads   []listRead
	numbers map[uint64]int32 // of keys
	flaw    anomaly          // the first that one transaction shows by itself
	instead []ask.Value      // what its read has in the place of its own append
	steps   int64
}

type transaction struct {
	*history.Op
	aborted bool
	seenOn  int32 // a key of which a read shows its append
}

// committed tells whether the transaction is known to have taken effect.
func (t *transaction) committed() bool {
	return !t.aborted && (t.Outcome == ask.OK || t.seenOn != absent)
}

// keyOrder is the order of the appends to one key.
type keyOrder struct {
	key      uint64
	writers  []writer // by value, once all are entered
	next     int      // where the search for a value begins
	highest  ask.Value
	latest   int32              // the last write that was entered
	longest  int32              // the read that shows most
	values   []ask.Value        // what it shows
	order    []int32            // the writes of these values
	unread   []int32            // for each other committed writer its first write; they follow in any order
	verified map[*ask.Value]int // how far the list that begins there agrees with values
}

type writer struct {
	value ask.Value
	write int32
}

// writeOf finds the write of a value. Lists are mostly in the order of their values, so the
// next entry is tried first. A map would miss the cache for each value of a long history.
func (k *keyOrder) writeOf(value ask.Value) (write int32, known bool) {
	at := k.next
	if at == len(k.writers) || k.writers[at].value != value {
		if at, known = slices.BinarySearchFunc(k.writers, value, func(w writer, v ask.Value) int { return cmp.Compare(w.value, v) }); !known {
			return absent, false
		}
	}
	k.next = at + 1
	return k.writers[at].write, true
}

type appended struct {
	value    ask.Value
	by, key  int32
	previous int32 // the write of the same transaction to the same key before this one
	place    int32 // in the order of the key
	replaced bool  // it is the previous of another
	number   bool  // it also changes the number of the key
}

// listRead is a read of a committed transaction.
type listRead struct {
	list    []ask.Value // without the transaction's own appends, which follow
	by, key int32
	own     int32 // the last of these
	owned   int32 // and their number
}

func (r *listRead) length() int { return len(r.list) + int(r.owned) }

func newVersions(h history.History) *versions {
	reads, writes := 0, 0
	vs := &versions{numbers: map[uint64]int32{}, all: make([]transaction, 0, len(h))}
	for i := range h {
		if h[i].Transaction == nil {
			continue
		}
		done, rolledBack := statementsOf(&h[i])
		vs.all = append(vs.all, transaction{&h[i], rolledBack || h[i].Mismatch || h[i].Outcome == ask.Fail, absent})
		for j := range done {
			if done[j].Action.Reads() {
				reads++
			} else {
				writes++
			}
		}
	}
	vs.reads, vs.writes, vs.steps = make([]listRead, 0, reads), make([]appended, 0, writes), int64(reads+writes)
	for t := range vs.all {
		vs.enter(int32(t))
	}
	for key := range vs.keys {
		vs.index(&vs.keys[key])
	}
	return vs
}

// statementsOf returns the reads and writes up to the end of a transaction.
func statementsOf(op *history.Op) (done []ask.Statement, rolledBack bool) {
	all := op.Transaction.Statements
	for i := range all {
		if all[i].Action >= ask.Commit {
			return all[:i], all[i].Action == ask.Rollback
		}
	}
	return all, false
}

func (vs *versions) enter(t int32) {
	op := &vs.all[t]
	done, _ := statementsOf(op.Op)
	for i := range done {
		s := &done[i]
		key, known := vs.numbers[s.Key]
		if !known {
			key = int32(len(vs.keys))
			vs.numbers[s.Key] = key
			vs.keys = append(vs.keys, keyOrder{key: s.Key, latest: absent, longest: absent})
		}
		own := vs.keys[key].latest
		if own != absent && vs.writes[own].by != t {
			own = absent
		}
		if s.Action.Writes() {
			vs.enterWrite(appended{value: cmp.Or(s.Value, op.Arg), by: t, key: key, previous: own, place: absent, number: s.Action != ask.Push})
		} else if op.committed() {
			vs.enterRead(listRead{list: s.List, by: t, key: key, own: own}, s.Own)
		}
	}
}

func (vs *versions) enterWrite(w appended) {
	k := &vs.keys[w.key]
	for own := w.previous; own != absent && w.value <= k.highest; own = vs.writes[own].previous {
		if vs.writes[own].value == w.value {
			return
		}
	}
	if w.previous != absent {
		vs.writes[w.previous].replaced = true
	}
	k.latest, k.highest = int32(len(vs.writes)), max(k.highest, w.value)
	k.writers, vs.writes = append(k.writers, writer{w.value, k.latest}), append(vs.writes, w)
}

// index leaves one write for each value. A value may be tried again after an abort.
func (vs *versions) index(k *keyOrder) {
	slices.SortFunc(k.writers, func(a, b writer) int { return cmp.Or(cmp.Compare(a.value, b.value), cmp.Compare(a.write, b.write)) })
	unique := k.writers[:0]
	for _, w := range k.writers {
		last := len(unique) - 1
		if last < 0 || unique[last].value != w.value {
			unique = append(unique, w)
			continue
		}
		first, second := &vs.all[vs.writes[unique[last].write].by], &vs.all[vs.writes[w.write].by]
		if first.aborted {
			unique[last] = w
		} else if !second.aborted {
			vs.flaw = anomaly{status: Undecided, reason: because("T%v and T%v both append %v to %v, so a read does not tell whose append it saw",
				first.ID, second.ID, w.value, keyName(k.key))}
		}
	}
	k.writers = unique
}

// enterRead takes the transaction's own appends off the end of the list, unless they are apart.
func (vs *versions) enterRead(r listRead, apart bool) {
	k := &vs.keys[r.key]
	for own := r.own; own != absent; own = vs.writes[own].previous {
		r.owned++
		switch value, last := vs.writes[own].value, len(r.list)-1; {
		case apart:
		case last >= 0 && r.list[last] == value:
			r.list = r.list[:last]
		case vs.flaw.status == NoViolation:
			vs.flaw = vs.wrongRead(&r, absent, "internal inconsistency", "T%v appended %v to %v, and then read a list that does not end with its own appends",
				vs.all[r.by].ID, value, keyName(k.key))
			vs.instead = r.list[max(0, last):]
		}
	}
	if k.longest == absent || r.length() > vs.reads[k.longest].length() {
		k.longest = int32(len(vs.reads))
	}
	vs.reads = append(vs.reads, r)
}

// wrongRead accuses a read, and the transaction of a write if there is one.
func (vs *versions) wrongRead(r *listRead, write int32, name, format string, args ...any) anomaly {
	a := anomaly{status: Violated, name: name, reason: because(name+": "+format, args...), parties: []int32{r.by}, keys: []int32{r.key}}
	if write != absent {
		a.parties = append(a.parties, vs.writes[write].by)
	}
	return a
}

// ownValues returns what the transaction had appended to the key before the read.
func (vs *versions) ownValues(r *listRead) []ask.Value {
	values := make([]ask.Value, r.owned)
	for i, own := r.owned-1, r.own; own != absent; i, own = i-1, vs.writes[own].previous {
		values[i] = vs.writes[own].value
	}
	return values
}

// observe finds the order of each key, and the anomalies that need no cycle.
func (vs *versions) observe() anomaly {
	if vs.flaw.status == Violated && len(vs.instead) > 0 {
		if write, known := vs.keys[vs.flaw.keys[0]].writeOf(vs.instead[0]); known {
			vs.flaw.parties = append(vs.flaw.parties, vs.writes[write].by)
		}
	}
	if vs.flaw.status != NoViolation {
		return vs.flaw
	}
	for key := range vs.keys {
		if a := vs.order(&vs.keys[key]); a.status == Violated {
			return a
		}
	}
	for i := range vs.reads {
		if a := vs.compare(&vs.reads[i]); a.status == Violated {
			return a
		}
	}
	for i, w := range vs.writes {
		firstUnread := w.place == absent && (w.previous == absent || vs.writes[w.previous].place != absent)
		if firstUnread && vs.all[w.by].committed() {
			vs.keys[w.key].unread = append(vs.keys[w.key].unread, int32(i))
		}
	}
	return anomaly{}
}

// order finds the write of each value of the longest read.
func (vs *versions) order(k *keyOrder) anomaly {
	if k.longest == absent {
		return anomaly{}
	}
	r := &vs.reads[k.longest]
	reader, key := vs.all[r.by].ID, keyName(k.key)
	k.values, k.order = append(slices.Clip(r.list), vs.ownValues(r)...), make([]int32, 0, r.length())
	for place, value := range k.values {
		write, known := k.writeOf(value)
		if !known {
			return vs.wrongRead(r, absent, "garbage read", "T%v read %v in %v, which nobody appended", reader, value, key)
		}
		w := &vs.writes[write]
		switch writer := &vs.all[w.by]; {
		case writer.aborted:
			return vs.wrongRead(r, write, "dirty read (G1a)", "T%v read %v in %v, but T%v, which appended it, was aborted", reader, value, key, writer.ID)
		case w.place != absent:
			return vs.wrongRead(r, write, "duplicate", "T%v read %v twice in %v, but T%v appended it once", reader, value, key, writer.ID)
		case w.previous != absent && vs.writes[w.previous].place == absent:
			return vs.wrongRead(r, write, "incompatible order", "T%v read %v in %v without %v before it, but T%v appended them in that order",
				reader, value, key, vs.writes[w.previous].value, writer.ID)
		}
		w.place, vs.all[w.by].seenOn, k.order = int32(place), w.key, append(k.order, write)
	}
	return anomaly{}
}

// compare holds a read against the longest of its key.
func (vs *versions) compare(r *listRead) anomaly {
	k := &vs.keys[r.key]
	reader, key := vs.all[r.by].ID, keyName(k.key)
	for _, part := range [...]struct {
		from, offset int
		list         []ask.Value
	}{{k.agreed(r.list), 0, r.list}, {0, len(r.list), vs.ownValues(r)}} {
		for i := part.from; i < len(part.list); i++ {
			if value, place := part.list[i], part.offset+i; value != k.values[place] {
				a := vs.wrongRead(r, k.order[place], "incompatible order", "T%v read %v in %v where T%v read %v",
					reader, value, key, vs.all[vs.reads[k.longest].by].ID, k.values[place])
				if write, known := k.writeOf(value); known {
					a.parties = append(a.parties, vs.writes[write].by)
				}
				vs.addLongest(&a, r.key)
				return a
			}
		}
	}
	if len(r.list) == 0 {
		return anomaly{}
	}
	// A future read further up the list makes a cycle with the appends after it.
	switch last := k.order[len(r.list)-1]; {
	case vs.writes[last].by == r.by:
		return vs.wrongRead(r, absent, "internal inconsistency", "T%v read %v in %v before it appended it", reader, vs.writes[last].value, key)
	case vs.writes[last].replaced:
		return vs.wrongRead(r, last, "dirty read (G1b)", "T%v read %v up to %v, but T%v, which appended that, went on to append more",
			reader, key, vs.writes[last].value, vs.all[vs.writes[last].by].ID)
	}
	return anomaly{}
}

// shortList is how many values are compared faster than their list is looked up.
const shortList = 32

// agreed returns how much of a list needs no comparison, and expects that the rest gets one.
// Long lists share their memory, and comparing each in full would take quadratic time.
func (k *keyOrder) agreed(list []ask.Value) int {
	if len(list) <= shortList {
		return 0
	}
	if k.verified == nil {
		k.verified = map[*ask.Value]int{}
	}
	before := k.verified[&list[0]]
	if len(list) > before {
		k.verified[&list[0]] = len(list)
	}
	return before
}

package experiments

import (
	"cmp"
	"iter"
	"maps"
	"slices"

	"nines/nodes/ask"
	"nines/workloads/history"
)

// source is the history of one asking, however the run has kept it.
type source struct {
	shelf *history.Shelf // nil: it is a list
	list  history.History
}

func (o *Observation) ofAsking(a Asking) source {
	if shelf := o.shelves[a.Journal]; shelf != nil {
		return source{shelf: shelf}
	}
	return source{list: history.Of(a.From, a.Journal)}
}

func (o *Observation) ofLoad(number int) source {
	if len(o.shelves) > 0 {
		return o.ofAsking(o.Askings[number])
	}
	return source{list: o.Loads[number].Ops}
}

func (s source) len() int64 {
	if s.shelf != nil {
		return s.shelf.Len()
	}
	return int64(len(s.list))
}

func (s source) at(number int64) history.Op {
	if s.shelf != nil {
		return s.shelf.At(number)
	}
	return s.list[number]
}

func (s source) key(number int64) (key uint64, only bool) {
	if s.shelf != nil {
		return s.shelf.Key(number)
	}
	op := &s.list[number]
	return op.Key, op.More == nil && op.Transaction == nil
}

// view is a history that is yet to be made of some sources.
type view struct {
	sources  []source
	attempts bool // each is an operation by itself
	merges   bool
	effect   func(*ask.Verb) *ask.Verb // see Scenario.effects; may be nil
}

// add appends what an operation stands for. It may change op.
func (v view) add(h history.History, op *history.Op) history.History {
	if v.effect != nil {
		op.Verb = cmp.Or(v.effect(op.Verb), op.Verb)
	}
	if v.attempts {
		return h.WithAttempts(op)
	}
	return h.WithOperation(op)
}

// asked is the view of Asked.
func (o *Observation) asked(system string) view {
	o.needHistories()
	v := view{attempts: true, merges: o.Scenario.deduplicates(system), effect: o.Scenario.effects(system)}
	for i, l := range o.Loads {
		if l.Load.Calls == system {
			v.sources = append(v.sources, o.ofLoad(i))
		}
	}
	for _, a := range o.Askings {
		if a.To == system && (o.Scenario.System(a.From) != nil || a.Journal.OfBackup) {
			v.sources = append(v.sources, o.ofAsking(a))
		}
	}
	return v
}

// seen is the view of Seen.
func (o *Observation) seen(store string) view {
	o.needHistories()
	v, joined := view{}, o.Scenario.Joined(store)
	for i, l := range o.Loads {
		if slices.Contains(joined, o.Scenario.Store(l.Load.Calls)) {
			v.sources = append(v.sources, o.ofLoad(i))
		}
	}
	return v
}

func (v view) len() (sum int64) {
	for _, s := range v.sources {
		sum += s.len()
	}
	return sum
}

// whole returns all operations.
func (v view) whole() (all history.History) {
	all = slices.Grow(all, ask.Room(float64(v.len()))*min(1, int(v.len())))
	for _, s := range v.sources {
		for i := range s.len() {
			op := s.at(i)
			all = v.add(all, &op)
		}
	}
	return v.finish(all)
}

func (v view) finish(h history.History) history.History {
	if v.merges {
		h = h.Merged()
	}
	h.Sort()
	return h
}

// partOps is how many operations a part of a history has, if its keys allow it.
const partOps = 2048

// shelfPlace says where an operation of a view is.
type shelfPlace struct{ source, number uint32 }

// parts yields the history in parts, each with all operations on some keys, and with lower keys
// than the next. If an operation has several keys there is one part.
func (v view) parts(yield func(history.History) bool) {
	ends, places := v.sorted()
	if ends == nil {
		yield(v.whole())
		return
	}
	var part history.History
	for from := 0; len(ends) > 0; from, ends = ends[0], ends[1:] {
		part = slices.Grow(part[:0], ends[0]-from)
		for _, p := range places[from:ends[0]] {
			op := v.sources[p.source].at(int64(p.number))
			part = v.add(part, &op)
		}
		if !yield(v.finish(part)) {
			return
		}
	}
}

// sorted returns the places of the operations part by part, and where each part ends among them.
func (v view) sorted() (ends []int, places []shelfPlace) {
	of := make(map[uint64]int) // by key: at first how many operations it has, and then its part
	for _, s := range v.sources {
		for i := range s.len() {
			key, only := s.key(i)
			if of[key]++; !only {
				return nil, nil
			}
		}
	}
	total := 0
	for _, key := range slices.Sorted(maps.Keys(of)) {
		if ends == nil || total+of[key]-ends[len(ends)-1] > partOps {
			ends = append(ends, total) // where it begins, until it is filled
		}
		total, of[key] = total+of[key], len(ends)-1
	}
	places = make([]shelfPlace, total)
	for n, s := range v.sources {
		for i := range s.len() {
			key, _ := s.key(i)
			end := &ends[of[key]]
			places[*end] = shelfPlace{uint32(n), uint32(i)}
			*end++
		}
	}
	return ends, places
}

// Asked returns all that was ever asked of a system, measured or not, whoever asked:
// a check that does not see every write sees ghosts. Each attempt is an operation
// by itself, unless the system is Deduplicating.
func (o *Observation) Asked(system string) (all history.History) { return o.asked(system).whole() }

// Seen returns what people saw of a store through all that stands in front of it.
// To them all attempts of an operation are one.
func (o *Observation) Seen(store string) (all history.History) { return o.seen(store).whole() }

// AskedByKeys yields what Asked returns in parts, which needs far less memory. A part has all
// operations on some keys, and its keys are lower than those of the next. It is valid until
// the next is yielded. If any operation has several keys there is only one part.
func (o *Observation) AskedByKeys(system string) iter.Seq[history.History] {
	return o.asked(system).parts
}

// SeenByKeys yields what Seen returns, in parts as AskedByKeys does.
func (o *Observation) SeenByKeys(store string) iter.Seq[history.History] { return o.seen(store).parts }

// History returns what the clients of a load saw, in full.
func (o *Observation) History(load string) history.History {
	s := o.ofLoad(slices.IndexFunc(o.Loads, func(l LoadHistory) bool { return l.Load.Name == load }))
	if s.shelf != nil {
		s.list = make(history.History, s.len())
		for i := range s.list {
			s.list[i] = s.at(int64(i))
		}
	}
	return s.list
}

// needHistories panics if the run kept none: no operations are not the same as none
// that is known.
func (o *Observation) needHistories() {
	if !o.Scenario.KeepsHistories() {
		panic("experiments: a measure reads histories, and does not say so by Measure.Histories")
	}
}

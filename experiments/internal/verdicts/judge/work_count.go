package judge

import (
	"iter"
	"slices"
	"sort"

	"nines/experiments"
	"nines/nodes/ask"
	"nines/workloads/measure"
)

// Fates returns the operations that a load began in a window, in a run that has followed its work
// and has not gathered its measures. Unlike Work.Of it knows the writes that stores have lost, if
// the run is over and has kept its histories.
func Fates(o *experiments.Observation, load string, window measure.Window) iter.Seq2[Invocation, Fate] {
	w := o.Follower().(*Work)
	number := w.numberOf(load)
	l, wiped := &w.loads[number], wipedIn(o).fates
	return func(yield func(Invocation, Fate) bool) {
		first := sort.Search(l.count, func(n int) bool { return l.at(n).At >= window.From })
		for n := first; n < l.count && l.at(n).At < window.To; n++ {
			fate := w.Of(number, n).Fate
			if fate != Declined && fate != Failed {
				fate = max(fate, wiped[l.at(n)])
			}
			if !yield(l.at(n).Invocation, fate) {
				return
			}
		}
	}
}

// HearFates stands for Fates in a run that gathers its measures. It has a function called with
// each operation of a load, once its fate is final or the run is over.
func HearFates(g *experiments.Gathering, load string, hear func(Invocation, Fate)) {
	want := wanted(g, load)
	want.listeners = append(want.listeners, hear)
}

// KeepFates has a run that gathers its measures keep the operations of a load, and what Entries needs.
func KeepFates(g *experiments.Gathering, load string) {
	g.Keep(load)
	wanted(g, load).kept = true
}

// Entries returns the operations of a load, in which those with some fate or a worse one have
// failed. Declined ones are left out. A run that has not followed its work knows only the answers.
func Entries(o *experiments.Observation, load string, failed Fate) []ask.Entry {
	all := o.Load(load).Operations
	w, follows := o.Follower().(*Work)
	if !follows {
		return all
	}
	judged, number := make([]ask.Entry, 0, len(all)), w.numberOf(load)
	for n, e := range all {
		var fate Fate
		if o.Gathered {
			fate = w.loads[number].kept[n]
		} else {
			fate = w.Of(number, n).Fate
		}
		if fate >= failed {
			e.Outcome = ask.Fail
		}
		if fate != Declined {
			judged = append(judged, e)
		}
	}
	return judged
}

func (w *Work) numberOf(load string) int {
	return slices.IndexFunc(w.scenario.Loads, func(l experiments.Load) bool { return l.Name == load })
}

// demand is what the measures of a run that gathers them want of the fates of a load.
type demand struct {
	listeners []func(Invocation, Fate)
	kept      bool
}

func wanted(g *experiments.Gathering, load string) *demand {
	return experiments.Once(g.SoFar, "demand for the fates of "+load, func(*experiments.Observation) *demand { return new(demand) })
}

// gather counts and drops the operations whose fate is final, if the run gathers its measures.
func (w *Work) gather(load int, over bool) {
	g, l := w.world.Gathering(), &w.loads[load]
	if g == nil {
		return
	}
	want := wanted(g, w.scenario.Loads[load].Name)
	if want.kept {
		l.kept = append(l.kept, make([]Fate, l.count-len(l.kept))...)
	}
	if over {
		l.live = append(l.stored, l.live...)
	}
	l.live = slices.DeleteFunc(l.live, func(number int) bool {
		p, first := l.pages[number], number*pageSize
		for ; p.counted < min(pageSize, l.count-first); p.counted++ {
			op, r := &p.operations[p.counted], w.Of(load, first+p.counted)
			if r.Stored && !over {
				l.stored = append(l.stored, number)
				return true
			}
			mayReturn := r.Fate == Lost && op.jobs != nil
			if !over && (r.At > w.now() || mayReturn) {
				return false
			}
			for _, hear := range want.listeners {
				hear(op.Invocation, r.Fate)
			}
			if want.kept {
				l.kept[first+p.counted] = r.Fate
			}
			w.noteHarm(op, r)
			w.release(op)
		}
		l.pages[number], w.sparePage, p.counted = nil, p, 0
		return true
	})
}

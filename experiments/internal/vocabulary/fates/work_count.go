package fates

import (
	"iter"
	"slices"
	"sort"

	"nines/experiments"
	"nines/nodes/ask"
	"nines/workloads/measure"
)

// This file supplies the outcomes of operations to the measures. The fate of an operation is its
// outcome including asynchronous work, ordered from Done (best) to Lost (worst). Work tracks these
// fates, and is the run's Follower (its observer of calls) if tracking is on. Declined means refused
// for a business reason, such as "sold out".
//
// A gathering run is a long run that aggregates its measures as it goes, instead of keeping every
// operation; its Observation has Gathered set. Work stores operations in pages, so that such a run can
// free them. A Stored result is one that can still be lost, because it depends on a system keeping its
// data.

// Fates yields the operations that a workload began in a window, with their fates. The run must
// have a Work and must not be a gathering run. Unlike Work.Of, it accounts for writes that stores
// have lost, provided that the run is over and has recorded its histories.
func Fates(o *experiments.Observation, load string, window measure.Window) iter.Seq2[Invocation, Fate] {
	w := o.Follower().(*Work)
	number := w.loadIndex(load)
	l, byLostWrites := &w.loads[number], lostWritesIn(o).fates
	return func(yield func(Invocation, Fate) bool) {
		first := sort.Search(l.count, func(n int) bool { return l.at(n).At >= window.From })
		for n := first; n < l.count && l.at(n).At < window.To; n++ {
			fate := w.Of(number, n).Fate
			if fate != Declined && fate != Failed {
				fate = max(fate, byLostWrites[l.at(n)])
			}
			if !yield(l.at(n).Invocation, fate) {
				return
			}
		}
	}
}

// HearFates replaces Fates in a gathering run. It calls hear once for each operation of a workload,
// when the fate is final or the run is over.
func HearFates(g *experiments.Gathering, load string, hear func(Invocation, Fate)) {
	want := demandFor(g, load)
	want.listeners = append(want.listeners, hear)
}

// KeepFates makes a gathering run keep a workload's operations and their fates, for Entries.
func KeepFates(g *experiments.Gathering, load string) {
	g.Keep(load)
	demandFor(g, load).kept = true
}

// Entries returns the operations of a workload without the declined ones. Those whose fate is at
// least as bad as the argument failed are marked as failures. In a run without a Work, it returns
// all operations unchanged.
func Entries(o *experiments.Observation, load string, failed Fate) []ask.Entry {
	all := o.Load(load).Operations
	w, follows := o.Follower().(*Work)
	if !follows {
		return all
	}
	judged, number := make([]ask.Entry, 0, len(all)), w.loadIndex(load)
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

func (w *Work) loadIndex(load string) int {
	return slices.IndexFunc(w.scenario.Loads, func(l experiments.Load) bool { return l.Name == load })
}

// demand holds the subscriptions of a gathering run to the fates of one workload.
type demand struct {
	listeners []func(Invocation, Fate)
	kept      bool
}

func demandFor(g *experiments.Gathering, load string) *demand {
	return experiments.Once(g.SoFar, "demand for the fates of "+load, func(*experiments.Observation) *demand { return new(demand) })
}

// Values for the argument over of gather.
const duringRun, afterRun = false, true

// gather reports operations with a final fate to the listeners, and frees each page that is fully
// counted. If over is set, the run has ended and every fate is final. It does nothing outside a
// gathering run.
func (w *Work) gather(load int, over bool) {
	g, l := w.world.Gathering(), &w.loads[load]
	if g == nil {
		return
	}
	want := demandFor(g, w.scenario.Loads[load].Name)
	if want.kept {
		l.kept = append(l.kept, make([]Fate, l.count-len(l.kept))...)
	}
	if over {
		l.live = append(l.stored, l.live...) // live: pages yet to be counted; stored: those postponed to the end
	}
	l.live = slices.DeleteFunc(l.live, func(number int) bool {
		p, first := l.pages[number], number*pageSize
		for ; p.counted < min(pageSize, l.count-first); p.counted++ {
			op, r := &p.operations[p.counted], w.Of(load, first+p.counted)
			if r.Stored && !over {
				l.stored = append(l.stored, number)
				return true
			}
			mayReturn := r.Fate == Lost && op.jobs != nil // a new leader may still have the job
			mayChange := r.At > w.now() || mayReturn
			if !over && mayChange {
				return false
			}
			for _, hear := range want.listeners {
				hear(op.Invocation, r.Fate)
			}
			if want.kept {
				l.kept[first+p.counted] = r.Fate
			}
			w.noteShortfalls(op, r) // records calls that went wrong unnoticed during its asynchronous work
			w.release(op)
		}
		l.pages[number], w.sparePage, p.counted = nil, p, 0
		return true
	})
}

package judge

import (
	"iter"
	"slices"
	"sort"

	"nines/experiments"
	"nines/workloads/measure"
)

// Fates returns the operations that a load began in a window, in a run that has followed its work
// and has not gathered its measures. Unlike Work.Of it knows the writes that stores have lost, if
// the run is over and has kept its histories.
func Fates(o *experiments.Observation, load string, window measure.Window) iter.Seq2[Invocation, Fate] {
	w := o.Follower().(*Work)
	number := slices.IndexFunc(w.scenario.Loads, func(l experiments.Load) bool { return l.Name == load })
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
	all := hearers(g, load)
	*all = append(*all, hear)
}

func hearers(g *experiments.Gathering, load string) *[]func(Invocation, Fate) {
	return experiments.Once(g.SoFar, "hearers of the fates of "+load, func(*experiments.Observation) *[]func(Invocation, Fate) {
		return new([]func(Invocation, Fate))
	})
}

// gather counts and drops the operations whose fate is final, if the run gathers its measures.
func (w *Work) gather(load int, over bool) {
	g, l := w.world.Gathering(), &w.loads[load]
	if g == nil {
		return
	}
	all := *hearers(g, w.scenario.Loads[load].Name)
	l.live = slices.DeleteFunc(l.live, func(number int) bool {
		p, first := l.pages[number], number*pageSize
		for ; p.counted < min(pageSize, l.count-first); p.counted++ {
			op, r := &p.operations[p.counted], w.Of(load, first+p.counted)
			mayReturn := r.Fate == Lost && op.jobs != nil
			if !over && (r.At > w.now() || mayReturn) {
				return false
			}
			for _, hear := range all {
				hear(op.Invocation, r.Fate)
			}
		}
		l.pages[number] = nil
		return true
	})
}

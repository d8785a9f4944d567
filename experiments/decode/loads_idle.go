package decode

import (
	"slices"
	"strconv"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/traits"
	"nines/experiments/param"
	"nines/nodes/ask"
	"nines/workloads"
)

// This file finds the keys of a workload that have no effect with the system that it calls.

// writesOnly tells whether the load calls a system that has no reads.
func (g *loading) writesOnly(f *document.Fields) bool {
	calls := f.Get("calls")
	if calls == nil || g.scenario.System(calls.Text) == nil {
		return false
	}
	verbs := g.scenario.Verbs(calls.Text)
	return len(verbs) > 0 && !slices.ContainsFunc(verbs, func(v *ask.Verb) bool { return !v.Mutates })
}

// idleReads returns the key reads for a load that has it although its system has none. That is
// no error, because another variant may have reads.
func (g *loading) idleReads(f *document.Fields) []param.Param {
	if f.Get("reads") == nil {
		return nil
	}
	reads, share, system := param.Find(g.Params(), "reads"), 0.0, f.Get("calls").Text
	reads.Value = param.Share(&share)
	reads.Idle = param.Unless(func() bool { return share == 0 }, strconv.Quote(system)+" has no read-only operation, so the workload sends "+g.scenario.UsualVerb(system).Name)
	return []param.Param{reads}
}

// idlePatience says why the key patience has no effect, or returns "".
func (g *loading) idlePatience() string {
	l, callee := g.load, g.scenario.System(g.load.Calls)
	if callee == nil || l.Policies.Backup != "" { // the clients of the fallback system may use it
		return ""
	}
	switch {
	case l.Pinned:
		return "pinned clients never try a second machine"
	case traits.Of(callee.Options).IgnoresPatience:
		return "the clients of " + strconv.Quote(l.Calls) + " do not resend a slow request to another machine"
	case sendsOnlyWrites(l):
		return "only reads are resent to another machine, and this workload sends none"
	}
	return ""
}

// sendsOnlyWrites tells whether a workload certainly sends no read.
func sendsOnlyWrites(l *experiments.Load) bool {
	if len(l.Script) > 0 {
		return !slices.ContainsFunc(l.Script, func(s workloads.Step) bool { return s.Verb == nil || !s.Verb.Mutates })
	}
	if l.Closed == nil && (l.Open == nil || l.Open.ReadBack != nil) {
		return false
	}
	if l.Asks == nil {
		return l.Reads == 0
	}
	return !slices.ContainsFunc(l.Asks, func(s workloads.Share) bool { return s.Of > 0 && (s.Verb == nil || !s.Verb.Mutates) })
}

package experiments

import (
	"cmp"
	"slices"

	"nines/experiments/param"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim/words"
)

// Fallbacks returns which systems a load or a system asks when its calls to others fail.
func (s *Scenario) Fallbacks(caller string) []param.Fallback {
	if p := s.System(caller); p != nil {
		if n := p.named; n != nil && n.by == p.Options {
			return slices.Clone(n.fallbacks)
		}
		return param.Fallbacks(p.Options.Params())
	}
	if l := s.Load(caller); l.Policies.Backup != "" {
		return []param.Fallback{{From: l.Calls, To: l.Policies.Backup}}
	}
	return nil
}

// StandIn returns what a fallback is asked for in the place of a verb, or nil if it cannot stand
// in. A system without a store takes anything. One without writes, such as a queue, gets a
// write as its usual operation.
func (s *Scenario) StandIn(fallback string, v *ask.Verb) *ask.Verb {
	if s.Store(fallback) == "" || slices.Contains(s.Verbs(fallback), v) {
		return v
	}
	if usual := s.UsualVerb(fallback); v == ask.Write && usual.Mutates && usual.Each == nil {
		return usual
	}
	return nil
}

// Joined returns a store and those that stand in for it or that it stands in for, also by way of
// others. To their users they are one, because a value from any of them may be seen.
func (s *Scenario) Joined(store string) []string {
	var pairs [][2]string
	for _, caller := range s.Parts() {
		for _, f := range s.Fallbacks(caller) {
			if from, to := s.Store(f.From), s.Store(f.To); from != "" && to != "" && s.sharesVerb(from, to) {
				pairs = append(pairs, [2]string{from, to}, [2]string{to, from})
			}
		}
	}
	joined := []string{store}
	for i := 0; i < len(joined); i++ {
		for _, pair := range pairs {
			if pair[0] == joined[i] {
				joined = words.Once(joined, pair[1])
			}
		}
	}
	return joined
}

func (s *Scenario) sharesVerb(a, b string) bool {
	return slices.ContainsFunc(s.Verbs(a), func(v *ask.Verb) bool { return slices.Contains(s.Verbs(b), v) })
}

// backup returns what makes the backup of each machine that calls a system with some policies.
// It returns nil if they name none.
func (w *World) backup(from, to string, p ask.Policies) func(*nodes.Env, ask.Habits) *ask.Backup {
	if p.Backup == "" {
		return nil
	}
	s := w.Scenario
	store, other := s.Store(to), s.Store(p.Backup)
	adapt := func(o *ask.Operation) bool {
		if other != store {
			o.Level = nil // only the first store knows what it means
		}
		// A lenient store is sent operations that it does not declare. Its fallback gets what they mean.
		o.Verb = cmp.Or(s.StandIn(p.Backup, o.Verb), s.StandIn(p.Backup, s.Forwarded(to, o.Verb)))
		return o.Verb != nil
	}
	var own ask.Policies
	if _, serves := s.System(p.Backup).Options.(Serving); !serves {
		own.Query = p.Query
	}
	return func(env *nodes.Env, h ask.Habits) *ask.Backup {
		return &ask.Backup{
			Name: p.Backup, Client: w.PortFor(from, p.Backup, w.pooled(env, p.Backup, own)).Dial(env, h), Journal: w.journal(from, p.Backup, true),
			Query: own.Query, Adapt: adapt, Valueless: store != "" && other == "", Follower: w.followCalls(from, p.Backup, false, ask.Policies{}),
		}
	}
}

// CallWays is Ways for a call with policies, which may also go to their fallback.
func (w *World) CallWays(system string, p ask.Policies) uint64 {
	if p.Backup == "" {
		return w.Ways(system)
	}
	return max(w.Ways(system), w.Ways(p.Backup))
}

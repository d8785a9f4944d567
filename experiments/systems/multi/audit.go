package multi

import (
	"fmt"
	"maps"
	"slices"

	"nines/nodes/ask"
	protocol "nines/nodes/replication/multi"
	"nines/sim"
)

// audit compares each state of each copy with the updates that went into it.
type audit struct {
	data     protocol.Data
	updates  map[ofKey[protocol.Dot]]*update
	replicas map[ofKey[string]]*replica // by the name of the primary
	outcomes map[ofKey[uint64]]outcome  // by the hash of the updates
	attempts map[ask.ID]*update

	// The first violations, in words.
	diverged string // the same updates gave different states
	wrong    string // a state is not what the type of data promises
}

// ofKey names something within one key. Most keys have few updates, so maps of their own would be
// mostly empty, and take the collector more time than the run.
type ofKey[T comparable] struct {
	key  uint64
	name T
}

type update struct {
	id        protocol.Dot
	op        ask.ID
	verb      *ask.Verb
	version   protocol.Version
	saw       protocol.Updates
	discarded bool
}

type sighting struct {
	primary string
	at      sim.Time
}

// outcome is the first state that a set of updates gave.
type outcome struct {
	sighting
	hash uint64
}

// replica is one copy of a key, and what it should hold.
type replica struct {
	protocol.State
	counted map[ask.ID]bool // operations on a counter
	total   int64
	seen    protocol.Updates // by later updates
	live    []*update        // that no later update has seen
}

func newAudit(d protocol.Data) *audit {
	return &audit{
		data: d, attempts: make(map[ask.ID]*update), updates: make(map[ofKey[protocol.Dot]]*update),
		replicas: make(map[ofKey[string]]*replica), outcomes: make(map[ofKey[uint64]]outcome),
	}
}

func (a *audit) forget(primary string) {
	maps.DeleteFunc(a.replicas, func(at ofKey[string], _ *replica) bool { return at.name == primary })
}

func (a *audit) check(here sighting, key uint64, s protocol.State, hash uint64) {
	updates := ofKey[uint64]{key, s.Updates.Hash()}
	if first, known := a.outcomes[updates]; !known {
		a.outcomes[updates] = outcome{here, hash}
	} else if a.diverged == "" && first.hash != hash {
		a.diverged = fmt.Sprintf("%s at %v and %s at %v had the same updates of key %d, but different states", first.primary, first.at, here.primary, here.at, key)
	}
	at := ofKey[string]{key, here.primary}
	r := a.replicas[at]
	if r == nil {
		r = new(replica)
		if a.data.Counts() {
			r.counted = make(map[ask.ID]bool)
		}
		a.replicas[at] = r
	}
	for id := range s.Updates.Without(r.Updates) {
		r.apply(a.data, a.updates[ofKey[protocol.Dot]{key, id}])
	}
	r.State, r.live = s, slices.DeleteFunc(r.live, func(u *update) bool { return r.seen.Has(u.id) })
	if fault := r.judge(a.data); fault != "" && a.wrong == "" {
		a.wrong = fmt.Sprintf("at %v, key %d on %s %s", here.at, key, here.primary, fault)
	}
}

func (r *replica) apply(d protocol.Data, u *update) {
	switch op := u.op.Operation(); {
	case !d.Counts():
		r.live, r.seen = append(r.live, u), r.seen.Union(u.saw)
	case r.counted[op]: // a retry
	case u.verb == protocol.Decrement:
		r.counted[op], r.total = true, r.total-1
	default:
		r.counted[op], r.total = true, r.total+1
	}
}

// judge says what is wrong with the copy, and marks the writes that it has discarded.
func (r *replica) judge(d protocol.Data) (fault string) {
	added := slices.ContainsFunc(r.live, func(u *update) bool { return u.verb == protocol.Add })
	switch {
	case d.Counts() && r.Total() != r.total:
		return fmt.Sprintf("had the total %d, but the operations that had reached it add up to %d", r.Total(), r.total)
	case isSet(d) && added && len(r.Versions) == 0:
		return "was not in the set, although no remove had seen its last add"
	case isSet(d) && !added && len(r.Versions) > 0:
		return "was in the set, although all its adds had been removed"
	case !isValues(d):
		return ""
	}
	for _, u := range r.live {
		if !slices.Contains(r.Versions, u.version) {
			u.discarded, fault = true, fmt.Sprintf("had dropped the value %v, which no later writer had seen", u.version.Value)
		}
	}
	if fault == "" && len(r.Versions) > len(r.live) {
		return fmt.Sprintf("had %d siblings instead of %d, because it kept what a put had replaced", len(r.Versions), len(r.live))
	}
	return fault
}

package spans

import (
	"cmp"
	"slices"
)

// This file merges duplicate spans. Shared marks a Zipkin server span with the ID of its client span, Declined a 4xx
// response that is not a failure, and Follows a span that its parent does not wait for.

// candidatesMax bounds the search for the other parts of a span, in case a tracer gives all spans one ID.
const candidatesMax = 8

// merge combines duplicates, and the parts of spans that were reported in pieces, in place. all must be sorted by
// compare.
func (s *Set) merge(all []Span) []Span {
	kept := all[:0]
	for len(all) > 0 {
		size, first := 1, len(kept)
		for size < len(all) && sameID(&all[0], &all[size]) {
			size++
		}
		markShared(all[:size])
		for _, part := range all[:size] {
			near := kept[max(first, len(kept)-candidatesMax):]
			if i := slices.IndexFunc(near, part.belongsTo); i >= 0 {
				s.join(&near[i], part)
			} else {
				kept = append(kept, part)
			}
		}
		slices.SortFunc(kept[first:], compare)
		all = all[size:]
	}
	return kept
}

// markShared takes spans with one ID, and marks the server spans as Shared if there is also a client span, because
// not every tracer does. It moves parts without a kind to the end, so that merge sees their span first.
func markShared(same []Span) {
	hasClient := slices.ContainsFunc(same, func(s Span) bool { return s.Operation.Kind == Client })
	for i := range same {
		same[i].Shared = same[i].Shared || hasClient && same[i].Operation.Kind == Server
	}
	slices.SortStableFunc(same, func(a, b Span) int {
		return CompareBool(a.Operation.Kind == Unspecified, b.Operation.Kind == Unspecified)
	})
}

// belongsTo tells whether nothing in a part contradicts a span with the same ID.
func (part Span) belongsTo(whole Span) bool {
	p, w := part.Process, whole.Process
	onlyTags := p.Service == unknownService && w.Service != unknownService && part.Operation.Kind == Unspecified && part.Start == part.End // its time is when they were added
	return (whole.Shared || !part.Shared) && (onlyTags || agree(part.Start, whole.Start)) &&
		agree(part.Operation.Kind, whole.Operation.Kind) && agree(p.Instance, w.Instance) &&
		(p.Service == w.Service || p.Service == unknownService || w.Service == unknownService)
}

// agree tells whether two values are equal, or one is missing.
func agree[T comparable](a, b T) bool { return cmp.Or(a, b) == cmp.Or(b, a) }

// join fills the missing fields of whole from another part of the same span. These include the sampling probability
// (Sampled), the number of messages (Batch) and the messaging action (Step).
func (s *Set) join(whole *Span, part Span) {
	whole.Parent, whole.Sampled = cmp.Or(whole.Parent, part.Parent), cmp.Or(whole.Sampled, part.Sampled)
	if agree(part.Start, whole.Start) {
		whole.Start, whole.End = max(whole.Start, part.Start), max(whole.End, part.End)
	}
	whole.Failed, whole.TimedOut = whole.Failed || part.Failed, whole.TimedOut || part.TimedOut
	whole.Declined = whole.Declined || part.Declined
	whole.Follows, whole.Batch = whole.Follows || part.Follows, max(whole.Batch, part.Batch)
	if whole.Links == nil {
		whole.Links = part.Links
	}
	whole.Process = s.processes.intern(whole.Process.filledFrom(*part.Process))
	w, p := whole.Operation, part.Operation
	o := Operation{
		Kind: cmp.Or(w.Kind, p.Kind), Name: cmp.Or(w.Name, p.Name), Method: cmp.Or(w.Method, p.Method),
		Route: cmp.Or(w.Route, p.Route), Path: cmp.Or(w.Path, p.Path), Peer: cmp.Or(w.Peer, p.Peer),
		Proxy: w.Proxy || p.Proxy, Store: cmp.Or(w.Store, p.Store), Verb: cmp.Or(w.Verb, p.Verb),
		Broker: cmp.Or(w.Broker, p.Broker), Topic: cmp.Or(w.Topic, p.Topic), Step: cmp.Or(w.Step, p.Step),
	}
	if o.Store != "" { // the part with the name may not have known that it names a statement
		o.Name = cmp.Or(o.Verb, o.Store)
	}
	whole.Operation = s.operations.intern(o)
}

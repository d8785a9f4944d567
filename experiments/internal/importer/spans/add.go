package spans

import (
	"cmp"
	"slices"
)

// This file turns a parsed JSON object (a draft) into a Span. d.text holds the object's raw values, indexed by
// property. Declined marks a 4xx response that is not a failure, Follows a span that its parent does not wait for,
// and Shared a Zipkin server span with the ID of its client span.

// unknownService is the service of a span that names none.
const unknownService = "unknown"

// resource is a resource of OTLP, or a process of Jaeger.
type resource struct {
	Process
	host    string // identifies the instance if no other attribute does
	isProxy bool
}

// processHint is what a span's own fields say about its process. The enclosing resource, which may come later in
// the file, takes precedence.
type processHint struct {
	key string // Jaeger's processID
	Process
}

// waitingSpan is a span whose resource has not been read yet.
type waitingSpan struct {
	index int // its position in the Set
	hint  *processHint
}

// link is a link of OTLP, or a reference of Jaeger.
type link struct {
	Ref       // its ID is 0 if it names no span
	refType   string
	isDamaged bool
}

// batchMax caps the batch size that a span can claim, because each message becomes a call.
const batchMax = 1000

// add converts a parsed object to a span and adds it to the set. A span with a malformed parent ID is rejected,
// because it would look like a root span and count as external traffic.
func (r *reader) add(d *draft) {
	d.normalizeLibraryTags()
	self, ok := d.ref()
	parent, parentOK := decodeSpanID(d.text[parentID])
	span := Span{Trace: self.Trace, ID: self.ID, Parent: parent, Shared: d.text[zipkinShared] == "true", Sampled: d.samplingProbability()}
	isMalformed := !ok || !parentOK || r.hasWrongType
	if isMalformed || !span.applyReferences(d.links) {
		r.malformedSpans++
		return
	}
	if span.Start, span.End = nanoseconds(d.text[startNanos], d.text[endNanos]); span.End == 0 {
		span.Start, span.End = microseconds(d.text[startMicros], d.text[duration])
	}
	span.Operation, span.Batch = r.set.operation(d.operation()), uint16(min(parseCount(d.text[batchSize]), batchMax))
	span.Failed, span.TimedOut = d.outcome(span.Operation.Kind)
	span.Declined = !span.Failed && parseCount(d.text[httpStatus])/100 == 4
	r.waiting = append(r.waiting, waitingSpan{r.set.count, r.hints.intern(processHint{printablePrefix(d.text[jaegerProcessKey]), d.process()})})
	r.set.add(span)
	r.err = r.set.checkLimits()
	r.limit(len(r.hints), ProcessesMax, "instances of services")
}

// applyReferences takes a missing parent from Jaeger's references, preferring CHILD_OF to FOLLOWS_FROM, and keeps
// the other references as links. It returns false if a CHILD_OF reference is malformed.
func (s *Span) applyReferences(links []link) bool {
	for _, refType := range []string{"CHILD_OF", "FOLLOWS_FROM", ""} {
		for _, l := range links {
			switch {
			case l.isDamaged && l.refType == "CHILD_OF":
				return false
			case l.refType != refType || l.ID == 0:
			case refType != "" && l.Trace == s.Trace && s.Parent == 0:
				s.Parent, s.Follows = l.ID, refType == "FOLLOWS_FROM"
			case refType == "" || l.Ref != Ref{s.Trace, s.Parent}:
				s.Links = append(s.Links, l.Ref)
			}
		}
	}
	slices.SortFunc(s.Links, compareRefs)
	return true
}

// assignProcesses sets the process of the spans in r.waiting[first:], and removes them from that list. resourceOf
// looks up a resource by Jaeger's process ID.
func (r *reader) assignProcesses(first int, resourceOf func(key string) resource) {
	for _, w := range r.waiting[first:] {
		from, span := resourceOf(w.hint.key), r.set.at(w.index)
		p := from.filledFrom(w.hint.Process).filledFrom(Process{Instance: from.host})
		if p.IsUnnamed() { // prefer the Kubernetes workload's name to a tracer's default
			p.Service = cmp.Or(p.Workload, p.Service)
		}
		span.Process = r.set.processes.intern(p)
		if from.isProxy {
			proxied := *span.Operation
			proxied.Proxy = true
			span.Operation = r.set.operation(proxied)
		}
	}
	r.waiting, r.err = r.waiting[:first], r.set.checkLimits()
}

// filledFrom returns p with its empty fields filled from q.
func (p Process) filledFrom(q Process) Process {
	if p.Service == unknownService {
		p.Service = ""
	}
	return Process{cmp.Or(p.Service, q.Service, unknownService), cmp.Or(p.Namespace, q.Namespace),
		cmp.Or(p.Workload, q.Workload), cmp.Or(p.Instance, q.Instance), cmp.Or(p.Host, q.Host), cmp.Or(p.Zone, q.Zone), p.Simulated || q.Simulated,
		cmp.Or(p.Environment, q.Environment)}
}

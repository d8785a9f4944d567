package spans

import (
	"cmp"
	"slices"
)

// unknown is the service of a span that names none.
const unknown = "unknown"

// resource is a resource of OTLP, or a process of Jaeger.
type resource struct {
	Process
	host    string
	isProxy bool
}

// sketch is what a span itself says about its process.
type sketch struct {
	key string // Jaeger's processID
	Process
}

type waitingSpan struct {
	index  int
	sketch *sketch
}

// link is a link of OTLP, or a reference of Jaeger.
type link struct {
	Ref       // its ID is 0 if it names no span
	refType   string
	isDamaged bool
}

// add makes a span of a draft. A parent that cannot be read makes it unusable, because it would pass for load.
func (r *reader) add(d *draft) {
	d.translate()
	self, ok := d.ref()
	parent, parentOK := decodeSpanID(d.text[parentID])
	span := Span{Trace: self.Trace, ID: self.ID, Parent: parent, Shared: d.text[shared] == "true", Sampled: d.sampled()}
	if !ok || !parentOK || r.isMisfit || !span.refer(d.links) {
		r.unusable++
		return
	}
	if span.Start, span.End = nanoseconds(d.text[startNanos], d.text[endNanos]); span.End == 0 {
		span.Start, span.End = microseconds(d.text[startMicros], d.text[duration])
	}
	span.Operation, span.Batch = r.set.operation(d.operation()), uint16(min(whole(d.text[batch]), 1000))
	span.Failed, span.TimedOut = d.outcome(span.Operation.Kind)
	span.Declined = !span.Failed && whole(d.text[httpStatus])/100 == 4
	r.waiting = append(r.waiting, waitingSpan{r.set.count, r.sketches.one(sketch{clip(d.text[processKey]), d.process()})})
	r.set.add(span)
	r.err = r.set.check()
	r.limit(len(r.sketches), ProcessesMax, "instances of services")
}

// refer takes the parent from Jaeger's references, and keeps the others as links. It tells whether
// the parent could be read.
func (s *Span) refer(links []link) bool {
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

// assign gives a process to each span that waits for one, from the first given on.
func (r *reader) assign(first int, resourceOf func(key string) resource) {
	for _, w := range r.waiting[first:] {
		from, span := resourceOf(w.sketch.key), r.set.at(w.index)
		p := from.or(w.sketch.Process).or(Process{Instance: from.host})
		if p.IsUnnamed() {
			p.Service = cmp.Or(p.Workload, p.Service)
		}
		span.Process = r.set.processes.one(p)
		if from.isProxy {
			proxied := *span.Operation
			proxied.Proxy = true
			span.Operation = r.set.operation(proxied)
		}
	}
	r.waiting, r.err = r.waiting[:first], r.set.check()
}

// or fills what a process lacks from another.
func (p Process) or(q Process) Process {
	if p.Service == unknown {
		p.Service = ""
	}
	return Process{cmp.Or(p.Service, q.Service, unknown), cmp.Or(p.Namespace, q.Namespace),
		cmp.Or(p.Workload, q.Workload), cmp.Or(p.Instance, q.Instance), cmp.Or(p.Host, q.Host), cmp.Or(p.Zone, q.Zone), p.Simulated || q.Simulated,
		cmp.Or(p.Environment, q.Environment)}
}

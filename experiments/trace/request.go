package trace

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"time"

	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/words"
)

// Request is a client's operation, hop by hop.
type Request struct {
	Operation ask.ID // the number that the log gives it
	Sort      Sort   // why it was chosen
	Alike     int64  // requests of its load that failed in the same way; if it did not, that succeeded for the same thing
	Of        int64  // all requests of its load among which it was chosen
	Root      *Span
	Omitted   int64 // calls that have no span, because there were too many
}

// Sort says why a request was chosen.
type Sort string

// The sorts of request, in the order in which they are chosen.
const (
	Failed   Sort = "failed"   // it had no success
	Degraded Sort = "degraded" // it was answered with a fallback
	Slowest  Sort = "slowest"  // of the successful requests of its load for the same thing
	Typical  Sort = "typical"  // the median of the same requests as the first of the slowest
	Named    Sort = "named"    // it was asked for by its number
)

// Span is a stretch of time that one machine spent on a request. Times are true times,
// whatever the machine's clock showed.
type Span struct {
	Role     Role
	Name     string // the endpoint or the verb, or else the kind of the message
	At       Place  // the machine
	Peer     Place  // whom it asked; of a Call only the System; empty for a Server
	From, To sim.Time
	Outcome  ask.Outcome
	Reason   string  // in the words of the answer, if there was one; may be empty
	Fault    string  // that lost or delayed its messages, or hit its machine: evidence, not proof
	Attempt  int64   // of a Client, its place among several of one Call, from 1; otherwise 0
	Losses   []Loss  // of its messages
	Children []*Span // by From; they may end later than it does
}

// Role says what a machine does during a span.
type Role uint8

const (
	Call   Role = iota // it asks a system, with retries, breaker and fallback; the children are the attempts
	Client             // it waits for one machine; the only child, if any, is the Server
	Server             // it has a request, from the arrival to the answer
	Wait               // it waits for a connection of its pool; the parent is a Call
)

// Place is a machine.
type Place struct {
	System  string // or load; "web.balancer" for what stands in front of web
	Machine string // as the log calls it
	Site    string
}

// Loss is some messages of one kind that perished in the same way.
type Loss struct {
	At    sim.Time // the first one
	What  string   // "the request", "the response", or their kind
	Fate  Fate
	Fault string // may be empty
	Count int64
}

var lossWords = map[Fate]string{
	Lost: "got lost on the link", Cut: "got dropped by a partition", Overflowed: "found the link full", Corrupted: "got corrupted",
	Missed: "found the receiver down", Refused: "found the queue full", Discarded: "got lost in a crash",
}

// String says `the request got dropped by a partition (fault "cut")`, or "3 store messages got lost on the link".
func (l Loss) String() string {
	text := l.What
	if text != theRequest && text != theAnswer {
		text = words.Count(l.Count, l.What+" message")
	}
	text += " " + lossWords[l.Fate]
	if l.Fault != "" {
		text += fmt.Sprintf(" (fault %q)", l.Fault)
	}
	return text
}

// Duration returns how long the span lasted.
func (s *Span) Duration() time.Duration { return s.To.Sub(s.From) }

// Status returns the outcome and the reason: "unknown, no answer".
func (s *Span) Status() string { return ask.Answer{Outcome: s.Outcome, Reason: s.Reason}.String() }

// All returns the span and its descendants, parents first, each with its parent. That of s is nil.
func (s *Span) All() iter.Seq2[*Span, *Span] {
	return func(yield func(span, parent *Span) bool) { s.walk(nil, yield) }
}

func (s *Span) walk(parent *Span, yield func(span, parent *Span) bool) bool {
	return yield(s, parent) && !slices.ContainsFunc(s.Children, func(c *Span) bool { return !c.walk(s, yield) })
}

// Origin returns the span that explains the request best. If the request failed or was degraded,
// that is where the trouble began. Otherwise it is where most of the time went.
func (r *Request) Origin() *Span {
	if troubled(r.Root) {
		return r.Root.origin(r.Root.To)
	}
	longest, _ := r.Root.longest(r.Root.To)
	return longest
}

func troubled(s *Span) bool { return s.Outcome != ask.OK || s.Reason == degraded }

// Unanswered is the Reason of a Server that neither answered nor crashed. Nobody knows when it gave
// up, so its span ends with that of its caller.
const Unanswered = "the machine had not answered when the run ended"

// Other reasons that no message gives, and what is lost.
const (
	degraded      = "degraded"
	itCrashed     = "it crashed"
	callerCrashed = "the caller crashed"

	theRequest, theAnswer = "the request", "the response"
)

// origin descends to the last child that had failed, or was still under way, when the answer was due.
func (s *Span) origin(until sim.Time) *Span {
	if s.Reason == itCrashed && s.To <= until || s.Role == Client && len(s.Losses) > 0 {
		return s
	}
	failed := s.Outcome != ask.OK || s.To > until
	until = min(until, s.To)
	var last *Span
	for _, c := range s.Children {
		guilty := failed && (c.To > until || c.Outcome != ask.OK) || !failed && troubled(c)
		if guilty && c.From <= until && (last == nil || c.To >= last.To) {
			last = c
		}
	}
	if last == nil {
		return s
	}
	return last.origin(until)
}

// longest returns the span that had the most time to itself up to an instant, and that time.
func (s *Span) longest(until sim.Time) (*Span, time.Duration) {
	until = min(until, s.To)
	own, covered := until.Sub(s.From), s.From
	best, most := s, time.Duration(-1)
	for _, c := range s.Children {
		if end := min(c.To, until); end > max(covered, c.From) {
			own, covered = own-end.Sub(max(covered, c.From)), end
		}
		if span, d := c.longest(until); d > most {
			best, most = span, d
		}
	}
	if own >= most {
		return s, own
	}
	return best, most
}

// Finding says in a sentence where the request was lost, or where most of its time went.
func (r *Request) Finding() string {
	s := r.Origin()
	switch {
	case r.Root.Outcome != ask.OK:
		return fmt.Sprintf("It failed %s: %s.", s.where(), r.trouble(s))
	case troubled(r.Root) && s.Outcome == ask.OK && s.Reason == degraded:
		return fmt.Sprintf("Optional calls were skipped %s.", s.where())
	case troubled(r.Root):
		return fmt.Sprintf("A fallback was used after a failure %s: %s.", s.where(), r.trouble(s))
	}
	where := s.where()
	if s.Role == Client && len(s.Children) == 0 {
		where = "waiting for " + s.Peer.Machine
	}
	_, own := r.Root.longest(r.Root.To)
	return fmt.Sprintf("The largest part of its time, %.0f%%, was spent %s%s.", 100*float64(own)/float64(max(r.Root.Duration(), 1)), where, s.under())
}

// trouble says what went wrong at the origin of a request.
func (r *Request) trouble(s *Span) string {
	what := cmp.Or(s.Reason, s.Outcome.String())
	if s.To > r.Root.To || !troubled(s) || s.Reason == Unanswered {
		what = "no response in time"
	}
	var losses []string
	for _, l := range s.Losses {
		losses = append(losses, l.String())
	}
	switch {
	case losses == nil:
		return what + s.under()
	case s.Role == Client:
		return words.Some(losses, 2)
	}
	return what + "; " + words.Some(losses, 2)
}

func (s *Span) where() string {
	switch s.Role {
	case Call:
		return fmt.Sprintf("at %s, in its call to %q", s.At.Machine, s.Peer.System)
	case Wait:
		return fmt.Sprintf("at %s, waiting for a connection to %q", s.At.Machine, s.Peer.System)
	case Client:
		return "between " + s.At.Machine + " and " + s.Peer.Machine
	}
	return "at " + s.At.Machine
}

func (s *Span) under() string {
	if s.Fault == "" {
		return ""
	}
	return fmt.Sprintf(", during fault %q", s.Fault)
}

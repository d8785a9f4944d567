package page

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	"nines/experiments/run"
	"nines/experiments/trace"
	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/words"
)

// requests is the section that shows some requests of a run hop by hop.
type requests struct {
	Waterfalls []waterfall // none: the run is too long to be followed here
	Command    string      // that exports them
}

// waterfall is one request.
type waterfall struct {
	Sort, Title, Took string
	Class             string // by which it is coloured
	Finding, Remark   string
	Open              bool
	Middle, End       string // of the time axis
	Hops              []hop
	More              string // what is left out
}

// hop is a line of a waterfall: a call to a system, or a message to a machine with that machine's part.
type hop struct {
	Depth              int
	Name, What, Took   string
	Note, Class        string
	Waits, Works, Gone *bar // the caller, the machine that it asked, and a message that was lost
	Origin             bool // it explains the request
}

// bar is a stretch of the time axis, in percent.
type bar struct {
	Left, Width string
	Cut         bool // it goes on beyond the axis
}

const (
	hopsMax    = 40 // lines of a waterfall
	triesShown = 4  // of many tries, besides the last
	depthMax   = 8  // steps of indentation
)

// follow adds the requests of a run. t is nil if the run is too long to be made again.
func (p *Page) follow(r *run.Result, v *run.Variant, one run.Run, t *trace.Trace) {
	if len(v.Scenario.Loads) == 0 || t != nil && t.Requests == nil {
		return
	}
	command := "nines trace . --format otlp"
	switch {
	case one.Point == 0:
	case r.Study || strings.ContainsFunc(one.Variant, special):
		command += fmt.Sprint(" --point ", one.Point+1)
	default:
		command += " --variant " + one.Variant
	}
	if one.Replication > 0 {
		command += fmt.Sprint(" --replication ", one.Replication)
	}
	p.requests = &requests{Command: command + " > traces.json"}
	if t == nil {
		return
	}
	for i := range t.Requests {
		w, sort := waterfallOf(&t.Requests[i]), t.Requests[i].Sort
		w.Open = (sort == trace.Failed || sort == trace.Slowest) && (i == 0 || t.Requests[i-1].Sort != sort)
		p.requests.Waterfalls = append(p.requests.Waterfalls, w)
	}
}

// special tells whether a shell might not take a character as it is.
func special(c rune) bool { return !unicode.IsLetter(c) && !unicode.IsDigit(c) && c != '-' }

// took prints a duration to three digits.
func took(d time.Duration) string {
	step := time.Duration(1)
	for d/step >= 1000 {
		step *= 10
	}
	if d >= time.Minute {
		return fmt.Sprintf("%.0fs", d.Seconds())
	}
	return sim.FormatDuration(d.Round(step))
}

func waterfallOf(r *trace.Request) waterfall {
	root := r.Root
	w := waterfall{
		Sort: string(r.Sort), Title: fmt.Sprintf("%s: %s at %s", root.At.System, root.Name, root.From), Took: took(root.Duration()),
		Class: class(root), Finding: r.Finding(), Remark: remark(r),
	}
	// Work may go on long after the client has given up. It must not squeeze the rest.
	d := drawer{from: root.From, to: root.From + 1, origin: r.Origin()}
	for s := range root.All() {
		d.to = max(d.to, min(s.To, root.To.Add(root.Duration()/2)))
	}
	w.Middle, w.End = took(d.to.Sub(d.from)/2), took(d.to.Sub(d.from))
	d.draw(root, 0)
	w.Hops = shortened(d.hops)
	if more := int64(len(d.hops)-len(w.Hops)+d.skipped) + r.Omitted; more > 0 {
		w.More = words.Count(more, "hop") + " " + words.Agree(more, "is", "are") + " not shown."
	}
	return w
}

func remark(r *trace.Request) string {
	text := fmt.Sprintf("Operation %v. ", r.Operation)
	alike := words.Count(words.Grouped(r.Alike), r.Root.Name+" request") + " that succeeded without a fallback."
	switch r.Sort {
	case trace.Slowest:
		return text + "It is the slowest of " + alike
	case trace.Typical:
		return text + "It is the median of " + alike
	}
	return text + fmt.Sprintf("%s of %s of %s ended as “%s”.", words.Grouped(r.Alike), words.Count(words.Grouped(r.Of), "request"), r.Root.At.System, r.Root.Status())
}

// shortened keeps the first hops, and the way down to the one that explains the request.
func shortened(all []hop) []hop {
	if len(all) <= hopsMax {
		return all
	}
	var way []hop
	for i := slices.IndexFunc(all, func(h hop) bool { return h.Origin }); i >= hopsMax; i-- {
		if way == nil || all[i].Depth < way[0].Depth {
			way = slices.Insert(way, 0, all[i])
		}
	}
	return append(all[:hopsMax], way...)
}

// drawer lays out the spans of a request.
type drawer struct {
	from, to sim.Time
	origin   *trace.Span
	hops     []hop
	skipped  int // tries
}

func (d *drawer) draw(s *trace.Span, depth int) {
	h := hop{Depth: min(depth, depthMax), Name: s.Peer.Machine, What: s.Name, Took: took(s.Duration()), Class: class(s), Waits: d.bar(s.From, s.To)}
	switch {
	case depth == 0:
		h.Name = s.At.Machine
	case s.Role == trace.Call:
		h.Name = "call to " + s.Peer.System
	case s.Attempt > 0:
		h.What += fmt.Sprint(", try ", s.Attempt)
	}
	inner := s
	if s.Role == trace.Client && len(s.Children) > 0 {
		inner = s.Children[0]
		h.Works = d.bar(inner.From, inner.To)
	}
	losses := s.Losses
	if inner != s {
		losses = slices.Concat(losses, inner.Losses)
	}
	if len(losses) > 0 {
		h.Gone = d.bar(losses[0].At, losses[0].At)
	}
	h.Note, h.Origin = note(s, inner, losses), d.origin == s || d.origin == inner
	d.hops = append(d.hops, h)
	for i, c := range inner.Children {
		if i >= triesShown && i < len(inner.Children)-1 && c.Attempt > 0 && len(inner.Children) > triesShown+2 && !d.explains(c) {
			d.skipped++
			continue
		}
		d.draw(c, depth+1)
	}
}

// explains tells whether the origin of the request is in a span.
func (d *drawer) explains(s *trace.Span) bool {
	for inner := range s.All() {
		if inner == d.origin {
			return true
		}
	}
	return false
}

// note says how a hop ended, unless all went well. inner is the machine's part, or else s.
func note(s, inner *trace.Span, losses []trace.Loss) string {
	var parts []string
	if s.Outcome != ask.OK || s.Reason != "" {
		parts = append(parts, s.Status())
	}
	switch said := cmp.Or(inner.Reason, inner.Outcome.String()); {
	case inner.Reason == trace.Unanswered:
		parts = append(parts, said)
	case inner.Status() != s.Status() || inner.To > s.To:
		parts = append(parts, fmt.Sprintf("the machine ended after %s: %s", took(inner.Duration()), said))
	}
	fault := cmp.Or(s.Fault, inner.Fault)
	for _, l := range losses {
		if parts = append(parts, l.String()); l.Fault == fault {
			fault = ""
		}
	}
	if fault != "" {
		parts = append(parts, fmt.Sprintf("during the fault %q", fault))
	}
	return strings.Join(parts, " · ")
}

func (d *drawer) bar(from, to sim.Time) *bar {
	percent := func(span sim.Time) string { return fmt.Sprintf("%.1f", 100*float64(span)/float64(d.to-d.from)) }
	left, right := min(from, d.to), min(to, d.to)
	return &bar{percent(left - d.from), percent(right - left), to > d.to}
}

func class(s *trace.Span) string {
	switch {
	case s.Outcome != ask.OK:
		return "bad"
	case s.Reason != "":
		return "odd"
	}
	return "good"
}

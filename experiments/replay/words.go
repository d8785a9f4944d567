package replay

import (
	"fmt"
	"strings"

	"nines/experiments/results"
	"nines/sim/words"
)

// String tells in a sentence where the runs part.
func (d *Divergence) String() string {
	who := fmt.Sprintf("run %d", d.Run.Replication)
	if name := d.Point.String(); name != "" {
		who = fmt.Sprintf("%s of %q", who, name)
	}
	switch e := d.Parting; {
	case d.Failure != nil:
		return fmt.Sprintf("%s ends after %s of %s events, with an error that the stored run did not have: %v", who, words.Grouped(d.Events), words.Grouped(d.Run.Events), d.Failure)
	case d.Measures != nil:
		return fmt.Sprintf("%s has the same events as the stored run, but %s", who, measured(d.Measures[0]))
	case e == nil:
		return fmt.Sprintf("%s has the digest %016x, but the stored run has %016x; no event digests are stored to show where they diverge", who, d.Digest, d.Run.Digest)
	case e.Missing && e.First == e.Last:
		return fmt.Sprintf("%s ends after event %s; the stored run had %s", who, words.Grouped(e.First-1), words.Grouped(e.Recorded))
	case e.Missing:
		return fmt.Sprintf("%s ends after event %s and differs at one of the events %s to %s; the stored run had %s",
			who, words.Grouped(e.Last-1), words.Grouped(e.First), words.Grouped(e.Last), words.Grouped(e.Recorded))
	case e.First != e.Last:
		return fmt.Sprintf("%s differs first at one of the events %s to %s of %s, from %v to %v",
			who, words.Grouped(e.First), words.Grouped(e.Last), words.Grouped(e.Recorded), e.Since, e.Event.At)
	case e.First > e.Recorded:
		return fmt.Sprintf("%s continues after event %s, where the stored run ended", who, words.Grouped(e.Recorded))
	default:
		return fmt.Sprintf("%s differs first at event %s of %s", who, words.Grouped(e.First), words.Grouped(e.Recorded))
	}
}

// What tells in words which event it is that differs, as it is now: "a time-out
// of A1 at 10.412000000 s, because of load left #17". It is empty where the
// event is not known.
func (d *Divergence) What() string {
	if d.Parting == nil || d.Parting.Missing || d.Parting.First != d.Parting.Last {
		return ""
	}
	e := &d.Parting.Event
	return fmt.Sprintf("%s at %s s, because of %s", occurrence(e.Kind, d.Machine), e.At.Seconds(9), d.Parting.Cause)
}

// occurrences say what an event of a kind is; the name of a machine follows, if
// it is one's.
var occurrences = map[string]string{
	"timer":        "a timer of ",
	"time-out":     "a timeout of ",
	"start":        "the start of ",
	"cpu":          "the end of work on the processor of ",
	"backlog":      "work on the backlog of ",
	"retransmit":   "another attempt to reach ",
	"arrival":      "a request of a client",
	"leak":         "a memory leak at ",
	"fault begins": "the beginning of a fault",
	"fault ends":   "the end of a fault",
	"process":      "a step of a process",
	"disk read":    "a disk read",
	"disk write":   "a disk write",
	"disk sync":    "a disk sync",
}

// occurrence tells what an event of a kind is to a machine.
func occurrence(kind, machine string) string {
	if text, known := occurrences[kind]; known {
		return text + machine
	}
	if machine == "" {
		return kind
	}
	return fmt.Sprintf("%q reaching %s", kind, machine)
}

// measured tells in words what is measured otherwise.
func measured(d results.Difference) string {
	if d.Kept == d.Is {
		return d.What + " differs from the stored one"
	}
	return fmt.Sprintf("%s is %s; the stored value is %s", d.What, d.Is, d.Kept)
}

// Evidence tells what makes the event another: the bits of the digest that are
// kept of it; or what else is measured otherwise. It is empty where there is no
// more to tell.
func (d *Divergence) Evidence() string {
	if len(d.Measures) > 1 {
		var lines []string
		for _, m := range d.Measures[1:] {
			lines = append(lines, measured(m))
		}
		return strings.Join(lines, "\n")
	}
	if !d.Known {
		return ""
	}
	return fmt.Sprintf("the digest after this event ends in %04x, but the stored digest ends in %04x", d.Is, d.Kept)
}

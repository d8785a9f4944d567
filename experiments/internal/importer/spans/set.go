package spans

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"runtime/debug"
	"slices"

	"nines/sim/words"
)

// The limits of reading. Input beyond one of them gets an error that wraps [ErrLimit].
const (
	SpansMax            = 5_000_000 // in a Set, and as many links
	ProcessesMax        = 200_000   // in a Set
	BytesMax      int64 = 16 << 30  // of one file, after decompression
	ValueBytesMax       = 8 << 20   // of one string or number
	DepthMax            = 2000      // of lists and objects; Jaeger's page nests a copy of each ancestor in a span
	// OperationsMax is the number of operations that a Set tells apart. If there are more, it
	// shortens all names and paths, and gives an error only if that does not help.
	OperationsMax = 100_000
)

var (
	// ErrNoTraces tells that a file is JSON, but in no format for traces.
	ErrNoTraces = errors.New("this JSON is in no known format for traces (OTLP, Tempo, Jaeger, Zipkin v2)")
	// ErrLimit tells that the input is beyond one of the limits.
	ErrLimit = errors.New("too large to import")
)

const (
	blockSize = 4096
	listedMax = 10
)

// Set collects the spans of any number of files. The zero value is ready to use.
type Set struct {
	blocks     [][]Span // one growing slice would need several times the memory of the spans
	count      int
	links      int
	processes  pool[Process]
	operations pool[Operation]
	shortened  int // the current step of Operation.shorten
	notes      []string
	repeated   int    // how many duplicates and parts were merged
	all        []Span // what Spans returned, until the next Read
}

// pool interns values, so that equal values share one pointer.
type pool[T comparable] map[T]*T

// intern returns the shared pointer for value.
func (p *pool[T]) intern(value T) *T {
	if known := (*p)[value]; known != nil {
		return known
	}
	if *p == nil {
		*p = pool[T]{}
	}
	(*p)[value] = new(value)
	return (*p)[value]
}

func (s *Set) at(i int) *Span { return &s.blocks[i/blockSize][i%blockSize] }

func (s *Set) add(span Span) {
	if s.count == len(s.blocks)*blockSize {
		s.blocks = append(s.blocks, make([]Span, blockSize))
	}
	*s.at(s.count) = span
	s.count++
	s.links += len(span.Links)
}

func (s *Set) operation(o Operation) *Operation { return s.operations.intern(o.shorten(s.shortened)) }

// checkLimits returns an error if the set exceeds a limit. If there are too many distinct operations, it first shortens
// their names. It shortens all of them, because sparing the earlier ones would make the result depend on span
// order.
func (s *Set) checkLimits() error {
	for len(s.operations) > OperationsMax && s.shortened < shorteningsMax {
		old, shorter := s.operations, map[*Operation]*Operation{}
		s.operations, s.shortened = nil, s.shortened+1
		for o, pointer := range old {
			shorter[pointer] = s.operation(o)
		}
		for i := range s.count {
			s.at(i).Operation = shorter[s.at(i).Operation]
		}
	}
	switch {
	case max(s.count, s.links) > SpansMax:
		return tooMany(SpansMax, "spans or links")
	case len(s.processes) > ProcessesMax:
		return tooMany(ProcessesMax, "instances of services")
	case len(s.operations) > OperationsMax:
		return tooMany(OperationsMax, "different operations")
	}
	return nil
}

func tooMany(limit int, things string) error {
	return fmt.Errorf("%w: more than %d %s; export a shorter period or fewer traces", ErrLimit, limit, things)
}

// Spans returns all spans, ordered by trace and ID, and a client before the server that shares its ID.
// Copies of a span and its parts have become one. The notes tell what was left out or is doubtful.
func (s *Set) Spans() (all []Span, notes []string) {
	if s.all == nil {
		s.gather()
	}
	notes = slices.Compact(slices.Sorted(slices.Values(s.notes)))
	if more := len(notes) - listedMax; more > 1 {
		notes = append(notes[:listedMax], fmt.Sprintf("%d more notes like these are not shown", more))
	}
	timeless, clashes := 0, 0
	for i, span := range s.all {
		if span.End == 0 {
			timeless++
		}
		if i > 0 && sameID(&span, &s.all[i-1]) && span.Shared == s.all[i-1].Shared { // in Zipkin, a Shared server span rightly has its client's ID
			clashes++
		}
	}
	notes = noteCount(notes, s.repeated, "merged %s with another copy or part of the same span", "span")
	notes = noteCount(notes, timeless, "found %s without usable times", "span")
	notes = noteCount(notes, clashes, "found %s with the id of a different span of the same trace", "span")
	if s.shortened > 0 {
		notes = append(notes, fmt.Sprintf("shortened names and paths, because more than %d were different", OperationsMax))
	}
	return s.all, notes
}

// noteCount appends a note unless number is 0. The %s in format becomes a count such as "3 spans".
func noteCount(notes []string, number int, format, thing string) []string {
	if number == 0 {
		return notes
	}
	return append(notes, fmt.Sprintf(format, words.Count(number, thing)))
}

// gather moves the spans from the blocks into one ordered slice.
func (s *Set) gather() {
	s.release()
	all := make([]Span, s.count)
	for i := range all {
		all[i] = *s.at(i)
	}
	s.blocks = nil
	s.release()
	slices.SortFunc(all, compare)
	s.all = s.merge(all)
	s.repeated += s.count - len(s.all)
	s.count, s.links = 0, 0
}

// releaseAbove is the number of spans above which a forced garbage collection is worth its time. It is a
// heuristic.
const releaseAbove = 200_000

// release returns unused memory to the system. The spans exist twice while they are gathered,
// and the collector would otherwise let the heap grow to twice that.
func (s *Set) release() {
	if s.count > releaseAbove {
		debug.FreeOSMemory()
	}
}

func sameID(a, b *Span) bool { return a.ID == b.ID && a.Trace == b.Trace }

// compare orders spans by trace and ID, and then by every other field, so that the input order cannot affect the
// result.
func compare(a, b Span) int {
	if c := compareRefs(Ref{a.Trace, a.ID}, Ref{b.Trace, b.ID}); c != 0 {
		return c
	}
	// The most complete part of a span comes first, so that it decides where parts disagree.
	c := cmp.Or(CompareBool(a.Shared, b.Shared), cmp.Compare(b.Operation.Kind, a.Operation.Kind),
		cmp.Compare(b.Start, a.Start), cmp.Compare(b.End, a.End), cmp.Compare(b.Parent, a.Parent),
		cmp.Compare(b.Sampled, a.Sampled), cmp.Compare(b.Batch, a.Batch), CompareBool(a.Failed, b.Failed),
		CompareBool(a.Declined, b.Declined), CompareBool(a.TimedOut, b.TimedOut), CompareBool(a.Follows, b.Follows), slices.CompareFunc(b.Links, a.Links, compareRefs))
	if c != 0 || a.Process == b.Process && a.Operation == b.Operation {
		return c
	}
	return cmp.Compare(fmt.Sprintf("%#v%#v", *b.Process, *b.Operation), fmt.Sprintf("%#v%#v", *a.Process, *a.Operation))
}

func compareRefs(a, b Ref) int {
	return cmp.Or(bytes.Compare(a.Trace[:], b.Trace[:]), cmp.Compare(a.ID, b.ID))
}

// CompareBool puts false before true.
func CompareBool(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return 1
	}
	return -1
}

package spans

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"strings"
)

const byteOrderMark = "\uFEFF"

// documentPrefixes lists how a line begins in each JSON Lines format. The scanner uses them to detect a truncated line.
var documentPrefixes = []string{`{"resource`, `{"batches"`, `{"data"`, `{"result"`, `{"traceId"`, `[{"traceId"`}

// reader walks through one file.
type reader struct {
	scanner
	tally
	set          *Set
	hasWrongType bool              // a part of the current span has the wrong type
	text         []byte            // of the current attribute
	hints        pool[processHint] // of the spans that wait for their process
	waiting      []waitingSpan     // in the order of the file

	damage  error    // the error of the first malformed line
	damaged int      // the number of malformed lines
	skipped []string // their first few line numbers
}

// tally counts what a file holds besides usable spans.
type tally struct {
	traceMarkers   int // signs of a trace format, which distinguish an empty export from unrelated JSON
	malformedSpans int
	nonTraceGroups int // groups of logs, metrics or profiles
	others         int // documents with none of these
}

// Read adds the spans of a file, which holds one or more documents of JSON in UTF-8.
// A damaged line among others is left out, and named in the notes. After an error, no span was added.
func (s *Set) Read(name string, in io.Reader) error {
	for _, span := range s.all { // take back the spans that an earlier call of Spans merged and sorted
		s.add(span)
	}
	s.all = nil
	r := &reader{set: s, scanner: scanner{in: in}}
	before := s.count
	if err := r.file(); err != nil {
		s.count = before
		return fmt.Errorf("%s: %w", name, err)
	}
	var notes []string
	if r.damaged == 1 {
		notes = append(notes, fmt.Sprintf("%v; the line was skipped", r.damage))
	} else {
		notes = noteCount(notes, r.damaged, "skipped %s: "+strings.Join(r.skipped, ", "), "damaged line")
	}
	notes = noteCount(notes, r.malformedSpans, "skipped %s without usable ids or with fields of the wrong type", "span")
	notes = noteCount(notes, r.nonTraceGroups, "skipped %s of logs, metrics or profiles", "group")
	notes = noteCount(notes, r.others, "skipped %s without spans", "JSON value")
	if len(notes) == 0 && s.count == before {
		notes = append(notes, "holds no spans")
	}
	for _, note := range notes {
		s.notes = append(s.notes, name+": "+note)
	}
	return nil
}

// file reads all JSON documents of the input, and skips malformed lines. It returns an error if reading fails, a
// limit is exceeded, a multi-line document is malformed, or the input has no usable spans and is not an empty
// export.
func (r *reader) file() error {
	before := r.set.count
	for r.peek(); r.ensureBuffered(1); r.peek() {
		if r.hasPrefix(byteOrderMark) { // of one of several files that were joined
			r.at += len(byteOrderMark)
			continue
		}
		first := r.lineBreaks + 1
		if r.document(); r.err == nil {
			continue
		}
		if r.readErr != nil && r.readErr != io.EOF {
			r.err = r.readErr
		}
		err := fmt.Errorf("line %d: %w", r.line, r.err)
		// Skipping a document of many lines could hide most of the file.
		_, isSyntaxError := r.err.(syntaxError)
		isMultiline := r.line > first && (r.documentPrefix == "" || r.set.count == before)
		if !isSyntaxError || isMultiline {
			return err
		}
		r.skipToNextDocument()
		r.damage, r.damaged = cmp.Or(r.damage, err), r.damaged+r.line-first+1
		for ; first <= r.line && len(r.skipped) < listedMax; first++ {
			r.skipped = append(r.skipped, fmt.Sprint(first))
		}
		if r.damaged > listedMax {
			r.skipped = append(r.skipped[:listedMax], "…")
		}
	}
	switch {
	case r.readErr != io.EOF:
		return r.readErr
	case r.set.count > before:
	case r.damage != nil:
		return r.damage
	case r.malformedSpans > 0:
		return errors.New("no span has a usable trace id and span id, and fields of the right types")
	case r.traceMarkers == 0 && r.nonTraceGroups > 0:
		return fmt.Errorf("%w: it holds only logs, metrics or profiles", ErrNoTraces)
	case r.traceMarkers == 0:
		return ErrNoTraces
	}
	return nil
}

// document reads one top-level JSON value. After an error, it rolls back the spans and counts that the value
// added.
func (r *reader) document() {
	count, before := r.set.count, r.tally
	r.documentPrefix = ""
	for _, prefix := range documentPrefixes {
		if r.hasPrefix(prefix) {
			r.documentPrefix = prefix
		}
	}
	const underSpansKey = false
	if r.value(underSpansKey); r.err == nil {
		r.assignProcesses(0, func(string) resource { return resource{} })
	}
	if r.err != nil {
		r.set.count, r.tally, r.waiting = count, before, nil
	} else if r.set.count == count && r.tally == before {
		r.others++
	}
}

// Command otlp reads OTLP/JSON from standard input with the decoder of the OpenTelemetry
// Collector, checks it, and prints its spans as trees. It is a module of its own, so that nines does
// not depend on the Collector. See the part otlp of .ci/long.
package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"log"
	"os"
	"reflect"
	"slices"
	"strings"
	"time"

	"go.opentelemetry.io/collector/pdata/pcommon"
	"go.opentelemetry.io/collector/pdata/ptrace"
)

// span is one with its machine.
type span struct {
	ptrace.Span
	machine string
}

var epoch = time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)

func main() {
	log.SetFlags(0)
	flag.TextVar(&epoch, "start", epoch, "when the run begins")
	flag.Parse()
	text, err := io.ReadAll(os.Stdin)
	check(err == nil, "reading: %v", err)
	traces, err := new(ptrace.JSONUnmarshaler).UnmarshalTraces(text)
	check(err == nil, "decoding: %v", err)
	written := bytes.Count(text, []byte(`"spanId"`))
	check(written > 0 && traces.SpanCount() == written, "%d spans were written, and %d read", written, traces.SpanCount())

	// The decoder skips what it does not know. Then its own JSON would be another.
	again, err := new(ptrace.JSONMarshaler).MarshalTraces(traces)
	var ours, theirs any
	check(err == nil && json.Unmarshal(text, &ours) == nil && json.Unmarshal(again, &theirs) == nil, "encoding again: %v", err)
	check(reflect.DeepEqual(ours, theirs), "the decoder has read something else:\n%s", again)

	children, printed, roots := family(traces), 0, make(map[pcommon.TraceID]bool)
	for _, root := range children[pcommon.SpanID{}] {
		check(!root.TraceID().IsEmpty() && !roots[root.TraceID()], "trace %v has two roots, or no identifier", root.TraceID())
		roots[root.TraceID()] = true
		printed += show(root, children, 0)
	}
	check(printed == written, "%d of %d spans descend from a root", printed, written)
}

func check(holds bool, format string, values ...any) {
	if !holds {
		log.Fatalf(format, values...)
	}
}

// family returns the spans by their parents, in order of time.
func family(traces ptrace.Traces) map[pcommon.SpanID][]span {
	children, ids, machines := make(map[pcommon.SpanID][]span), make(map[pcommon.SpanID]bool), make(map[string]bool)
	for _, r := range traces.ResourceSpans().All() {
		service, named := r.Resource().Attributes().Get("service.name")
		instance, numbered := r.Resource().Attributes().Get("service.instance.id")
		check(named && numbered, "a resource lacks its service or its instance")
		machine := service.Str() + "/" + instance.Str()
		check(!machines[machine], "%s has two resources", machine)
		machines[machine] = true
		for _, s := range r.ScopeSpans().At(0).Spans().All() {
			check(!s.SpanID().IsEmpty() && !ids[s.SpanID()], "span %v is there twice, or has no identifier", s.SpanID())
			ids[s.SpanID()] = true
			children[s.ParentSpanID()] = append(children[s.ParentSpanID()], span{s, machine})
		}
	}
	for _, list := range children {
		slices.SortStableFunc(list, func(a, b span) int { return cmp.Compare(a.StartTimestamp(), b.StartTimestamp()) })
	}
	return children
}

// show checks and prints a span and its descendants, and returns how many they are.
func show(s span, children map[pcommon.SpanID][]span, depth int) int {
	from, to := s.StartTimestamp().AsTime().Sub(epoch), s.EndTimestamp().AsTime().Sub(epoch)
	check(0 <= from && from <= to, "span %v lasts from %v to %v", s.SpanID(), from, to)
	check(s.Name() != "" && s.Status().Code() != ptrace.StatusCodeUnset, "span %v lacks a name or a status", s.SpanID())
	line := fmt.Sprintf("%s%v %s %s, %v + %v: %v %s", strings.Repeat("  ", depth), s.Kind(), s.machine, s.Name(), from, to-from, s.Status().Code(), s.Status().Message())
	for _, e := range s.Events().All() {
		line += fmt.Sprintf("; at %v %s", e.Timestamp().AsTime().Sub(epoch), e.Name())
	}
	fmt.Println(strings.TrimRight(line, " "))
	count := 1
	for _, c := range children[s.SpanID()] {
		check(c.TraceID() == s.TraceID() && c.StartTimestamp() >= s.StartTimestamp(), "span %v is before its parent, or of another trace", c.SpanID())
		check((c.Kind() == ptrace.SpanKindServer) == (s.Kind() == ptrace.SpanKindClient), "span %v is a %v below a %v", c.SpanID(), c.Kind(), s.Kind())
		count += show(c, children, depth+1)
	}
	return count
}

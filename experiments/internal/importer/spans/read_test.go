package spans

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"testing/iotest"

	"nines/sim/tier"
)

// read returns what a set makes of some files.
func read(t *testing.T, files ...string) ([]Span, []string) {
	t.Helper()
	var s Set
	for _, file := range files {
		if err := s.Read("f", strings.NewReader(file)); err != nil {
			t.Fatalf("%v, in %.300s", err, file)
		}
	}
	return s.Spans()
}

// The same span in each format.
const (
	otlpSpan = `{"traceId":"000000000000000000000000000000a1","spanId":"00000000000000b2","parentSpanId":"00000000000000c3",
"name":"pay","kind":2.0,"x":[NaN,-1e3,null],"startTimeUnixNano":"1700000000000001000","endTimeUnixNano":"1700000000000003000","status":{"code":2}}`
	otlpResource = `"resource":{"attributes":[{"key":"service.name","value":{"stringValue":"shop"}}]}`
	otlpBatches  = `[{` + otlpResource + `,"scopeSpans":[{"scope":{"name":"x"},"spans":[` + otlpSpan + `]}]}]`
	jaegerFields = `"traceID":"a1","spanID":"b2","operationName":"pay","startTime":1700000000000001,"duration":2,
"references":[{"refType":"CHILD_OF","traceID":"a1","spanID":"c3","span":{"traceID":"a1","spanID":"c3","references":[]}}],
"tags":[{"key":"span.kind","value":"server"},{"key":"error","type":"bool","value":true}]`
	jaegerTrace = `{"traceID":"a1","spans":[{` + jaegerFields + `,"processID":"p1"}],"processes":{"p1":{"serviceName":"shop"}}}`
	zipkinOne   = `{"traceId":"a1","id":"b2","parentId":"c3","name":"pay","kind":"SERVER","timestamp":1700000000000001,"duration":2,
"localEndpoint":{"serviceName":"shop"},"tags":{"error":""}}`
)

var formats = map[string]string{
	"OTLP":          `{"resourceSpans":` + otlpBatches + `}`,
	"resource last": `{"resourceSpans":[{"instrumentationLibrarySpans":[{"spans":[` + otlpSpan + `]}],` + otlpResource + `}]}`,
	"broken lines":  "{\"resourceSpans\":[\n" + otlpBatches[1:] + "}",
	"snake case": `{"resource_spans":[{"resource":{"attributes":[{"key":"service.name","value":{"string_value":"shop"}}]},
"scope_spans":[{"spans":[{"trace_id":"AAAAAAAAAAAAAAAAAAAAoQ==","span_id":"AAAAAAAAALI=","parent_span_id":"AAAAAAAAAMM=",
"name":"p\u0061y","kind":"SPAN_KIND_SERVER","start_time_unix_nano":1700000000000001000,"end_time_unix_nano":1700000000000003000,
"status":{"code":"STATUS_CODE_ERROR"}}]}]}]}`,
	"Tempo":          `{"batches":` + otlpBatches + `}`,
	"Tempo v2":       `{"trace":{"resourceSpans":` + otlpBatches + `},"metrics":{}}`,
	"Jaeger v3":      `{"result":{"resourceSpans":` + otlpBatches + `}}`,
	"Jaeger":         `{"data":[` + jaegerTrace + `],"total":0,"errors":null}`,
	"Jaeger trace":   jaegerTrace,
	"Jaeger traces":  `[` + jaegerTrace + `]`,
	"inline process": `{"spans":[{` + jaegerFields + `,"process":{"serviceName":"shop"}}]}`,
	"Jaeger span":    `{` + jaegerFields + `,"process":{"serviceName":"shop"}}`,
	"Zipkin":         `[` + zipkinOne + `]`,
	"Zipkin traces":  "[\n[\n" + zipkinOne + "\n]\n]\n",
	"Zipkin span":    zipkinOne,
}

func TestEachFormatGivesTheSameSpan(t *testing.T) {
	want := []Span{{Trace: [16]byte{15: 0xa1}, ID: 0xb2, Parent: 0xc3, Start: 1700000000000001000, End: 1700000000000003000,
		Process: &Process{Service: "shop"}, Operation: &Operation{Kind: Server, Name: "pay"}, Failed: true}}
	var joined string
	for name, text := range formats {
		joined += byteOrderMark + text
		for _, text := range []string{text, strings.NewReplacer(",", " ,\r\n\r\n ", `":`, `" : `).Replace(text)} {
			if got, notes := read(t, text); !reflect.DeepEqual(got, want) || notes != nil {
				t.Errorf("%s: got %+v and %q", name, got, notes)
			}
		}
	}
	got, notes := read(t, joined)
	if note := "merged 14 spans with another copy or part of the same span"; !reflect.DeepEqual(got, want) || !slices.Equal(notes, []string{note}) {
		t.Errorf("all in one file: got %+v and %q", got, notes)
	}
}

func line(id int) string {
	return fmt.Sprintf(`{"resourceSpans":[{"scopeSpans":[{"spans":[{"traceId":"a1","spanId":"%x",`+
		`"startTimeUnixNano":"1700000000000000001","endTimeUnixNano":1700000000000000003}]}]}]}`+"\n", id)
}

func TestNanosecondsAreExact(t *testing.T) {
	if got, _ := read(t, line(1)); got[0].Start != 1700000000000000001 || got[0].End != 1700000000000000003 {
		t.Errorf("got %+v", got[0])
	}
}

func TestALineCutAnywhereCostsOnlyItself(t *testing.T) {
	for size := 1; size < len(line(2))-1; size++ {
		cut := line(2)[:size]
		for _, text := range []string{line(1) + cut + "\n" + line(3), line(1) + line(3) + cut, cut + "\n" + line(1) + line(3)} {
			got, notes := read(t, text)
			if len(got) != 2 || got[1].ID != 3 || len(notes) != 1 || !strings.HasSuffix(notes[0], "; the line was skipped") {
				t.Fatalf("cut after %s: got %d spans and %q", cut, len(got), notes)
			}
		}
	}
}

func TestNotes(t *testing.T) {
	for _, c := range []struct {
		text  string
		spans int
		note  string
	}{
		{line(1) + "\n" + `{"resourceSpans":[` + "\n" + line(2), 2, "f: line 3: the JSON is cut off; the line was skipped"},
		{line(1) + `{"spans":[{"name":secret}]}`, 1, "f: line 2: the JSON is damaged at byte 19 of the line; the line was skipped"},
		{"one\ntwo\n" + line(1) + "four\n" + line(2), 2, "f: skipped 3 damaged lines: 1, 2, 4"},
		{line(1) + line(0), 1, "f: skipped 1 span without usable ids or with fields of the wrong type"},
		{line(1) + `[{"traceId":"a1","name":"x"},{"traceId":"a1","id":"2","parentId":"?"},{"traceId":"a1","id":"3","tags":7}]`, 1,
			"f: skipped 3 spans without usable ids or with fields of the wrong type"},
		{line(1) + `{"resourceLogs":[{}]}{"resourceMetrics":[]}`, 1, "f: skipped 2 groups of logs, metrics or profiles"},
		{line(1) + `{"level":"info"}`, 1, "f: skipped 1 JSON value without spans"},
		{`{"data":[]}`, 0, "f: holds no spans"},
		{`[{"traceId":"a1","id":"1"}]`, 1, "found 1 span without usable times"},
		{`[{"traceId":"a1","id":"1","timestamp":1},{"traceId":"a1","id":"1","timestamp":2}]`, 2,
			"found 1 span with the id of a different span of the same trace"},
	} {
		if got, notes := read(t, c.text); len(got) != c.spans || !slices.Equal(notes, []string{c.note}) {
			t.Errorf("%s: got %d spans and %q, want %d and %q", c.text, len(got), notes, c.spans, c.note)
		}
	}
}

func TestErrors(t *testing.T) {
	for _, c := range []struct {
		text, want string
		is         error
	}{
		{`{"name":"secret","version":1}`, "f: this JSON is in no known format", ErrNoTraces},
		{`[{"id":1,"name":"secret"}]`, "f: this JSON is in no known format", ErrNoTraces},
		{`{"trace_id":"a1","span_id":"b2","timestamp":1,"msg":"secret"}`, "f: this JSON is in no known format", ErrNoTraces},
		{`{"resourceLogs":[]}`, "only logs, metrics or profiles", ErrNoTraces},
		{"[\n" + zipkinOne + ",\n {\"id\": secret}]", "f: line 4: the JSON is damaged at byte 9 of the line", nil},
		{"[\n" + zipkinOne + ",\n", "f: line 3: the JSON is cut off", nil},
		{line(1)[:60], "f: line 1: the JSON is cut off", nil},
		{line(0), "f: no span has a usable trace id", nil},
		{`[{"traceId":"a1","id":"1","annotations":[{"value":"sr","endpoint":{}}]}]`, "Zipkin v1", nil},
		{strings.Repeat("[", 1e4), "nested more than 2000 deep", ErrLimit},
		{line(1) + `{"spans":[{"name":"` + strings.Repeat("x", ValueBytesMax+1e5), "f: line 2: too large to import: one value", ErrLimit},
	} {
		var s Set
		err := s.Read("f", strings.NewReader(c.text))
		if all, _ := s.Spans(); err == nil || len(all) > 0 || !strings.Contains(err.Error(), c.want) ||
			strings.Contains(err.Error(), "secret") || c.is != nil && !errors.Is(err, c.is) {
			t.Errorf("%.80s: got %d spans and %v, want %q", c.text, len(all), err, c.want)
		}
	}
}

func TestAFailingDiskIsNoDamagedLine(t *testing.T) {
	for _, text := range []string{line(1), line(1) + line(2)[:40]} {
		in := io.MultiReader(iotest.OneByteReader(strings.NewReader(text)), iotest.ErrReader(io.ErrClosedPipe))
		if err := new(Set).Read("f", in); !errors.Is(err, io.ErrClosedPipe) {
			t.Errorf("got %v", err)
		}
	}
}

func TestPartsMergeInAnyOrder(t *testing.T) {
	parts := []string{
		`{"traceId":"a1","id":"2","parentId":"1","kind":"CLIENT","timestamp":10,"duration":9,"localEndpoint":{"serviceName":"web"}}`,
		`{"traceId":"a1","id":"2","name":"get","localEndpoint":{"serviceName":"web"},"remoteEndpoint":{"serviceName":"api"}}`,
		`{"traceId":"a1","id":"2","kind":"SERVER","timestamp":12,"localEndpoint":{"serviceName":"api"}}`,
		`{"traceId":"a1","id":"2","kind":"SERVER","shared":true,"timestamp":12,"duration":5,"localEndpoint":{"serviceName":"api"}}`,
		`{"traceId":"a1","id":"2","localEndpoint":{"serviceName":"api","ipv4":"10.0.0.7"},"tags":{"error":"timeout"}}`,
	}
	trace := [16]byte{15: 0xa1}
	want := []Span{
		{Trace: trace, ID: 2, Parent: 1, Start: 10000, End: 19000, Process: &Process{Service: "web"},
			Operation: &Operation{Kind: Client, Name: "get", Peer: "api"}},
		{Trace: trace, ID: 2, Start: 12000, End: 17000, Process: &Process{Service: "api", Instance: "10.0.0.7"},
			Operation: &Operation{Kind: Server}, Shared: true, Failed: true, TimedOut: true},
	}
	random := rand.New(rand.NewPCG(1, 2))
	for range 100 {
		random.Shuffle(len(parts), func(i, j int) { parts[i], parts[j] = parts[j], parts[i] })
		if got, _ := read(t, parts...); !reflect.DeepEqual(got, want) {
			t.Fatalf("%q: got %+v", parts, got)
		}
	}
}

func TestReadingGoesOnAfterSpans(t *testing.T) {
	var s Set
	for id := 1; id <= 3; id++ {
		err := s.Read("f", strings.NewReader(line(id)))
		if all, _ := s.Spans(); err != nil || len(all) != id || all[0].Process != all[id-1].Process {
			t.Fatalf("got %+v and %v", all, err)
		}
	}
}

func TestReferences(t *testing.T) {
	got, _ := read(t, `{"spans":[
{"traceID":"a","spanID":"1","references":[{"refType":"FOLLOWS_FROM","traceID":"a","spanID":"7"},{"refType":"CHILD_OF","traceID":"a","spanID":"8"}]},
{"traceID":"a","spanID":"2","references":[{"refType":"CHILD_OF","traceID":"a","spanID":"0"},{"refType":"FOLLOWS_FROM","traceID":"a","spanID":"7"}]},
{"traceID":"a","spanID":"3","references":[{"refType":"FOLLOWS_FROM","traceID":"b","spanID":"7"}]},
{"traceId":"a","spanId":"4","links":[{"traceId":"b","spanId":"9"},{"traceId":"a","spanId":"7"}]}]}`)
	a, b := [16]byte{15: 10}, [16]byte{15: 11}
	for i, want := range []Span{{Parent: 8, Links: []Ref{{a, 7}}}, {Parent: 7, Follows: true}, {Links: []Ref{{b, 7}}}, {Links: []Ref{{a, 7}, {b, 9}}}} {
		if s := got[i]; s.Parent != want.Parent || s.Follows != want.Follows || !slices.Equal(s.Links, want.Links) {
			t.Errorf("span %d: got %+v", i+1, s)
		}
	}
}

// word spells a number in letters, so that it does not look like an identifier.
func word(n int) string {
	return strings.Map(func(r rune) rune { return r - '0' + 'k' }, fmt.Sprint(n))
}

func TestTooManyPathsAreAllShortened(t *testing.T) {
	tier.Middle(t)
	var s Set
	for i := range OperationsMax + 1 {
		s.add(Span{Operation: s.operation(Operation{Name: "GET /api/users/" + word(i), Route: "/api/users/{id}/cart"})})
	}
	want := Operation{Name: "GET /api/users/{id}", Route: "/api/users/{id}/cart"}
	if err := s.checkLimits(); err != nil || *s.at(0).Operation != want || s.at(0).Operation != s.at(OperationsMax).Operation {
		t.Errorf("got %+v and %v", s.at(0).Operation, err)
	}
	if s.links = SpansMax + 1; !errors.Is(s.checkLimits(), ErrLimit) {
		t.Error("the links have no limit")
	}
}

func FuzzRead(f *testing.F) {
	for _, text := range formats {
		f.Add(text, line(1)+line(2)[:50])
	}
	f.Add(tagged("SELECT 1", "CLIENT", "http.url=http://u:p@h/a/1?q", "w3c.tracestate=ot=th:c"), tagged("x", "", "db.system=redis"))
	f.Fuzz(func(t *testing.T, a, b string) {
		var one, other Set
		_, _ = one.Read("a", strings.NewReader(a)), one.Read("b", strings.NewReader(b))
		_, _ = other.Read("b", strings.NewReader(b)), other.Read("a", iotest.HalfReader(strings.NewReader(a)))
		all, notes := one.Spans()
		if err := new(Set).Read("a", strings.NewReader(a)); json.Valid([]byte(a)) && errors.As(err, new(syntaxError)) && !strings.Contains(a, "\n{") && !strings.Contains(a, "\n[") {
			t.Fatalf("valid JSON got %v", err)
		}
		if again, same := other.Spans(); !reflect.DeepEqual(all, again) || !slices.Equal(notes, same) {
			t.Fatalf("the order matters: %+v %q, and %+v %q", all, notes, again, same)
		}
		for _, s := range all {
			if s.ID == 0 || s.End < s.Start || s.Process.Service == "" || strings.Contains(fmt.Sprint(*s.Operation), "?") {
				t.Fatalf("got %+v with %+v", s, s.Operation)
			}
		}
	})
}

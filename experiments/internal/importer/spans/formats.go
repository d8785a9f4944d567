package spans

import (
	"errors"
	"strings"
)

// This file walks the JSON of all trace formats. A fact is one property of a span, whatever a format calls it, and
// text holds the raw value of each. r.scalar consumes any value, and so also serves to skip one. r.waiting holds the
// spans whose process is not yet known.

// The keys of all formats are in one table, because they do not conflict. A key with a scalar value
// maps to a fact. A key with a nested value maps to one of these constants, which say what it contains.
const (
	holdsWrapped fact = factCount + iota // a generic envelope, such as "data", that may contain spans
	holdsTraces
	holdsSpans
	holdsOtherTelemetry
	holdsResource
	holdsProcesses
	holdsAttributes
	holdsLinks
	holdsStatus
	holdsLocal
	holdsRemote
	holdsAnnotations
)

var fields = indexByWord(map[fact]string{
	traceID:          "traceId traceID trace_id",
	spanID:           "spanId spanID span_id",
	zipkinID:         "id",
	parentID:         "parentSpanId parentSpanID parent_span_id parentId",
	refType:          "refType",
	spanName:         "name operationName",
	spanKind:         "kind",
	startNanos:       "startTimeUnixNano start_time_unix_nano",
	endNanos:         "endTimeUnixNano end_time_unix_nano",
	startMicros:      "startTime timestamp",
	duration:         "duration",
	zipkinShared:     "shared",
	traceState:       "traceState trace_state",
	jaegerProcessKey: "processID processId",
	service:          "serviceName",

	holdsWrapped:        "data result trace traces",
	holdsTraces:         "resourceSpans resource_spans batches scopeSpans scope_spans instrumentationLibrarySpans instrumentation_library_spans",
	holdsSpans:          "spans",
	holdsOtherTelemetry: "resourceLogs resource_logs resourceMetrics resource_metrics resourceProfiles resource_profiles",
	holdsResource:       "resource process",
	holdsProcesses:      "processes",
	holdsAttributes:     "attributes tags",
	holdsLinks:          "links references",
	holdsStatus:         "status",
	holdsLocal:          "localEndpoint",
	holdsRemote:         "remoteEndpoint",
	holdsAnnotations:    "annotations binaryAnnotations",
})

// parts has the keys of the small objects within a span. Only some spans of an instance give
// its port, so the port cannot tell instances apart.
var parts = map[fact]map[string]fact{
	holdsStatus: {"code": statusCode, "message": statusText},
	holdsLocal:  {"serviceName": service, "ipv4": localIPv4, "ipv6": localIPv6},
	holdsRemote: {"serviceName": peerService},
}

var (
	attributeParts  = map[string]byte{"key": 'k', "value": 'v'}
	annotationParts = map[string]bool{"endpoint": true}
)

var errZipkin1 = errors.New("these spans are in the format of Zipkin v1; export them from /api/v2/traces instead")

// indexByWord turns lists of words into a map from each word to the key of its list.
func indexByWord[T comparable](lists map[T]string) map[string]T {
	byWord := map[string]T{}
	for value, list := range lists {
		for word := range strings.FieldsSeq(list) {
			byWord[word] = value
		}
	}
	return byWord
}

// value reads any JSON value and collects the spans in it. inSpans says that the value is under a "spans" key,
// where every element must be a span.
func (r *reader) value(inSpans bool) {
	switch r.peek() {
	case '[':
		size := 0
		if r.list(func() { size++; r.value(inSpans) }); size == 0 && r.depth <= 1 {
			r.traceMarkers++ // an empty list is a valid result of a trace search
		}
	case '{':
		r.object(inSpans)
	default:
		if r.scalar() != nil && inSpans {
			r.malformedSpans++
		}
	}
}

// draft accumulates a JSON object. Whether it is a span or a container is known only once all its keys are read.
type draft struct {
	facts
	links      []link
	resource   *resource
	processes  map[string]resource
	holdsSpans bool
}

// object reads a JSON object, and adds it to the set if it is a span. Nested spans get their processes only at the
// end, because the resource may follow them in the file.
func (r *reader) object(inSpans bool) {
	var d draft
	first, before := len(r.waiting), r.set.count
	r.hasWrongType = false
	r.members('{', '}', func() { r.field(&d, key(&r.scanner, fields)) })
	// Lines of logs have the ids of a trace and a span too, but no start.
	isSpan := d.text[traceID] != "" && (d.text[spanID] == "" || d.text[startNanos] != "" || d.text[duration] != "") ||
		d.text[zipkinID] != "" && d.text[service] != ""
	isBareSpan := isSpan && !d.holdsSpans && r.set.count == before
	if r.err == nil && (inSpans || isBareSpan) {
		r.add(&d)
	}
	switch {
	case r.err != nil:
	case d.resource != nil:
		r.assignProcesses(first, func(string) resource { return *d.resource })
	case d.processes != nil:
		r.assignProcesses(first, func(key string) resource { return d.processes[key] })
	}
}

// field reads the value of one object key into d. which is the meaning of that key.
func (r *reader) field(d *draft, which fact) {
	switch which {
	case holdsTraces:
		r.traceMarkers++
		fallthrough
	case holdsWrapped, holdsSpans:
		d.holdsSpans = d.holdsSpans || which != holdsWrapped
		r.value(which == holdsSpans)
	case holdsOtherTelemetry:
		r.nonTraceGroups++
		r.scalar()
	case holdsResource:
		d.resource = new(r.resource())
	case holdsProcesses:
		d.processes = map[string]resource{}
		r.entries(func() {
			name := string(r.scalar())
			r.expect(':')
			d.processes[name] = r.resource()
			r.limit(len(d.processes), ProcessesMax, "instances of services")
		})
	case holdsLinks:
		r.list(func() {
			d.links = append(d.links, r.link())
			r.limit(len(d.links), SpansMax, "spans or links")
		})
	case holdsAnnotations:
		r.list(func() { r.entries(r.annotation) })
	default:
		r.fact(&d.facts, which)
	}
}

// annotation skips one field of a Zipkin annotation. An endpoint field identifies the unsupported v1 format, and
// sets r.err.
func (r *reader) annotation() {
	if key(&r.scanner, annotationParts) && r.peek() == '{' {
		r.err = errZipkin1
	}
	r.scalar()
}

// fact reads a value that gives facts, and skips any other.
func (r *reader) fact(f *facts, which fact) {
	switch {
	case which == holdsAttributes:
		r.attributes(f)
	case which > factCount && parts[which] != nil && r.peek() == '{':
		r.entries(func() { r.fact(f, key(&r.scanner, parts[which])) })
	case which == 0 || which >= factCount:
		r.scalar()
	default:
		f.setIfPreferred(attribute{fact: which}, r.scalar())
	}
}

func (r *reader) facts(f *facts) { r.entries(func() { r.fact(f, key(&r.scanner, fields)) }) }

func (r *reader) resource() resource {
	var f facts
	r.facts(&f)
	return resource{f.process(), f.host(), f.isProxy()}
}

// link reads an OTLP link or a Jaeger reference. An empty or all-zero span ID refers to nothing, and is not
// malformed.
func (r *reader) link() link {
	var f facts
	r.facts(&f)
	to, ok := f.ref()
	if !ok {
		to.ID = 0
	}
	return link{to, f.text[refType], !ok && strings.Trim(f.text[spanID], "0") != ""}
}

// attributes reads Zipkin's object of tags, or the list of keys and values of the other formats.
func (r *reader) attributes(f *facts) {
	if r.peek() == '{' {
		r.entries(func() {
			a := key(&r.scanner, attributeNames)
			value := r.scalar()
			if a.fact == errorTag && len(value) == 0 { // in Zipkin, the presence of the tag marks a failure
				value = []byte("true")
			}
			f.setIfPreferred(a, value)
		})
		return
	}
	r.list(func() {
		var a attribute
		r.text = r.text[:0]
		r.entries(func() {
			switch part := key(&r.scanner, attributeParts); {
			case part == 'k':
				a = attributeNames[string(r.scalar())]
			case part == 'v' && r.peek() == '{': // such as {"intValue": 5}
				r.entries(func() { key[bool](&r.scanner, nil); r.keep() })
			case part == 'v':
				r.keep()
			default:
				r.scalar()
			}
		})
		f.setIfPreferred(a, r.text)
	})
}

// keep copies an attribute value to r.text, because its key may come later and the scanner reuses its buffer.
func (r *reader) keep() {
	if value := r.scalar(); len(value) > 0 {
		r.text = append(r.text[:0], value...)
	}
}

func (r *reader) list(member func())    { r.within('[', ']', member) }
func (r *reader) entries(member func()) { r.within('{', '}', member) }

// within reads a list or object with the given brackets, and calls member for each element. Any other value is
// skipped, and marks the current span as malformed unless it is null.
func (r *reader) within(open, shut byte, member func()) {
	if next := r.peek(); next == open {
		r.members(open, shut, member)
	} else {
		r.hasWrongType = r.hasWrongType || next != 'n'
		r.scalar()
	}
}

// limit sets r.err if count exceeds most. things names what is counted, for the error message.
func (r *reader) limit(count, most int, things string) {
	if count > most {
		r.err = tooMany(most, things)
	}
}

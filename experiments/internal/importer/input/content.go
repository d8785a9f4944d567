package input

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"path"
	"regexp"

	"nines/experiments/internal/importer/discovery"
	"nines/experiments/internal/importer/manifests"
	"nines/experiments/internal/importer/spans"
	"nines/experiments/internal/scenarios/outages"
	"nines/sim/charset"
)

const (
	headSize       = 64 << 10 // bytes examined to classify a file
	binaryHeadSize = 512      // one tar header, whose signature is the furthest from the start
)

// foreign is the error for a file that shows no sign of being traces or manifests.
type foreign struct{ error }

func (f foreign) Unwrap() error { return f.error }

// sign is the signature of an unsupported file format, with advice for the user.
type sign struct {
	pattern *regexp.Regexp
	advice  string
}

// A pattern sees a byte that is not UTF-8 as U+FFFD.
var (
	binarySigns = []sign{
		{regexp.MustCompile(`^PK\x03\x04`), "a zip archive; unpack it, and name the directory"},
		{regexp.MustCompile(`^[^\x00]+\x00(?s:.*)\x00ustar[\x00 ]`), "a tar archive; unpack it, and name the directory"},
		{regexp.MustCompile(`(?s)^(\x00...)?\(\x{FFFD}/\x{FFFD}`), "compressed with zstd; unpack it with zstd -d, or export it without compression"},
		{regexp.MustCompile(`^(BZh\d1AY|\x{FFFD}7zXZ)`), "compressed with bzip2 or xz; unpack it first"},
		{regexp.MustCompile(`(?s)^(\x00...)?\n.{1,4}\n.{1,3}\n.\n[\x01-\x1f][a-z]`), "binary OTLP (protobuf); export it as JSON, for example with format: json in the collector's file exporter"},
	}
	textSigns = []sign{
		{regexp.MustCompile(`^\s*$`), "empty; check the command that wrote it"},
		{regexp.MustCompile(`(?i)^\s*<(!doctype html|html|head|body)`), "a web page, perhaps a login or an error; export the traces again, as JSON"},
		{regexp.MustCompile(`[\x00-\x08]`), "binary; traces must be JSON, and manifests YAML or JSON"},
		{regexp.MustCompile(`(?m)^(systems:|\{\s*"systems"\s*:)`), "a scenario of nines; give it to nines run, or apply it to an import with --with"},
	}
	manifestMark = regexp.MustCompile(`(?m)(^|[{,-])\s*["']?apiVersion["']?\s*:`)
	composeMark  = regexp.MustCompile(`(?m)^services:|[{,]\s*"?services"?\s*:\s*\{`)
	traceMark    = regexp.MustCompile(`"(trace_?[iI][dD]|resource_?[sS]pans|batches)"\s*:`)
	// composeStart matches a Compose file in flow style or JSON whose services come later, or not at all.
	composeStart = regexp.MustCompile(`^\{\s*["']?(x-[\w.-]*|version|name|include|networks|volumes|configs|secrets|models)["']?\s*:`)
)

// damagedTraces is the error for a file of traces that cannot be read.
type damagedTraces struct{ error }

func (d damagedTraces) Unwrap() error { return d.error }

// read reads one file, which may be compressed with gzip. Traces are added to s.Spans, and f is then nil. A file
// of any other known form is returned. mayOverride means that its name, or that the user listed it, suggests an
// override of a Compose file.
func (s *Sources) read(name string, r io.Reader, mayOverride bool) (f *discovery.File, err error) {
	file, err := unpack(r)
	if err == nil {
		f, err = s.readPlain(name, file, mayOverride)
	}
	switch {
	case file.err != nil:
		return nil, fmt.Errorf("%s: %w", name, file.err)
	case file.isTruncated && err != nil:
		return nil, fmt.Errorf("%s: the gzip file is cut off; copy or export it again", name)
	case file.isTruncated:
		s.note(name + ": the gzip file is cut off, so its end is missing")
	}
	return f, err
}

// readPlain is read after decompression. It classifies the file by its first bytes, so that traces can be
// streamed.
func (s *Sources) readPlain(name string, file *unpacked, mayOverride bool) (*discovery.File, error) {
	raw := bufio.NewReaderSize(file, headSize)
	start, _ := raw.Peek(binaryHeadSize) // the file keeps its error
	if err := refuse(name, start, binarySigns); err != nil {
		return nil, err
	}
	text := bufio.NewReaderSize(charset.NewStream(raw, nil), headSize) // converts to UTF-8
	if first, _, err := text.ReadRune(); err == nil && first != '\uFEFF' {
		_ = text.UnreadRune() // it cannot fail after a read
	}
	head, _ := text.Peek(headSize)
	head = bytes.TrimSpace(head)
	isJSON := len(head) > 0 && (head[0] == '{' || head[0] == '[')
	trace := traceMark.FindIndex(head)
	if isJSON && trace != nil {
		head = head[:trace[0]] // span attributes may contain keys such as apiVersion
	}
	manifest := manifestMark.FindIndex(head)
	if manifest == nil && trace == nil {
		if err := refuse(name, head, textSigns); err != nil {
			return nil, err
		}
	}
	isCompose := composeMark.Match(head) && (trace == nil || !isJSON) // a format of logs may name a traceId
	isCompose = isCompose || mayOverride && trace == nil && composeStart.Match(head)
	// An excerpt of a JSON Lines file may start in mid-line, so a trace key is enough.
	isTraces := manifest == nil && !isCompose && (isJSON || trace != nil)
	if isTraces {
		return nil, s.readTraces(name, text, trace != nil)
	}
	whole, err := readText(text)
	switch {
	case err != nil:
		return nil, err
	case file.isTruncated: // YAML that is cut off may still be valid
		return nil, io.ErrUnexpectedEOF
	}
	f := discovery.Parse(name, whole)
	if f == nil && mayOverride {
		f = discovery.ParseOverride(name, whole)
	}
	isRecognized := f != nil && (f.Problem == nil || manifest != nil)
	switch {
	case isRecognized:
		return f, nil
	case len(whole) > manifests.BytesMax: // it was not parsed, so it may hold anything
		return nil, foreign{fmt.Errorf("%s: a file of manifests or of Compose may have at most %d MiB", name, manifests.BytesMax>>20)}
	case outages.IsLog(bytes.NewReader(whole)):
		return nil, foreign{fmt.Errorf("%s: this file is a log of outages, which a fault of a scenario reads: to estimate a year, "+
			"write {crash: each(db), records: {file: %[2]s, fleet: 400}}; to play the log itself, write {crash: each(db), replay: %[2]s}", name, path.Base(name))}
	}
	return nil, foreign{fmt.Errorf("%s: holds neither JSON traces, nor Kubernetes manifests, nor Compose services", name)}
}

// readTraces adds the spans of a file. A parse error counts as damage only if the file has a trace key (hasMark).
// Otherwise the file is unrelated JSON.
func (s *Sources) readTraces(name string, text io.Reader, hasMark bool) error {
	switch err := s.Spans.Read(name, text); {
	case err == nil:
		return nil
	case errors.Is(err, spans.ErrNoTraces) || !hasMark:
		return foreign{err}
	default:
		return damagedTraces{err}
	}
}

// refuse returns an error with advice if head matches one of the signatures.
func refuse(name string, head []byte, signs []sign) error {
	for _, sign := range signs {
		if sign.pattern.Match(head) {
			return foreign{fmt.Errorf("%s: this file is %s", name, sign.advice)}
		}
	}
	return nil
}

// readText reads a file and converts it to UTF-8. An oversized file is returned undecoded, so that the caller's
// size check rejects it: decoding could shrink the truncated text below the limit.
func readText(r io.Reader) ([]byte, error) {
	raw, err := io.ReadAll(io.LimitReader(r, manifests.BytesMax+1))
	if err != nil || len(raw) > manifests.BytesMax {
		return raw, err
	}
	text, _ := charset.Decode(string(raw)) // the names of services are ASCII, so a wrong guess does no harm
	return []byte(text), nil
}

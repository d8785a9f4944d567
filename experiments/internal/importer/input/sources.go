package input

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"

	"nines/experiments/internal/importer/compose"
	"nines/experiments/internal/importer/manifests"
	"nines/experiments/internal/importer/spans"
	"nines/experiments/internal/importer/workload"
	"nines/sim/charset"
)

// headSize is how much of a file decides what it is.
const headSize = 64 << 10

// Sources is all that was read. The zero value is ready to use.
type Sources struct {
	Spans     spans.Set
	Manifests manifests.Set
	Notes     []string // on whole files, sorted; each set has its own notes on their content
	Choices   []Choice // first the description that was read, then its alternatives; none if there is only one
	Gaps      []Gap

	composeFiles []compose.File
	project      *compose.Project
}

// Choice is a sentence on one of several descriptions of a system.
type Choice struct {
	Text    string `json:"text"`
	Command string `json:"command,omitempty"` // imports it instead; it must be printed on one line
}

// Gap is a part of the system's description that was not read, so that an all-clear could be false.
type Gap struct {
	Name    string `json:"name"` // a plain word, which no other gap has
	Text    string `json:"text"`
	Command string `json:"command,omitempty"` // imports what is missing; it must be printed on one line
}

// Workloads returns the workloads by name, and notes on what a scenario cannot say.
func (s *Sources) Workloads() ([]workload.Workload, []string) {
	if s.project != nil {
		return s.project.Workloads()
	}
	return s.Manifests.Workloads()
}

// foreign is the error for a file that shows no sign of being traces or manifests.
type foreign struct{ error }

func (f foreign) Unwrap() error { return f.error }

// sign shows by the first bytes of a file that it cannot be used.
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
		{regexp.MustCompile(`(?m)^(systems:|\{\s*"systems"\s*:)`), "a scenario of nines; give it to nines run, or lay it over an import with --with"},
	}
	manifestMark = regexp.MustCompile(`(?m)(^|[{,-])\s*["']?apiVersion["']?\s*:`)
	traceMark    = regexp.MustCompile(`"(trace_?[iI][dD]|resource_?[sS]pans|batches)"\s*:`)
)

// Read adds one file, which may be compressed with gzip.
func (s *Sources) Read(name string, r io.Reader) error {
	file, err := unpack(r)
	if err == nil {
		err = s.readPlain(name, file)
	}
	switch {
	case file.err != nil:
		return fmt.Errorf("%s: %w", name, file.err)
	case file.isCut && err != nil:
		return fmt.Errorf("%s: the gzip file is cut off; copy or export it again", name)
	case file.isCut:
		s.note(name + ": the gzip file is cut off, so its end is missing")
	}
	return err
}

func (s *Sources) readPlain(name string, file *unpacked) error {
	raw := bufio.NewReaderSize(file, headSize)
	start, _ := raw.Peek(512) // the file keeps its error
	if err := refuse(name, start, binarySigns); err != nil {
		return err
	}
	text := bufio.NewReaderSize(charset.NewStream(raw, nil), headSize)
	if first, _, err := text.ReadRune(); err == nil && first != '\uFEFF' {
		_ = text.UnreadRune() // it cannot fail after a read
	}
	head, _ := text.Peek(headSize)
	head = bytes.TrimSpace(head)
	isJSON := len(head) > 0 && (head[0] == '{' || head[0] == '[')
	trace := traceMark.FindIndex(head)
	if isJSON && trace != nil {
		head = head[:trace[0]] // what spans hold says nothing about the file
	}
	manifest := manifestMark.FindIndex(head)
	if manifest == nil && trace == nil {
		if err := refuse(name, head, textSigns); err != nil {
			return err
		}
	}
	var err error
	if manifest == nil && (isJSON || trace != nil) { // a cut from a file of lines begins anywhere
		err = s.Spans.Read(name, text)
	} else {
		err = s.readManifests(name, text, file)
	}
	switch {
	case err == nil:
	case errors.Is(err, manifests.ErrNoManifest), manifest == nil && trace == nil && !isJSON:
		return foreign{fmt.Errorf("%s: holds neither traces in JSON nor manifests of Kubernetes", name)}
	case errors.Is(err, spans.ErrNoTraces), manifest == nil && trace == nil:
		return foreign{err}
	}
	return err
}

func refuse(name string, head []byte, signs []sign) error {
	for _, sign := range signs {
		if sign.pattern.Match(head) {
			return foreign{fmt.Errorf("%s: this file is %s", name, sign.advice)}
		}
	}
	return nil
}

func (s *Sources) readManifests(name string, r io.Reader, file *unpacked) error {
	raw, err := io.ReadAll(io.LimitReader(r, manifests.BytesMax+1))
	switch {
	case err != nil:
		return err
	case file.isCut: // YAML that is cut off may still be valid
		return io.ErrUnexpectedEOF
	case len(raw) > manifests.BytesMax: // the set refuses it, but decoding could make it fit without its end
		return s.Manifests.Read(name, raw)
	}
	text, _ := charset.Decode(string(raw)) // names in Kubernetes are ASCII, so a wrong guess does no harm
	if compose.Is([]byte(text)) {
		s.composeFiles = append(s.composeFiles, compose.File{Path: name, Text: []byte(text)})
		s.project, err = compose.Load(s.composeFiles, compose.Options{})
		return err
	}
	return s.Manifests.Read(name, []byte(text))
}

func (s *Sources) note(text string) {
	if i, found := slices.BinarySearch(s.Notes, text); !found {
		s.Notes = slices.Insert(s.Notes, i, text)
	}
}

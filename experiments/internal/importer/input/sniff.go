package input

import (
	"bytes"
	"compress/gzip"
	"io"
	"slices"
	"unicode/utf8"

	"nines/experiments/internal/importer/discovery"
	"nines/experiments/internal/importer/manifests"
)

const (
	// thoroughMax bounds the time spent on a large repository. After this many files, a file is examined only if its
	// first glanceSize bytes contain a known key.
	thoroughMax = 2000
	glanceSize  = 1 << 10
	// wideHeadSize bytes of UTF-16 or UTF-32 hold a zero, even with a byte order mark.
	wideHeadSize = 4
)

// marks is a bit set of the types of keys found in a text.
type marks uint8

const (
	ofTraces marks = 1 << iota
	ofVersion
	ofKind
	ofServices
	ofContainer
	ofHint     // not sufficient, but a reason to look beyond the first glanceSize bytes
	ofDocument // a key at the start of a line that suffices by itself
)

// suffice reports whether the keys found make a file worth parsing.
func (m marks) suffice() bool {
	has := func(all marks) bool { return m&all == all }
	return has(ofTraces) || has(ofDocument) || has(ofVersion|ofKind) || has(ofServices|ofContainer)
}

// sniffer tells quickly whether a file is worth parsing. Nearly all files of a repository are not.
type sniffer struct {
	head, unpacked [headSize]byte // buffers, reused for every file
	gzip           gzip.Reader
	files          int // the number of files seen by looksUnrelated
}

// looksUnrelated reports whether a file can be skipped judging by its first bytes, which is done only after thoroughMax
// files. If it returns false, r is at the start of the file. A file named like a Compose file, chart or kustomization
// is never skipped: FormByName returns Manifests for all other names.
func (s *sniffer) looksUnrelated(name string, r io.ReadSeeker) bool {
	s.files++
	if s.files <= thoroughMax || discovery.FormByName(name) != discovery.Manifests {
		return false
	}
	n, _ := r.Read(s.head[:glanceSize])
	head := s.head[:n]
	hasLongHeader := n == glanceSize && yamlExtensions[extension(name)] && isMostlyComments(head)
	hidesKeys := bytes.HasPrefix(head, []byte(gzipMagic)) || hasLongHeader
	if !hidesKeys && marksOf(head) == 0 {
		return true
	}
	_, err := r.Seek(0, io.SeekStart)
	return err != nil
}

func isMostlyComments(text []byte) bool {
	return 2*(bytes.Count(text, []byte("\n#"))+1) > bytes.Count(text, []byte("\n"))
}

// isPromising reports whether a file's name or keys suggest traces, manifests or Compose. It is also true after a
// read error, so that the parser reports the error.
func (s *sniffer) isPromising(name string, r io.Reader) bool {
	n, err := r.Read(s.head[:]) // a regular file gives all at once
	head := s.head[:n]
	switch {
	case err != nil && err != io.EOF, discovery.FormByName(name) != discovery.Manifests:
		return true
	case bytes.HasPrefix(head, []byte(gzipMagic)):
		return s.isPromisingPacked(io.MultiReader(bytes.NewReader(head), r))
	}
	if n == headSize && yamlExtensions[extension(name)] { // objects may follow long comments or data
		rest, _ := io.ReadAll(io.LimitReader(r, manifests.BytesMax))
		head = append(head, rest...)
	}
	return marksOf(head).suffice()
}

// isPromisingPacked is isPromising for a gzip file.
func (s *sniffer) isPromisingPacked(r io.Reader) bool {
	if s.gzip.Reset(r) != nil {
		return true
	}
	n, err := 0, error(nil)
	for n < headSize && err == nil {
		var more int
		more, err = s.gzip.Read(s.unpacked[n:])
		n += more
	}
	head := s.unpacked[:n]
	isDamaged := err != nil && err != io.EOF
	return isDamaged || bytes.HasPrefix(head, []byte(gzipMagic)) || marksOf(head).suffice()
}

// marksOf finds the known keys in a text without parsing it, by checking the word before each colon. It may
// overwrite text.
func marksOf(text []byte) (found marks) {
	if bytes.IndexByte(text[:min(len(text), wideHeadSize)], 0) >= 0 { // without its zeros, UTF-16 or UTF-32 has the keys in ASCII
		text = slices.DeleteFunc(text, func(b byte) bool { return b == 0 })
	}
	for !found.suffice() {
		colon := bytes.IndexByte(text, ':')
		if colon < 0 {
			break
		}
		found |= markOfKey(text[:colon])
		text = text[colon+1:]
	}
	return found
}

// markOfKey classifies the last word of a text that precedes a colon.
func markOfKey(text []byte) marks {
	end := len(text)
	for end > 0 && text[end-1] <= '\'' { // white space and quotes
		end--
	}
	start := end
	for start > 0 && 'A' <= text[start-1] && text[start-1] <= 'z' {
		start--
	}
	isQuoted := end < len(text) && text[end] == '"'
	beginsLine := start == 0 || text[start-1] == '\n' || text[start-1] >= utf8.RuneSelf // or follows a byte order mark
	switch string(text[start:end]) {
	case "traceId", "traceID", "traceid", "trace_id", "resourceSpans", "resource_spans", "batches", "resourceMetrics", "resourceLogs":
		return ofTraces.when(isQuoted)
	case "apiVersion":
		return ofVersion | ofDocument.when(beginsLine)
	case "kind", "metadata":
		return ofKind
	case "include":
		return ofDocument.when(beginsLine)
	case "services":
		return ofServices.when(beginsLine || isQuoted)
	case "image", "build", "extends", "deploy", "environment", "restart", "ports":
		return ofContainer
	case "processes", "spanId", "spanID", "localEndpoint", "annotations", "spec":
		return ofHint
	}
	return 0
}

func (m marks) when(holds bool) marks {
	if holds {
		return m
	}
	return 0
}

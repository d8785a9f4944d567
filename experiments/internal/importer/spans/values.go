package spans

import (
	"cmp"
	"encoding/base64"
	"encoding/binary"
	"encoding/hex"
	"math"
	"strconv"
	"strings"
)

// parseCount parses a non-negative integer, and returns 0 for invalid input. It also accepts a fraction or an
// exponent, as some tools write, at the precision of a float64.
func parseCount(text string) int64 {
	if text == "" {
		return 0
	}
	if n, err := strconv.ParseInt(text, 10, 64); err == nil {
		return max(n, 0)
	}
	if x, err := strconv.ParseFloat(text, 64); err == nil && x > 0 && x < math.MaxInt64 {
		return int64(x)
	}
	return 0
}

// simulatedTimeMax separates simulated timestamps from Unix timestamps. It is about 12 days in nanoseconds.
const simulatedTimeMax = 1e15

// nanoseconds parses OTLP's start and end timestamps. It returns zeros if they are unusable.
func nanoseconds(from, to string) (start, end int64) {
	// A simulated clock may begin at 0. With a real clock, 0 means that the start is missing.
	start, end = parseCount(from), parseCount(to)
	lacksStart := start == 0 && end > simulatedTimeMax
	if lacksStart || end < start {
		return 0, 0
	}
	return start, end
}

// microseconds converts the start and duration of a Jaeger or Zipkin span to timestamps in nanoseconds. It returns
// zeros if they are unusable.
func microseconds(from, lasting string) (start, end int64) {
	const most = math.MaxInt64 / 2000 // so that the sum of two values cannot overflow in nanoseconds
	start, length := parseCount(from), parseCount(lasting)
	if start == 0 || start > most || length > most {
		return 0, 0
	}
	return start * 1000, (start + length) * 1000
}

// decodeID fills an id from hex, which may lack its leading zeros, or from base64.
func decodeID(id []byte, text string) bool {
	digits := []byte("00000000000000000000000000000000")[:2*len(id)]
	if missing := 2*len(id) - len(text); missing >= 0 {
		copy(digits[missing:], text)
		if _, err := hex.Decode(id, digits); err == nil {
			return true
		}
	}
	raw, err := base64.RawStdEncoding.DecodeString(urlAlphabet.Replace(text))
	if err != nil || len(raw) != len(id) && len(raw) != 8 {
		return false
	}
	clear(id)
	copy(id[len(id)-len(raw):], raw)
	return true
}

var urlAlphabet = strings.NewReplacer("-", "+", "_", "/", "=", "")

func decodeSpanID(text string) (id uint64, ok bool) {
	var raw [8]byte
	ok = decodeID(raw[:], text)
	return binary.BigEndian.Uint64(raw[:]), ok
}

// ref returns the span that the ids name, and whether they can be read.
func (f *facts) ref() (to Ref, ok bool) {
	to.ID, ok = decodeSpanID(cmp.Or(f.text[spanID], f.text[zipkinID]))
	ok = ok && decodeID(to.Trace[:], f.text[traceID])
	return to, ok && to.ID != 0 && to.Trace != [16]byte{}
}

package table

import (
	"regexp"
	"strings"
)

// uniq -c aligns each count to the right, and writes one blank and the line behind it.
var uniqLine = regexp.MustCompile(`^( *\d+)(?: (.*))?$`)

// The least widths of its counts.
const uniqWidthGNU, uniqWidthBSD = 7, 4

var uniqReport = report{weighting: Counts, name: "uniq -c", read: (*reader).readUniq}

// isUniq tells whether a file is the output of uniq -c, and the query asks for nothing else.
// Only the padding tells it from other pairs of numbers, whose order is unknown.
func (t *reader) isUniq(s *start) bool {
	if t.Weighting != Detected || position(t.Column) == 0 {
		return false
	}
	width, values, ambiguous := 0, 0, 0
	for _, i := range s.texts {
		m := uniqLine.FindStringSubmatch(s.lines[i])
		if m == nil || m[1][0] == ' ' && width != 0 && len(m[1]) != width {
			return false
		}
		if m[1][0] == ' ' {
			width = len(m[1])
		}
		if isQuantity(strings.TrimSpace(m[2])) && m[2][0] != ' ' {
			values++
		}
		if isQuantity(strings.TrimSpace(m[0])) {
			ambiguous++
		}
	}
	if width != uniqWidthGNU && width != uniqWidthBSD || 2*values <= len(s.texts) {
		return false
	}
	if first := s.texts[0]; ambiguous == len(s.texts) && t.Column == "" {
		t.warn("%s is read as a count and a value; if it is one number, add weights(none) as a last parameter", quoteLine(first+1, s.lines[first]))
	}
	return true
}

func (t *reader) readUniq(line string) error {
	if isBlank(line) || isComment(line) {
		return nil
	}
	m := uniqLine.FindStringSubmatch(line)
	if m == nil {
		return t.errorf(t.here(0), "%.40q is not a count and a value, as the lines above it are", line)
	}
	count, value := strings.TrimSpace(m[1]), strings.TrimSpace(m[2])
	if !beginsAsNumber(value) { // such as "timeout", or the heading of the counted column
		t.weights.valueless.add(t.report.line, line)
		return nil
	}
	return t.addReported(row{cell: value, count: count}, nil)
}

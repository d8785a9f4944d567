package table

import (
	"encoding/csv"
	"io"
	"regexp"
	"strings"
)

// records splits lines into cells. It hands the CSV reader one line at a time. So it
// knows where a row begins, and can bound its length and count the comments.
type records struct {
	cells    *csv.Reader
	ahead    []string // lines that were read already
	lines    *lines   // the others, or nil
	above    int      // how many lines are passed over
	hashed   int      // up to this line, # begins no comment
	comments tally
	errors   tally // those comments that may be rows, and begin with an error of a spreadsheet

	line     int
	rest     string // of that line
	bytes    int    // since the last row
	afterGap bool   // an empty line stands above the row
	inside   bool   // of a row
}

func newRecords(ahead []string, separator rune) *records {
	r := &records{ahead: ahead}
	r.cells = csv.NewReader(r)
	r.cells.Comma, r.cells.FieldsPerRecord, r.cells.ReuseRecord = separator, -1, true
	r.cells.TrimLeadingSpace = separator != '\t' // it would swallow empty cells
	return r
}

// next returns the cells of a row, which the next call overwrites.
func (r *records) next() ([]string, error) {
	r.bytes, r.inside, r.afterGap = 0, false, false
	cells, err := r.cells.Read()
	for i, cell := range cells {
		cells[i] = strings.TrimSpace(cell)
	}
	return cells, err
}

// Read serves the CSV reader.
func (r *records) Read(p []byte) (int, error) {
	if r.rest == "" {
		line, err := r.nextLine()
		if err != nil {
			return 0, err
		}
		if r.bytes += len(line) + 1; r.bytes > rowBytesMax {
			return 0, errLongRow
		}
		if r.cells.Comma == ' ' {
			line = strings.TrimRight(line, " ")
		}
		switch r.line++; {
		case r.inside:
		case line == "":
			r.afterGap = true
		case r.line <= r.above:
			line = ""
		case isComment(line) && r.line > r.hashed:
			r.comments.add(r.line, line)
			if spreadsheetError.MatchString(line) {
				r.errors.add(r.line, line)
			}
			line = ""
		default:
			r.inside, r.cells.LazyQuotes = true, hasOnlyInches(line, r.cells.Comma)
		}
		r.rest = line + "\n"
	}
	n := copy(p, r.rest)
	r.rest = r.rest[n:]
	return n, nil
}

func (r *records) nextLine() (string, error) {
	switch {
	case r.line < len(r.ahead):
		return r.ahead[r.line], nil
	case r.lines == nil:
		return "", io.EOF
	}
	return r.lines.next()
}

var spreadsheetError = regexp.MustCompile(`^#(?:N/A|NV|[A-Z/0]+[!?])[,;\t|]`)

func isComment(line string) bool { return strings.HasPrefix(line, "#") }

// hasOnlyInches tells whether a line has quotes, as in 3.5" disk, and none begins a cell.
// Elsewhere quotes are strict, because an open one would swallow the rows below it.
func hasOnlyInches(line string, separator rune) bool {
	if !strings.Contains(line, `"`) {
		return false
	}
	for cell := range strings.SplitSeq(line, string(separator)) {
		if strings.HasPrefix(strings.TrimSpace(cell), `"`) {
			return false
		}
	}
	return true
}

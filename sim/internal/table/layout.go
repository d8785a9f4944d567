package table

import (
	"io"
	"math"
	"regexp"
	"slices"
	"strings"
)

const (
	separators = "\t;|,，" // of two that fit equally, the first is less likely to be part of a cell
	aheadMax   = 100      // lines in which the heading is looked for
)

// layout is where a table begins, and how it is split.
type layout struct {
	separator rune
	start     int      // lines above the heading, or above the first row if there is none
	heading   []string // nil if there is none
	below     [][]string
}

// start is the first lines of a file.
type start struct {
	lines      []string
	separators string
	decimal    string // the mark that the query names, if any
	texts      []int  // the lines that are neither empty nor comments
	comments   []int  // those above the first text
}

// declaration is the line that tells Excel the separator.
var declaration = regexp.MustCompile(`(?i)^"?sep=([^"\w\r\x00\x{fffd}])"?[,;\s]*$`)

func readStart(l *lines, decimal string) (*start, error) {
	s := &start{separators: separators, decimal: decimal}
	for bytes := 0; len(s.texts) < aheadMax && bytes <= rowBytesMax; {
		line, err := l.next()
		if err == io.EOF {
			break
		} else if err != nil {
			return nil, err
		}
		switch bytes += len(line) + 1; {
		case s.texts == nil && declaration.MatchString(line):
			s.separators, line = declaration.FindStringSubmatch(line)[1], ""
		case isComment(line) && s.texts == nil && len(s.comments) < aheadMax:
			s.comments = append(s.comments, len(s.lines))
		case !isComment(line) && !isBlank(line):
			s.texts = append(s.texts, len(s.lines))
		}
		s.lines = append(s.lines, line)
	}
	return s, nil
}

func isBlank(line string) bool { return strings.Trim(line, separators+` "`) == "" }

// split reads a line as a heading, with the separator that fits the next rows best
// among those that give an acceptable one.
func (s *start) split(line int, accept func(heading []string) bool) (best layout) {
	most := -1
	for _, separator := range s.separators {
		r := newRecords(s.lines[line:], separator)
		r.hashed = math.MaxInt
		cells, err := r.next()
		if err != nil || !accept(cells) {
			continue
		}
		l, fit := layout{separator: separator, start: line, heading: slices.Clone(cells)}, 0
		for len(l.below) < 20 {
			if cells, err = r.next(); err != nil {
				break
			}
			if l.below = append(l.below, slices.Clone(cells)); len(cells) == len(l.heading) {
				fit++
			}
		}
		if s.hasDecimalCommas(l) {
			return l
		}
		if score := (1 + fit) * (len(l.heading) - 1); score > most {
			best, most = l, score
		}
	}
	return best
}

// hasDecimalCommas tells whether a layout fits all rows and leaves commas only within numbers.
// It then beats the comma, which would make more cells of 10,5;0,1.
func (s *start) hasDecimalCommas(l layout) bool {
	if l.separator == ',' || len(l.heading) == 1 && !(s.decimal == "," && isQuantity(l.heading[0])) {
		return false
	}
	hasComma := func(cell string) bool { return strings.Contains(cell, ",") }
	found := false
	for _, cells := range append([][]string{l.heading}, l.below...) {
		switch {
		case !slices.ContainsFunc(cells, hasComma), !slices.ContainsFunc(cells, beginsAsNumber):
		case len(cells) != len(l.heading), slices.ContainsFunc(cells, func(cell string) bool { return hasComma(cell) && !isQuantity(cell) }):
			return false
		default:
			found = true
		}
	}
	return found
}

func anyHeading([]string) bool { return true }

// layout finds the table that has some columns. If there is none, it returns the
// likeliest, so that an error can list its columns.
func (s *start) layout(names []string) layout {
	if l, ok := s.bareNumbers(names[0]); ok {
		return l
	}
	if names[0] == "" {
		return s.single()
	}
	for _, candidates := range [][]int{s.texts, s.comments} {
		if l := s.headed(candidates, names); l.heading != nil {
			return l
		}
	}
	if l, ok := s.aligned(names); ok {
		return l
	}
	l := s.widest()
	i := position(names[0])
	hasRate := func(cells []string) bool { return isRate(cellAt(cells, i)) && !isQuantity(cellAt(cells, i)) }
	if i >= 0 && (slices.ContainsFunc(l.heading, isQuantity) || hasRate(l.heading) && slices.ContainsFunc(l.below, hasRate)) {
		l.heading = nil
	}
	return l
}

// bareNumbers finds columns of numbers with blanks between them, and no heading.
func (s start) bareNumbers(column string) (l layout, ok bool) {
	if s.texts == nil {
		return l, false
	}
	width := len(strings.Fields(s.lines[s.texts[0]]))
	isOneColumn := position(column) < 1 // 1 234 may be one number
	for _, i := range s.texts {
		line, cells := s.lines[i], strings.Fields(s.lines[i])
		hasText := slices.ContainsFunc(cells, func(cell string) bool { return !isQuantity(cell) })
		if width < 2 || len(cells) != width || hasText || strings.ContainsAny(line, separators) {
			return l, false
		}
		isOneColumn = isOneColumn && isQuantity(strings.TrimSpace(line))
	}
	s.separators = " "
	if l = s.split(s.texts[0], anyHeading); position(column) >= 0 {
		l.heading = nil
	}
	return l, !isOneColumn
}

// aligned finds a table with blanks between its columns. That is the last resort,
// because cells have blanks too.
func (s start) aligned(names []string) (l layout, ok bool) {
	s.separators = " "
	l = s.headed(s.texts, names)
	return l, l.all(func(cells []string) bool {
		return isComment(cells[0]) || len(cells) == len(l.heading) && unitOf(cellAt(cells, matches(l.heading, names[0])[0]+1)) == 0
	}) && !strings.ContainsAny(s.lines[l.start], separators)
}

// headed returns the first of some lines that has all names, unless it is only a title
// or a detail of the export that mentions them.
func (s *start) headed(candidates []int, names []string) (found layout) {
	for _, line := range candidates {
		values := found.values(names[0], line-found.start-1)
		if values > 1 {
			break
		}
		l := s.split(line, func(heading []string) bool { return hasColumns(heading, names) })
		isHeading := l.values(names[0], aheadMax) > 0 && !slices.ContainsFunc(l.heading, isQuantity)
		isWider := filled(l.heading) > filled(found.heading) || values == 0 && filled(l.heading) == len(found.heading)
		if found.heading == nil || isHeading && isWider && (values == 0 || filled(found.heading) <= 2) && !slices.Equal(l.heading, found.heading) {
			found = l
		}
	}
	return found
}

// values counts the numbers of a column in the first rows.
func (l layout) values(name string, rows int) (n int) {
	if l.heading == nil {
		return 0
	}
	column := matches(l.heading, name)[0]
	for _, cells := range l.below[:min(rows, len(l.below))] {
		if cell := cellAt(cells, column); isQuantity(cell) || isRate(cell) {
			n++
		}
	}
	return n
}

// widest returns the first line that has about as many cells as any.
func (s *start) widest() layout {
	best := layout{separator: ','}
	for _, line := range s.texts {
		l := s.split(line, anyHeading)
		isData := slices.ContainsFunc(l.heading, isQuantity)
		if l.heading != nil && (best.heading == nil || filled(l.heading) > filled(best.heading) && (!isData || filled(l.heading) > 2*filled(best.heading))) {
			best = l
		}
	}
	return best
}

// damaged matches a value such as "about 12" or "<1 ms", and no heading such as "p95".
var damaged = regexp.MustCompile(`[ <>~][\d.,]+ ?\pL*$`)

// single finds a table of one column. Its values begin at the first line that begins as
// a number does: a mistyped value is no heading.
func (s *start) single() layout {
	first := slices.IndexFunc(s.texts, func(i int) bool { return beginsAsNumber(strings.TrimLeft(s.lines[i], " \t\"")) })
	if first < 0 {
		return s.widest()
	}
	l := s.split(s.texts[max(0, first-1)], anyHeading)
	if filled(l.heading) != 1 {
		return s.widest()
	}
	if first == 0 {
		l.heading = nil
		return l
	}
	// The words between the heading and the first value are rows such as "lost".
	for i := first - 1; i > 0; i-- {
		above := s.split(s.texts[i-1], anyHeading)
		name := l.heading[0]
		isHeading := (parseHeading(name).unit > 0 || hasDigit(name)) && !(i == first-1 && damaged.MatchString(name))
		if isHeading && !slices.Equal(above.heading, l.heading) || len(above.heading) != len(l.heading) || filled(above.heading) != 1 {
			break
		}
		l = above
	}
	return l
}

// all tells whether there are rows below the heading, and all of them pass a test.
func (l layout) all(test func(cells []string) bool) bool {
	return l.below != nil && !slices.ContainsFunc(l.below, func(cells []string) bool { return !test(cells) })
}

func filled(cells []string) (n int) {
	for _, cell := range cells {
		if cell != "" {
			n++
		}
	}
	return n
}

// cellAt returns "" for a column that a row does not have.
func cellAt(cells []string, column int) string {
	if column < 0 || column >= len(cells) {
		return ""
	}
	return cells[column]
}

package table

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/text/unicode/norm"

	"nines/sim"
	"nines/sim/words"
)

// columns says where the cells of interest are; -1 is nowhere.
type columns struct {
	heading       []string
	width         int // rows may be shorter
	value, failed int
	label         int
	where         []int   // by filter
	metric        int     // what a row measures
	units         int     // the unit of its value
	serial, model int     // which disk it is about
	device        int     // which disk it may be about
	unit          float64 // of bare numbers, in nanoseconds, or 0
	per           float64 // the nanoseconds that bare rates count in, or 0
}

// heading is the parts of "rtt (ms)", "rtt [ms]" or "rtt_ms".
type heading struct {
	name, bracket, note string
	unit                float64 // that the note names, or 0
}

var (
	bracketed = regexp.MustCompile(`(?s)^(.*?)\s*([(\[（【])\s*(?:in )?([^()\[\]]*?)\s*[)\]）】]$`)
	suffixed  = regexp.MustCompile(`(?s)^(?:(.*?)(?: in | en |[-_.,/\s]+))?(\pL+)$`)
	rate      = regexp.MustCompile(`(?i)(?:(?:s|req|[kmg]i?b)/|per[-_ ]?)s(?:ec|econd)?$`) // Requests/s is no time
	camelCase = regexp.MustCompile(`^(.*?\p{Ll})(?:In)?(\p{Lu}\p{Ll}+)$`)
)

func parseHeading(cell string) heading {
	if m := bracketed.FindStringSubmatch(cell); m != nil {
		return heading{m[1], m[2], strings.TrimSpace(m[3]), unitOf(m[3])}
	}
	// rtt_min is a minimum, and y a coordinate.
	for _, form := range []*regexp.Regexp{suffixed, camelCase} {
		if m := form.FindStringSubmatch(cell); m != nil && unitOf(m[2]) > 0 && !isOneOf(m[2], "min m d y") && !rate.MatchString(cell) {
			return heading{m[1], "", m[2], unitOf(m[2])}
		}
	}
	if end := strings.IndexAny(cell, ")]"); end > 0 { // rtt (s) avg
		if m := bracketed.FindStringSubmatch(cell[:end+1]); m != nil && unitOf(m[3]) > 0 && strings.HasPrefix(cell[len(m[1]):], " ") {
			return heading{cell, "", m[3], unitOf(m[3])}
		}
	}
	return heading{name: cell}
}

// unitOf returns the nanoseconds of a unit of time, or 0.
func unitOf(name string) float64 {
	if len(name) > 1 { // M may be months or millions
		name = strings.ToLower(name)
	}
	switch name {
	case "millisekunden", "millisecondes":
		name = "ms"
	case "sek", "sek.", "sekunden", "secondes":
		name = "s"
	case "minuten":
		name = "min"
	case "stunden", "heures":
		name = "h"
	case "tage", "jours":
		name = "d"
	}
	unit, err := sim.ParseDuration("1" + name)
	if err != nil || hasDigit(name) {
		return 0
	}
	return float64(unit)
}

// fold removes the differences between two spellings of a name.
func fold(name string) string {
	return strings.Map(func(r rune) rune {
		if strings.ContainsRune(" \t\n_-#", r) {
			return -1
		}
		return r
	}, strings.ToLower(norm.NFKC.String(name)))
}

func isOneOf(name, list string) bool { return slices.Contains(strings.Fields(list), fold(name)) }

// matches returns the columns that fit a name best.
func matches(cells []string, name string) (found []int) {
	folded := fold(name)
	for _, fits := range []func(string) bool{
		func(cell string) bool { return cell == name },
		func(cell string) bool { h := parseHeading(cell); return h.bracket == "(" && h.name == name },
		func(cell string) bool { return folded != "" && fold(cell) == folded },
		func(cell string) bool { return folded != "" && fold(parseHeading(cell).name) == folded },
	} {
		for i, cell := range cells {
			if fits(cell) {
				found = append(found, i)
			}
		}
		if found != nil {
			break
		}
	}
	return found
}

func hasColumns(cells, names []string) bool {
	return !slices.ContainsFunc(names, func(name string) bool { return matches(cells, name) == nil })
}

// position returns 2 for "column 3", and -1 for other names.
func position(name string) int {
	number, ok := strings.CutPrefix(name, "column ")
	if n, err := strconv.ParseInt(number, 10, 16); ok && err == nil && n > 0 {
		return int(n) - 1
	}
	return -1
}

// bind finds the columns in the row that was just read. heading is nil if that is none.
func (t *reader) bind(heading []string, width int) error {
	t.columns = columns{heading: slices.Clone(heading), width: width, failed: -1, label: -1, serial: -1, device: -1, unit: unitOf(t.Unit)}
	var found []int
	for _, name := range t.names() {
		column, err := t.find(name)
		if err != nil {
			return err
		}
		found = append(found, column)
	}
	t.value, t.where = found[0], found[len(found)-len(t.Where):]
	if t.Label != "" {
		t.label = found[1]
	} else if t.Series && t.value > 0 {
		t.label = 0
	}
	t.units = t.named("unit units timeunit einheit unité 单位 " + fold(t.Column) + "unit")
	if t.metric = t.named("metricname metric field variable 指标"); t.metric < 0 {
		t.metric = max(t.named("measurement measure metrictype metrik métrique series counter countername kpi"), slices.Index(heading, "__name__")) // InfluxDB, Prometheus
	}
	if t.metric < 0 && !t.Timed && t.Unit == "" {
		t.metric = t.units
	}
	if slices.Contains(found, t.metric) {
		t.metric = -1
	}
	if t.model = t.named("model"); t.Failed != "" {
		t.failed = found[1]
		t.bindDisks()
	}
	if t.serial >= 0 && t.Weights != "" {
		return t.errorf(t.here(t.serial), "rows with serial numbers are single disks, and can have no weights")
	}
	if t.Series || t.serial >= 0 {
		t.weights.weighting = Unweighted
	}
	if t.Series && t.declareRate(cellAt(heading, t.value)) {
		return nil
	}
	return t.declare(parseHeading(cellAt(heading, t.value)))
}

// nameOf returns what a query calls a column.
func (t *reader) nameOf(column int) string {
	return cmp.Or(cellAt(t.heading, column), "column "+strconv.Itoa(column+1))
}

// named returns the first column that has one of some folded names, or -1.
func (t *reader) named(list string) int {
	return slices.IndexFunc(t.heading, func(cell string) bool { return isOneOf(cell, list) })
}

// find returns which column has a name; "" is the only one.
func (t *reader) find(name string) (int, error) {
	at, found := t.here(0), matches(t.heading, name)
	switch {
	case name == "" && filled(t.heading) <= 1:
		return max(0, slices.IndexFunc(t.heading, func(cell string) bool { return cell != "" })), nil
	case name == "" && t.named("le") >= 0:
		return t.named("le"), nil
	case name == "" && t.named("value") == 0 && t.named("percentile") == 1:
		return 0, nil
	case name == "":
	case len(found) > 1 && t.heading[found[0]] != t.heading[found[1]]:
		return found[0], t.doubt(at, "%q may be %.40q or %.40q: name the column in full", name, t.heading[found[0]], t.heading[found[1]])
	case len(found) > 1:
		t.warn("%d columns are called %q, and the first is read; to read the next, name it \"column %d\"", len(found), name, found[1]+1)
		fallthrough
	case len(found) == 1:
		return found[0], nil
	case position(name) >= t.width:
		return 0, t.errorf(at, "there is no %s: the row has %s", name, words.Count(t.width, "cell"))
	case position(name) >= 0:
		return position(name), nil
	}
	return 0, t.noColumn(at, name)
}

// noColumn says which columns there are instead.
func (t *reader) noColumn(at place, name string) error {
	var names []string
	for _, cell := range t.heading {
		if h := parseHeading(cell); h.bracket != "" && h.unit > 0 {
			cell = h.name
		}
		if quoted := strconv.Quote(cell); cell != "" && len(names) < 500 {
			names = append(names, quoted[1:len(quoted)-1])
		}
	}
	near := words.Nearest(name, names)
	if i := slices.IndexFunc(names, func(other string) bool { return strings.HasPrefix(other, name) }); i >= 0 {
		near = names[i]
	}
	const byNumber = `name a column by its number, as in "column 2"`
	switch isData := t.heading == nil || slices.ContainsFunc(t.heading, isQuantity); {
	case isData && name == "" && t.records.cells.Comma == ' ':
		return t.errorf(at, `%.40q has %d columns and no heading: %s; if another counts the values, add it as in weights("column 1")`, t.text(t.heading), t.width, byNumber)
	case isData && name == "":
		return t.errorf(at, "%.40q has %d columns and no heading: %s; if that is one number with a decimal comma, add a heading", t.text(t.heading), t.width, byNumber)
	case isData:
		return t.errorf(at, "there is no heading, and so no column %q: %s", name, byNumber)
	case name == "":
		return t.errorf(at, "there are %d columns: name one of %.600s", len(names), words.List(names, "or"))
	case len(names) == 1 && slices.Contains(strings.Fields(names[0]), name):
		return t.errorf(at, "there is no column %q in %.60q: spaces separate columns only if each row has as many cells as the heading; use commas or tabs", name, names[0])
	case len(names) == 1 && strings.Contains(names[0], name) && strings.ContainsAny(names[0], separators):
		return t.errorf(at, "there is no column %q, because %.60q is one cell: a spreadsheet has opened the file with the wrong separator, so use the original", name, names[0])
	case near != "":
		near = ": did you mean " + near + "?"
	case !isASCII(name):
		near = " (if the letters look wrong, save the file as UTF-8)"
	}
	return t.errorf(at, "there is no column %q%.100s; there is %.600s", name, near, words.List(names, "or"))
}

// declare takes the unit of the values from their heading.
func (t *reader) declare(h heading) error {
	switch at := t.here(t.value); {
	case h.unit == 0:
		if h.note != "" && !hasDigit(h.note) && t.Unit != "" {
			t.warn("%.40q in the heading is not a known unit of time; the numbers are read as %s", h.note, t.Unit)
		}
	case t.Unit == "":
		if h.bracket == "(" || t.Timed {
			t.unit = h.unit
		}
		if h.bracket == "" && t.Timed {
			t.remark("the numbers are read as %s, because the heading says so", h.note)
		}
	case h.unit == t.unit:
	case h.bracket == "": // rtt_us may be measured in America
		t.warn("the heading says %s, the scenario says %s; the scenario's unit is used", h.note, t.Unit)
	default:
		return t.doubt(at, "the heading says %s, the scenario says %s: correct one of the two units", h.note, t.Unit)
	}
	return nil
}

// unitIn returns the unit of a bare number in a row. A column of units may be about
// other values, so the heading and the scenario count first.
func (t *reader) unitIn(cells []string) float64 {
	name := cellAt(cells, t.units)
	if name == "" {
		return t.unit
	}
	switch unit := unitOf(name); {
	case unit > 0 && t.unit == 0 && t.Timed:
		return unit
	case t.unit > 0 && unit != t.unit:
		t.warn("the column %q has another unit (%s), which is not used: name no unit in the scenario to use it, or choose rows with %s",
			t.heading[t.units], quoteLine(t.here(0).line, name), t.whereOption(t.heading[t.units], "…"))
		t.units = -1
	}
	return t.unit
}

// isHeading tells whether a row begins another file that was joined to this one. Its
// columns may differ.
func (t *reader) isHeading(cells []string) bool {
	if slices.Equal(cells, t.heading) {
		return slices.ContainsFunc(cells, func(cell string) bool { return !isQuantity(cell) })
	}
	if t.heading == nil || t.Column == "" {
		return false
	}
	for i, name := range t.heading[:min(len(t.heading), 20)] {
		// The name of the values alone may be the label of a row.
		if i != t.value && name != "" && slices.Contains(cells, name) || t.width == 1 && strings.Contains(cells[0], t.Column) {
			return !slices.ContainsFunc(cells, isQuantity) && hasColumns(cells, t.names())
		}
	}
	return false
}

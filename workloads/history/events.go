package history

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"nines/workloads/internal/edn"
)

// event is an invocation or an answer, as Jepsen wrote it.
type event struct {
	line                     int
	process, phase, function string // in EDN
	key, value, index, time  edn.Value
	reason                   string // why it failed or is unknown
}

// nemesis is the process that injects faults.
const nemesis = ":nemesis"

// beginsAsEDN tells maps from a log, whose lines may begin with a bracket too.
var beginsAsEDN = regexp.MustCompile(`^(?:[\s\pZ,(\[]|;.*\n)*(?:[{^]|#[_:]|#\pL[\w./-]*\s*\{|[\])]\s*$)`)

// preamble is comments as other languages write them. No EDN begins with "# ".
var preamble = regexp.MustCompile(`^(?:\s*#+(?:[ \t].*)?\n)*`)

// doubtfulQuote matches what may be an escaped quote, or the end of a string whose last character
// was not decoded. In GBK, Big5 and Shift JIS, the second byte may be that of a backslash.
var doubtfulQuote = regexp.MustCompile(`[^[:ascii:]\p{Han}]\\"(?:\s*[,\]})\n]|\s+[:"])`)

// checkQuotes refuses a text of unknown encoding in which a string may swallow later operations.
func checkQuotes(text string) error {
	if !strings.Contains(text, `\"`) {
		return nil
	}
	if at := doubtfulQuote.FindStringIndex(text); at != nil {
		return fmt.Errorf("line %d: where a string ends depends on the encoding: save the file as UTF-8", 1+strings.Count(text[:at[0]], "\n"))
	}
	return nil
}

// readEvents reads any of the forms.
func readEvents(text string) (events []event, err error) {
	if above := preamble.FindString(text); above != "" {
		text = strings.Repeat("\n", strings.Count(above, "\n")) + text[len(above):]
	}
	visit := func(v edn.Value, line int) error {
		e, err := eventOf(v)
		e.line = line
		events = append(events, e)
		return inLine(line, err)
	}
	switch {
	case beginsAsJSON.MatchString(text):
		err = eachJSON(text, visit)
	case beginsAsEDN.MatchString(text):
		err = edn.NewReader(text, 0, 1).Each(visit)
	default:
		return readLines(text)
	}
	return events, err
}

func inLine(line int, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("line %d: %w", line, err)
}

// eventOf reads a map, or a record such as #jepsen.history.Op{…}.
func eventOf(v edn.Value) (event, error) {
	if v.Kind == edn.Tagged {
		v = v.Parts[0]
	}
	if v.Kind != edn.Map {
		return event{}, fmt.Errorf("an operation must be a map, but found %s", shown(v.String()))
	}
	names := [...]string{":process", ":type", ":f", ":key", ":value", ":error", ":index", ":time"}
	var fields [len(names)]edn.Value
	for entry := range slices.Chunk(v.Parts, 2) {
		if i := slices.IndexFunc(names[:], entry[0].Is); i >= 0 {
			if fields[i].Kind != edn.Absent {
				return event{}, fmt.Errorf("the operation has %s twice", names[i])
			}
			fields[i] = entry[1]
		}
	}
	if fields[2].Is(txn) || hasStatements(fields[4]) {
		fields[2] = edn.Value{Kind: edn.Atom, Text: txn}
		if isNothing(fields[0]) { // then they take turns
			fields[0] = edn.Value{Kind: edn.Atom, Text: "0"}
		}
	}
	isNote := fields[1].Is(":info") && isNothing(fields[0]) && !isNothing(fields[2]) && jepsenVerbs[fields[2].String()] == nil
	if isNote || nameOf(fields[0]) == "nemesis" {
		return event{process: nemesis}, nil
	}
	if i := slices.IndexFunc(fields[:3], isNothing); i >= 0 && !fields[0].Is(nemesis) {
		return event{}, fmt.Errorf("the operation has no %s", names[i])
	}
	e := event{process: fields[0].String(), phase: fields[1].String(), function: fields[2].String(), key: fields[3], value: fields[4], index: fields[6], time: fields[7]}
	if !isNothing(fields[5]) {
		e.reason = nameOf(fields[5])
	}
	return e, nil
}

func isNothing(v edn.Value) bool { return v.Kind == edn.Absent || v.Is("nil") }

// The shapes of lines. Operations are logged by jepsen.print, and by jepsen.util
// in older versions. Both log other things too.
var (
	logger = regexp.MustCompile(`\bjepsen\.(?:util|print)(?::\d+)?\]?(?::| +--?)?[ \t]+`)
	// The beginning of an operation, even a damaged one.
	opening = regexp.MustCompile(`^\s*(?:\d+(?:\s*$|\t|\s+:)|(?:"[^"]*"|[^\s{\[(]+)\s+:(?:invoke|ok|fail|info)(?:\s|$))`)
	// An operation in a place where none is read.
	stray = regexp.MustCompile(`(?:\d +|\t):(?:invoke|ok|fail|info)\s+:(?:read|get|write|put|cas|append|txn)\b`)
	// A type and a function near the beginning of a message, however they are spelt.
	garbled = regexp.MustCompile(`(?i)^\s*(?:\S+\s+)?:?(?:invoke|ok|fail|info)[\s,]+:?(?:read|get|write|put|cas|append|txn)\b`)
	// An operation as a map, among columns.
	asMap   = regexp.MustCompile(`^[\s\[(]*(?:#\pL[\w./-]*\s*)?\{[^{]*:type :(?:invoke|ok|fail|info)\b`)
	heading = regexp.MustCompile(`(?i)^:?process\s+:?type\s+:?f\w*\s+:?value\b`)
	// What jepsen.core logs before the operations of a test, and after them.
	testBegins = regexp.MustCompile(`\bjepsen\.core\b.*Running test`)
	testEnds   = regexp.MustCompile(`\bjepsen\.core\b.*Run complete`)
	digits     = regexp.MustCompile(`\d+`)
	// A string, or what a terminal or a web page adds to a log: a colour or a no-break space.
	stringOrDecoration = regexp.MustCompile(`"(?:[^"\\\n]|\\.)*"|\x1b\[[0-9;]*m|\xa0`)
)

// undecorated leaves strings as they are, because they are values.
func undecorated(text string) string {
	if !strings.Contains(text, "\x1b") && !strings.Contains(text, "\u00a0") {
		return text
	}
	return stringOrDecoration.ReplaceAllStringFunc(text, func(match string) string {
		switch match[0] {
		case '"':
			return match
		case '\x1b':
			return ""
		}
		return " "
	})
}

// readLines reads jepsen.log, in which other lines are usual, or history.txt, in
// which they are only the rest of an error or of what the nemesis says.
func readLines(text string) (events []event, err error) {
	text = undecorated(text)
	isLog, goesOn, number := logger.MatchString(text), false, 0
	waiting := map[string]bool{}
	prefix, other := "", ""       // what stands before the last operation, and the last line after it
	otherNumber, nextTest := 0, 0 // lines
	for line := range strings.Lines(text) {
		number++
		start, found := operationIn(line, isLog)
		switch bare := strings.TrimSpace(line); {
		case !found && (start > 0 || !isLog) && asMap.MatchString(line[start:]):
			return nil, inLine(number, errors.New("this operation is a map, but the others are in columns: use one format per file"))
		case bare == "", bare[0] == ';', bare[0] == '#', events == nil && heading.MatchString(bare):
		case found && nextTest > 0: // it begins with an empty store
			return nil, inLine(nextTest, errors.New("another test begins here: use one file per test, as in Jepsen's store folder"))
		case found:
			e, err := readColumns(strings.TrimSuffix(line, "\n"), start, number)
			if err != nil {
				return nil, err
			}
			events, goesOn = append(events, e), e.reason != "" || e.process == nemesis
			prefix, other = line[:start], ""
			if waiting[e.process] = true; e.phase != ":invoke" {
				delete(waiting, e.process)
			}
		case isLog && (stray.MatchString(line) || start > 0 && garbled.MatchString(line[start:])):
			return nil, inLine(number, errors.New("this looks like an operation, but not as jepsen.print or jepsen.util logs it"))
		case !isLog && (!goesOn || stray.MatchString(line)):
			return nil, inLine(number, fmt.Errorf("this is not an operation (process, type, function, value): %s", shown(bare)))
		case events != nil && testBegins.MatchString(line):
			nextTest = number
		case testEnds.MatchString(line):
			clear(waiting)
		default:
			other, otherNumber = line, number
		}
	}
	if len(waiting) > 0 && other != "" && isCut(other, prefix) {
		return nil, inLine(otherNumber, errors.New("the file is truncated in a line that may be a response"))
	}
	return events, nil
}

// isCut tells whether a last line is incomplete. An editor may have added a line end,
// so it is also held against what a log writes before an operation.
func isCut(line, prefix string) bool {
	line, ended := strings.CutSuffix(line, "\n")
	return !ended || strings.HasPrefix(digits.ReplaceAllString(prefix, "0"), digits.ReplaceAllString(line, "0"))
}

// operationIn finds the offset of the operation of a line.
func operationIn(line string, isLog bool) (start int, found bool) {
	if isLog {
		name := logger.FindStringIndex(line)
		if name == nil || stray.MatchString(line[:name[0]]) {
			return 0, false
		}
		start = name[1]
	}
	return start, opening.MatchString(line[start:])
}

// readColumns reads process, type, function and value. The error that may follow
// is no EDN: Jepsen prints it without quotes.
func readColumns(line string, start, number int) (e event, err error) {
	r := edn.NewReader(line, start, number)
	var columns [4]edn.Value
	for i := 0; i < len(columns) && !columns[0].Is(nemesis); i++ {
		if columns[i], err = r.Read(); err != nil {
			return e, err
		}
	}
	if columns[0].Is(nemesis) {
		_, err = r.Read() // its type, which would look like a second operation
	}
	if stray.MatchString(r.Rest()) {
		return e, inLine(number, errors.New("more than one operation on a line"))
	}
	if rest := r.Rest(); columns[1].Is(":ok") && strings.TrimSpace(rest) != "" && !strings.ContainsAny(rest[:1], " \t;") {
		return e, inLine(number, fmt.Errorf("unexpected text after the value: %s", shown(rest)))
	}
	if hasStatements(columns[3]) {
		columns[2] = edn.Value{Kind: edn.Atom, Text: txn}
	}
	return event{
		line: number, process: columns[0].String(), phase: columns[1].String(), function: columns[2].String(),
		value: columns[3], reason: strings.TrimSpace(r.Rest()),
	}, err
}

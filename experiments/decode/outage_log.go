package decode

import (
	"fmt"
	"io"
	"strings"

	"nines/experiments/document"
	"nines/experiments/internal/scenarios/outages"
	"nines/experiments/internal/scenarios/playback"
	"nines/experiments/param"
)

// fleetMax is more machines than anybody has.
const fleetMax = 100_000_000

// logKeys are the keys that describe a log of outages, as they are written.
type logKeys struct {
	outages.Options
	where *document.Node
}

// Params returns the keys that all users of a log share.
func (k *logKeys) Params() []param.Param {
	return []param.Param{
		{Name: "file", Label: "outage log", Value: param.Text(&k.File), Needed: true,
			Doc: "a table with one outage per row, in the folder of the scenario: the machine, when it went down, and when it came up again"},
		{Name: "fleet", Label: "fleet size", Value: param.Int(&k.Fleet, 1, fleetMax),
			Doc: "how many machines the log covers, including those that never failed"},
		{Name: "machine", Label: "machine column", Value: param.Text(&k.Machine),
			Doc: "the column that names the machine, by its heading or as \"column 1\"; default: a heading such as machine, node or host"},
		{Name: "down", Label: "start column", Value: param.Text(&k.Down),
			Doc: "the column with the start of each outage; default: a heading such as down, start or from"},
		{Name: "up", Label: "end column", Value: param.Text(&k.Up),
			Doc: "the column with the end of each outage; default: a heading such as up, end or to"},
		{Name: "duration", Label: "duration column", Value: param.Text(&k.Duration),
			Doc: "the column with the length of each outage; replaces `up`"},
		{Name: "unit", Label: "time unit of the log", Value: param.Duration(&k.Unit, 1, 366*param.Day),
			Doc: "the unit of plain numbers whose heading names none, such as 1s or 1h"},
		{Name: "dates", Label: "date order", Value: param.Word(&k.Dates, outages.DayFirst, outages.MonthFirst),
			Doc: "how to read a date such as 01/02/2024, if no other row shows it"},
		{Name: "decimal", Label: "decimal mark", Value: param.Text(&k.Decimal),
			Doc: "the decimal mark, \".\" or \",\", if the values are ambiguous"},
		{Name: "where", Label: "row filter", Value: param.Node(&k.where, "map"),
			Doc: "use only the rows that have these values in these columns, as in {cause: hardware}"},
		{Name: "from", Label: "start of the log", Value: param.Text(&k.From),
			Doc: "when the watched period begins, written as the times of the log are; default: at the first outage, or at 0 if the times are offsets"},
		{Name: "to", Label: "end of the log", Value: param.Text(&k.To),
			Doc: "when the watched period ends; default: at the last time in the log"},
	}
}

// logOptions reads the map that describes a log. own are the keys that only the caller has.
func (d *decoder) logOptions(n *document.Node, own ...param.Param) (o outages.Options, right bool) {
	k, before := new(logKeys), d.Reports()
	d.ReadMap(n, append(k.Params(), own...), "")
	k.Where = d.filters(k.where)
	if k.Up != "" && k.Duration != "" {
		d.Errorf(n.Get("duration"), "%q and %q exclude each other: both say how long the fault lasts", "up", "duration")
	}
	return k.Options, d.Reports() == before
}

// outageLogs remembers what was read, so that the variants and points of a study share it.
type outageLogs struct {
	parsed    map[string]*outages.Log  // by the text of their options
	summaries map[string]string        // by the key under which they may be stored
	playable  map[string]*playback.Log // by the text of their options
}

func newOutageLogs() outageLogs {
	return outageLogs{parsed: make(map[string]*outages.Log), summaries: make(map[string]string), playable: make(map[string]*playback.Log)}
}

// logSummarizer makes the text that a key needs of a log. No line of it begins with "! ".
type logSummarizer func(*outages.Log) (string, error)

// logWarning begins each warning that follows a stored summary. Warnings stay, because the file does not.
const logWarning = "\n! "

// logSummary returns what summarize makes of a log, and calls it once for each purpose. A small file is
// stored with the scenario. Of a large one only the summary is, so purpose must name everything
// besides the log that summarize depends on, and the text must stay readable in later releases.
func (s *recorded) logSummary(o outages.Options, purpose string, summarize logSummarizer) (string, error) {
	key := purpose + " of " + o.String()
	if _, known := s.logs.summaries[key]; !known {
		text, err := s.readLogSummary(o, key, summarize)
		parts := strings.Split(strings.TrimSuffix(text, "\n"), logWarning)
		for _, warning := range parts[1:] {
			s.warn(warning)
		}
		s.logs.summaries[key], s.failed[key] = parts[0]+"\n", err
	}
	return s.logs.summaries[key], s.failed[key]
}

// readLogSummary returns a summary with its warnings, from the scenario's copy or from the file.
func (s *recorded) readLogSummary(o outages.Options, key string, summarize logSummarizer) (string, error) {
	_, isWhole := s.texts[o.File]
	if !isWhole && s.texts[key] != "" {
		s.compareSummary(key, o.File, func(file io.Reader) (string, error) {
			log, err := outages.Read(file, o)
			if err != nil {
				return "", err
			}
			return summarize.withWarnings(log)
		})
		return s.texts[key], nil
	}
	size, _ := s.size(o.File) // Open reports the error
	isLarge := !isWhole && size > wholeMax
	log, err := s.outageLog(o, isLarge)
	if err != nil {
		return "", err
	}
	text, err := summarize.withWarnings(log)
	if err == nil && isLarge {
		s.texts[key], s.read = text, append(s.read, key)
	}
	return text, err
}

// withWarnings returns the summary of a log as it is stored.
func (summarize logSummarizer) withWarnings(log *outages.Log) (string, error) {
	text, err := summarize(log)
	parts := append([]string{strings.TrimSuffix(text, "\n")}, log.Warnings...)
	return strings.Join(parts, logWarning) + "\n", err
}

// outageLog reads a log once, and passes its remarks on. A large one is read as a stream.
func (s *recorded) outageLog(o outages.Options, isLarge bool) (*outages.Log, error) {
	key := o.String()
	if s.logs.parsed[key] != nil || s.failed[key] != nil {
		return s.logs.parsed[key], s.failed[key]
	}
	open := s.Open
	if isLarge {
		open = s.outside.Open
	}
	file, err := open(o.File)
	if err != nil && isLarge {
		return nil, fmt.Errorf("%.64q %w", o.File, unreadable(err))
	} else if err != nil {
		return nil, err
	}
	defer file.Close()
	log, err := outages.Read(file, o)
	s.logs.parsed[key], s.failed[key] = log, err
	if err != nil {
		s.wrong[err.Error()] = true
		return nil, err
	}
	for _, remark := range log.Remarks {
		s.remark(remark)
	}
	return log, nil
}

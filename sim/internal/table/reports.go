package table

import (
	"cmp"
	"errors"
	"io"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"nines/sim/words"
)

// report is the output of a tool that is no table with separators.
type report struct {
	sign      *regexp.Regexp // one of its first lines
	weighting Weighting
	name      string // of its weights
	read      func(t *reader, line string) error
}

// reportState is what the lines so far have told.
type reportState struct {
	line       int
	inside     bool // of HdrHistogram's table
	skipping   bool
	metrics    map[string]bool // the histograms of Prometheus
	sum, count float64
	isWrk2     bool
	failures   failures
}

var (
	spectrumHeading = regexp.MustCompile(`^\s*(Value(?:\(\w+\))?)\s+Percentile\s+TotalCount(?:\s+1/\S+)?\s*$`)
	intervalLog     = regexp.MustCompile(`\d,HIST[\w+/]{12}`)
	spectrumMean    = regexp.MustCompile(`#\[Mean\s*=\s*([\d.]+), `)
	decimalMark     = regexp.MustCompile(`[.,]`)
	gatlingRequest  = regexp.MustCompile(`(?:^|\t)REQUEST\t.*?([^\t]*)\t(\d{13})(?:\t\d{13})*\t(\d{13})\t(OK|KO)`)
	vegetaBucket    = regexp.MustCompile(`^(\[\S+, +\S+\]) +(\d+) +[\d.]+%`)
	vegetaSummary   = regexp.MustCompile(`^Latencies +\[(.*)\] +(.*)`)
	summaryLine     = regexp.MustCompile(`^\s*(?:([\d.]+ ?%)%?(?: in)?|(Fastest|Slowest|Average):)\s+([\d.]+ ?[a-z]+)\s*$`)
	wrkLatency      = regexp.MustCompile(`^\s*Latency +(\d\S+) +\S+ +(\d\S+)(?: +[\d.]+%|\s*$)`) // bombardier's has no share at its end
)

var reports = []report{
	{spectrumHeading, percentiles, "TotalCount", (*reader).readSpectrum},
	{exposedSign, buckets, "le", (*reader).readExposition},
	{regexp.MustCompile(`(?:^|\t)RUN\t(?:.*\t)?\d{13}\t|` + gatlingRequest.String()), Unweighted, "", (*reader).readGatling},
	{vegetaBucket, Counts, "#", (*reader).readVegetaBucket},
	{regexp.MustCompile(`^\s+Latency Distribution|^(?:Response time histogram|Latency distribution):|` + vegetaSummary.String()), percentiles, "percentile", (*reader).readSummary},
}

// reportOf returns the report that a file is, or nil.
func (t *reader) reportOf(s *start) *report {
	if t.Series || t.Failed != "" || t.Weighting == Unweighted {
		return nil
	}
	for _, r := range reports {
		if slices.ContainsFunc(s.lines, r.sign.MatchString) {
			return &r
		}
	}
	if t.isUniq(s) {
		return new(uniqReport)
	}
	return nil
}

// readReport reads all lines. Like the reading of a table, it ends with io.EOF.
func (t *reader) readReport(r *report, s *start, rest *lines) error {
	t.records, t.unit = newRecords(s.lines, ','), unitOf(t.Unit)
	t.records.lines, t.report.metrics = rest, map[string]bool{}
	if t.weights = (weights{weighting: r.weighting, name: r.name, sure: true}); r.weighting != percentiles {
		t.weights.rank = -1
	}
	for ; ; t.records.line++ {
		line, err := t.records.nextLine()
		if t.report.line++; err == io.EOF {
			break
		} else if err != nil {
			return t.errorf(t.here(0), "%v", err)
		}
		if err := r.read(t, line); err != nil {
			return err
		}
		if r.weighting == percentiles {
			t.report.failures.read(line)
		}
	}
	rest.empty = 0
	t.noticeFailures()
	switch names := slices.Sorted(maps.Keys(t.report.metrics)); {
	case r.weighting != buckets:
	case names == nil:
		return errors.New(t.File + ": these metrics have no histogram with buckets; write the quantiles of a summary as a table with a column quantile")
	case t.wantedMetric() == "" && len(names) > 1, t.wantedMetric() != "" && !t.report.metrics[t.wantedMetric()]:
		return t.errorf(place{1, 1}, "name a histogram instead of the column: %.600s", words.List(names, "or"))
	case t.report.count > 0:
		t.weights.mean = float64(t.report.sum / t.report.count * cmp.Or(t.unit, 1))
	}
	return io.EOF
}

// selects tells whether the labels of a line pass the filters.
func (t *reader) selects(labels map[string]string) bool {
	return !slices.ContainsFunc(t.Where, func(f Filter) bool { return !slices.Contains(f.Values, labels[f.Column]) })
}

// addReported passes on a row of a report, if its labels are selected.
func (t *reader) addReported(r row, labels map[string]string) (err error) {
	if !t.selects(labels) {
		if t.Filtered++; labels == nil {
			return t.errorf(t.here(0), "this report has no columns to choose rows by: remove `where`")
		}
		t.selection.refused = labels[t.Where[0].Column]
		return nil
	}
	r.at, r.unit = t.here(0), t.unit
	if r.number, err = parseNumeral(r.cell); err != nil && !r.readRange() {
		return t.errorf(r.at, "%v", err)
	}
	return t.queue(r)
}

// declareUnit takes the unit that a format prescribes.
func (t *reader) declareUnit(name string) error {
	if unit := unitOf(name); unit > 0 && t.Unit == "" {
		t.unit = unit
	} else if unit > 0 && unit != t.unit {
		return t.doubt(t.here(0), "the file has %s, the scenario says %s: remove the unit from the scenario", name, t.Unit)
	}
	return nil
}

// readSpectrum reads the percentiles that HdrHistogram prints, also within the output of wrk2.
func (t *reader) readSpectrum(line string) error {
	s, cells := &t.report, strings.Fields(line)
	switch {
	case strings.Contains(line, "(HdrHistogram - "):
		s.isWrk2 = true
		if s.skipping = strings.Contains(line, "Uncorrected") && t.weights.entries != nil; s.skipping {
			t.remark("the uncorrected latencies from line %d on are ignored", s.line)
		}
		return t.declareUnit("ms")
	case s.skipping, len(cells) == 0:
	case spectrumHeading.MatchString(line):
		s.inside = true
		return t.declareUnit(parseHeading(cells[0]).note)
	case strings.HasPrefix(cells[0], "#[M"), strings.HasPrefix(cells[0], "--"):
		if m := spectrumMean.FindStringSubmatch(line); m != nil {
			t.weights.mean, _, _ = numeral{point: m[1]}.value(".", t.unit)
		}
		s.inside = false
	case !s.inside, isComment(cells[0]):
	case len(cells) < 3 || !beginsAsNumber(cells[0]):
		t.warn("%s is ignored, because it is not a value, a percentile and a count", quoteLine(s.line, line))
	default:
		if t.marks.decimal == "" { // a percentile has no thousands
			t.marks.decimal, t.marks.why = decimalMark.FindString(cells[1]), "the percentiles"
		}
		return t.addReported(row{cell: cells[0], rank: cells[1], count: cells[2]}, nil)
	}
	return nil
}

// readGatling reads simulation.log as text. The columns before the name differ between versions.
func (t *reader) readGatling(line string) error {
	m := gatlingRequest.FindStringSubmatch(line)
	if m == nil {
		if strings.Contains(line, "REQUEST\t") {
			t.Lost, t.FirstLost = t.Lost+1, cmp.Or(t.FirstLost, quoteLine(t.report.line, line))
		}
		return nil
	}
	start, _ := strconv.ParseInt(m[2], 10, 64)
	end, _ := strconv.ParseInt(m[3], 10, 64)
	labels := map[string]string{"name": m[1], "status": m[4], "column 1": "REQUEST"}
	return cmp.Or(t.declareUnit("ms"), t.addReported(row{cell: strconv.FormatInt(end-start, 10)}, labels))
}

func (t *reader) readVegetaBucket(line string) error {
	if m := vegetaBucket.FindStringSubmatch(line); m != nil {
		return t.addReported(row{cell: m[1], count: m[2]}, nil)
	}
	return nil
}

// readSummary reads the few percentiles that vegeta, wrk, hey and their like print.
func (t *reader) readSummary(line string) (err error) {
	var ranks, values []string
	if m := vegetaSummary.FindStringSubmatch(line); m != nil {
		ranks, values = strings.Split(m[1], ", "), strings.Split(m[2], ", ")
	} else if m := wrkLatency.FindStringSubmatch(line); m != nil {
		ranks, values = []string{"mean", "max"}, m[1:]
	} else if m := summaryLine.FindStringSubmatch(line); m != nil && strings.Trim(m[1], " %") != "0" { // hey prints 0% for what it has too few values for
		ranks, values = []string{fold(m[1]) + strings.NewReplacer("Fastest", "min", "Slowest", "max").Replace(m[2])}, m[3:]
	}
	for i, rank := range ranks {
		err = cmp.Or(err, t.addReported(row{cell: cellAt(values, i), rank: rank}, nil))
	}
	return err
}

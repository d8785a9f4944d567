package table

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
)

const quotedText = `"(?:[^"\\]|\\.)*"`

var (
	// Blanks or tabs stand before the value. promtool writes =>, and a spreadsheet its separator.
	exposedSample = regexp.MustCompile(`^\s*([\w:.]*|` + quotedText + `)\s*(?:\{((?:` + quotedText + `|[^"}])*)\}|\s)\s*(?:=>|[,;])?\s*(\S+)`)
	// Since Prometheus 3, any name may be quoted. That of the metric then stands among the labels, without a value.
	exposedLabel = regexp.MustCompile(`([\w.]+|` + quotedText + `)(?:\s*=\s*(` + quotedText + `))?`)
	exposedSign  = regexp.MustCompile(`^#\s+TYPE\s.+\s(?:counter|gauge|histogram|summary|untyped)\s*$` +
		`|^\s*"?[\w:.]*"?\s*\{(?:.*[\s,])?"?le"?\s*=\s*".*\}"?\s*(?:=>|[,;])?\s*\d`)
	quotedMetric  = regexp.MustCompile(`^\{` + quotedText + `\s*[,=}]`) // JSON has a colon there
	quotedSeries  = regexp.MustCompile(`^"(.*\})"([,;\t].*)`)
	histogramPart = regexp.MustCompile(`^(.*)_(bucket|sum|count)$`)
)

// exposed is a line of the text that Prometheus scrapes.
type exposed struct {
	metric string // "" in the result of a query such as sum by (le)
	part   string // "bucket", "sum" or "count"; "" if it is no part of a histogram
	labels map[string]string
	value  string
}

func parseExposed(line string) (e exposed) {
	if m := quotedSeries.FindStringSubmatch(line); m != nil { // a cell of CSV
		line = strings.ReplaceAll(m[1], `""`, `"`) + m[2]
	}
	m := exposedSample.FindStringSubmatch(line)
	if m == nil {
		return e
	}
	e = exposed{metric: unquote(m[1]), labels: map[string]string{}, value: m[3]}
	for _, label := range exposedLabel.FindAllStringSubmatch(m[2], -1) {
		if label[2] == "" {
			e.metric = unquote(label[1])
		} else {
			e.labels[unquote(label[1])] = unquote(label[2])
		}
	}
	e.metric = cmp.Or(e.metric, e.labels["__name__"])
	if m := histogramPart.FindStringSubmatch(e.metric); m != nil {
		e.metric, e.part = m[1], m[2]
	} else if isComputed := e.metric == "" || strings.Contains(e.metric, ":"); isComputed && e.labels["le"] != "" {
		e.part = "bucket" // of a query or a recording rule
	}
	return e
}

func unquote(text string) string { return strings.TrimSuffix(strings.TrimPrefix(text, `"`), `"`) }

// wantedMetric returns the histogram that the query names in the place of a column, or "".
func (t *reader) wantedMetric() string {
	if t.Column == "le" {
		return ""
	}
	return strings.TrimSuffix(t.Column, "_bucket")
}

// readExposition reads the text that Prometheus scrapes, or shows as the result of a query.
func (t *reader) readExposition(line string) error {
	s, e := &t.report, parseExposed(line)
	if e.part == "" {
		if strings.Contains(line, t.wantedMetric()+"_bucket{") && !isComment(line) {
			t.weights.valueless.add(s.line, line)
		}
		return nil
	}
	if e.part == "bucket" && e.labels["le"] != "" {
		s.metrics[e.metric] = true
	}
	isWanted := e.metric == t.wantedMetric() || t.wantedMetric() == "" && len(s.metrics) == 1
	switch x, _ := strconv.ParseFloat(e.value, 64); {
	case !s.metrics[e.metric] || !isWanted:
	case e.part == "bucket":
		return cmp.Or(t.declareUnit(parseHeading(e.metric).note), t.addReported(row{cell: e.labels["le"], count: e.value}, e.labels))
	case e.part == "sum" && t.selects(e.labels):
		s.sum += x
	case t.selects(e.labels):
		s.count += x
	}
	return nil
}

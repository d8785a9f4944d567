package present

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"nines/experiments/internal/importer"
	"nines/experiments/internal/importer/callgraph"
	"nines/sim/words"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/jedib0t/go-pretty/v6/text"
)

// nameWidth leaves room for the numbers of an entry point in 80 columns.
const nameWidth = 22

// Imported is the result of nines import, and the document that --json prints.
type Imported struct {
	Tool    string `json:"tool"`
	Output  string `json:"output,omitempty"`  // the file that has the scenario
	Status  string `json:"status"`            // whether a fault-free simulation matches (fits) the traces overall
	Refused string `json:"refused,omitempty"` // why the scenario could not be run
	// QuestionsFile is the file for --with beside Output. If it was there before, it is kept as it is.
	QuestionsFile string `json:"questionsFile,omitempty"`
	QuestionsKept bool   `json:"questionsKept,omitempty"`
	*importer.Import
}

// fitsPerUndecided is the ratio of fitting to undecided requests above which the whole import fits. It keeps a few
// rare endpoints from making the result undecided.
const fitsPerUndecided = 9

// NewImported returns the result with the overall status of the fit. It differs if any entry point differs. It
// fits if the entry points that fit have over 90% of the compared requests, and is otherwise undecided.
func NewImported(tool, output, refused string, made *importer.Import) *Imported {
	out, requests := &Imported{Tool: tool, Output: output, Status: importer.Undecided, Refused: refused, Import: made}, map[string]int{}
	for _, f := range made.Fit {
		requests[f.Status] += f.Requests
	}
	if requests[importer.Differs] > 0 {
		out.Status = importer.Differs
	} else if requests[importer.Fits] > fitsPerUndecided*requests[importer.Undecided] {
		out.Status = importer.Fits
	}
	return out
}

// Headline says what the scenario has, and how well it fits.
func (m *Imported) Headline() string {
	services := 0
	for _, s := range m.Systems {
		if s.Kind == callgraph.Service {
			services++
		}
	}
	has := []string{words.Count(services, "service"), words.Count(len(m.Edges), "edge")}
	if others := len(m.Systems) - services; others > 0 {
		has = slices.Insert(has, 1, words.Grouped(others)+words.Agree(others, " store or topic", " stores or topics"))
	}
	text := "The scenario has " + words.List(has, "and") + ". "
	var misses []string
	compared := 0
	for _, f := range m.Fit {
		compared += f.Requests
		if f.Misses != nil {
			misses = append(misses, strconv.Quote(entryName(f))+" ("+strings.Join(f.Misses, ", ")+")")
		}
	}
	switch traces := words.Count(compared, "trace"); {
	case m.Refused != "":
		return text + "It cannot be run as it is."
	case m.Traces == 0:
		return text + m.withoutTraces()
	case m.Status == importer.Fits:
		return text + "At the traced load and without faults, it fits the " + traces + "."
	case m.Status == importer.Differs:
		return text + "It does not fit the " + traces + " at " + english.upTo(misses, namesInSentence) + "."
	case len(m.Fit) == 0:
		return text + "No traced request could be compared with it."
	default:
		return text + "With " + traces + ", there are too few per endpoint to tell whether it fits."
	}
}

// withoutTraces says which of the values that traces would give are still guesses after the corrections.
func (m *Imported) withoutTraces() string {
	isGuessed := func(key string) bool {
		return slices.ContainsFunc(m.Guesses, func(g importer.Guess) bool { return strings.HasSuffix(g.Path, "."+key) })
	}
	switch times, rates := isGuessed("service"), isGuessed("open"); {
	case times && rates:
		return "Without traces, its service times and request rates are guesses."
	case times:
		return "Without traces, its service times are guesses."
	case rates:
		return "Without traces, its request rates are guesses."
	}
	return "There are no traces to compare it with."
}

func entryName(f importer.Fit) string { return strings.TrimSpace(f.System + " " + f.Endpoint) }

// Tell writes the import report: the headline, open questions, the comparison with the traces, guesses and notes.
func (m *Imported) Tell(p *Page) {
	const shown = 12 // later entry points are listed only if they do not fit
	say := func(sentences string) { p.Verbatim(p.Wrap(sentences, p.Style.Width)) }
	p.Heading(p.Wrap(m.Headline(), p.Style.Width))
	m.tellChoicesAndQuestions(p)
	var rows []table.Row
	last, more := "", 0
	for i, f := range m.Fit {
		if i >= shown && f.Misses == nil {
			more++
			continue
		}
		if f.Endpoint != "" && f.System != last {
			rows = append(rows, table.Row{text.Snip(f.System, nameWidth, "..."), "", "", "", "", ""})
		}
		rows, last = append(rows, fitRow(f)), f.System
	}
	if rows != nil {
		p.Line("")
		p.Table(table.Row{"traced | simulated", "traces", "rate, /s", "errors, %", "p50, ms", "p99, ms"}, rows)
	}
	if more > 0 {
		p.Line("and %d more with --json", more)
	}
	if slices.ContainsFunc(rows, lacksValue) {
		say("-: too few requests to compute the value")
	}
	if m.Status == importer.Differs {
		say(fmt.Sprintf("* off by more than %.0f%% (rate), %.0f%% (p50), %.0f%% (p99), or sampling noise (errors)",
			100*importer.RateWithin, 100*importer.P50Within, 100*importer.P99Within))
	}
	p.Line("")
	gaps := m.Gaps()
	gaps[len(gaps)-1] += " Add what you know with --with FILE."
	for _, sentence := range gaps {
		say(sentence)
	}
	if len(m.Notes) > 0 {
		p.Line("")
	}
	bullets(p, m.Notes...)
}

// lacksValue reports whether a "traced|simulated" cell of a row has "-" on either side.
func lacksValue(row table.Row) bool {
	return slices.ContainsFunc(row, func(cell any) bool { return slices.Contains(strings.Split(fmt.Sprint(cell), "|"), "-") })
}

func bullets(p *Page, notes ...string) {
	for _, note := range notes {
		p.Verbatim("- " + strings.ReplaceAll(p.Wrap(note, cmp.Or(p.Style.Width, 80)-2), "\n", "\n  "))
	}
}

// Gaps says what was guessed, and what is not known at all.
func (m *Imported) Gaps() (sentences []string) {
	if guessed := m.guessed(); guessed != nil {
		sentences = append(sentences, "Guessed (see the comments in the scenario): "+strings.Join(guessed, "; ")+".")
	}
	return append(sentences, "Not visible in the imported files: "+strings.Join(m.Unknown, "; ")+".")
}

// fitRow returns the table row of an entry point. Each cell is "traced|simulated", with * if the two differ too
// much.
func fitRow(f importer.Fit) table.Row {
	name := f.System
	if f.Endpoint != "" {
		name = "  " + f.Endpoint
	}
	row := table.Row{text.Snip(name, nameWidth, "..."), f.Requests}
	for _, c := range []struct {
		name   string
		both   [2]*float64
		factor float64
	}{
		{"rate", [2]*float64{f.Traced.Rate, f.Simulated.Rate}, 1},
		{"errors", [2]*float64{f.Traced.Errors, f.Simulated.Errors}, 100},
		{"p50", [2]*float64{f.Traced.P50, f.Simulated.P50}, 1e3},
		{"p99", [2]*float64{f.Traced.P99, f.Simulated.P99}, 1e3},
	} {
		cells := []string{"-", "-"}
		for i, value := range c.both {
			if value != nil {
				cells[i] = short(c.factor * *value)
			}
		}
		if slices.Contains(f.Misses, c.name) {
			cells[1] += "*"
		}
		row = append(row, strings.Join(cells, "|"))
	}
	return row
}

// short formats v with no decimals from 100 up, one decimal from 1 up, and two significant digits below 1,
// but never more than five decimals.
func short(v float64) string {
	decimals := 0
	if v > 0 && v < 1 {
		decimals = min(5, 1-int(math.Floor(math.Log10(v))))
	} else if v < 100 {
		decimals = 1
	}
	return strconv.FormatFloat(v, 'f', decimals, 64)
}

// guessed groups the guesses by their keys: "threads of web and db".
func (m *Imported) guessed() (all []string) {
	var order []string
	owners := map[string][]string{}
	for _, g := range m.Guesses {
		steps := strings.Split(g.Path, ".")
		// Paths look like systems.web.threads. For the nested sections of a system, and for retries, the last step
		// names the setting.
		key := steps[0]
		if len(steps) > 2 {
			key = steps[2]
		}
		if slices.Contains([]string{"endpoints", "groups", "deploy"}, key) || steps[len(steps)-1] == "retry" {
			key = steps[len(steps)-1]
		}
		key = cmp.Or(map[string]string{"replicas": "machines", "brokers": "machines", "open": "rate", "service": "service time"}[key], key)
		order = words.Once(order, key)
		if len(steps) > 2 && steps[0] == "systems" {
			owners[key] = words.Once(owners[key], steps[1])
		}
	}
	for _, key := range order {
		all = append(all, key)
		if owners[key] != nil {
			all[len(all)-1] += " of " + english.upTo(words.Quoted(owners[key]), namesInAside)
		}
	}
	return all
}

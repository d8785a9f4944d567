package report

import (
	"fmt"
	"iter"
	"maps"
	"slices"
	"strings"
	"unicode"

	"nines/experiments"
	"nines/experiments/internal/scenarios/yamledit"
	"nines/sim/words"

	"github.com/jedib0t/go-pretty/v6/text"
)

// glossary is the optional part of a table's legend. It defines the symbols, measures and names
// that the output shows, and takes only the lines that remain free on the screen.
type glossary struct {
	offset       int                      // where it belongs in the output, in bytes
	measures     []experiments.Expression // the columns of the table
	hasEmptyCell bool
	hasGap       bool // a timeline has a period without a value
	isIncomplete bool // some definitions found no room
}

// withGlossary inserts as many definitions into the finished output as fit on the screen.
// An output that scrolls anyway gets all of them.
func (a *answer) withGlossary(output string) string {
	if a.glossary.measures == nil {
		return output
	}
	definitions := slices.Concat(a.symbolDefinitions(), a.measureDefinitions(), a.nameDefinitions(output))
	const promptLines = 1
	free := screen - strings.Count(output, "\n")
	scrolls := free+promptLines < 0
	above, below := output[:a.glossary.offset], output[a.glossary.offset:]
	gaps := strings.Count("\n"+below, "\n\n") // blank lines, which a full screen gives up from the last one
	var kept []string
	for _, definition := range definitions {
		if more := words.Once(kept, definition); scrolls || len(a.packed(more)) <= free+gaps {
			kept = more
		} else {
			a.glossary.isIncomplete = true
		}
	}
	for ; !scrolls && kept != nil && free < len(a.packed(kept)); free++ {
		lastGap := strings.LastIndex("\n"+below, "\n\n")
		below = below[:lastGap] + below[lastGap+1:]
	}
	if a.glossary.hasEmptyCell && !slices.Contains(kept, a.emptyCellDefinition()) {
		above = a.extendLastLine(above, a.style.glyphs().none+": "+a.language.Text("n/a"))
	}
	return above + a.glossaryLines(kept) + below
}

// extendLastLine appends a definition to the last line of an output, if it fits there.
func (a *answer) extendLastLine(output, definition string) string {
	extended := strings.TrimSuffix(output, "\n") + a.style.paint(dim, "; "+definition)
	if lastLine := extended[strings.LastIndex(extended, "\n")+1:]; text.StringWidthWithoutEscSequences(lastLine) > a.style.Columns() {
		return output
	}
	return extended + "\n"
}

// glossaryLines returns the lines that print some definitions.
func (a *answer) glossaryLines(definitions []string) string {
	var block strings.Builder
	for _, line := range a.packed(definitions) {
		block.WriteString(a.style.paint(dim, strings.TrimRight(line, " ")) + "\n")
	}
	return block.String()
}

// packed joins definitions into lines of the terminal's width.
func (a *answer) packed(definitions []string) []string {
	if definitions == nil {
		return nil
	}
	return strings.Split(a.language.Wrap(strings.Join(definitions, "; "), a.style.Columns()), "\n")
}

func (a *answer) emptyCellDefinition() string {
	return a.style.glyphs().none + ": " + a.language.Text("not measured, or no value")
}

func (a *answer) symbolDefinitions() (definitions []string) {
	if a.glossary.hasEmptyCell {
		definitions = append(definitions, a.emptyCellDefinition())
	}
	if a.glossary.hasGap {
		definitions = append(definitions, a.language.Text("blank in the timeline: no requests or samples then"))
	}
	return definitions
}

// selfExplanatory are the measures whose names need no definition.
var selfExplanatory = []string{"latency", "count", "uptime", "downtime", "outages", "machine-hours", "aborts"}

// averaged are the measures of a fluctuating level, whose mean could be mistaken for its peak.
var averaged = []string{
	"adaptive-limit", "backlog", "connections", "divergent", "doubtful", "number", "pieces", "queue", "readable", "under-replicated",
}

// measureDefinitions defines the measures that the fixed legend does not, their arguments, and the events that they count.
func (a *answer) measureDefinitions() (definitions []string) {
	define := func(term, prefix, english, suffix string) {
		meaning := a.language.Text(english)
		isInLanguage := meaning != english || a.language.Tag() == English{}.Tag()
		if meaning != "" && isInLanguage {
			definitions = append(definitions, term+": "+prefix+meaning+suffix)
		}
	}
	for _, e := range a.glossary.measures {
		name := e.Measure.Name
		isClear := glosses[name] != "" || slices.Contains(selfExplanatory, name)
		if !isClear && e.Measure.Label != "" {
			var prefix, suffix string
			labels := a.labelsOf(name)
			if len(labels) > 1 { // one stands for all, which leaves room for the other definitions
				prefix = a.language.Text("e.g.") + " "
			}
			if slices.Contains(averaged, name) {
				suffix = " " + a.language.Text("(mean)")
			}
			define(name, prefix, labels[0], suffix)
		}
		for _, arg := range e.Measure.Args {
			if value := e.Args[arg.Name]; isThreshold(arg) && value != "" && value != arg.Default { // the heading names it
				define(arg.Name, "", arg.Doc, "")
			}
		}
		if e.Event != nil {
			summary, _, _ := strings.Cut(e.Event.Doc, ". ")
			summary, _, _ = strings.Cut(summary, "; ")
			define(e.Event.Name, "", summary, "")
		}
	}
	return definitions
}

// labelsOf returns the different labels of the columns that show a measure. One label serves all periods.
func (a *answer) labelsOf(measure string) (labels []string) {
	for _, e := range a.glossary.measures {
		if e.Measure.Name == measure {
			e.Args = maps.Clone(e.Args)
			delete(e.Args, "when")
			labels = words.Once(labels, e.Label())
		}
	}
	return labels
}

// nameDefinitions gives the labels of the variants, workloads and faults that an output names, unless
// its timeline has them.
func (a *answer) nameDefinitions(output string) (definitions []string) {
	isSeparator := func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(`"(),+`, r) }
	shown := strings.FieldsFunc(output, isSeparator)
	for _, section := range []string{"variants", "load", "faults"} {
		for name, label := range a.labels(section) {
			if slices.Contains(shown, name) && !strings.Contains(output, "\n"+name+": "+label) {
				definitions = append(definitions, fmt.Sprintf("%q: %s", name, label))
			}
		}
	}
	return definitions
}

// labels yields the names in one section of the scenario's `labels`, each with its label, if that says
// more. A changed lesson has none, because a label such as "Three copies" may no longer be true.
func (a *answer) labels(section string) iter.Seq2[string, string] {
	return func(yield func(name, label string) bool) {
		if len(a.result.File.Changed) > 0 {
			return
		}
		for _, e := range yamledit.Entries(a.result.File.Tree.Get("labels").Get(section)) {
			name, label := e.Key.Text, strings.Join(strings.Fields(e.Value.Text), " ")
			if strings.EqualFold(label, name) || strings.EqualFold(label, strings.ReplaceAll(name, "-", " ")) {
				continue
			}
			if translator, ok := a.language.(interface{ Label(string) string }); ok {
				label = translator.Label(label)
			}
			if !yield(name, label) {
				return
			}
		}
	}
}

// rowName returns the name of a timeline's row, followed by its label if the timeline carries labels.
// At least half of the width remains for the timeline itself.
func (a *answer) rowName(section, row string) string {
	for name, label := range a.labels(section) {
		labelled := name + ": " + label
		if a.labelsTimeline && name == row && text.StringWidth(labelled)+padding <= a.style.Columns()/2 {
			return labelled
		}
	}
	return row
}

package present

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/formula"
	"nines/experiments/internal/scenarios/axes"
	"nines/experiments/param"
	"nines/nodes"
	"nines/sim/dist"
	"nines/sim/words"

	"github.com/jedib0t/go-pretty/v6/table"
)

// This file prints the entries of nines explain. A subject is anything that has an entry, such as a fault
// or a measure. A kind is a type of system, such as raft; Subject.Kind, however, is the category of a
// subject.

// Index prints the names that explain accepts, by category.
func (p *Page) Index(c Catalog) {
	all := c.Subjects()
	p.list("topics", ofKind("topic", all))
	for _, kind := range kinds {
		if kind != "topic" {
			p.names(kind+"s", ofKind(kind, all))
		}
	}
	p.Line("`nines explain NAME` describes an entry. Any other words start a search.")
}

// Explain prints the subjects that Catalog.Called has found, and then the scenario keys with
// the same name. found must not be empty.
func (p *Page) Explain(c Catalog, found []Subject) {
	name, kind := found[0].Name, found[0].Kind
	for i, s := range found {
		if i > 0 {
			p.Line("")
		}
		p.Heading(name + ", " + words.A(s.What()))
		p.Line("")
		if s.Kind == "system" && p.OneScreen {
			p.introduce(c, c.Registry.System(name))
			return
		}
		s.tell(p)
	}
	if kind == "product" && !p.Verbose {
		return // the screen is full
	}
	explainedAsPart := len(ofKind("part", found)) > 0 // a part of a scenario, such as links, is a key too
	if keys := c.keys(name); len(keys) > 0 && !explainedAsPart {
		p.Line("")
		p.key(name, keys)
	}
	if onlyDefinition := slices.Contains([]string{"word", "synonym", "event"}, kind); onlyDefinition {
		p.Related(c.Search(name))
	}
}

// Key prints what a word means as a key or a value in scenarios. It reports false, and prints
// nothing, if the word is neither.
func (p *Page) Key(c Catalog, name string) bool {
	keys := c.keys(name)
	if len(keys) > 0 {
		p.key(name, keys)
	}
	return len(keys) > 0
}

// Scenario describes a scenario without running it: its question and lesson, its setup, its
// variants with their expectations, and its challenge. The setup has default values only if the page is
// verbose, because they would bury the keys that the author wrote.
func (p *Page) Scenario(f *experiments.File) {
	tree := f.Written
	if p.Verbose {
		tree = f.Tree
	}
	p.Heading(p.Language.Text(f.Title))
	p.question(f)
	if f.Lesson != "" {
		p.Line("")
		p.lesson(f.Lesson)
	}
	p.Line("")
	var entries []document.Entry
	for _, key := range []string{"sites", "links", "clocks", "systems", "load", "faults", "measure"} {
		if n := tree.Get(key); n != nil {
			entries = append(entries, document.NewEntry(key, n))
		}
	}
	p.Verbatim(string(document.Print(document.NewMap(entries...))))
	if !p.Verbose {
		p.Line("")
		p.say("-v adds the default values. `nines explain KEY` describes a key.")
	}
	p.variants(f)
	p.Line("")
	p.say("This command runs each variant " + times(f.Study.Replications) + ":")
	p.Line("")
	p.Line("  %s", p.program.Command("run", f.Name))
	p.Line("")
	p.say("It also writes the whole scenario, with its variants, to results/latest/scenario.yaml. To change the scenario, copy this file.")
	p.axes(f)
	p.challenge(f)
}

// axes prints what a sweep varies.
func (p *Page) axes(f *experiments.File) {
	if len(f.Study.Axes) == 0 {
		return
	}
	p.Line("")
	for _, axis := range f.Study.Axes {
		where := ""
		if axis.Variants != nil {
			where = " in " + words.List(words.Quoted(axis.Variants), "and")
		}
		p.say("Its study varies " + axis.Path + where + ": " + strings.Join(axis.Values, ", ") + ".")
	}
	p.say("There are " + words.Count(len(f.Points), "configuration") + ": combinations of a variant with one value for each axis. This command runs them all:")
	p.Line("")
	command := p.program.Command("sweep", f.Name)
	if strings.Contains(f.Lesson, "--year") { // its faults are too rare for plain runs
		command += " --year"
	}
	p.Line("  %s", command)
}

// variants prints what each variant changes and expects.
func (p *Page) variants(f *experiments.File) {
	changes := f.Tree.Get("study").Get("variants")
	for _, v := range f.Variants {
		p.Line("")
		if v.Name != "" {
			p.Heading("variant " + v.Name)
		}
		for _, entry := range axes.Changes(changes.Get(v.Name)) {
			p.Line("  with    %s: %s", entry.Key.Text, entry.Value)
		}
		if own := changes.Get(v.Name).Get(axes.Key); own != nil {
			p.Line("  axes    %s", own)
		}
		for _, x := range v.Expectations {
			p.Line("  expect  %s", x.Text)
		}
	}
}

// example prints a line of YAML that shows how to use a subject.
func (p *Page) example(format string, args ...any) {
	p.Line("")
	p.Line("in a scenario")
	p.code(fmt.Sprintf("  "+format, args...))
}

func times(n int64) string {
	if n == 1 {
		return "once"
	}
	return words.Count(n, "time")
}

// params prints a table of parameters. key is the heading of its first column.
func (p *Page) params(key string, params []param.Param) {
	if len(params) == 0 {
		return
	}
	p.Line("")
	p.Table(table.Row{key, "default", "meaning"}, paramRows("", params))
}

// paramRows returns a row for each parameter, followed by rows for its nested parameters. path is
// the dotted prefix of their names.
func paramRows(path string, params []param.Param) (rows []table.Row) {
	for _, param := range params {
		name := path + param.Name
		rows = append(rows, table.Row{name, param.Default, keyMeaning(param, params)})
		if param.Value.Named { // a map whose keys the user chooses
			name += ".NAME"
		}
		rows = append(rows, paramRows(name+".", param.Value.Inner)...)
	}
	return rows
}

func (p *Page) figure(f decode.FigureKind) {
	p.Paragraphs(f.Doc)
	p.Line("")
	p.Line("in a scenario")
	p.Paragraphs("figures: [" + f.Example + "]")
}

// partOf describes a section of a scenario file, such as links, with its keys.
func (p *Page) partOf(part decode.Part) {
	p.Paragraphs(part.Doc + "\n\nWrite this part of the YAML in " + part.In + ".")
	p.params("key", part.Keys)
	p.example("%s", part.Example)
}

// coalescingNote warns that a frequent event is recorded in batches, so that count() is lower than
// the number of occurrences. It is empty for other events.
func coalescingNote(e *nodes.Event) string {
	if !e.Frequent {
		return ""
	}
	return "; occurrences less than a second apart are merged into one event, so use the measure `amount` to count them individually"
}

// event describes an event, and how to measure it. reporters is the subject of the sentence, such
// as "Systems of kind raft".
func (p *Page) event(reporters string, e *nodes.Event) {
	p.Paragraphs(reporters + " report this event: " + e.Doc + coalescingNote(e) + ".")
	if e.Frequent {
		p.example("measure: {report: [amount(%s)]}", e.Name)
		return
	}
	p.example("measure: {report: [count(%s)]}", e.Name)
}

func (p *Page) fault(f *experiments.FaultKind) {
	p.Paragraphs(f.Doc)
	p.params("parameter", f.New().Params())
	p.example("faults: {NAME: %s}", f.Example)
	p.Line("")
	p.Paragraphs("Its target is " + f.Target + ". See `nines explain selectors` for how to write a target, and `nines explain schedules` for how to set when the fault occurs.")
}

// measure describes a measure, its unit and its arguments. owners are the kinds of systems that
// define it, and are empty for a measure that applies to all.
func (p *Page) measure(m *experiments.Measure, owners []string) {
	if len(owners) > 0 {
		p.Paragraphs("For systems of kind " + words.List(owners, "and") + ":")
	}
	said := unitWords[m.Unit]
	if m.Unit != (experiments.Expression{Measure: m}).Unit() {
		said = unitWords[experiments.Average]
	}
	if m.Counts != "" {
		// The unit "a month" is clear only after a number.
		said.result += " (unit:" + strings.Replace(" "+m.Counts, " a ", " per ", 1) + ")"
	}
	unit := strings.TrimSpace("The result is " + said.result + ". " + said.pooling)
	if len(m.Synonyms) > 0 {
		unit += " The measure is also called " + words.List(m.Synonyms, "or") + "."
	}
	p.Paragraphs(m.Doc + "\n\n" + unit)
	p.Line("")
	var rows []table.Row
	var names []string
	for _, arg := range m.Args {
		name := arg.Name
		if arg.Optional {
			name = "[" + name + "]"
		}
		names = append(names, name)
		rows = append(rows, table.Row{"  " + name, meaning(arg)})
	}
	p.Line("%s(%s), for example %s", m.Name, strings.Join(names, ", "), m.Example)
	p.Table(nil, rows)
}

// argumentDocs describes arguments that have no Doc, where the name of their type says too little.
var argumentDocs = map[experiments.ArgType]string{
	experiments.ArgLoads:    "the name of a workload; left+right combines the workloads named left and right",
	experiments.ArgSystem:   "the name of a system in the scenario",
	experiments.ArgFault:    "the name of a fault in the scenario",
	experiments.ArgWhen:     "a part of the run: before, during or after a fault, as in `during cut` for a fault named cut",
	experiments.ArgEvent:    "the name of an event that a system reports, such as `loss` (of data); `nines explain KIND -v` lists them",
	experiments.ArgEndpoint: "the name of one API endpoint of the service",
}

// meaning describes an argument of a measure, with its default.
func meaning(arg experiments.Arg) string {
	says := cmp.Or(arg.Doc, argumentDocs[arg.Type], arg.Type.String())
	if arg.Default == "" {
		return says
	}
	return says + "; default: " + arg.Default
}

func (p *Page) formula(f formula.Function) {
	p.Paragraphs(f.Doc)
	p.Line("")
	p.Line("%s", f.Signature())
	var rows []table.Row
	for _, parameter := range f.Parameters {
		rows = append(rows, table.Row{"  " + parameter.Name, parameter.Doc})
	}
	p.Table(nil, rows)
	if f.Source != "" {
		p.Line("")
		p.Paragraphs("Source: " + f.Source)
	}
}

// topic prints the text of a topic. The topic "formulas" ends with a generated list of all
// formulas.
func (p *Page) topic(t topic) {
	p.Paragraphs(t.text)
	if t.name != "formulas" {
		return
	}
	p.Line("")
	var rows []table.Row
	for _, f := range formula.Functions() {
		rows = append(rows, table.Row{"  " + f.Name, firstSentence(f.Doc)})
	}
	p.Table(nil, rows)
}

// distribution describes a distribution, its parameters and, if it has any, its named choices, such
// as disk models.
func (p *Page) distribution(d dist.Description) {
	p.Paragraphs(d.Sentence)
	p.Line("")
	p.Line("%s, for example %s", d.Signature(), d.Example)
	if len(d.Parameters) == 0 {
		return
	}
	var rows []table.Row
	for _, parameter := range d.Parameters {
		meaning := parameter.Meaning
		if isNumeric := parameter.Kind <= dist.Count; isNumeric {
			meaning += "; " + parameter.Range.String()
		}
		rows = append(rows, table.Row{"  " + parameter.Name, parameter.Kind.String(), meaning})
	}
	p.Table(nil, rows)
	if d.Choices == nil {
		return
	}
	rows = make([]table.Row, len(d.Choices))
	for i, choice := range d.Choices {
		for _, cell := range choice {
			rows[i] = append(rows[i], cell)
		}
	}
	p.Line("")
	p.Table(rows[0], rows[1:])
}

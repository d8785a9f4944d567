package present

import (
	"embed"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/formula"
	"nines/experiments/internal/scenarios/trees"
	"nines/experiments/internal/vocabulary/intro"
	"nines/nodes"
	"nines/sim/dist"
)

// Subject is something that has a name and can be explained. Lists,
// explanations, completion and error texts are all made from subjects, and
// these from the registry.
type Subject struct {
	Kind     string // one of kinds, or a part of one: a key of a scenario, an event of a system
	Owner    string // of an event or a synonym: whose it is
	Name     string
	Sentence string
	tell     func(*Page)
}

// What says what the subject is: "measure", "event of raft".
func (s Subject) What() string {
	if s.Owner == "" {
		return s.Kind
	}
	return s.Kind + " of " + s.Owner
}

// kinds are the kinds of subjects, in the order of lists.
var kinds = []string{"scenario", "system", "product", "fault", "measure", "distribution", "formula", "figure", "topic"}

// Catalog lists everything that nines list and nines explain know for a registry.
type Catalog struct{ Registry *experiments.Registry }

// Names returns the name of each Subject.
func (c Catalog) Names() (names []string) {
	for _, s := range c.Subjects() {
		names = append(names, s.Name)
	}
	return names
}

// Called returns all subjects with the given name, with the likeliest meaning first.
func (c Catalog) Called(name string) []Subject {
	if name == "modeling" { // the American spelling
		name = "modelling"
	}
	var concepts, others, events []Subject
	for _, s := range c.subjects(func(lesson string) bool { return lesson == name }) {
		if s.Name != name {
			continue
		}
		switch s.Kind {
		case "topic", "system": // ahead of a lesson that is named after them
			concepts = slices.Insert(concepts, 0, s)
		case "event": // few scenarios name an event, whereas nearly all have a key such as `open`
			events = append(events, s)
		default:
			others = append(others, s)
		}
	}
	return slices.Concat(concepts, others, events)
}

// Subjects returns everything that can be explained.
func (c Catalog) Subjects() []Subject { return c.subjects(func(string) bool { return true }) }

// subjects returns all subjects except the lessons that wanted rejects. Parsing every lesson would
// dominate the time of nines explain.
func (c Catalog) subjects(wanted func(lesson string) bool) []Subject {
	var all []Subject
	for _, name := range c.Registry.Shipped(experiments.Lessons) {
		if wanted(name) {
			all = append(all, c.Shipped(name))
		}
	}
	for _, s := range c.Registry.Systems {
		all = append(all, Subject{"system", "", s.Kind, firstSentence(s.Doc), func(p *Page) { p.system(c, s) }})
		for _, e := range s.Events {
			all = append(all, Subject{"event", s.Kind, e.Name, firstSentence(e.Doc), func(p *Page) { p.event("Systems of kind "+s.Kind, e) }})
		}
	}
	all = append(all, c.products()...)
	for _, e := range experiments.CallerEvents {
		all = append(all, Subject{"event", "callers", e.Name, firstSentence(e.Doc), func(p *Page) { p.event("Workloads and systems that call other systems", e) }})
	}
	full := nodes.TooManyConnections
	all = append(all, Subject{"event", "servers", full.Name, firstSentence(full.Doc), func(p *Page) { p.event("Systems with the key `connections`", full) }})
	all = append(all, c.operations()...)
	for _, f := range c.Registry.Faults {
		all = append(all, Subject{"fault", "", f.Name, firstSentence(f.Doc), func(p *Page) { p.fault(f) }})
	}
	all = append(all, c.measures()...)
	for _, d := range dist.Descriptions() {
		all = append(all, Subject{"distribution", "", d.Name, firstSentence(d.Sentence), func(p *Page) { p.distribution(d) }})
	}
	for _, f := range formula.Functions() {
		all = append(all, Subject{"formula", "", f.Name, firstSentence(f.Doc), func(p *Page) { p.formula(f) }})
	}
	for _, f := range decode.FigureKinds() {
		all = append(all, Subject{"figure", "", f.Name, firstSentence(f.Doc), func(p *Page) { p.figure(f) }})
	}
	for _, part := range decode.Parts() { // the sections of a scenario file
		all = append(all, Subject{"part", "", part.Name, firstSentence(part.Doc), func(p *Page) { p.partOf(part) }})
	}
	all = append(all, fleets()...)
	for _, t := range topics() {
		all = append(all, Subject{"topic", "", t.name, t.sentence, func(p *Page) { p.topic(t) }})
	}
	return append(all, glossary(all)...)
}

// measures returns each measure once, even if several kinds of systems have it.
func (c Catalog) measures() (all []Subject) {
	measures := c.Registry.AllMeasures()
	for i, m := range measures {
		same := func(o *experiments.Measure) bool {
			return o.Name == m.Name && o.Doc == m.Doc && o.Unit == m.Unit && slices.Equal(o.Args, m.Args)
		}
		if slices.ContainsFunc(measures[:i], same) {
			continue
		}
		// The explanation lists the kinds of systems that have the measure; the manual also defines each.
		tell := func(p *Page) { p.measure(m, p.withDefinitions(c, c.owners(same))) }
		all = append(all, Subject{"measure", "", m.Name, firstSentence(m.Doc), tell})
		for _, name := range m.Synonyms {
			if c.Registry.Measure(name, nil) == nil || c.Registry.Measure(name, nil) == m {
				all = append(all, Subject{"synonym", "the measure " + m.Name, name, firstSentence(m.Doc), tell})
			}
		}
	}
	return all
}

// owners returns the kinds of systems that define a measure matching the predicate.
func (c Catalog) owners(is func(*experiments.Measure) bool) (names []string) {
	for _, s := range c.Registry.Systems {
		if slices.ContainsFunc(s.Measures, is) {
			names = append(names, s.Kind)
		}
	}
	return names
}

// Shipped returns the subject for a built-in scenario. It reads only the title; the much slower decoding
// waits until the scenario is explained.
func (c Catalog) Shipped(name string) Subject {
	title := ""
	if n := c.lessonYAML(name).Get("title"); n != nil {
		title = n.Text
	}
	return Subject{"scenario", "", name, title, func(p *Page) {
		raw, _ := c.Registry.Open(experiments.Lessons, name)
		f, err := decode.File(name, raw, nil, c.Registry)
		if err != nil {
			p.Paragraphs("cannot be decoded: " + err.Error())
			return
		}
		p.Scenario(f)
	}}
}

// lessonYAML returns the YAML tree of a built-in scenario, or nil if it does not parse. Callers share the
// tree, and must not change it.
func (c Catalog) lessonYAML(name string) *document.Node {
	raw, _ := c.Registry.Open(experiments.Lessons, name)
	root, err := trees.Shipped(name, raw)
	if err != nil {
		return nil
	}
	return root
}

// firstSentence returns the text up to its first full stop, colon or semicolon.
func firstSentence(text string) string { return intro.CutAt(text, ". ", ": ", "; ") }

// unitWords says how a measure is printed and pooled.
var unitWords = map[experiments.Unit]struct{ result, pooling string }{
	experiments.Share:        {"a percentage", ofSums},
	experiments.Count:        {"a count for each run", "For several runs, it is their mean."},
	experiments.Span:         {"a length of time", "For several runs, it is their mean."},
	experiments.PerOperation: {"a plain number", ofSums},
	experiments.Chance:       {"a percentage: the share of runs in which the event happened", "Its confidence interval is an exact binomial interval."},
	experiments.Between:      {"a length of time", ""},
	experiments.Recovery:     {"a length of time", ""},
	experiments.Average: {"a length of time", "Without a percentile, it is the mean over all values in all runs. " +
		"With a percentile, it is computed for each run and then averaged; for steady-state runs (`run: steady`, one long observation without its warm-up), it is computed over the values of all runs together."},
	experiments.Judgement: {"a verdict for each run: no violation found, violated, or undecided", ""},
}

const ofSums = "Several runs are averaged. If the measure is per request or per unit of time, each run is weighted by its requests or its time."

// topic is a help text about a concept or command, as opposed to an entry of the registry.
type topic struct{ name, sentence, text string }

// topics returns all topics, sorted by name. Each is a file texts/NAME.txt with a one-line summary, an
// empty line, and a body in the markup of Page.Paragraphs.
func topics() (all []topic) {
	entries, err := texts.ReadDir("texts")
	if err != nil {
		panic(err) // it is embedded
	}
	for _, entry := range entries {
		all = append(all, topicOf(strings.TrimSuffix(entry.Name(), ".txt")))
	}
	return all
}

func topicOf(name string) topic {
	raw, err := texts.ReadFile("texts/" + name + ".txt")
	if err != nil {
		panic(err) // it is embedded
	}
	sentence, text, _ := strings.Cut(string(raw), "\n\n")
	return topic{name, sentence, text}
}

//go:embed texts
var texts embed.FS

package present

import (
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/param"
	"nines/nodes/ask"
	"nines/sim/words"

	"github.com/jedib0t/go-pretty/v6/table"
)

// This file explains glossary terms, operations (ask.Verb) and scenario keys. A Subject is anything that
// nines explain can describe; its fields are category, owner, name, summary and the function that prints
// it.

// glossary returns a subject for each term defined in the topics "words" and "anomalies", unless
// one of others already has that name.
func glossary(others []Subject) (all []Subject) {
	var rows []table.Row
	for paragraph := range strings.SplitSeq(topicOf("words").text+"\n\n"+topicOf("anomalies").text, "\n\n") {
		rows = append(rows, definitions(strings.Split(strings.Trim(paragraph, "\n"), "\n"))...)
	}
	for _, row := range rows {
		word, meaning := strings.TrimSpace(fmt.Sprint(row[0])), fmt.Sprint(row[1])
		if !slices.ContainsFunc(others, func(s Subject) bool { return s.Name == word }) {
			all = append(all, Subject{"word", "", word, meaning, func(p *Page) { p.Paragraphs(meaning) }})
		}
	}
	return all
}

// operations returns a subject for each operation, such as read, that some kind of system supports.
func (c Catalog) operations() (all []Subject) {
	var known []*ask.Verb
	for _, s := range c.Registry.Systems {
		for _, v := range s.Verbs {
			if !slices.Contains(known, v) {
				known = append(known, v)
				all = append(all, Subject{"operation", "", v.Name, v.Does, func(p *Page) { p.operation(c, v) }})
			}
		}
	}
	return all
}

// operation describes an operation, and lists the kinds that support it.
func (p *Page) operation(c Catalog, v *ask.Verb) {
	var kinds []string
	for _, s := range c.Registry.Systems {
		if slices.Contains(s.Verbs, v) {
			kinds = append(kinds, s.Kind)
		}
	}
	keys := "a key"
	if v.Each != nil {
		keys = "several keys atomically"
	}
	does := strings.NewReplacer("KEY", keys, "NEW", "a new value", "OLD", "the value that it last saw").Replace(v.Does)
	p.Paragraphs("A client " + does + ". Systems of kind " + words.List(kinds, "and") + " can do this, and so can systems that pass such operations on to them.")
	p.example("load: {users: {calls: NAME, open: 80/s, keys: uniform(100), asks: {%s: 100%%}}}", v.Name)
}

// key is one meaning of a word in scenario files. Places where the word has the same description
// share one key, so that it is printed once.
type key struct {
	as      string // the phrase that introduces places, such as "The key "
	meaning string
	places  []string
	presets []param.Preset // named values of the key that expand to several keys
}

// keys returns the meanings of a word in scenario files: as a key (retry), a synonym of a key
// (mttr), a value (abd), a product's setting, or a variant of a lesson.
func (c Catalog) keys(name string) (all []key) {
	challengeFirst := false
	c.eachKey(func(place keyPlace, p param.Param, among []param.Param) {
		as := "The key "
		if slices.Contains(p.Value.Choices, name) {
			as = "A value of the key "
		} else if slices.ContainsFunc(p.SynonymsIn(among), func(s param.Synonym) bool { return s.Name == name }) {
			as = "Another name for the key "
		} else if p.Name != name {
			return
		}
		meaning := keyMeaning(p, among)
		if p.Default != "" {
			meaning += "; default: " + p.Default
		}
		if len(all) == 0 {
			challengeFirst = place.owner == "challenge"
		}
		i := slices.IndexFunc(all, func(k key) bool { return k.as == as && k.meaning == meaning })
		if i < 0 {
			i = len(all)
			all = append(all, key{as: as, meaning: meaning, presets: p.Value.Presets})
		}
		all[i].places = append(all[i].places, place.String())
	})
	if len(all) > 1 && challengeFirst { // few scenarios have a challenge, so list that meaning last
		all = append(all[1:], all[0])
	}
	all = append(all, c.settings(name)...)
	for _, lesson := range c.Registry.Shipped(experiments.Lessons) {
		if changes := c.lessonYAML(lesson).Get("study").Get("variants").Get(name); changes != nil {
			meaning := "the scenario without changes"
			if len(changes.Entries) > 0 {
				meaning = changes.String()
			}
			all = append(all, key{as: "A variant of ", meaning: meaning, places: []string{lesson}})
		}
	}
	return all
}

// key prints the meanings that Catalog.keys has found.
func (p *Page) key(name string, all []key) {
	p.Heading(name + ", in scenarios")
	for _, k := range all {
		p.Line("")
		p.Paragraphs(k.as + words.List(k.places, "and") + ":")
		p.Paragraphs(k.meaning)
		for _, preset := range k.presets {
			if preset.Name == name {
				p.Line("")
				p.Verbatim(preset.Text)
			}
		}
	}
}

// keyPlace locates a key: path is its dotted path within owner, which is a section of the scenario,
// a kind of system or a fault.
type keyPlace struct{ path, owner string }

// String returns a phrase such as "retry.times of a load".
func (k keyPlace) String() string {
	if strings.HasSuffix(k.owner, "s") { // a plural takes no article: links, clocks
		return k.path + " of " + k.owner
	}
	return k.path + " of " + words.A(k.owner)
}

// eachKey calls visit for every scenario key, at any depth. among holds the key and its siblings,
// which determine the synonyms that are available.
func (c Catalog) eachKey(visit func(place keyPlace, p param.Param, among []param.Param)) {
	var look func(path, owner string, params []param.Param)
	look = func(path, owner string, params []param.Param) {
		for _, p := range params {
			path := path + p.Name
			visit(keyPlace{path, owner}, p, params)
			if p.Value.Named {
				path += ".NAME"
			}
			look(path+".", owner, p.Value.Inner)
		}
	}
	for _, part := range decode.Parts() {
		look("", part.Name, part.Keys)
	}
	look("", "system", new(experiments.Placed).CommonParams())
	for _, s := range c.Registry.Systems {
		look("", s.Kind, s.New().Params())
	}
	for _, f := range c.Registry.Faults {
		look("", f.Name, f.New().Params())
	}
}

// keyMeaning says what a key is for, what it takes, and which other names it has.
func keyMeaning(p param.Param, among []param.Param) string {
	text := p.Doc + " (" + p.Value.Says + ")"
	for _, s := range p.SynonymsIn(among) {
		if s.Mean {
			text += "; " + s.Name + ": T stands for " + p.Name + ": exponential(T)"
		} else {
			text += "; also called " + s.Name
		}
	}
	return text
}

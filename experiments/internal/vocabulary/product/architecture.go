package product

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
)

// Architecture is another way to run a product, for which its model does not stand.
type Architecture struct {
	Title string

	settings  []string       // the names of those that select it; * stands for any text
	values    *regexp.Regexp // that select it; nil: all that do not switch it off
	described string         // the same in words
	unless    []string       // settings that overrule the others if they are off
}

func readArchitecture(r *document.Reader, n *document.Node) Architecture {
	f := r.Map(n)
	defer f.Done()
	return Architecture{
		Title: r.String(f.Need("title")), settings: Texts(r, f.Need("settings")),
		values: document.Read(r, f.Get("values"), "a regular expression", regexp.Compile), unless: Texts(r, f.Get("unless-off")),
		described: r.String(f.Get("described")),
	}
}

// Condition says which settings select it, and with which values.
func (a Architecture) Condition() string {
	values := "anything but off"
	if a.values != nil {
		values = cmp.Or(a.described, a.values.String())
	}
	text := strings.Join(a.settings, " or ") + " is " + values
	if a.unless != nil {
		text += ", unless " + strings.Join(a.unless, " or ") + " is off"
	}
	return text
}

// selected returns the first such architecture that settings select, or nil.
func (p *Product) selected(settings []Written) *experiments.Unmodelled {
	for _, a := range p.Architectures {
		if slices.ContainsFunc(settings, func(w Written) bool { return w.isOff() && endsIn(w.Name(), a.unless) }) {
			continue
		}
		for _, w := range settings {
			if _, overridden := w.Winner(settings); !overridden && a.isSelectedBy(w) {
				return &experiments.Unmodelled{Title: a.Title, Setting: document.Printable(w.Name())}
			}
		}
	}
	return nil
}

func (a Architecture) isSelectedBy(w Written) bool {
	if a.values != nil {
		return a.values.MatchString(w.Value.Text) && a.Has(w.Name())
	}
	return !w.isOff() && a.Has(w.Name())
}

// Has tells whether a name is that of one of its settings.
func (a Architecture) Has(name string) bool { return endsIn(name, a.settings) }

func (w Written) isOff() bool {
	text := w.Value.Text
	return w.Value.Kind == document.Null || text == "" || sameWord(text, "off") || sameWord(text, "none")
}

// endsIn tells whether the last words of a name match a pattern, in any spelling. Any section may
// stand before them, because these settings have sections of their own, such as [galera].
func endsIn(name string, patterns []string) bool {
	words := strings.Split(spelling(name), ".")
	for _, pattern := range patterns {
		pattern = strings.ReplaceAll(spelling(pattern), ".", "")
		for i := range words {
			if matches, _ := path.Match(pattern, strings.Join(words[i:], "")); matches { // a malformed pattern matches nothing
				return true
			}
		}
	}
	return false
}

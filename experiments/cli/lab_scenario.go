package cli

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/course"
	"nines/experiments/internal/lab/bundle"
	"nines/experiments/systems"
	"nines/sim/words"
)

// scenario checks a scenario, and returns it in a form that needs no file system.
func (l *labExecution) scenario(name string) (*bundle.Scenario, error) {
	raw, err := l.read(name)
	if err != nil {
		return nil, err
	}
	file, err := l.decode(name, raw, nil)
	if err != nil {
		return nil, err
	}
	l.remark(file)
	known := systems.Builtin()
	if shipped, ok := known.Open(experiments.Lessons, name); ok && bytes.Equal(raw, shipped) {
		return &bundle.Scenario{Name: name}, nil
	}
	text := l.selfContained(file, document.PlainText(raw))
	if _, err := decode.File(file.Name, []byte(text), nil, known); err != nil {
		return nil, err // it uses a word of this program's own
	}
	return &bundle.Scenario{Name: file.BaseName(), Text: text}, nil
}

// selfContained returns the author's text with the recorded files that it names.
func (l *labExecution) selfContained(file *experiments.File, text string) string {
	files := file.Tree.Get("files")
	if files == nil || l.means(text, file) {
		return text
	}
	l.warn("the lab includes the data of %s: whoever can open the lab can read it", words.List(course.Keys(files), "and"))
	text = withoutFiles(text) + string(document.Print(document.NewMap(document.NewEntry("files", files))))
	if l.means(text, file) {
		return text
	}
	l.say("the data cannot be appended to the text as it is written, so the lab shows the scenario without its comments")
	return string(document.Print(file.Tree))
}

// means tells whether a text alone is the scenario of a file.
func (l *labExecution) means(text string, file *experiments.File) bool {
	alone, err := decode.File(file.Name, []byte(text), nil, l.registry)
	return err == nil && utf8.ValidString(text) && len(document.Differences(file.Tree, alone.Tree)) == 0
}

// withoutFiles returns a text to which a part "files" can be appended: without the one that
// it may have, and without YAML's mark for the end of a document.
func withoutFiles(text string) string {
	var kept strings.Builder
	inside := false
	for line := range strings.Lines(strings.TrimSuffix(text, "\n") + "\n") {
		if !strings.ContainsAny(line[:1], " \t\n#") {
			inside = strings.HasPrefix(line, "files:") || strings.TrimSpace(line) == "..."
		}
		if !inside || line[0] == '#' {
			kept.WriteString(line)
		}
	}
	return kept.String()
}

// warnOfOwnWords names what a program of somebody's own knows and the lab does not,
// because its WebAssembly is built from the source of nines alone.
func (l *labExecution) warnOfOwnWords() {
	known := vocabulary(systems.Builtin())
	var own []string
	for _, word := range vocabulary(l.registry) {
		if !slices.Contains(known, word) {
			own = append(own, word.name)
		}
	}
	if len(own) > 0 {
		l.warn("the lab supports only what is built into nines, not this program's own %s", words.List(own, "and"))
	}
}

// knownWord is a word of a vocabulary. Its description tells it from a shipped word of the same name.
type knownWord struct{ name, doc string }

func vocabulary(r *experiments.Registry) (all []knownWord) {
	for _, s := range r.Systems {
		all = append(all, knownWord{"kind " + s.Kind, s.Doc})
	}
	for _, f := range r.Faults {
		all = append(all, knownWord{"fault " + f.Name, f.Doc})
	}
	for _, m := range r.Measures {
		all = append(all, knownWord{"measure " + m.Name, m.Doc})
	}
	return all
}

// warn is say for what must be known with -q too.
func (l *labExecution) warn(format string, args ...any) {
	_, _ = fmt.Fprintf(l.err, "nines: %s\n", document.Printable(fmt.Sprintf(format, args...)))
}

package figures

import (
	"nines/experiments/internal/present/language"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/plots"
)

// DrawIn is like Draw, with titles, labels and captions in a language; nil is English.
// The names of the files and the tables of the data stay as they are.
func DrawIn(l report.Language, r *run.Result) (drawn []Drawn, missing []Missing) {
	return DrawNamed(l, r, nil)
}

// DrawNamed is like DrawIn, with display names for variants, workloads and faults, also in the
// tables of the data. A figure's own names take precedence.
func DrawNamed(l report.Language, r *run.Result, display map[string]string) (drawn []Drawn, missing []Missing) {
	words := language.English // a program's own Language translates only the finished texts
	if builtin, ok := l.(interface{ Builtin() language.Language }); ok {
		words = builtin.Builtin()
	}
	drawn, missing = drawWith(r, words, display)
	if l == nil || l.Tag() == (report.English{}).Tag() {
		return drawn, missing
	}
	for i := range drawn {
		d := &drawn[i]
		d.Title, d.Alt, d.Figure = l.Text(d.Title), l.Text(d.Alt), plots.Translated{Figure: d.Figure, Text: l.Text}
	}
	return drawn, missing
}

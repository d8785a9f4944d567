package cli

import (
	"cmp"
	"errors"
	"maps"
	"reflect"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/figures"
	"nines/experiments/internal/course"
	"nines/experiments/internal/present"
	"nines/experiments/internal/present/language"
	"nines/plots"

	"github.com/spf13/pflag"
)

// labelFlags change the words of stored figures, so that nothing has to be run for that.
type labelFlags struct {
	number int64 // of the one figure that is drawn; 0: all
	title  string
	experiments.Labels
}

func (l *labelFlags) declare(flags *pflag.FlagSet) {
	flags.Var(countFlag(&l.number), "figure", "draw only this figure (counted from 1, in the order in which plot lists them)")
	flags.Var(textFlag(&l.title, "TEXT", "", "a title"), "title", "the title above the figure, or none")
	flags.Var(textFlag(&l.X, "TEXT", "", "a label"), "x-label", "the label of the x axis")
	y := namesFlag(&l.Y)
	y.kind = "TEXT"
	flags.Var(y, "y-label", "the label of the y axis; repeat it for more panels")
	flags.Var(flagValue{"OLD=NEW", "", l.name}, "name", "display the variant, workload, fault or value OLD as NEW, which must not contain =; may be repeated")
	flags.Var(textFlag(&l.Caption, "TEXT", "", "a text, or "+experiments.NoCaption), "caption", "the whole text below the figure, or "+experiments.NoCaption)
}

// name takes OLD=NEW. The old name may have an equals sign, as in db.replicas=3.
func (l *labelFlags) name(text string) error {
	at := strings.LastIndexByte(text, '=')
	if at <= 0 || at == len(text)-1 {
		return errors.New("want a name and its replacement, such as abd=majority")
	}
	if l.Names == nil {
		l.Names = make(map[string]string)
	}
	l.Names[text[:at]] = text[at+1:]
	return nil
}

func (l labelFlags) given() bool { return !reflect.ValueOf(l).IsZero() }

// apply returns figures with the words of the flags. One that is not chosen keeps its
// number, and has no kind.
func (l *labelFlags) apply(all []experiments.Figure) []experiments.Figure {
	all = slices.Clone(all)
	for i := range all {
		f := &all[i]
		f.Title, f.Labels.X, f.Labels.Caption = cmp.Or(l.title, f.Title), cmp.Or(l.X, f.Labels.X), cmp.Or(l.Caption, f.Labels.Caption)
		if l.Y != nil {
			f.Labels.Y = l.Y
		}
		names := make(map[string]string)
		maps.Copy(names, f.Labels.Names)
		maps.Copy(names, l.Names)
		if f.Labels.Names = names; l.number != 0 && l.number != int64(i+1) {
			*f = experiments.Figure{}
		}
	}
	return all
}

// remarkOnNames says which names are in no figure of some curves. Renaming such a one changes no picture.
func (a *app) remarkOnNames(curves *present.Curves, names map[string]string) {
	renamed := func(old, text string) []keptFile {
		files, _ := drawAll(curves.Labelled("", experiments.Labels{Names: map[string]string{old: text}}), []figures.Format{figures.SVG}, plots.Style{})
		return files // the drawing that is kept reports an error
	}
	for _, old := range slices.Sorted(maps.Keys(names)) {
		if reflect.DeepEqual(renamed(old, "a"), renamed(old, "b")) {
			a.say("nothing in the figures is called %q, so it is not renamed", old)
		}
	}
}

// displayNames returns the translated labels of a scenario, by name.
func displayNames(l language.Language, f *experiments.File) map[string]string {
	labels, display := course.LabelsOf(f.Tree), make(map[string]string)
	for _, part := range []map[string]string{labels.Variants, labels.Load, labels.Faults} {
		for name, label := range part {
			if _, isAmbiguous := display[name]; isAmbiguous { // such as a variant named after its fault
				display[name] = name
			} else {
				display[name] = l.Label(label)
			}
		}
	}
	return display
}

package cli

import (
	"cmp"
	"errors"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/present/chart"
	"nines/experiments/internal/scenarios/axes"

	"github.com/spf13/pflag"
)

// figureFlags change the words, the axes and the legend of stored figures, so that nothing has to be
// run for that.
type figureFlags struct {
	number int64 // of the one figure that is drawn; 0: all
	asked  experiments.Figure
}

func (f *figureFlags) declare(flags *pflag.FlagSet) {
	l, v := &f.asked.Labels, &f.asked.View
	flags.Var(countFlag(&f.number), "figure", "draw only this figure (counted from 1; files that begin with the same number are one figure)")
	flags.Var(textFlag(&f.asked.Title, "TEXT", "", "a title"), "title", "the title above the figure, or none")
	flags.Var(textFlag(&l.X, "TEXT", "", "a label"), "x-label", "the label of the x axis")
	y := namesFlag(&l.Y)
	y.kind = "TEXT"
	flags.Var(y, "y-label", "the label of the y axis; repeat it for more panels")
	flags.Var(flagValue{"OLD=NEW", "", f.name}, "name", "display the variant, workload, fault or value OLD as NEW; may be repeated")
	flags.Var(textFlag(&l.Caption, "TEXT", "", "a text, or "+experiments.NoCaption), "caption", "the whole text below the figure, or "+experiments.NoCaption)
	flags.Var(wordFlag(&v.X.Scale, "scale", axes.Scales()), "x-scale", "the scale of the x axis: linear, log or nines")
	flags.Var(rangeFlag(&v.X), "x-range", "the ends of the x axis, such as 10ms,1s; auto leaves an end to the values")
	flags.Var(wordFlag(&v.Y.Scale, "scale", axes.Scales()), "y-scale", "the scale of the y axis: linear, log or nines")
	flags.Var(rangeFlag(&v.Y), "y-range", "the ends of the y axis, such as 99%,99.999%")
	flags.Var(wordFlag(&v.Legend, "place", axes.LegendPlaces()), "legend", "the place of the legend: "+strings.Join(axes.LegendPlaces(), ", "))
}

// wordFlag takes one of some words.
func wordFlag(to *string, what string, known []string) flagValue {
	return flagValue{strings.ToUpper(what), "", func(text string) error {
		*to = text
		if !slices.Contains(known, text) {
			return unknown(what, text, known)
		}
		return nil
	}}
}

// rangeFlag takes the two ends of an axis. What they measure is known only from the figure.
func rangeFlag(to *experiments.AxisView) flagValue {
	return flagValue{"FROM,TO", "", func(text string) error {
		ends := strings.Split(strings.Trim(text, "[]"), ",")
		for i, end := range ends {
			ends[i] = cmp.Or(strings.TrimSpace(end), axes.Auto)
		}
		if len(ends) != 2 {
			return errors.New("want two ends, such as 99%,99.999% or 10ms," + axes.Auto)
		}
		to.From, to.To = ends[0], ends[1]
		return nil
	}}
}

// endsWithPath matches a name that goes on after an equals sign, as db.replicas=3 does.
var endsWithPath = regexp.MustCompile(`\pL[\pL\pN_-]*(\.[\pL\pN_-]+)*\.\pL[\pL\pN_-]*$`)

// name takes OLD=NEW. Both may have equals signs: those of OLD follow the path of an axis.
func (f *figureFlags) name(text string) error {
	old, name, _ := strings.Cut(text, "=")
	for endsWithPath.MatchString(old) && strings.Contains(name, "=") {
		value, rest, _ := strings.Cut(name, "=")
		if strings.HasSuffix(value, " ") { // as in "db.write=W = quorum"
			break
		}
		old, name = old+"="+value, rest
	}
	if old == "" || name == "" {
		return errors.New("want a name and its replacement, such as abd=majority")
	}
	if f.asked.Labels.Names == nil {
		f.asked.Labels.Names = make(map[string]string)
	}
	f.asked.Labels.Names[old] = name
	return nil
}

func (f figureFlags) given() bool { return !reflect.ValueOf(f).IsZero() }

// viewKeys returns the keys of a figure that the flags for axes and legend stand for, as far as they are given.
func (f figureFlags) viewKeys() (keys []string) {
	v := f.asked.View
	for key, value := range map[string]string{"x-scale": v.X.Scale, "x-range": v.X.From, "y-scale": v.Y.Scale, "y-range": v.Y.From, "legend": v.Legend} {
		if value != "" {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	return keys
}

// apply returns figures with what the flags ask for. One that is not chosen keeps its number, and has no kind.
func (f *figureFlags) apply(all []experiments.Figure) ([]experiments.Figure, error) {
	all = slices.Clone(all)
	for i := range all {
		if f.number != 0 && f.number != int64(i+1) {
			all[i] = experiments.Figure{}
		}
	}
	for _, key := range f.viewKeys() {
		if !slices.ContainsFunc(all, func(one experiments.Figure) bool { return axes.HasControl(one.Kind, key) }) {
			return nil, misused("--%s applies to none of the figures that are drawn: see nines explain figures", key)
		}
	}
	// The axes of a time line have other quantities than those of the curves beside it.
	isCurve := func(one experiments.Figure) bool { return axes.HasControl(one.Kind, "x-scale") }
	hasCurves := slices.ContainsFunc(all, isCurve)
	for i, one := range all {
		asked := f.asked
		if hasCurves && !isCurve(one) {
			asked.View.X, asked.View.Y = experiments.AxisView{}, experiments.AxisView{}
		}
		all[i] = chart.Overridden(one, asked)
	}
	return all, nil
}

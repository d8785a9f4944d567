package chart

import (
	"cmp"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/present/language"
	"nines/plots"
)

// cutUnit undoes withUnit. A unit that the label states in another way stays in it.
func cutUnit(label string) (rest, unit string) {
	unit = plots.LabelUnit(label)
	rest, isAfterComma := strings.CutSuffix(label, ", "+unit)
	if !isAfterComma {
		return label, ""
	}
	return rest, unit
}

// withUnit puts a unit behind a label. The plot sets it in brackets.
func withUnit(label, unit string) string { return strings.TrimSuffix(label+", "+unit, ", ") }

// unitSaid returns a label with its unit in the figure's language, or as the author names it.
func (s *Style) unitSaid(label string) string {
	rest, unit := cutUnit(label)
	if said := s.word(unit); said != unit {
		return s.Language.Format("{1} ({2})", rest, said)
	}
	return label
}

// speaking returns the subjects of measures under the names that a picture has.
func (s *Style) speaking() language.Subjects {
	subjects := s.subjects
	subjects.Load, subjects.Fault = s.load, s.Fault
	return subjects
}

// Differs tells whether an argument is not the same in all of some measures.
func Differs(measures []experiments.Expression, arg string) bool {
	return slices.ContainsFunc(measures, func(m experiments.Expression) bool { return m.Args[arg] != measures[0].Args[arg] })
}

// Measure says in words what a measure is, without the unit of shares and times: "Stale reads for
// users at A during partition". It leaves out what goes without saying, and the arguments that differ among
// some measures, because their legend has those.
func (s *Style) Measure(e experiments.Expression, among []experiments.Expression) string {
	title, omitted := s.brief(e)
	title, unit := cutUnit(title)
	for _, arg := range omitted {
		if Differs(among, arg.Name) {
			continue
		}
		switch said := s.speaking().Argument(s.Language, e, arg); {
		case said == "":
		case arg.Type == experiments.ArgWhen || arg.Type == experiments.ArgFault:
			title = s.Language.Format("{1} {2}", title, said)
		case arg.Type == experiments.ArgLoads:
			title = s.Language.Format("{1} for {2}", title, s.Rename(said))
		case arg.Type == experiments.ArgSystem && arg.Name != "callee":
			title = s.Language.Format("{1} in {2}", title, s.Rename(said))
		default:
			title = s.Language.Format("{1} ({2})", title, s.Rename(said))
		}
	}
	return withUnit(s.Rename(title), unit)
}

// Subject is the title of a measure without its unit, and without whom and when it is about.
func (s *Style) Subject(e experiments.Expression) string {
	title, _ := s.brief(e)
	title, _ = cutUnit(title)
	return s.Rename(title)
}

// Loads returns what a picture calls one workload, or several that are joined by +.
func (s *Style) Loads(names string) string {
	var shown []string
	for name := range strings.SplitSeq(names, "+") {
		shown = append(shown, s.load(name))
	}
	return strings.Join(shown, " + ")
}

// brief returns the short title of a measure, and the arguments that it omits.
func (s *Style) brief(e experiments.Expression) (title string, omitted []experiments.Arg) {
	if e.Unit() == experiments.Judgement || e.Measure.Label == "" { // its title would be an expression
		for _, arg := range e.Measure.Args {
			if e.Args[arg.Name] != "" {
				omitted = append(omitted, arg)
			}
		}
		if e.Unit() == experiments.Judgement {
			return s.Language.Format("Runs that fail the {1} check", s.check(e)), omitted
		}
		return Capital(strings.ReplaceAll(s.Rename(e.Measure.Name), "-", " ")), omitted
	}
	title, omitted = s.Language.Brief(e)
	if english, _ := language.English.Brief(e); title == english && s.Language == language.Chinese {
		title, omitted = s.Language.Measure(e), nil // only the full title has a translation
	}
	if e.Unit() == experiments.Recovery && e.Args["percentile"] == "" && !e.IsMeanLife() {
		title = s.Language.Format("Median {1}", MidSentence(title))
	}
	if e.Unit() == experiments.Between {
		title = s.Language.Format("Mean {1}", MidSentence(title))
	}
	if percentile := e.Args["percentile"]; strings.HasPrefix(percentile, "p") && strings.HasPrefix(title, "P"+percentile[1:]) {
		title = "p" + title[1:]
	}
	return quoted(title, "", s.Name), omitted
}

// check returns the name of a check: the author's, or its translation.
func (s *Style) check(e experiments.Expression) string {
	own, _ := s.own(e.Measure.Name)
	return cmp.Or(own, s.Language.Part("check", e.Measure.Name))
}

// argumentWord translates a keyword that is an argument, such as reads. A name of the author's stays.
func (s *Style) argumentWord(arg experiments.Arg, value string) string {
	if arg.Type == experiments.ArgKind {
		return s.Language.Part("asked", value)
	}
	return s.Language.Part(arg.Name, value)
}

// Apart says in words what tells a measure from the others of its figure.
func (s *Style) Apart(e experiments.Expression, among []experiments.Expression) string {
	namesakes := slices.DeleteFunc(slices.Clone(among), func(other experiments.Expression) bool { return other.Measure.Name != e.Measure.Name })
	var parts []string
	if len(namesakes) < len(among) {
		parts = append(parts, s.Rename(MidSentence(s.Subject(e))))
		if _, ok := s.own(e.Measure.Name); ok || e.Unit() == experiments.Judgement {
			parts[0] = s.check(e)
		}
	}
	for _, arg := range e.Measure.Args {
		value := e.Args[arg.Name]
		if !Differs(namesakes, arg.Name) || value == "" || len(parts) > 0 && strings.Contains(parts[0], value) {
			continue
		}
		said := ""
		if arg.Type == experiments.ArgWhen || arg.Type == experiments.ArgLoads || arg.Type == experiments.ArgFault {
			said = s.speaking().Argument(s.Language, e, arg)
		}
		parts = append(parts, s.Rename(cmp.Or(said, s.argumentWord(arg, value))))
	}
	if len(parts) == 0 && len(among) > 1 {
		return s.Rename(s.Language.Format("overall"))
	}
	return s.List(parts...)
}

package decode

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/course"
	"nines/experiments/internal/scenarios/axes"
	"nines/experiments/param"
)

// labelAxes says in words what each axis of a study varies. The axes must have their means.
func (d *decoder) labelAxes(f *experiments.File, g *grid) {
	if len(f.Study.Axes) == 0 || d.Err() != nil {
		return
	}
	own := course.LabelsOf(f.Written)
	labels := make([]label, len(f.Study.Axes))
	for i, axis := range f.Study.Axes {
		isPlain := !slices.ContainsFunc(axis.Values, func(value string) bool { return strings.HasPrefix(value, "{") })
		steps := strings.Split(axis.Path, ".")
		l := d.labelOf(steps, isPlain, scenariosWith(f, i))
		isNoChoice := func(value string) bool { return !slices.Contains(l.choices, value) }
		f.Study.Axes[i].AreNames = l.isOfKeys || !slices.ContainsFunc(axis.Values, isNoChoice)
		l.qualify(f.Study.Axes[i])
		l.isAmbiguous = hasPeers(steps, scenariosWith(f, i)) && !g.variesPeer(axis.Path)
		l.rename(steps, own)
		l.step = g.leaderOf(axis.Path)
		labels[i] = l
	}
	for i, text := range distinctLabels(labels) {
		f.Study.Axes[i].Label = text
	}
}

// leaderOf returns the first of the paths with which one advances in lockstep, which may be itself.
func (g *grid) leaderOf(path string) string {
	for _, l := range g.layers {
		for _, together := range l.dimensions {
			if len(together) > 1 && slices.Contains(together, indexOfAxis(l.axes, path)) {
				return l.axes[together[0]].path
			}
		}
	}
	return path
}

// keysKey has distributions of the numbers of keys, whose mean says nothing.
const keysKey = "keys"

// hasPeers tells whether a path leads into one of several workloads, of several systems of a kind, or
// to the life or the repair of one of several faults that have an MTTF.
func hasPeers(steps []string, in []*experiments.Scenario) bool {
	return len(steps) > 2 && slices.ContainsFunc(in, func(s *experiments.Scenario) bool {
		switch system := s.System(steps[1]); {
		case steps[0] == "load":
			return len(s.Loads) > 1
		case steps[0] == "faults" && (steps[2] == "life" || steps[2] == "repair"):
			hasMTTF := func(f *experiments.Fault) bool { return f != nil && f.Kind.Labels.Failure && f.Life != nil }
			isOther := func(f experiments.Fault) bool { return f.Name != steps[1] && hasMTTF(&f) }
			return hasMTTF(s.Fault(steps[1])) && slices.ContainsFunc(s.Faults, isOther)
		case steps[0] == "systems" && system != nil && len(steps) == 3: // deeper keys are seldom in two systems
			return slices.ContainsFunc(s.Systems, func(p experiments.Placed) bool { return p.Name != system.Name && p.Kind == system.Kind })
		}
		return false
	})
}

// variesPeer tells whether the same key of another workload or system advances in lockstep with a path.
func (g *grid) variesPeer(path string) bool {
	key := path[strings.LastIndexByte(path, '.'):]
	return slices.ContainsFunc(g.names(), func(other string) bool {
		return other != path && strings.HasSuffix(other, key) && g.leaderOf(other) == g.leaderOf(path)
	})
}

// scenariosWith returns those of the points that have a value of an axis.
func scenariosWith(f *experiments.File, axis int) (all []*experiments.Scenario) {
	for _, p := range f.Points {
		if p.Coordinates[axis].Text != "" {
			all = append(all, p.Scenario)
		}
	}
	return all
}

// label is the label of an axis in its parts: "replicas", "at", "eu", and the owner "db".
type label struct {
	words                string
	preposition, subject string   // the author's name at which the path ends, which is always said
	owners               []string // the names on the way, outermost first; said only to tell axes apart
	isGuess              bool     // no table has the key
	choices              []string // the words that the key takes, which may look like numbers
	isOfKeys             bool     // its values are distributions of keys
	isAmbiguous          bool     // the scenario has the same key elsewhere, so the outermost owner is always said
	step                 string   // axes with the same one advance in lockstep
}

// labelOf returns the label of a path in some scenarios. isPlain tells that no value is a map.
func (d *decoder) labelOf(steps []string, isPlain bool, in []*experiments.Scenario) label {
	w := labelWalk{isPlain: isPlain, scenarios: in}
	part, rest := steps[0], steps[1:]
	named := func(table []param.Param) label {
		return w.from(param.Param{Value: param.Value{Named: true, Inner: table}}, "", rest)
	}
	switch {
	case len(rest) == 0:
		return w.in(fixedKeys()["scenario"], "", steps)
	case part == "sites":
		return w.ofSite(rest)
	case part == "links" && strings.Contains(rest[0], "/"):
		l := w.from(pairKey(), "", rest[1:])
		if l.subject != "" {
			l.owners = append(l.owners, rest[0])
		} else {
			l.preposition, l.subject = "of", rest[0]
		}
		return l
	case part == "load":
		return named(fixedKeys()[part])
	case part == "faults":
		return named(faultKeys(faultKindIn(in, rest)))
	case part != "systems":
		return w.in(fixedKeys()[part], "", rest)
	}
	// Variants may have other kinds of system under one name. The first that has the key counts.
	l, tried := named(systemKeys(nil)), make(map[*experiments.System]bool)
	for _, s := range in {
		name := d.kindName(s.Resolved, rest[0])
		if len(rest) > 2 && rest[1] == "settings" && d.product(name) != nil {
			return label{words: settingWords(rest[2:]), owners: rest[:1]}
		}
		if kind := d.kindNamed(name); !tried[kind] {
			l, tried[kind] = named(systemKeys(kind)), true
		}
		if !l.isGuess {
			break
		}
	}
	return l
}

// faultKindIn returns the kind of the fault that a path leads into. If the scenarios have several,
// it keeps only the words that all of them share.
func faultKindIn(in []*experiments.Scenario, steps []string) *experiments.FaultKind {
	var common *experiments.FaultKind
	for _, s := range in {
		fault := s.Fault(steps[0])
		if fault == nil {
			continue
		}
		if common == nil {
			common = new(*fault.Kind)
		}
		if fault.Kind.Labels.Occurrence != common.Labels.Occurrence {
			common.Labels.Occurrence = ""
		}
		common.Labels.Failure = common.Labels.Failure && fault.Kind.Labels.Failure
	}
	return cmp.Or(common, new(experiments.FaultKind))
}

var (
	wordStart = regexp.MustCompile(`(\p{Ll})(\p{Lu})`)
	saysMean  = regexp.MustCompile(`\b(mean|MTTF|MTTR|MTBF)\b`)
	notWords  = regexp.MustCompile(`[\s.=()\[\]{}]+`)
)

// settingWords spells the name of a product's setting as words. Those who vary it know it by that name.
func settingWords(steps []string) string {
	name := wordStart.ReplaceAllString(strings.Join(steps, " "), "$1 $2")
	return strings.ToLower(strings.NewReplacer("_", " ", "-", " ").Replace(name))
}

// wholeMap are the words for a map that has a name of the author's own.
const wholeMap = "configuration"

// labelIn returns the display name of a key in a map whose own display name is outer. That is
// empty for the keys of a system, and for those under a name that the author chose.
func labelIn(outer string, p param.Param) string {
	if p.Label == "" {
		return strings.TrimSpace(outer + " " + strings.ReplaceAll(p.Name, "-", " "))
	}
	return strings.TrimSpace(strings.ReplaceAll(p.Label, "%s", outer))
}

// labelWalk follows a path through tables of keys.
type labelWalk struct {
	isPlain   bool
	scenarios []*experiments.Scenario
}

// in returns the label of a path that begins with a key of a table.
func (w labelWalk) in(table []param.Param, outer string, steps []string) label {
	p, _ := meantBy(steps[0], table)
	if p == nil { // as in the results folder of a program that had other kinds
		return label{words: labelIn(outer, param.Param{Name: strings.Join(steps, " ")}), isGuess: true}
	}
	return w.from(*p, outer, steps[1:])
}

// from returns the label of what some steps lead to from a key.
func (w labelWalk) from(p param.Param, outer string, steps []string) label {
	words, v := labelIn(outer, p), p.Value
	switch {
	case len(steps) == 0 && w.isPlain && v.Shorthand != "":
		return w.in(v.Inner, words, []string{v.Shorthand})
	case len(steps) == 0:
		return label{words: words, choices: v.Choices, isOfKeys: p.Name == keysKey}
	case v.Named && len(steps) > 1:
		l := w.in(v.Inner, "", steps[1:])
		l.owners = slices.Concat(steps[:1], l.owners)
		return l
	case v.Named && w.isPlain && v.EachShorthand != "":
		words = w.in(v.Inner, "", []string{v.EachShorthand}).words
	case v.Named:
		words = wholeMap
	case v.Inner != nil:
		return w.in(v.Inner, words, steps)
	}
	last := len(steps) - 1
	l := label{words: words, preposition: "of", subject: steps[last], owners: steps[:last:last]}
	if !v.Named && w.isPlace(l.subject) {
		l.preposition = "at"
	}
	return l
}

// isPlace tells whether a name is that of a site or a region.
func (w labelWalk) isPlace(name string) bool {
	return slices.ContainsFunc(w.scenarios, func(s *experiments.Scenario) bool {
		return slices.ContainsFunc(s.Sites, func(site experiments.Site) bool { return site.Name == name }) ||
			slices.ContainsFunc(s.Zones, func(zone param.Zone) bool { return zone.Name == name })
	})
}

// ofSite returns the label of a path below sites.
func (w labelWalk) ofSite(steps []string) label {
	last := len(steps) - 1
	if p, _ := meantBy(steps[last], rackKeys); p != nil && last > 0 && !w.isPlace(steps[last]) {
		return label{words: labelIn("", *p), owners: steps[:last]}
	}
	if !w.isPlain {
		return label{words: wholeMap, preposition: "of", subject: steps[last], owners: steps[:last]}
	}
	return label{words: "machines", preposition: "at", subject: steps[last], owners: steps[:last]}
}

// qualify makes the words true of distributions, which are plotted at their means if these differ.
func (l *label) qualify(axis experiments.Axis) {
	isMean := saysMean.MatchString(l.words)
	switch reading := axes.Read(axis); {
	case reading.AreMeans && !isMean:
		l.words = "mean " + l.words
	case reading.Obstacle != "" && l.words == "MTTF":
		l.words = "time to failure"
	}
}

// rename puts the scenario's own label in the place of the name of a workload or a fault.
func (l *label) rename(steps []string, own course.Labels) {
	if len(steps) < 2 {
		return
	}
	switch text := map[string]map[string]string{"load": own.Load, "faults": own.Faults}[steps[0]][steps[1]]; {
	case text == "":
	case len(steps) == 2:
		l.subject = text
	default:
		l.owners[0] = text
	}
}

// text returns the label with some of its owners, which are given outermost first.
func (l label) text(owners []string) string {
	text, preposition := l.words, "of"
	if l.subject != "" {
		text, preposition = text+" "+l.preposition+" "+l.subject, "in"
	}
	for _, owner := range slices.Backward(owners) {
		text, preposition = text+" "+preposition+" "+owner, "in"
	}
	return strings.TrimSpace(notWords.ReplaceAllString(text, " "))
}

// ownerChoices pick the owners to mention, from the shortest label to the longest.
var ownerChoices = []func(owners []string) []string{
	func([]string) []string { return nil },
	func(owners []string) []string { return owners[max(0, len(owners)-1):] },
	func(owners []string) []string { return owners[:min(1, len(owners))] },
	func(owners []string) []string { return owners },
}

// distinctLabels returns the shortest texts that differ, unless their axes advance in lockstep.
func distinctLabels(labels []label) []string {
	texts := make([]string, len(labels))
	clashes := func(i int) bool {
		for j := range labels {
			if texts[j] == texts[i] && labels[j].step != labels[i].step {
				return true
			}
		}
		return false
	}
	for _, choose := range ownerChoices {
		var unclear []string // labels without owners; those that share one keep the same form
		for i, l := range labels {
			if texts[i] == "" || clashes(i) {
				unclear = append(unclear, l.text(nil))
			}
		}
		for i, l := range labels {
			if slices.Contains(unclear, l.text(nil)) {
				owners := choose(l.owners)
				if l.isAmbiguous && len(owners) == 0 {
					owners = l.owners[:min(1, len(l.owners))]
				}
				texts[i] = l.text(owners)
			}
		}
	}
	// A kind may give two of its keys one label, and an author two faults.
	for i := len(labels) - 1; i >= 0; i-- {
		if clashes(i) {
			texts[i] += " " + strconv.Itoa(i+1)
		}
	}
	return texts
}

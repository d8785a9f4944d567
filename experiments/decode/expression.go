package decode

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/mistake"
	"nines/nodes"
	"nines/sim"
	"nines/sim/words"
)

// piece is a part of a text, and where it stands in it.
type piece struct {
	text   string
	offset int
}

// placed is an error at a byte offset of a text.
func placed(text string, offset int, format string, values ...any) error {
	return atColumn(utf8.RuneCountInString(text[:offset])+1, fmt.Errorf(format, values...))
}

// atColumn places an error at a character of a text, counted from 1.
func atColumn(column int, err error) error {
	return &document.TextError{Column: column, Message: err.Error(), Err: err}
}

func blanks(text string) int { return len(text) - len(strings.TrimLeft(text, " ")) }

// expression reads a measure with its arguments.
func (d *decoder) expression(s *experiments.Scenario, text string) (experiments.Expression, error) {
	d.surging = s.SurgeNames()
	head, inside, call := strings.Cut(text, "(")
	name := strings.TrimSpace(head)
	inside, closed := strings.CutSuffix(strings.TrimRight(inside, " "), ")")
	pieces := split(inside, len(head)+1)
	m, known := d.measure(s, name, pieces)
	if m == nil {
		return experiments.Expression{}, placed(text, blanks(text), "%w", mistake.Unknown("measure", name, known))
	}
	if call && !closed {
		return experiments.Expression{}, placed(text, len(head), "the parenthesis is not closed")
	}
	e := experiments.Expression{Measure: m, Args: make(experiments.Arguments)}
	if d.endpointsOf != s {
		d.endpoints, d.endpointsOf = endpointNames(s), s
	}
	if err := d.arguments(&e, text, pieces); err != nil {
		return experiments.Expression{}, err
	}
	e.Text = canonical(&e)
	d.shownAs(name, m.Name)
	if d.complete(s) {
		if err := d.tolerateMeasure(s, &e, d.check(s, &e)); err != nil {
			return experiments.Expression{}, placed(text, blanks(text), "%s: %w", e.Text, err)
		}
		e.Event = s.Event(e.Args["event"], e.Args["system"])
	}
	return e, nil
}

// measure finds what a name means: the measure of the kind of system that the
// first argument names, or one that all systems share. If there is neither, it
// is that of any other kind, those in the scenario first, or nil.
func (d *decoder) measure(s *experiments.Scenario, name string, pieces []piece) (m *experiments.Measure, known []string) {
	var kinds []*experiments.System
	if len(pieces) > 0 {
		if p := s.System(pieces[0].text); p != nil {
			kinds = append(kinds, p.Kind)
		}
	}
	kinds = append(kinds, nil)
	for _, kind := range kinds {
		if m := d.registry.Measure(name, kind); m != nil {
			return m, nil
		}
	}
	for _, p := range s.Systems {
		kinds = append(kinds, p.Kind)
	}
	ofLoad := len(pieces) > 0 && !slices.Contains(d.named.systems, pieces[0].text) && slices.Contains(d.named.loads, strings.Split(pieces[0].text, "+")[0])
	if meant := d.measureName(name, ofLoad, slices.DeleteFunc(slices.Clone(kinds), func(k *experiments.System) bool { return k == nil })); meant != name && (len(pieces) == 0 || !slices.Contains(d.wrong, pieces[0].text)) {
		return d.measure(s, meant, pieces)
	}
	for _, kind := range append(kinds, d.registry.Systems...) {
		if m := d.registry.Measure(name, kind); m != nil {
			return m, nil
		}
	}
	for _, m := range d.registry.Measures {
		known = append(append(known, m.Name), m.Synonyms...)
	}
	for _, p := range s.Systems {
		for _, m := range p.Kind.Measures {
			known = append(known, m.Name)
		}
	}
	return nil, known
}

// check returns what is wrong with the arguments in a scenario.
func (d *decoder) check(s *experiments.Scenario, e *experiments.Expression) error {
	if p := s.System(e.Args["system"]); p != nil && d.registry.Measure(e.Measure.Name, p.Kind) != e.Measure {
		var having []string
		for _, kind := range d.registry.Systems {
			if slices.ContainsFunc(kind.Measures, func(m *experiments.Measure) bool { return m.Name == e.Measure.Name }) {
				having = append(having, words.A(kind.Kind))
			}
		}
		message := fmt.Sprintf("system %q is %s: only %s has this measure", p.Name, words.A(p.Kind.Kind), words.List(having, "or"))
		return mistake.Error{Name: p.Name, Message: message}
	}
	if e.Unit() == experiments.Recovery && e.Quantile() == 1 {
		return errors.New("runs cannot show the longest possible time: use a percentile below p100")
	}
	if err := checkEndpoint(s, e.Args); err != nil || e.Measure.Check == nil {
		return err
	}
	return e.Measure.Check(s, e.Args)
}

// complete tells whether all parts of a variant were right, so that others may
// look at them.
func (d *decoder) complete(s *experiments.Scenario) bool {
	return !d.flawed && len(s.Systems) == len(d.named.systems) && len(s.Loads) == len(d.named.loads) && len(s.Faults) == len(d.named.faults)
}

// canonical prints an expression in one way, however it was written.
func canonical(e *experiments.Expression) string {
	var texts []string
	for _, a := range e.Measure.Args {
		if text := e.Args[a.Name]; text != "" {
			texts = append(texts, text)
		}
	}
	return e.Measure.Name + "(" + strings.Join(texts, ", ") + ")"
}

// split cuts what stands between the parentheses at the commas. Blanks within
// an argument count as one.
func split(inside string, offset int) []piece {
	var pieces []piece
	for part := range strings.SplitSeq(inside, ",") {
		if text := strings.Join(strings.Fields(part), " "); text != "" {
			pieces = append(pieces, piece{text, offset + blanks(part)})
		}
		offset += len(part) + 1
	}
	return pieces
}

// arguments gives each piece to the first argument that is free and takes it,
// so that optional ones may be left out.
func (d *decoder) arguments(e *experiments.Expression, text string, pieces []piece) error {
	free := e.Measure.Args
	name, _, _ := strings.Cut(text, "(") // which may be a synonym
	name = strings.TrimSpace(name)
	for _, p := range pieces {
		skip, err := d.fitting(free, p.text)
		if err != nil {
			return placed(text, p.offset, "%s: %w", name, err)
		}
		e.Args[free[skip].Name] = p.text
		free = free[skip+1:]
	}
	if a := e.Args; e.Measure.Unit == experiments.Recovery && a["event"] != "" && a["system"] == "" && slices.Contains(d.named.systems, a["percentile"]) {
		a["system"] = a["percentile"] // a system with a name such as p1
		delete(a, "percentile")
	}
	for _, a := range e.Measure.Args {
		if _, given := e.Args[a.Name]; given {
			continue
		}
		if !a.Optional {
			return placed(text, blanks(text), "%s lacks an argument: %s", name, a)
		}
		if a.Default != "" {
			e.Args[a.Name] = a.Default
		}
	}
	return nil
}

// fitting returns how many of the free arguments to leave out so that the next
// one takes the text. If none does, the error is that of the first one that was
// certainly meant, or else lists what is possible.
func (d *decoder) fitting(free []experiments.Arg, text string) (skip int, err error) {
	var possible []string
	for i, a := range free {
		meant, wrong := d.checkArg(a.Type, text)
		if a.Type == experiments.ArgText && a.Optional && i+1 < len(free) && free[i+1].Type == experiments.ArgWhen {
			if when, _ := d.checkArg(experiments.ArgWhen, text); when {
				continue // any text would fit here
			}
		}
		if wrong == nil {
			return i, nil
		}
		if possible = append(possible, a.Type.String()); err == nil && (meant || !a.Optional) {
			err = wrong
		}
		if !a.Optional {
			break
		}
	}
	switch {
	case err != nil:
		return 0, err
	case len(possible) == 0:
		return 0, fmt.Errorf("%.64q is one argument too many", text)
	}
	wrong := mistake.Unknownf(text, "%.64q is not %s", text, strings.Join(possible, ", nor "))
	if free[0].Type != experiments.ArgKind { // only there could it be the name of an endpoint
		wrong.Kind = mistake.Other
	}
	return 0, wrong
}

// checkArg returns what is wrong with an argument; meant tells that it was
// certainly meant as one of this type.
func (d *decoder) checkArg(t experiments.ArgType, text string) (meant bool, err error) {
	switch t {
	case experiments.ArgLoads:
		for _, name := range strings.Split(text, "+") {
			if err := named("workload", name, d.named.loads); err != nil {
				return len(d.named.loads) > 0, err
			}
		}
		return true, nil
	case experiments.ArgSystem:
		return !strings.Contains(text, " "), named("system", text, d.named.systems)
	case experiments.ArgPart:
		return true, named("workload or system", text, slices.Concat(d.named.loads, d.named.systems))
	case experiments.ArgFault:
		return true, named("fault", text, d.named.faults)
	case experiments.ArgWhen:
		phase, fault, _ := strings.Cut(text, " ")
		if !slices.Contains(phases, phase) {
			return false, fmt.Errorf("%.64q is not %v", text, t)
		}
		if d.wrongLoad { // which may have a surge of this name
			return true, nil
		}
		return true, named("fault", fault, slices.Concat(d.named.faults, d.surging))
	case experiments.ArgPercentile:
		_, err := experiments.ParsePercentile(text)
		return strings.HasPrefix(text, "p"), err
	case experiments.ArgShare:
		number, meant := strings.CutSuffix(text, "%")
		if _, err := experiments.ParsePercentile("p" + number); err != nil || !meant {
			return meant, fmt.Errorf("%.64q is not a share from 0.001%% to 100%%", text)
		}
	case experiments.ArgSpan:
		span, err := sim.ParseDuration(text)
		if err == nil && span <= 0 {
			err = fmt.Errorf("%s is not a positive duration", text)
		}
		return false, err
	case experiments.ArgCount:
		if count, err := strconv.ParseInt(text, 10, 64); err != nil || count < 1 {
			return false, fmt.Errorf("%.64q is not %v", text, t)
		}
	case experiments.ArgEvent:
		return true, named("event", text, d.eventNames())
	case experiments.ArgKind:
		if kinds := append([]string{"reads", "writes"}, d.endpoints...); !slices.Contains(kinds, text) && !d.mayBeEndpoint(text) {
			return d.endpoints != nil && !strings.Contains(text, " "), mistake.Unknownf(text, "%.64q is not %s", text, words.List(kinds, "or"))
		}
	case experiments.ArgEndpoint:
		if d.mayBeEndpoint(text) {
			return true, nil
		}
		return d.endpoints != nil && !strings.Contains(text, " "), named("endpoint", text, d.endpoints)
	}
	return false, nil
}

// mayBeEndpoint tells whether a text may name an endpoint of a system that is wrong.
func (d *decoder) mayBeEndpoint(text string) bool {
	return slices.ContainsFunc(d.wrong, func(system string) bool { return d.former.Get(system).Get("endpoints").Get(text) != nil })
}

// named returns an error unless a name is known.
func named(what, name string, known []string) error {
	if slices.Contains(known, name) {
		return nil
	}
	return mistake.Unknown(what, name, known)
}

// phases are the parts of a run that a fault makes.
var phases = []string{"before", "during", "after"}

// eventNames returns the names of all that systems may tell.
func (d *decoder) eventNames() (names []string) {
	if d.events != nil {
		return d.events
	}
	all := append(slices.Clone(experiments.CallerEvents), nodes.TooManyConnections)
	for _, s := range d.registry.Systems {
		all = append(all, s.Events...)
	}
	for _, e := range all {
		names = words.Once(names, e.Name)
	}
	d.events = names
	return names
}

package steer

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/yamledit"
)

// Slider is a value of a scenario that is worth changing, with the action set.
type Slider struct {
	Path   string   `json:"path"`
	Label  string   `json:"label"` // in English words
	Values []string `json:"values"`
	Index  int64    `json:"index"` // of the current value; -1 if a control has none
	Text   string   `json:"text"`  // of a control without Values: the current value in one line of YAML, or empty
}

const (
	slidersMax = 6
	// slidersLeast is up to how many sliders defaults are taken. What matters to a lesson is written.
	slidersLeast = 4
)

// set gives a path a value in the variants on screen, or else for a challenge.
func (d *actionWriter) set(a Action) ([]draft, error) {
	if a.Control && strings.TrimSpace(a.Value) == "" {
		a.Value = "~" // a field that was emptied
	}
	setting, err := document.ParseSetting(a.Path + "=" + a.Value)
	if err != nil {
		return nil, plain(err)
	}
	if setting.Key.Text != a.Path || slices.Contains(steps(a.Path), "") {
		return nil, fmt.Errorf("%q is not a path such as faults.cut.for", a.Path)
	}
	_, meant, err := decode.Respell(d.shown()[0].Resolved, d.registry, setting)
	if err != nil {
		return nil, plain(err)
	}
	c := change{path: meant[0].Key.Text, value: meant[0].Value}
	if c.value.Kind == document.Null {
		c.value = nil
	}
	if a.Control {
		return d.control(c), nil
	}
	for _, s := range d.shown() {
		for all := steps(c.path); len(all) > 1; all = all[:len(all)-1] {
			if n := yamledit.At(s.Resolved, all[:len(all)-1]...); n != nil && n.Kind != document.Map && n.Kind != document.Null {
				return nil, fmt.Errorf("%s cannot be set, because %s is %s", a.Path, all[len(all)-2], n.Kind)
			}
		}
		c.variants = append(c.variants, s.Name)
	}
	return d.alter(c), nil
}

// sort is a sort of value that sliders are made for.
type sort struct {
	paths *regexp.Regexp
	scale func(k parameter) []string
}

var sorts = []sort{
	{regexp.MustCompile(`^load\.[^.]+\.(open|closed\.clients)$`), amounts},
	{regexp.MustCompile(`^faults\.[^.]+\.for$`), lengths},
	{regexp.MustCompile(`^links\.default(\.latency|\.loss)?$`), usual},
	{regexp.MustCompile(`^systems\.[^.]+\.(machines|replicas|copies|disks|workers)(\.[^.]+)?$|^sites\.[^.]+$`), counts},
	{regexp.MustCompile(`^systems\.[^.]+\.read$`), quorums},
	{regexp.MustCompile(`^systems\.[^.]+\.(write|ack)$`), quorums},
	{regexp.MustCompile(`^(systems|load)\..*(timeout|lease|heartbeat|interval|ttl|deadline)$`), usual},
	{regexp.MustCompile(`^systems\.[^.]+\.(service|threads|spares)$|^load\.[^.]+\.reads$|^faults\.[^.]+\.(life|repair|every)$`), usual},
}

// clicked matches the paths of what actions have added. Sliders for them would push others aside.
var clicked = regexp.MustCompile(`^faults\.(crash|pause|restart|fail|cut)-[0-9]+\.|^load\.` + handStem + `(-[0-9]+)?\.`)

// Sliders returns up to six for the variants on screen: the axes of the study, and then one of
// each sort of value in turn. A value in which these variants differ gets none, because it is what
// they are compared by.
func Sliders(file *experiments.File, shown []string) (sliders []Slider) {
	p := panel{file: file}
	for _, s := range file.Variants {
		if slices.Contains(shown, s.Name) {
			p.shown = append(p.shown, s)
		}
	}
	if p.shown == nil {
		p.shown = file.Variants[:1]
	}
	written, defaults := p.paths()
	sliders = filled(nil, p.ofAxes(), slidersMax)
	axes := len(sliders)
	sliders = filled(filled(sliders, p.inTurn(written), slidersMax), p.inTurn(defaults), slidersLeast)
	// A default is written once it is moved, and its slider must stay in its place.
	slices.SortFunc(sliders[axes:], func(a, b Slider) int {
		return cmp.Or(sortOf(a.Path)-sortOf(b.Path), strings.Compare(a.Path, b.Path))
	})
	return sliders
}

// filled returns sliders with more of other paths, up to some number.
func filled(sliders, more []Slider, most int) []Slider {
	for _, s := range more {
		if len(sliders) < most && !slices.ContainsFunc(sliders, func(have Slider) bool { return have.Path == s.Path }) {
			sliders = append(sliders, s)
		}
	}
	return sliders
}

func sortOf(path string) int {
	return slices.IndexFunc(sorts, func(s sort) bool { return s.paths.MatchString(path) })
}

// panel finds the sliders of some variants.
type panel struct {
	file  *experiments.File
	shown []*experiments.Scenario
}

// parameter is a value that the variants on screen share.
type parameter struct {
	panel
	path, value string
}

func (p panel) parameter(path string) (k parameter, ok bool) {
	n := at(p.shown[0].Resolved, path)
	if n == nil || slices.ContainsFunc(p.shown, func(s *experiments.Scenario) bool { return !yamledit.Equal(n, at(s.Resolved, path)) }) {
		return k, false
	}
	return parameter{p, path, yamledit.Spelled(n)}, true
}

// ofAxes returns the sliders whose scale is an axis of the study. An axis of one value is no scale.
func (p panel) ofAxes() (sliders []Slider) {
	for _, axis := range p.file.Study.Axes {
		if k, ok := p.parameter(axis.Path); ok && len(axis.Values) > 1 {
			sliders = append(sliders, k.slider(thinned(axis.Values))...)
		}
	}
	return sliders
}

// inTurn returns the sliders for some paths: the first of each sort, then the second, and so on.
func (p panel) inTurn(paths []string) (sliders []Slider) {
	bySort := make([][]Slider, len(sorts))
	for _, path := range paths {
		i := sortOf(path)
		if i < 0 || clicked.MatchString(path) || len(bySort[i]) == slidersMax {
			continue
		}
		if k, ok := p.parameter(path); ok {
			bySort[i] = append(bySort[i], k.slider(sorts[i].scale(k))...)
		}
	}
	for round := range slidersMax {
		for _, of := range bySort {
			if round < len(of) {
				sliders = append(sliders, of[round])
			}
		}
	}
	return sliders
}

// paths returns those of all texts in the first variant.
func (p panel) paths() (written, defaults []string) {
	var walk func(path string, n *document.Node)
	walk = func(path string, n *document.Node) {
		for _, e := range n.Entries {
			walk(path+"."+e.Key.Text, e.Value)
		}
		switch {
		case n.Kind != document.Text:
		case n.Pos.Line > 0:
			written = append(written, path)
		default:
			defaults = append(defaults, path)
		}
	}
	for _, part := range []string{"systems", "load", "faults", "links", "sites"} {
		if n := p.shown[0].Resolved.Get(part); n != nil {
			walk(part, n)
		}
	}
	return written, defaults
}

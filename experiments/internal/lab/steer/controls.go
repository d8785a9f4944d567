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
	"nines/experiments/internal/course"
	"nines/experiments/internal/scenarios/yamledit"
)

// Controls returns one for each rule of a challenge, with the values that a file has for it. They
// are set by an Action with Control.
func Controls(file *experiments.File, c *course.Challenge, reg *experiments.Registry) (controls []Slider) {
	judged := graded(file, c, reg)
	for _, rule := range c.Rules {
		s := Slider{Path: rule.Path, Label: label(rule.Path), Index: -1}
		now := cmp.Or(at(file.Written, rule.Path), byDefault(judged, rule.Path))
		switch {
		case rule.Free() && now != nil:
			s.Text = now.String()
		case rule.Values != nil:
			s.Values, s.Index = choices(rule.Values, now)
		case !rule.Free():
			s.Values, s.Index = choices(rule.Round(cmp.Or(now, new(document.Node)).Text), now)
		}
		controls = append(controls, s)
	}
	return controls
}

// graded returns the scenario that a challenge grades. That may be none of the variants.
func graded(file *experiments.File, c *course.Challenge, reg *experiments.Registry) *experiments.Scenario {
	i := slices.IndexFunc(file.Variants, func(s *experiments.Scenario) bool { return s.Name == c.Variant })
	if i >= 0 {
		return file.Variants[i]
	}
	bare, err := decode.Design(file, "", nil, nil, reg)
	if err != nil { // only its variants complete it
		return file.Variants[0]
	}
	return bare.Variants[0]
}

// choices returns values with the present one among them, and its index; -1 if there is none.
func choices(written []string, now *document.Node) (values []string, index int64) {
	for _, v := range written {
		if bare := strings.Trim(v, `"`); yamledit.Equal(parsed(bare), parsed(v)) { // off is printed in quotes
			v = bare
		}
		values = append(values, v)
	}
	i := slices.IndexFunc(values, func(v string) bool { return course.Same(parsed(v), now) })
	if i < 0 && now != nil {
		if i = slices.IndexFunc(values, func(v string) bool { return course.Precedes(now.Text, v) }); i < 0 {
			i = len(values)
		}
		values = slices.Insert(values, i, now.String())
	}
	return values, int64(i)
}

// parsed returns what set makes of a value, or nil.
func parsed(value string) *document.Node {
	setting, _ := document.ParseSetting("value=" + value)
	return setting.Value
}

var placement = regexp.MustCompile(`^systems\.([^.]+)\.(machines|replicas)$`)

// byDefault returns what a scenario has at a path without saying so, or nil.
func byDefault(s *experiments.Scenario, path string) *document.Node {
	n, m := at(s.Resolved, path), placement.FindStringSubmatch(path)
	if n != nil || m == nil || s.System(m[1]) == nil {
		return n
	}
	n = document.NewMap()
	for _, site := range s.System(m[1]).Options.Places().Replicas {
		if site.Name == "" {
			return document.NewText(fmt.Sprint(site.Machines))
		}
		n.Entries = append(n.Entries, entry(site.Name, fmt.Sprint(site.Machines)))
	}
	return n
}

// control returns the draft for a value of a solution. A challenge refuses changes of variants, so
// one on screen that has its own value keeps it.
func (d *actionWriter) control(c change) []draft {
	for _, s := range d.shown() {
		if overlay := yamledit.At(d.root, "study", "variants", s.Name); overlay != nil && sets(overlay, "", c.path) {
			d.note = strings.TrimSpace(d.note + " Variant \"" + s.Name + "\" keeps its own value of " + c.path + ".")
		}
	}
	// The order of sites says where the first machine is. Edits keep that of a map, so it is written anew.
	if c.value != nil && c.value.Kind == document.Map {
		if text, _, err := d.write(draft{tree: yamledit.With(d.root, steps(c.path), document.NewText("0"))}); err == nil {
			d.text = text
		}
	}
	return []draft{{tree: yamledit.With(d.root, steps(c.path), c.value), changes: []change{c}}}
}

// sets tells whether the changes of a variant touch a path.
func sets(overlay *document.Node, prefix, path string) bool {
	return slices.ContainsFunc(overlay.Entries, func(e document.Entry) bool {
		key := prefix + e.Key.Text
		return course.Below(key, path) || course.Below(path, key) && (e.Value.Kind != document.Map || sets(e.Value, key+".", path))
	})
}

package sketch

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/scenarios/yamledit"
)

// Action is a change of a design. An empty Value removes what it would set.
//
//	Do          Part  To      Key           Value
//	add         any                         an Item; it is connected to the Part, where that makes sense
//	remove      yes
//	rename      yes                         its name
//	connect     yes                         the name of a system
//	disconnect  yes   system
//	set         yes           a key         in YAML
//	call        yes   system  a policy      in YAML
//	setting     yes           of a product  in YAML
//	place       yes           a zone        its machines there; without a Key, all of them
//	spread      yes
//	split, unsplit  yes                     each request calls one of its services, or all
//	rate        any           life, repair  a time; without a Part, of each zone
//	assume                                  gives the usual rates to each system that has none
//	title, goal, zones                      a text, a percentage, names with commas between them
//	keep, forget, rename-variant            the variant is copied, removed, or gets the Value as its name
type Action struct {
	Do    string `json:"do"`
	Part  string `json:"part,omitempty"`
	To    string `json:"to,omitempty"`
	Key   string `json:"key,omitempty"`
	Value string `json:"value,omitempty"`
}

// Edit is a scenario after an action, and what to look at in it.
type Edit struct {
	Source
	Line int64         `json:"line"` // the first that has changed, from 1; 0 if none has
	Note language.Both `json:"note"` // what else the action has done

	warnings int
}

// change is an action under way on the design that is looked at.
type change struct {
	*file
	Action
	design  *document.Node // unfolded
	section string         // of the part: load or systems
	name    string
	notes   []string

	// attempt counts from 0. An action that has several ways to be written sets more, and
	// is made again if it is refused or draws a warning.
	attempt  int
	more     bool
	possible bool // an earlier attempt was not refused
}

// local are the actions that change one design, and global those that change the whole file.
var (
	local = map[string]func(*change) error{
		"add": (*change).add, "remove": (*change).remove, "connect": (*change).connect, "disconnect": (*change).disconnect,
		"set": (*change).set, "call": (*change).setCall, "setting": (*change).setSetting, "place": (*change).place, "spread": (*change).spread,
		"rate": (*change).setRate, "assume": (*change).assume, "zones": (*change).setZones, "split": (*change).split, "unsplit": (*change).unsplit,
	}
	global = map[string]func(*change) error{
		"rename": (*change).rename, "title": (*change).setTitle, "goal": (*change).setGoal,
		"keep": (*change).keep, "forget": (*change).forget, "rename-variant": (*change).renameVariant,
	}
)

var ofAPart = []string{"remove", "rename", "connect", "disconnect", "set", "call", "setting", "place", "spread", "split", "unsplit"}

// Apply returns the scenario after an action. An error is a sentence for whoever asked, or a
// *document.Errors whose places are in a text that nobody has seen.
func Apply(source Source, a Action, reg *experiments.Registry) (Edit, error) {
	opened, err := open(source, reg)
	if err != nil {
		return Edit{}, err
	}
	a.Value = strings.TrimSpace(a.Value)
	var best Edit
	var refusal error
	for attempt, more := 0, true; more; attempt++ {
		f := *opened
		f.unchanged, f.designs = f.designs, maps.Clone(f.designs)
		c := &change{file: &f, Action: a, design: unfold(f.designs[f.Variant]), attempt: attempt, possible: best.Text != ""}
		edit, err := c.make()
		if err == nil && edit.warnings <= opened.warnings() {
			return edit, nil
		}
		best, refusal, more = cmp.Or(best, edit), cmp.Or(refusal, err), c.more
	}
	if best.Text == "" {
		return Edit{}, refusal
	}
	return best, nil
}

func (c *change) make() (Edit, error) {
	if c.section, c.name, _ = strings.Cut(c.Action.Part, "."); c.Action.Part != "" && (c.part() == nil || c.section != "load" && c.section != "systems") {
		return Edit{}, fmt.Errorf("the design has no part %q", c.name)
	}
	var err error
	switch {
	case c.name == "" && slices.Contains(ofAPart, c.Do):
		err = fmt.Errorf("the action %s needs a part", c.Do)
	case c.decoded == nil && !slices.Contains([]string{"add", "title", "zones"}, c.Do):
		err = errEmpty
	case global[c.Do] != nil:
		err = global[c.Do](c)
	case local[c.Do] != nil:
		err = local[c.Do](c)
		c.commit()
	default:
		err = fmt.Errorf("there is no action %q", c.Do)
	}
	if err != nil {
		return Edit{}, err
	}
	after, line, err := c.write()
	if err != nil {
		return Edit{}, err
	}
	return Edit{after.Source, line, language.Both(strings.Join(c.notes, " ")), after.warnings()}, nil
}

// commit takes the changed design. A variant that is the base itself is edited there, where a reader looks for it.
func (c *change) commit() {
	before := c.designs[c.Variant]
	c.designs[c.Variant] = fold(keepGoal(c.design, unfold(before)), before)
	if len(c.overlayOf(c.Variant)) == 0 {
		c.designs[base] = c.designs[c.Variant]
	}
}

func (c *change) part() *document.Node { return yamledit.At(c.design, c.section, c.name) }

func (c *change) system(name string) *document.Node { return yamledit.At(c.design, "systems", name) }

func (c *change) put(value *document.Node, path ...string) { c.design = with(c.design, value, path...) }

func (c *change) note(format string, args ...any) {
	c.notes = append(c.notes, fmt.Sprintf(format, args...))
}

// value reads the Value as YAML. It is nil if that is empty.
func (c *change) value() (*document.Node, error) {
	if c.Value == "" {
		return nil, nil
	}
	e, err := document.ParseSetting("value=" + c.Value)
	if err != nil || e.Value.Kind == document.Null {
		return nil, err
	}
	return e.Value, nil
}

// unused returns the first of some names that nothing in the design has, or else the last one with a number.
func (c *change) unused(names ...string) string {
	for i := 0; ; i++ {
		name := names[min(i, len(names)-1)]
		if i >= len(names) {
			name = fmt.Sprint(name, "-", i-len(names)+2)
		}
		if !c.isTaken(name) {
			return name
		}
	}
}

// isTaken looks at all sorts of names, because selectors and measures take several.
func (c *change) isTaken(name string) bool {
	for _, section := range []string{"sites", "systems", "load", "faults"} {
		if yamledit.At(c.design, section, name) != nil {
			return true
		}
	}
	return c.scenario() != nil && c.scenario().Knows(name)
}

func checkName(name string) error {
	r := new(document.Reader)
	r.Name(document.NewText(name))
	return r.Err()
}

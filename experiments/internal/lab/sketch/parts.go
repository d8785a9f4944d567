package sketch

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/yamledit"
	"nines/experiments/internal/vocabulary/product"
	"nines/experiments/param"
	"nines/sim/words"
)

var errEmpty = errors.New("the design is empty: add a part first")

// kindOf returns the kind of a system of a design, and its product if it is one. Both may be nil.
func (f *file) kindOf(system *document.Node) (*experiments.System, *product.Product) {
	name := text(system.Get("kind"))
	p := product.Find(f.registry, name)
	if own := yamledit.At(f.root, "products", name); own != nil {
		p = product.Read(new(document.Reader), f.registry, name, own)
	}
	if p != nil {
		return p.Kind, p
	}
	return f.registry.System(name), nil
}

// paramsOf returns the keys that a system of a design can have.
func (f *file) paramsOf(system *document.Node) []param.Param {
	if kind, _ := f.kindOf(system); kind != nil {
		return kind.New().Params()
	}
	return nil
}

func (c *change) add() error {
	if c.Value == usersItem {
		return c.addUsers()
	}
	caller := c.caller()
	name, err := c.addSystem(c.Value)
	if err != nil {
		return err
	}
	system, added := yamledit.At(c.design, "systems", caller), yamledit.At(c.design, "systems", name)
	ways, stores := c.waysToCall(system, added), slices.DeleteFunc(callees(system), func(callee string) bool { return c.canCall(yamledit.At(c.design, "systems", callee)) })
	if c.isCache(added) && len(stores) > 0 { // it belongs in front of the chosen store
		ways = slices.Insert(ways, 0, nil)
	} else if c.Value == cacheItem {
		return errNoStore
	}
	// If no call is possible, the system is added without one.
	switch c.more = caller != "" && c.attempt < len(ways); {
	case c.more && ways[c.attempt] == nil:
		store := stores[max(0, slices.Index(stores, c.name))]
		c.put(c.withCall(added, store, document.NewMap()), "systems", name)
		c.interpose(caller, name, store)
	case c.more:
		c.addCall(caller, name, ways[c.attempt])
	case c.possible:
		return errors.New("an earlier way to add it is better")
	case c.decoded != nil:
		c.note("Nothing calls %q yet.", name)
	}
	return nil
}

// caller returns the system that is to call a new one: the part of the action, or else the nearest one that can.
func (c *change) caller() string {
	candidates := []string{c.name}
	if c.section == "load" {
		candidates = []string{text(c.part().Get("calls"))}
	}
	for i := 0; i < len(candidates); i++ {
		for _, e := range yamledit.Entries(c.design.Get("systems")) {
			if slices.Contains(callees(e.Value), candidates[i]) {
				candidates = words.Once(candidates, e.Key.Text)
			}
		}
	}
	for _, name := range candidates {
		system := yamledit.At(c.design, "systems", name)
		if kind, _ := c.kindOf(system); kind != nil && (kind.Kind == serviceItem || c.canCall(system) && callees(system) == nil) {
			return name
		}
	}
	return ""
}

// addSystem adds a service or a product with the usual rates, and makes it the part that is looked at.
func (c *change) addSystem(item string) (name string, err error) {
	system := document.NewMap(entry("kind", item))
	if _, p := c.kindOf(system); p == nil && item != serviceItem && item != cacheItem {
		return "", fmt.Errorf("the palette has no %q", item)
	}
	names, more, size := c.beginning(item, len(c.zones()))
	if len(yamledit.Entries(c.design.Get("systems"))) > 0 && item == serviceItem {
		names = names[1:] // only the first one faces the users
	}
	if key := placesKey(c.paramsOf(system)); key != "" && size > 0 {
		system.Entries = append(system.Entries, entry(key, strconv.Itoa(size)))
	}
	name = c.unused(names...)
	c.put(document.NewMap(slices.Concat(system.Entries, more)...), "systems", name)
	if size > 0 && riskOf(c.design, each("all")) == "" {
		c.addRisk(name, each(name), usualLife, usualRepair)
	}
	c.file.Part = "systems." + name
	return name, nil
}

// addUsers adds a load, which cannot be without a system to ask.
func (c *change) addUsers() (err error) {
	target := c.entrance("")
	c.file.Part = ""
	if target == "" {
		if target, err = c.addSystem(serviceItem); err != nil {
			return err
		}
		c.note("Users need a system to call, so service %q was added too.", target)
	}
	names, more, _ := c.beginning(usersItem, 0)
	name := c.unused(names...)
	isFirst := c.design.Get("load") == nil && c.design.Get("expect") == nil
	if c.put(document.NewMap(slices.Insert(more, 0, entry("calls", target))...), "load", name); isFirst {
		c.design = withGoal(c.design, usualGoal)
	}
	c.file.Part = cmp.Or(c.file.Part, "load."+name)
	return nil
}

// entrance returns the first system that no other one calls, or else the first of all. It leaves out one.
func (c *change) entrance(except string) string {
	var called []string
	for _, e := range yamledit.Entries(c.design.Get("systems")) {
		if e.Key.Text != except {
			called = append(called, callees(e.Value)...)
		}
	}
	all := slices.DeleteFunc(keys(c.design.Get("systems")), func(name string) bool { return name == except })
	return cmp.Or(slices.Concat(slices.DeleteFunc(slices.Clone(all), func(name string) bool { return slices.Contains(called, name) }), all)...)
}

func (c *change) remove() error {
	if c.section == "systems" {
		behind := slices.DeleteFunc(callees(c.part()), func(name string) bool { return name == c.name })
		callers := slices.DeleteFunc(slices.Clone(behind), func(name string) bool { return !c.canCall(yamledit.At(c.design, "systems", name)) })
		successor := cmp.Or(slices.Concat(callers, behind, []string{c.entrance(c.name)})...)
		if successor == "" {
			return errors.New("a design needs at least one system: add another one first")
		}
		for _, e := range yamledit.Entries(c.design.Get("systems")) {
			if text(e.Value.Get("kind")) == cacheKind && c.storeBehind(e.Key.Text) == c.name && !c.isCache(c.part()) {
				return fmt.Errorf("cache %q needs a store: remove it first, or connect it to another one", e.Key.Text)
			}
		}
		if c.isCache(c.part()) && len(behind) > 0 {
			c.bypass(c.name, behind[0])
		}
		for _, e := range yamledit.Entries(c.design.Get("systems")) {
			c.put(withoutCalls(e.Value, c.name), "systems", e.Key.Text)
		}
		for _, e := range yamledit.Entries(c.design.Get("load")) {
			if c.put(withoutCalls(e.Value, c.name), "load", e.Key.Text); text(e.Value.Get("calls")) == c.name {
				c.aim(e.Key.Text, successor)
			}
		}
	}
	c.put(nil, c.section, c.name)
	c.drop(c.name)
	c.file.Part = ""
	return nil
}

// drop removes the faults, measures and expectations that name something that is gone.
func (c *change) drop(names ...string) {
	gone := slices.Clone(names)
	for i := 0; i < len(gone); i++ {
		for _, e := range yamledit.Entries(c.design.Get("faults")) {
			if faultMentions(e.Value, gone[i]) {
				c.put(nil, "faults", e.Key.Text)
				gone = append(gone, e.Key.Text)
			}
		}
	}
	if len(gone) > len(names) {
		c.note("Its faults were removed too: %s.", words.List(words.Quoted(gone[len(names):]), "and"))
	}
	goal, _ := goalOf(unfold(c.designs[c.Variant]))
	for _, path := range [][]string{{"measure", "report"}, {"expect"}} {
		all := itemsOf(yamledit.At(c.design, path...))
		kept := slices.DeleteFunc(slices.Clone(all), func(item *document.Node) bool {
			return item.Text != goal && slices.ContainsFunc(gone, func(name string) bool { return measureMentions(item.Text, name) })
		})
		if len(kept) == 0 {
			c.put(nil, path...)
		} else if len(kept) < len(all) {
			c.put(document.NewList(kept...), path...)
		}
	}
}

func (c *change) set() error {
	value, err := c.value()
	c.put(value, append([]string{c.section, c.name}, strings.Split(c.Key, ".")...)...)
	return err
}

// setSetting changes a setting of a product under the name and in the section in which it is written.
func (c *change) setSetting() error {
	value, err := c.value()
	_, p := c.kindOf(c.part())
	if err != nil || p == nil {
		return cmp.Or(err, fmt.Errorf("%q is not a product, so it has no settings", c.name))
	}
	path, settings := []string{c.Key}, c.part().Get("settings")
	if w := writtenSetting(p, c.part(), c.Key); w != nil {
		path = w.Path
	}
	// A path leads only through maps, so settings that were copied as a text must become one.
	if parent := yamledit.At(settings, path[:len(path)-1]...); settings != nil && (parent == nil || parent.Kind != document.Map) {
		c.put(product.Fold(p.Written(settings)), c.section, c.name, "settings")
	}
	if c.put(value, slices.Concat([]string{c.section, c.name, "settings"}, path)...); len(yamledit.Entries(c.part().Get("settings"))) == 0 {
		c.put(nil, c.section, c.name, "settings")
	}
	return nil
}

func writtenSetting(p *product.Product, system *document.Node, name string) *product.Written {
	for _, w := range p.Written(system.Get("settings")) {
		if w.Setting != nil && w.Setting.Name == name {
			return &w
		}
	}
	return nil
}

func (c *change) setTitle() error {
	if c.root = with(c.root, document.NewText(c.Value), "title"); c.Value == "" {
		c.root = with(c.root, nil, "title")
	}
	return nil
}

package sketch

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"nines/experiments/document"
	"nines/experiments/internal/scenarios/yamledit"
	"nines/experiments/param"
	"nines/sim/words"
)

// callKeys have maps of calls, each named after its system unless it has the key to.
var callKeys = []string{"calls", "steps", "publish"}

// waysToCall returns how a new call of a system can be written, the best first. A service passes on
// what it is asked for, which not every system can do, and only one store should. A further store is
// written to, because a store may serve reads when it refuses writes. The palette names the exceptions.
func waysToCall(callee *document.Node) []*document.Node {
	if endpoints := keys(callee.Get("endpoints")); endpoints != nil {
		return []*document.Node{document.NewMap(entry("do", endpoints[0]))}
	}
	_, listed := embedded("palette")
	verb := cmp.Or(text(listed.Get(text(callee.Get("kind"))).Get("asks")), "write")
	return []*document.Node{document.NewMap(), document.NewMap(entry("do", verb)), document.NewMap(entry("do", "publish"))}
}

// noteCall says what a new call asks for, if that is not what its caller was asked for.
func (c *change) noteCall(caller, callee string, call *document.Node) {
	if verb := text(call.Get("do")); verb != "" {
		c.note("%s calls %s, and asks for %s each time.", caller, callee, verb)
	} else {
		c.note("%s calls %s.", caller, callee)
	}
}

func calleeOf(key string, call *document.Node) string { return cmp.Or(text(call.Get("to")), key) }

// mapCalls changes each map of calls in a part: its own, and those of its endpoints and groups.
func mapCalls(part *document.Node, change func(calls *document.Node) *document.Node) *document.Node {
	return mapEntries(part, func(key string, value *document.Node) (string, *document.Node) {
		switch {
		case value.Kind != document.Map:
		case slices.Contains(callKeys, key):
			value = change(value)
		case key == "endpoints" || key == "groups":
			value = mapEntries(value, func(name string, own *document.Node) (string, *document.Node) { return name, mapCalls(own, change) })
		}
		return key, value
	})
}

// callsTo returns the calls of a system to another one.
func callsTo(system *document.Node, callee string) (found []*document.Node) {
	mapCalls(system, func(all *document.Node) *document.Node {
		for _, e := range all.Entries {
			if calleeOf(e.Key.Text, e.Value) == callee {
				found = append(found, e.Value)
			}
		}
		return all
	})
	return found
}

// callees returns the systems that one calls, in the order of their first calls.
func callees(system *document.Node) (names []string) {
	mapCalls(system, func(all *document.Node) *document.Node {
		for _, e := range all.Entries {
			names = words.Once(names, calleeOf(e.Key.Text, e.Value))
		}
		return all
	})
	return names
}

// callKey returns the key under which a kind has its calls, or groups with calls; empty if it makes none.
func callKey(table []param.Param) string {
	for _, p := range param.Only(table, "calls", "steps", "groups") {
		return p.Name
	}
	return ""
}

// policiesOf returns the keys that a call of a kind can have.
func policiesOf(table []param.Param) []param.Param {
	switch key := callKey(table); key {
	case "":
		return nil
	case "groups":
		return policiesOf(param.Find(table, key).Value.Inner)
	default:
		return param.Find(table, key).Value.Inner
	}
}

func (f *file) canCall(system *document.Node) bool { return policiesOf(f.paramsOf(system)) != nil }

// withCall adds a call to a system. Each endpoint makes it.
func (f *file) withCall(system *document.Node, callee string, call *document.Node) *document.Node {
	key := callKey(f.paramsOf(system))
	if key == "groups" {
		// A single consumer would be a single point that no form can mend. A group's name may not end in a number.
		_, _, consumers := beginning(serviceItem, len(f.zones()))
		group := document.NewMap(entry("consumers", strconv.Itoa(consumers)), document.NewEntry("calls", document.NewMap(document.NewEntry(callee, call))))
		return yamledit.With(system, []string{key, callee + "-group"}, group)
	}
	inherited := system.Get("endpoints") == nil
	for _, e := range yamledit.Entries(system.Get("endpoints")) {
		if inherited = inherited || e.Value.Get(key) == nil; e.Value.Get(key) != nil {
			system = yamledit.With(system, []string{"endpoints", e.Key.Text, key, callee}, call)
		}
	}
	if inherited {
		return yamledit.With(system, []string{key, callee}, call)
	}
	return system
}

// withoutCalls removes the calls of a part to a system, and all that refers to them.
func withoutCalls(part *document.Node, callee string) *document.Node {
	unless := func(call *document.Node, key string, gone bool) *document.Node {
		if gone {
			return yamledit.With(call, []string{key}, nil)
		}
		return call
	}
	for _, e := range yamledit.Entries(part.Get("groups")) {
		if slices.Equal(callees(e.Value), []string{callee}) {
			part = yamledit.With(part, []string{"groups", e.Key.Text}, nil)
		}
	}
	part = mapCalls(part, func(all *document.Node) *document.Node {
		return mapEntries(all, func(key string, call *document.Node) (string, *document.Node) {
			if calleeOf(key, call) == callee {
				return key, nil
			}
			other := text(call.Get("with"))
			return key, unless(unless(call, "with", calleeOf(other, all.Get(other)) == callee), "fallback", text(call.Get("fallback")) == callee)
		})
	})
	if part.Get("pools").Get(callee) != nil {
		part = yamledit.With(part, []string{"pools", callee}, nil)
	}
	for _, key := range slices.Concat(callKeys, []string{"groups", "pools"}) {
		value := part.Get(key)
		part = unless(part, key, value != nil && value.Kind == document.Map && len(value.Entries) == 0)
	}
	return unless(part, "fallback", text(part.Get("fallback")) == callee)
}

// aim lets a load ask another system, which has other endpoints.
func (c *change) aim(load, system string) {
	if c.note("%s calls %s.", load, system); yamledit.At(c.design, "load", load, "asks") != nil {
		c.note("Its mix of requests is gone.")
	}
	c.put(document.NewText(system), "load", load, "calls")
	c.put(nil, "load", load, "asks")
}

func (c *change) connect() error {
	system := c.part()
	switch kind, _ := c.kindOf(system); {
	case yamledit.At(c.design, "systems", c.Value) == nil:
		return fmt.Errorf("only a system can be called, and the design has none of the name %s", c.Value)
	case c.section == "load" && text(system.Get("calls")) == c.Value, callsTo(system, c.Value) != nil:
		return fmt.Errorf("%s calls %s already", c.name, c.Value)
	case c.section == "load":
		c.aim(c.name, c.Value)
		return nil
	case !c.canCall(system):
		return fmt.Errorf("%s is of a kind that calls no other system", c.name)
	case kind.Kind != serviceItem && system.Get("calls") != nil: // a cache has one store, and a queue one worker
		c.note("It calls only one system, so it no longer calls %s.", words.List(callees(system), "and"))
		system = yamledit.With(system, []string{"calls"}, nil)
	}
	ways := waysToCall(yamledit.At(c.design, "systems", c.Value))
	c.more = c.attempt+1 < len(ways)
	c.put(c.withCall(system, c.Value, ways[c.attempt]), c.section, c.name)
	c.noteCall(c.name, c.Value, ways[c.attempt])
	for _, e := range yamledit.Entries(c.design.Get("systems")) {
		if c.isCache(system) && c.name != c.Value && callsTo(e.Value, c.name) != nil && callsTo(e.Value, c.Value) != nil {
			c.put(withoutCalls(e.Value, c.name), "systems", e.Key.Text)
			c.interpose(e.Key.Text, c.name, c.Value)
		}
	}
	return nil
}

func (f *file) isCache(system *document.Node) bool {
	kind, _ := f.kindOf(system)
	return kind != nil && kind.Kind == "cache"
}

// interpose lets a system call a cache wherever it has called the store behind that. The time of a query stays with the store.
func (c *change) interpose(caller, cache, store string) {
	system := yamledit.At(c.design, "systems", caller)
	all := callsTo(system, store)
	c.put(all[0].Get("query"), "systems", cache, "calls", store, "query")
	c.put(withPolicy(renaming{store: cache}.part(system), cache, "query", nil), "systems", caller)
	c.note("%s calls %s, which calls %s.", caller, cache, store)
	if slices.ContainsFunc(all, func(call *document.Node) bool { return !yamledit.Equal(call.Get("query"), all[0].Get("query")) }) {
		c.note("All its queries take the time of the first one now.")
	}
}

// bypass is the reverse of interpose, for a cache that goes.
func (c *change) bypass(cache, store string) {
	query := callsTo(yamledit.At(c.design, "systems", cache), store)[0].Get("query")
	for _, e := range yamledit.Entries(c.design.Get("systems")) {
		if callsTo(e.Value, cache) != nil && callsTo(e.Value, store) == nil {
			c.put(withPolicy(renaming{cache: store}.part(e.Value), store, "query", query), "systems", e.Key.Text)
			c.note("%s calls %s.", e.Key.Text, store)
		}
	}
}

// withPolicy changes a key of all calls of a system to another one.
func withPolicy(system *document.Node, callee, policy string, value *document.Node) *document.Node {
	return mapCalls(system, func(all *document.Node) *document.Node {
		return mapEntries(all, func(key string, call *document.Node) (string, *document.Node) {
			if calleeOf(key, call) == callee {
				call = yamledit.With(call, []string{policy}, value)
			}
			return key, call
		})
	})
}

func (c *change) disconnect() error {
	if c.section == "load" {
		return fmt.Errorf("%s must call one system: connect it to another one, or remove it", c.name)
	} else if callsTo(c.part(), c.To) == nil {
		return fmt.Errorf("%s makes no call to %s", c.name, c.To)
	}
	c.put(withoutCalls(c.part(), c.To), c.section, c.name)
	return nil
}

func (c *change) setCall() error {
	value, err := c.value()
	if err == nil && callsTo(c.part(), c.To) == nil {
		err = fmt.Errorf("%s makes no call to %s", c.name, c.To)
	}
	c.put(withPolicy(c.part(), c.To, c.Key, value), c.section, c.name)
	return err
}

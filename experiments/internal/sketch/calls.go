package sketch

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"nines/experiments/document"
	"nines/experiments/internal/yamledit"
	"nines/experiments/param"
	"nines/sim/words"
)

// callKeys have maps of calls, each named after its system unless it has the key to.
var callKeys = []string{"calls", "steps", "publish"}

// calls are the ways to write a new call. A service passes on what it is asked for, which not
// every system can do, and only one store should.
var calls = []*document.Node{document.NewMap(), document.NewMap(entry("do", "read")), document.NewMap(entry("do", "write")), document.NewMap(entry("do", "publish"))}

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

// withCall adds a call to a system, in one of the ways to write it. Each endpoint makes it.
func (f *file) withCall(system *document.Node, callee string, way int) *document.Node {
	key, call := callKey(f.paramsOf(system)), calls[way]
	if key == "groups" {
		// A single consumer would be a single point that no form can mend. A group's name may not end in a number.
		_, _, consumers := beginning(serviceItem, len(f.zones()))
		group := document.NewMap(entry("consumers", strconv.Itoa(consumers)), document.NewEntry("calls", document.NewMap(document.NewEntry(callee, call))))
		return yamledit.With(system, []string{key, callee + "-group"}, group)
	}
	inherited := system.Get("endpoints") == nil
	for _, e := range entriesOf(system.Get("endpoints")) {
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
	for _, e := range entriesOf(part.Get("groups")) {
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
	c.more = c.attempt+1 < len(calls)
	c.put(c.withCall(system, c.Value, c.attempt), c.section, c.name)
	return nil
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

// setCall changes a policy of all calls of a system to another one.
func (c *change) setCall() error {
	value, err := c.value()
	if err == nil && callsTo(c.part(), c.To) == nil {
		err = fmt.Errorf("%s makes no call to %s", c.name, c.To)
	}
	c.put(mapCalls(c.part(), func(all *document.Node) *document.Node {
		return mapEntries(all, func(key string, call *document.Node) (string, *document.Node) {
			if calleeOf(key, call) == c.To {
				call = yamledit.With(call, []string{c.Key}, value)
			}
			return key, call
		})
	}), c.section, c.name)
	return err
}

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
// what it is asked for, which not every system can do, and only one store can give the answer.
func (c *change) waysToCall(caller, callee *document.Node) []*document.Node {
	asking := func(verb string) *document.Node { return document.NewMap(entry("do", verb)) }
	if endpoints := keys(callee.Get("endpoints")); endpoints != nil {
		return []*document.Node{asking(endpoints[0])}
	}
	if verb := c.sideVerb(callee); verb != "" && isService(caller) && slices.ContainsFunc(callees(caller), c.isDatabase) {
		return []*document.Node{asking(verb)}
	} else if verb != "" {
		return []*document.Node{document.NewMap(), asking(verb)}
	}
	return []*document.Node{document.NewMap(), document.NewMap(entry("pass-answer", "false")), asking("write"), asking("publish")}
}

// sideVerb returns what a service asks of a system that stands beside its database. It is empty if the palette does not say.
func (f *file) sideVerb(system *document.Node) string {
	return text(listing(f.registry, text(system.Get("kind"))).Get("asks"))
}

// isDatabase also holds for a cache in front of one.
func (c *change) isDatabase(name string) bool {
	return !c.canCall(c.system(name)) && c.sideVerb(c.system(name)) == "" || c.storeBehind(name) != ""
}

// addCall adds a call, and fits the other calls of the caller to it.
func (c *change) addCall(caller, callee string, call *document.Node) {
	c.put(c.withCall(c.system(caller), callee, call), "systems", caller)
	c.noteCall(caller, callee, call)
	switch {
	case !isService(c.system(caller)):
	case isService(c.system(callee)):
		c.joinSplit(caller, callee)
	case c.isDatabase(callee) && call.Get("do") == nil:
		c.setAside(caller)
	}
}

// setAside leaves the reads and writes of a service to its new database. So a design does not
// depend on whether Redis or a queue was added before the database or after it.
func (c *change) setAside(caller string) {
	for _, name := range callees(c.system(caller)) {
		verb, all := c.sideVerb(c.system(name)), callsTo(c.system(caller), name)
		if passesOn := len(all) == 1 && all[0].Get("do") == nil; passesOn && verb != "" && c.storeBehind(name) == "" {
			c.putPolicy(caller, name, "do", document.NewText(verb))
			c.noteCall(caller, name, callsTo(c.system(caller), name)[0])
		}
	}
}

// noteCall says what a new call asks for, if that is not what its caller was asked for.
func (c *change) noteCall(caller, callee string, call *document.Node) {
	if verb := text(call.Get("do")); verb != "" {
		c.note("%q calls %q, always with the operation %s.", caller, callee, verb)
	} else {
		c.note("%q calls %q.", caller, callee)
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
		_, _, consumers := f.beginning(serviceItem, len(f.zones()))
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
		return mapEntries(withShare(all, callee, nil), func(key string, call *document.Node) (string, *document.Node) {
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
	if c.note("Workload %q calls %q.", load, system); yamledit.At(c.design, "load", load, "asks") != nil {
		c.note("Its request mix was removed.")
	}
	c.put(document.NewText(system), "load", load, "calls")
	c.put(nil, "load", load, "asks")
}

func (c *change) connect() error {
	system := c.part()
	switch kind, _ := c.kindOf(system); {
	case yamledit.At(c.design, "systems", c.Value) == nil:
		return fmt.Errorf("only a system can be called, and the design has no system named %q", c.Value)
	case c.section == "load" && text(system.Get("calls")) == c.Value, callsTo(system, c.Value) != nil:
		return fmt.Errorf("there is already a call from %q to %q", c.name, c.Value)
	case c.section == "load":
		c.aim(c.name, c.Value)
		return nil
	case text(system.Get("kind")) == redisItem && !c.canCall(c.system(c.Value)):
		c.turnIntoCache()
	case !c.canCall(system):
		return c.cannotCall()
	case kind.Kind != serviceItem && system.Get("calls") != nil: // a cache has one store, and a queue one worker
		c.note("It can call only one system, so it no longer calls %s.", words.List(words.Quoted(callees(system)), "and"))
		c.dropFallbacks(c.name)
		c.put(nil, "systems", c.name, "calls")
	}
	for _, cache := range callees(c.part()) {
		if c.storeBehind(cache) == c.Value {
			return fmt.Errorf("%q already reaches %q through cache %q", c.name, c.Value, cache)
		}
	}
	ways := c.waysToCall(c.part(), c.system(c.Value))
	c.more = c.attempt+1 < len(ways)
	c.addCall(c.name, c.Value, ways[c.attempt])
	if c.isCache(c.part()) && c.name != c.Value {
		c.putInFront(c.name, c.Value)
	} else if c.storeBehind(c.Value) != "" {
		c.useCache(c.name, c.Value)
	}
	return nil
}

// cannotCall refuses a call that a store would make, and says what may have been meant.
func (c *change) cannotCall() error {
	if c.canCall(c.system(c.Value)) {
		return fmt.Errorf("%q cannot call other systems: an arrow begins at the caller, so connect %q to %[1]q", c.name, c.Value)
	}
	return fmt.Errorf("%q cannot call other systems: let a service call both, or give %[1]q more machines for replicas", c.name)
}

func (c *change) putPolicy(caller, callee, policy string, value *document.Node) {
	c.put(withPolicy(c.system(caller), callee, policy, value), "systems", caller)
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
		return fmt.Errorf("%q must call one system: connect it to another one, or remove it", c.name)
	} else if callsTo(c.part(), c.To) == nil {
		return fmt.Errorf("%q makes no call to %q", c.name, c.To)
	}
	if text(c.part().Get("kind")) == cacheKind {
		return fmt.Errorf("%q must call one system: connect it to another one, or remove it", c.name)
	}
	c.dropFallbacks(c.name)
	c.put(withoutCalls(c.part(), c.To), c.section, c.name)
	return nil
}

func (c *change) setCall() error {
	value, err := c.value()
	if err == nil && callsTo(c.part(), c.To) == nil {
		err = fmt.Errorf("%q makes no call to %q", c.name, c.To)
	}
	if isService(c.part()) && slices.Contains([]string{"do", "chance", "share"}, c.Key) {
		// Only a call without these keys passes its answer back, and another call may do that already.
		c.putPolicy(c.name, c.To, "pass-answer", nil)
		if c.more = c.attempt == 0; !c.more {
			c.putPolicy(c.name, c.To, "pass-answer", document.NewText("false"))
		}
	}
	if err == nil && c.Key == "share" {
		return c.setShare(value)
	}
	c.put(withPolicy(c.part(), c.To, c.Key, value), c.section, c.name)
	return err
}

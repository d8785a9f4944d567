package sketch

import (
	"errors"
	"slices"

	"nines/experiments/document"
	"nines/experiments/internal/scenarios/yamledit"
)

const (
	cacheKind = "cache"
	// cacheTimeout is how long a service waits for a cache before it asks the store itself. It is a guess.
	cacheTimeout = "200ms"
)

var errNoStore = errors.New("a cache needs a store behind it: choose a database that a service calls, and then add the cache")

func (f *file) isCache(system *document.Node) bool {
	kind, _ := f.kindOf(system)
	return kind != nil && kind.Kind == cacheKind
}

// storeBehind returns the system that a cache asks after a miss. It is empty for any other system.
func (c *change) storeBehind(name string) string {
	if behind := callees(c.system(name)); behind != nil && c.isCache(c.system(name)) {
		return behind[0]
	}
	return ""
}

// turnIntoCache replaces Redis as a store, which has no misses, by a cache on the same machines.
func (c *change) turnIntoCache() {
	cache := document.NewMap(entry("kind", cacheKind))
	cache = yamledit.With(cache, []string{"machines"}, c.part().Get("replicas"))
	cache = yamledit.With(cache, []string{"on"}, c.part().Get("on"))
	c.note("%q is now a cache: its keys are divided among its machines, and a machine that crashes loses its keys.", c.name)
	if c.part().Get("settings") != nil {
		c.note("Its store settings were removed.")
	}
	c.put(cache, "systems", c.name)
}

// putInFront fits the callers of a cache to the store that it has got.
func (c *change) putInFront(cache, store string) {
	for _, caller := range keys(c.design.Get("systems")) {
		if caller != store && callsTo(c.system(caller), cache) != nil {
			c.useCache(caller, cache)
		}
	}
}

// useCache lets a system that calls a cache reach the store behind it only that way.
func (c *change) useCache(caller, cache string) {
	if store := c.storeBehind(cache); callsTo(c.system(caller), store) != nil && caller != cache && store != cache {
		c.put(withoutCalls(c.system(caller), cache), "systems", caller)
		c.interpose(caller, cache, store)
	} else {
		c.addFallback(caller, cache, store)
	}
}

// interpose lets a system call a cache wherever it has called the store behind that. The time of a query stays with the store.
func (c *change) interpose(caller, cache, store string) {
	all := callsTo(c.system(caller), store)
	c.put(all[0].Get("query"), "systems", cache, "calls", store, "query")
	c.put(withPolicy(renaming{store: cache}.part(c.system(caller)), cache, "query", nil), "systems", caller)
	c.note("%q calls %q, which calls %q.", caller, cache, store)
	if slices.ContainsFunc(all, func(call *document.Node) bool { return !yamledit.Equal(call.Get("query"), all[0].Get("query")) }) {
		c.note("All its queries now have the query time of the first one.")
	}
	c.addFallback(caller, cache, store)
}

// addFallback lets a service go on without its cache, as applications do. Policies that are written stay.
func (c *change) addFallback(caller, cache, store string) {
	has := func(policy string) bool {
		return slices.ContainsFunc(callsTo(c.system(caller), cache), func(call *document.Node) bool { return call.Get(policy) != nil })
	}
	if !isService(c.system(caller)) || has("fallback") {
		return
	}
	if !has("timeout") {
		c.putPolicy(caller, cache, "timeout", document.NewText(cacheTimeout))
	}
	c.putPolicy(caller, cache, "fallback", document.NewText(store))
	c.note("If %q fails, %q calls %q directly.", cache, caller, store)
}

// dropFallbacks is the reverse of addFallback, for all callers of a cache that loses its store.
func (c *change) dropFallbacks(cache string) {
	store := c.storeBehind(cache)
	for _, caller := range keys(c.design.Get("systems")) {
		if all := callsTo(c.system(caller), cache); store != "" && all != nil && text(all[0].Get("fallback")) == store {
			if c.putPolicy(caller, cache, "fallback", nil); text(all[0].Get("timeout")) == cacheTimeout {
				c.putPolicy(caller, cache, "timeout", nil)
			}
		}
	}
}

// bypass is the reverse of interpose, for a cache that goes.
func (c *change) bypass(cache, store string) {
	c.dropFallbacks(cache)
	query := callsTo(c.system(cache), store)[0].Get("query")
	for _, e := range yamledit.Entries(c.design.Get("systems")) {
		if callsTo(e.Value, cache) != nil && callsTo(e.Value, store) == nil {
			c.put(withPolicy(renaming{cache: store}.part(e.Value), store, "query", query), "systems", e.Key.Text)
			c.note("%q calls %q.", e.Key.Text, store)
		}
	}
}

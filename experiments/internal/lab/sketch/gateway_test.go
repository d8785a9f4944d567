package sketch_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"nines/experiments/internal/lab/sketch"
	"nines/sim/tier"
)

func on(system, do, value string) act { return act{Do: do, Part: "systems." + system, Value: value} }

func share(to, value string) act {
	return act{Do: "call", Part: "systems.gateway", To: to, Key: "share", Value: value}
}

// plainShop has two services with one database, and Redis before the database was there.
func plainShop(t *testing.T) string {
	return apply(t, palette.Templates[0].Text, act{Do: "add", Value: "users"}, on("web", "rename", "gateway"),
		on("gateway", "add", "service"), on("api", "rename", "orders"), on("gateway", "add", "service"), on("api", "rename", "catalog"),
		on("catalog", "add", "redis"), on("orders", "add", "postgres"), on("orders", "add", "kafka"),
		on("events", "add", "service"), on("api", "rename", "worker"), on("worker", "connect", "db"), on("catalog", "connect", "db")).Text
}

func gatewayShop(t *testing.T) string {
	return apply(t, plainShop(t), on("redis", "connect", "db"), on("gateway", "split", ""), share("orders", "30%")).Text
}

func checkEdges(t *testing.T, text string, want map[string]string) {
	t.Helper()
	got := map[string]string{}
	for _, p := range look(t, sketch.Source{Text: text}).Parts {
		for _, e := range p.Edges {
			got[p.Name] += fmt.Sprint(e.To, e.Label)
		}
	}
	for name := range want {
		if got[name] != want[name] {
			t.Errorf("%s has the edges %s, want %s, in\n%s", name, got[name], want[name], text)
		}
	}
	checkServes(t, text)
}

func TestEdgesSayWhatTakesThem(t *testing.T) {
	tier.Middle(t)
	checkEdges(t, plainShop(t), map[string]string{
		"users": "gateway[50% reads]", "gateway": "orders[each request]catalog[each request]", "catalog": "redis[reads only]db[each request]",
		"orders": "db[each request]events[publishes]", "events": "worker[each message]", "worker": "db[each request]",
	})
	shop := gatewayShop(t)
	checkEdges(t, shop, map[string]string{"catalog": "redis[each request]db[on failure]", "redis": "db[misses and writes]"})
	checkEdges(t, apply(t, shop, on("redis", "remove", "")).Text, map[string]string{"catalog": "db[each request]"})
	checkEdges(t, apply(t, shop, on("worker", "add", "cache")).Text, map[string]string{"worker": "cache[each request]db[on failure]"})
	checkEdges(t, apply(t, shop, on("worker", "connect", "redis")).Text, map[string]string{"worker": "redis[each request]db[on failure]"})
}

func TestSharesAddUp(t *testing.T) {
	tier.Middle(t)
	shop, third := gatewayShop(t), on("gateway", "add", "service")
	for want, actions := range map[string][]act{
		"orders[30%]catalog[70%]":                   nil,
		"orders[20%]catalog[46.67%]api[33.33%]":     {third},
		"orders[30%]catalog[70%]api[each request]":  {third, share("api", "")},
		"orders[37.5%]api[62.5%]":                   {third, on("catalog", "remove", ""), on("redis", "remove", "")},
		"orders[45%]catalog[45%]api[10%]":           {third, share("api", "100%"), share("api", "10%")},
		"orders[each request]catalog[each request]": {on("gateway", "unsplit", "")},
	} {
		checkEdges(t, apply(t, shop, actions...).Text, map[string]string{"gateway": want})
	}
}

func TestAServiceOutlivesItsCache(t *testing.T) {
	checkServes(t, strings.Replace(gatewayShop(t), "faults:\n", "faults:\n  gone: {crash: redis, at: 1s}\n", 1))
}

func TestFormsAgreeWithThePicture(t *testing.T) {
	tier.Middle(t)
	text := apply(t, gatewayShop(t), act{Do: "set", Part: "systems.events", Key: "groups.api-group.consumers", Value: "2"},
		act{Do: "set", Part: "systems.orders", Key: "balancer", Value: "caller"}, act{Do: "set", Part: "systems.gateway", Key: "balancers", Value: "2"}).Text
	for name, want := range map[string][2]string{
		"events":  {"3 Controllers 3 Consumers 2", "Machines 3 Controllers 3 Consumers 2"},
		"gateway": {"3 Balancers 6", "Machines 3 Balancers each-site In each zone 2"},
		"orders":  {"3", "Machines 3 Balancers caller"},
	} {
		view := look(t, sketch.Source{Text: text, Part: "systems." + name})
		part := view.Parts[slices.IndexFunc(view.Parts, func(p sketch.Part) bool { return p.Name == name })]
		var machines int64
		for _, place := range part.Places {
			machines += place.Machines
		}
		drawn, form := fmt.Sprint(machines), ""
		for _, h := range part.Helpers {
			drawn += fmt.Sprint(" ", h.Label, " ", h.Machines)
		}
		for _, g := range view.Form {
			for _, f := range g.Fields {
				if f.Label == "Machines" || g.Sort == "helpers" {
					form += fmt.Sprint(" ", f.Label, " ", cmp.Or(f.Value, string(f.Usual)))
				}
			}
		}
		if got := [2]string{drawn, strings.TrimSpace(form)}; got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
}

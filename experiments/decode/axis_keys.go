package decode

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"nines/experiments"
	"nines/experiments/param"
	"nines/sim/words"
)

// The tables in this file only describe where a path leads, so that an axis can be labelled. They
// add the inner keys of those values that the decoder reads by itself.

// fixedKeys returns the keys of the parts that depend on no kind, by the name of the part.
var fixedKeys = sync.OnceValue(func() map[string][]param.Param {
	of := make(map[string][]param.Param)
	for _, part := range Parts() {
		of[part.Name] = part.Keys
	}
	of["load"] = slices.Concat(of["load"], of["open"], of["schedule"])
	describe(of["load"], "open", param.Value{Inner: of["daily"]})
	describe(of["load"], "closed", param.Value{Inner: of["closed"]})
	describe(of["load"], "surge", param.Value{Inner: of["surge"]})
	describe(of["load"], "asks", param.Value{Named: true, EachShorthand: "share", Inner: []param.Param{{Name: "share", Label: "request share"}}})
	// The keys of one link are the last of their part.
	first := slices.IndexFunc(of["links"], func(p param.Param) bool { return p.Name == "latency" })
	of["links"], of["link"] = of["links"][:first:first], of["links"][first:]
	for i, p := range of["links"] {
		if p.Value.Says == "link" {
			of["links"][i].Value = param.Value{Inner: of["link"], Shorthand: "latency"}
		}
	}
	return of
})

func describe(table []param.Param, name string, v param.Value) {
	table[slices.IndexFunc(table, func(p param.Param) bool { return p.Name == name })].Value = v
}

// pairKey describes the link between two sites.
func pairKey() param.Param {
	link := fixedKeys()["link"]
	paths := param.Param{Name: pathsKey, Label: "network paths", Value: param.Value{Named: true, Inner: link, EachShorthand: "latency"}}
	return param.Param{Name: "link", Value: param.Value{Inner: append(slices.Clip(link), paths), Shorthand: "latency"}}
}

// rackKeys are those of a region whose sites are numbered.
var rackKeys = []param.Param{{Name: racksKey}, {Name: "machines", Label: "machines per rack"}}

// systemKeys returns the keys of a system of a kind, which may be nil.
func systemKeys(kind *experiments.System) []param.Param {
	var own []param.Param
	if kind != nil {
		own = valueOf(kind).Inner
	}
	return slices.Concat(own, new(experiments.Placed).CommonParams(), []param.Param{
		{Name: "kind", Label: "system", Yields: true},
		{Name: "like", Label: "base system", Yields: true},
		{Name: hostKey, Label: "host system", Yields: true},
		{Name: "settings", Yields: true},
	})
}

// faultKeys returns the keys of a fault of a kind, in the words of that kind.
func faultKeys(kind *experiments.FaultKind) []param.Param {
	noun := cmp.Or(kind.Labels.Occurrence, "fault")
	schedule := scheduleKeys()
	for i, p := range schedule {
		switch {
		case kind.Labels.Failure:
		case p.Name == "life":
			schedule[i].Label = "time between " + words.Plural(noun)
		case p.Name == "repair":
			schedule[i].Label = param.Find(schedule, "for").Label
		}
	}
	table := []param.Param{{Name: kind.Name, Label: cmp.Or(kind.Labels.Target, "%s target")}}
	if kind.New != nil {
		table = append(table, kind.New().Params()...)
	}
	table = append(table, schedule...)
	for i, p := range table {
		if strings.Contains(p.Label, "%s") {
			table[i].Label = labelIn(noun, p)
		}
	}
	return table
}

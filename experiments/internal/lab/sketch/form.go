package sketch

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/scenarios/yamledit"
	"nines/experiments/internal/vocabulary/intro"
	"nines/experiments/internal/vocabulary/product"
	"nines/experiments/param"
)

// Group is some fields of a form.
type Group struct {
	Sort   string  `json:"sort"` // main, routing, call, places, helpers, rates, keys or settings
	To     string  `json:"to"`   // of a call
	Fields []Field `json:"fields"`
	Button *Button `json:"button"` // may be nil
}

// Button is an action that needs no value.
type Button struct {
	Action
	Label language.Both `json:"label"`
}

// Field is a value that can be changed: by its action, with a new Value.
type Field struct {
	Action
	Label   language.Both `json:"label"` // empty: the Key says it
	Help    language.Both `json:"help"`
	Unit    language.Both `json:"unit"`  // what may stand there
	Usual   language.Both `json:"usual"` // what an empty field means
	Choices []string      `json:"choices"`
}

// The keys of loads and calls that matter most. Those of kinds are in package intro.
var (
	loadKeys = []string{"open", "closed", "deadline", "fulfil-within", "at", "reads", "timeout", "retry"}
	policies = []string{"do", "chance", "optional", "timeout", "retry", "breaker", "fallback", "query"}
)

// labels has words for the keys that most designs have.
var labels = map[string]language.Both{
	"open": "Requests", "closed": "Clients", "deadline": "Deadline", "fulfil-within": "Work done within", "at": "Zone", "reads": "Reads",
	"do": "Operation", "timeout": "Timeout", "retry": "Retries", "breaker": "Circuit breaker", "fallback": "Fallback", "query": "Query time",
	"cores": "Cores", "threads": "Threads", "service": "Service time", "queue": "Queue", "proxy": "Balancer software", "check": "Health check", "rate-limit": "Rate limit",
	"chance": "Chance", "optional": "Optional", "parallel": "Calls in parallel", "size": "Keys", "ttl": "Time to live", "balancers": "In each zone",
}

// fields returns those of some keys of a table that a line of text can set.
func fields(a Action, own *document.Node, table []param.Param, names []string) (all []Field) {
	for _, name := range names {
		for _, p := range param.Only(table, name) {
			value, unit := own.Get(name), p.Value.Says
			if short := param.Only(p.Value.Inner, p.Value.Shorthand); len(short) > 0 {
				unit = name + "." + short[0].Name + ": " + short[0].Value.Says
			} else if p.Value.Named || value == nil && p.Value.Inner != nil && name != "open" {
				continue
			}
			_, usual, _ := strings.Cut(p.Doc, "default: ")
			a.Key, a.Value = name, yamledit.Spelled(value)
			f := Field{Action: a, Label: labels[name], Help: language.Both(intro.CutAt(p.Doc, "; default: ", "; see ", ". ")), Unit: language.Both(unit)}
			f.Usual = language.Both(cmp.Or(p.Default, intro.CutAt(usual, "; ", ". ")))
			if name == "proxy" { // its "none" would deny that there is a balancer
				f.Usual = "generic"
			}
			if form, _, _ := p.Value.Form(); form == param.FormChoice {
				f.Unit, f.Choices = "", p.Value.Choices
			}
			all = append(all, f)
			break
		}
	}
	return all
}

func (f *file) partForm(p Part, design *document.Node) []Group {
	groups := []Group{{Sort: "main", Fields: []Field{{Action: Action{Do: "rename", Part: p.Path, Value: p.Name}, Label: "Name"}}}}
	set := Action{Do: "set", Part: p.Path}
	if p.Load {
		parts := decode.Parts()
		table := parts[slices.IndexFunc(parts, func(p decode.Part) bool { return p.Name == "load" })].Keys
		own := yamledit.At(design, "load", p.Name)
		names := slices.DeleteFunc(slices.Clone(loadKeys), func(key string) bool {
			return (key == "open" || key == "closed") && own.Get(key) == nil || key == "at" && f.zones() == nil
		})
		all := fields(set, own, table, names)
		if i := slices.IndexFunc(all, func(f Field) bool { return f.Key == "at" }); i >= 0 {
			all[i].Unit, all[i].Choices = "", f.zones()
		}
		return append(groups, Group{Sort: "keys", Fields: all})
	}
	own := yamledit.At(design, "systems", p.Name)
	groups = append(groups, f.routingForm(p, design))
	for _, to := range callees(own) {
		groups = append(groups, f.callForm(p, design, to))
	}
	if f.isPlaceable(p.Name) {
		groups = append(groups, f.placesForm(p))
	}
	groups = append(groups, f.helpersForm(p, own))
	rates := ratesForm(p.Path, yamledit.At(design, "faults", riskOf(design, each(p.Name))), "Each machine fails every")
	if p.hasBalancers() {
		rates.Fields[0].Help = "load balancers are not included"
	}
	if !slices.Contains(unfailing(f.scenario()), p.Name) && rates.Fields[0].Value == "" {
		rates.Fields[0].Usual = "as set by the scenario's other faults"
	}
	if groups = append(groups, rates); f.scenario().Managed(p.Name) {
		rates.Fields[0].Label = "The whole service fails every"
	}
	kind, real := f.kindOf(own)
	if table := kind.New().Params(); real != nil {
		groups = append(groups, settingsForm(p.Path, own, real))
	} else {
		groups = append(groups, Group{Sort: "keys", Fields: withEndpoints(fields(set, own, table, f.mainKeys(own)), own.Get("endpoints"))})
	}
	return slices.DeleteFunc(groups, func(g Group) bool { return g.Fields == nil && g.Button == nil })
}

// routingForm says which calls a request makes, and in which order.
func (f *file) routingForm(p Part, design *document.Node) Group {
	own, g := yamledit.At(design, "systems", p.Name), Group{Sort: "routing"}
	routes, services := routesOf(own), splittable(design, own)
	if routes != nil {
		g.Button = &Button{Action{Do: "unsplit", Part: p.Path}, "Make all calls for each request"}
	} else if len(services) > 1 {
		g.Button = &Button{Action{Do: "split", Part: p.Path}, "Split the traffic, as a gateway"}
	}
	for _, to := range callees(own) {
		if routes != nil && slices.Contains(slices.Concat(routes, services), to) {
			share := Action{Do: "call", Part: p.Path, To: to, Key: "share", Value: text(callsTo(own, to)[0].Get("share"))}
			g.Fields = append(g.Fields, Field{Action: share, Label: language.Both("Traffic to " + to), Usual: "each request"})
		}
	}
	if makesSeveralCalls := len(callees(own)) > max(1, len(routes)); makesSeveralCalls || own.Get("parallel") != nil {
		g.Fields = append(g.Fields, fields(Action{Do: "set", Part: p.Path}, own, f.paramsOf(own), []string{"parallel"})...)
	}
	return g
}

func (f *file) callForm(p Part, design *document.Node, to string) Group {
	own, callee := yamledit.At(design, "systems", p.Name), yamledit.At(design, "systems", to)
	calls := callsTo(own, to)
	isLeftOut := map[string]bool{
		"do":     len(calls) > 1, // each asks for something else
		"chance": len(calls) > 1 || calls[0].Get("share") != nil,
		"query":  f.canCall(callee),
	}
	names := slices.DeleteFunc(slices.Clone(policies), func(key string) bool { return isLeftOut[key] })
	all := fields(Action{Do: "call", Part: p.Path, To: to}, calls[0], policiesOf(f.paramsOf(own)), names)
	if len(all) > 0 && all[0].Key == "do" {
		all[0].Choices = keys(callee.Get("endpoints"))
	}
	return Group{"call", to, all, &Button{Action{Do: "disconnect", Part: p.Path, To: to}, "Disconnect"}}
}

// withEndpoints adds the service time of each endpoint that has its own. That of the service goes if none is left to use it.
func withEndpoints(all []Field, endpoints *document.Node) []Field {
	i := slices.IndexFunc(all, func(f Field) bool { return f.Key == "service" })
	if i < 0 || endpoints == nil {
		return all
	}
	var own []Field
	for _, e := range endpoints.Entries {
		if time := e.Value.Get("service"); time != nil {
			f := all[i]
			f.Key, f.Value, f.Label = "endpoints."+e.Key.Text+".service", yamledit.Spelled(time), language.Both("Service time of "+e.Key.Text)
			own = append(own, f)
		}
	}
	if len(own) < len(endpoints.Entries) {
		own = append(own, all[i])
	}
	return slices.Replace(all, i, i+1, own...)
}

// mainKeys returns the keys that a new part of this kind has, and then those that introduce the kind.
func (f *file) mainKeys(system *document.Node) []string {
	kind, _ := f.kindOf(system)
	in, err := intro.Written(kind)
	if err != nil {
		in = intro.Plain(kind)
	}
	_, first, _ := f.beginning(kind.Kind, 0)
	names := keys(document.NewMap(first...))
	for _, p := range in.Keys {
		if p.Name != placesKey(in.Keys) && !slices.Contains(names, p.Name) {
			names = append(names, p.Name)
		}
	}
	return names
}

func (f *file) placesForm(p Part) Group {
	places := f.placesOf(p.Name)
	field := func(zone string, machines int64) Field {
		return Field{Action: Action{Do: "place", Part: p.Path, Key: zone, Value: strconv.FormatInt(machines, 10)}}
	}
	g := Group{Sort: "places", Fields: []Field{field("", total(places))}}
	g.Fields[0].Label = "Machines"
	if len(f.zones()) > 1 {
		g.Button = &Button{Action{Do: "spread", Part: p.Path}, "Spread over all zones"}
	}
	if zones := f.zones(); len(zones) <= zoneFieldsMax {
		for _, zone := range zones {
			g.Fields = append(g.Fields, field(zone, total(slices.DeleteFunc(slices.Clone(places), func(site param.Site) bool { return site.Name != zone }))))
		}
	}
	return g
}

// zoneFieldsMax keeps the racks of a large cluster out of the form.
const zoneFieldsMax = 12

func ratesForm(part string, risk *document.Node, label language.Both) Group {
	const unit = "a mean time, such as 90d or 4h"
	return Group{Sort: "rates", Fields: []Field{
		{Action: Action{Do: "rate", Part: part, Key: "life", Value: meanOf(risk.Get("life"))}, Label: label, Unit: unit, Usual: "never"},
		{Action: Action{Do: "rate", Part: part, Key: "repair", Value: cmp.Or(meanOf(risk.Get("repair")), yamledit.Spelled(risk.Get("for")))}, Label: "The repair takes"},
	}}
}

func settingsForm(part string, system *document.Node, p *product.Product) Group {
	g := Group{Sort: "settings"}
	for _, s := range p.Settings {
		f := Field{Action: Action{Do: "setting", Part: part, Key: s.Name}, Help: language.Both(s.Doc), Unit: language.Both(s.Unit), Usual: language.Both(s.Default)}
		if w := writtenSetting(p, system, s.Name); w != nil {
			f.Value = yamledit.Spelled(w.Value)
		}
		if !s.Numeric && s.Unit == "" {
			f.Choices = s.Values
		}
		g.Fields = append(g.Fields, f)
	}
	return g
}

func (f *file) designForm(design *document.Node) []Group {
	_, goal := goalOf(design)
	main := Group{Sort: "main", Fields: []Field{
		{Action: Action{Do: "title", Value: text(f.root.Get("title"))}, Label: "Title"},
		{Action: Action{Do: "zones", Value: strings.Join(keys(design.Get("sites")), ", ")}, Label: "Zones", Help: "locations that fail independently; results call them sites", Unit: "names, such as a, b, c"},
	}}
	if users(design) != "" {
		main.Fields = append(main.Fields, Field{Action: Action{Do: "goal", Value: goal}, Label: "Goal", Help: "the share of a year's requests that must succeed", Unit: "share, such as 99.95%", Usual: "no goal"})
	}
	if f.Variant != "" {
		main.Fields = append(main.Fields, Field{Action: Action{Do: "rename-variant", Value: f.Variant}, Label: "Name of this design"})
	}
	if f.decoded == nil || f.zones() == nil {
		return []Group{main}
	}
	return []Group{main, ratesForm("", f.zoneRisk(), "Each zone fails every")}
}

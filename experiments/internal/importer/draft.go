package importer

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"nines/experiments/document"
	"nines/experiments/internal/importer/callgraph"
	"nines/experiments/internal/importer/spans"
	"nines/sim/words"
)

// draft writes the tree of a scenario. Comments belong to values, so they go when a correction replaces these.
type draft struct {
	*model
	comments   map[*document.Node]comment
	sites      map[string]string // by the name of the zone
	zones      []string          // sorted
	pools      []*pool
	entries    []entry
	branches   map[*callgraph.Branch]string // their names
	nearMisses []addition                   // of the corrections, whose names are nearly those of others
}

type comment struct {
	text  string
	guess bool
}

// entry is where the scenario has a traced entry point.
type entry struct {
	*callgraph.Entry
	load, asked string // asked is empty unless the service has endpoints
}

// keys are the entries of a map in the making.
type keys []document.Entry

func (k *keys) set(key string, value *document.Node) {
	if i := slices.IndexFunc(*k, func(e document.Entry) bool { return e.Key.Text == key }); i >= 0 {
		(*k)[i].Value = value
	} else {
		*k = append(*k, document.NewEntry(key, value))
	}
}

func (k *keys) say(key, value string) { k.set(key, document.NewText(value)) }
func (k keys) node() *document.Node   { return document.NewMap(k...) }
func number(n int64) string           { return strconv.FormatInt(n, 10) }

func newDraft(m *model) *draft {
	return &draft{model: m, comments: map[*document.Node]comment{}, sites: map[string]string{}, branches: map[*callgraph.Branch]string{}}
}

// guess returns a value that no source gives.
func (d *draft) guess(value, reason string) *document.Node {
	n := document.NewText(value)
	d.comments[n] = comment{reason, true}
	return n
}

// capacity is guess for a value on which the capacity depends.
func (d *draft) capacity(value, reason string) *document.Node {
	return d.guess("guess("+value+")", reason)
}

func (d *draft) explained(value, text string) *document.Node {
	n := document.NewText(value)
	d.comments[n] = comment{text, false}
	return n
}

func (d *draft) scenario() *document.Node {
	var top, systems keys
	loads := d.loads()
	if sites := d.findSites(); len(sites.Entries) > 0 {
		top.set("sites", sites)
	}
	if d.Traces > 0 {
		top.set("links", d.links())
	}
	d.findPools()
	for _, p := range d.pools {
		systems.set(p.name, d.pool(p))
	}
	for _, s := range d.fromTheOutside() {
		systems.set(s.Name, d.system(s))
	}
	top.set("systems", systems.node())
	top.set("load", loads.node())
	top.set("measure", d.measure())
	return top.node()
}

// fromTheOutside returns the services in the order in which requests reach them, and then the others.
func (d *draft) fromTheOutside() (order []*callgraph.System) {
	for _, e := range d.Entries {
		order = words.Once(order, e.To.System)
	}
	for i := 0; i < len(order); i++ {
		for _, to := range callees(order[i]) {
			order = words.Once(order, to)
		}
	}
	for _, s := range d.Systems {
		order = words.Once(order, s)
	}
	slices.SortStableFunc(order, func(a, b *callgraph.System) int {
		return spans.CompareBool(a.Kind != callgraph.Service, b.Kind != callgraph.Service)
	})
	return order
}

func (d *draft) links() *document.Node {
	var links keys
	if d.Link.IsZero() {
		links.set("default", d.guess(callgraph.Duration(callgraph.LinkGuessed), "no call has both its spans"))
	} else {
		links.say("default", d.Link.String())
	}
	links.set("internet", d.explained("0s", "traces do not include the way from the users"))
	return links.node()
}

// loads returns one for each system at which requests arrive. The busiest is called users.
func (d *draft) loads() (loads keys) {
	var systems []*callgraph.System
	for _, e := range d.Entries {
		systems = words.Once(systems, e.To.System)
	}
	at := func(s *callgraph.System) []*callgraph.Entry {
		return slices.DeleteFunc(slices.Clone(d.Entries), func(e *callgraph.Entry) bool { return e.To.System != s })
	}
	slices.SortStableFunc(systems, func(a, b *callgraph.System) int {
		return cmp.Or(spans.CompareBool(a.Topic, b.Topic), cmp.Compare(rateOf(at(b)...), rateOf(at(a)...))) // messages are no users
	})
	for i, s := range systems {
		name := "users"
		if i > 0 {
			name = d.names.Take(s.Name + loadSuffix)
		}
		d.names[name] = true
		loads.set(name, d.load(name, at(s)))
	}
	return loads
}

func rateOf(entries ...*callgraph.Entry) (sum float64) {
	for _, e := range entries {
		sum += cmp.Or(e.Rate, callgraph.RateGuessed)
	}
	return sum
}

func (d *draft) load(name string, entries []*callgraph.Entry) *document.Node {
	s, rate, traced, slowest := entries[0].To.System, rateOf(entries...), 0, 0.0
	for _, e := range entries {
		traced, slowest = traced+e.Requests, max(slowest, e.Slowest.Seconds())
		if d.entries = append(d.entries, entry{e, name, ""}); hasEndpoints(s) {
			d.entries[len(d.entries)-1].asked = e.To.Name
		}
	}
	var load keys
	if load.say("calls", s.Name); traced == 0 && !d.isExposed(s) && !d.isPublished(s) {
		load.set("calls", d.guess(s.Name, "no source shows where requests come in"))
	}
	switch open := strconv.FormatFloat(callgraph.Round(rate, 0.01), 'f', -1, 64) + "/s"; {
	case entries[0].Rate == 0 && name != "users": // its weight beside the others is invented, which year must know
		load.set("open", d.capacity(open, "no source tells the load"))
	case entries[0].Rate == 0:
		load.set("open", d.guess(open, "no source tells the load"))
	case traced < tracesLeast && slices.ContainsFunc(entries, isUnscaled):
		load.set("open", d.guess(open, "from only "+words.Count(traced, "trace")+", and without regard to sampling"))
	case slices.ContainsFunc(entries, isUnscaled):
		load.set("open", d.guess(open, "the spans state no sampling; if 10% were sampled, it is ten times this"))
	case traced < tracesLeast:
		load.set("open", d.guess(open, "from only "+words.Count(traced, "trace")))
	default:
		load.say("open", open)
	}
	if hasEndpoints(s) {
		load.set("asks", shares(entries))
	} else if s.Kind == callgraph.Service && !d.untraced[s] {
		if load.say("reads", "100%"); entries[0].To.Write {
			load.say("reads", "0%")
		}
	}
	load.set("deadline", d.guess(strconv.FormatFloat(roundUp(max(1, 2*slowest)), 'f', -1, 64)+"s", "no source tells how long users wait"))
	if slices.ContainsFunc(d.Systems, func(to *callgraph.System) bool {
		return to.Kind != callgraph.Service && leadsTo(s, to, map[*callgraph.System]bool{})
	}) {
		load.set("keys", d.guess("uniform(1000)", "no source tells the keys"))
	}
	if w := d.workloads[s]; w != nil {
		for _, e := range w.Gateway {
			load.set(e.Key.Text, e.Value)
		}
	}
	return load.node()
}

// shares returns those of some entries, of which the first is the busiest.
func shares(entries []*callgraph.Entry) *document.Node {
	var names []string
	var parts []float64
	for _, e := range entries {
		names, parts = append(names, e.To.Name), append(parts, rateOf(e)/rateOf(entries...))
	}
	return percentages(names, parts)
}

func isUnscaled(e *callgraph.Entry) bool { return e.Unscaled }

// roundUp returns the next of 1, 2, 5, 10, 20 and so on.
func roundUp(x float64) float64 {
	for scale := 1.0; ; scale *= 10 {
		for _, step := range []float64{1, 2, 5} {
			if !(step*scale < x) {
				return step * scale
			}
		}
	}
}

// measure lets a run take about a second.
func (d *draft) measure() *document.Node {
	const callsMost, requestsLeast = 200_000, 500
	seconds := min(max(60, requestsLeast/rateOf(d.Entries...)), 3600, math.Ceil(callsMost/d.Requests()))
	var measure keys
	measure.say("to", fmt.Sprintf("%.0fs", callgraph.Round(seconds, 0.2)))
	if d.Traces == 0 && len(d.Entries) > 1 { // the default report has each load that the corrections leave
		return measure.node()
	}
	var report []*document.Node
	for _, text := range []string{"yield(users)", "latency(users, p50)", "latency(users, p99)"} {
		report = append(report, document.NewText(text))
	}
	measure.set("report", document.NewList(report...))
	return measure.node()
}

// guessesIn returns the guesses that a tree still has.
func (d *draft) guessesIn(n *document.Node, path ...string) []Guess {
	all := []Guess{}
	if c := d.comments[n]; c.guess {
		all = append(all, Guess{strings.Join(path, "."), c.text})
	}
	for _, e := range n.Entries {
		all = append(all, d.guessesIn(e.Value, append(path, e.Key.Text)...)...)
	}
	return all
}

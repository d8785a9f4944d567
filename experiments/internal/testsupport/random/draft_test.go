package random

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/vocabulary/product"
	"nines/experiments/param"
)

// systemType is what may stand after the key kind: a kind of system, or a product.
type systemType struct {
	name     string
	kind     *experiments.System
	settings []product.Setting
	keys     []param.Param

	// callKeys name the systems that it calls, as calls and steps do.
	callKeys []param.Param
}

// vocabulary is what scenarios are made of. All of it comes from the registry and the decoder.
type vocabulary struct {
	registry *experiments.Registry
	types    []*systemType
	callers  []*systemType            // those with callKeys
	parts    map[string][]param.Param // the keys of a load, of a link and so on
}

func newVocabulary(registry *experiments.Registry) *vocabulary {
	v := &vocabulary{registry: registry, parts: make(map[string][]param.Param)}
	for _, kind := range registry.Systems {
		v.types = append(v.types, &systemType{name: kind.Kind, kind: kind})
	}
	for _, p := range product.All(registry) {
		v.types = append(v.types, &systemType{name: p.Name, kind: p.Kind, settings: p.Settings})
	}
	for _, s := range v.types {
		placed := experiments.Placed{Kind: s.kind, Options: s.kind.New()}
		s.keys = slices.Concat(placed.Options.Params(), placed.CommonParams())
		for _, key := range s.keys {
			if namesCalls(key) || slices.ContainsFunc(key.Value.Inner, namesCalls) {
				s.callKeys = append(s.callKeys, key)
			}
		}
		if s.callKeys != nil {
			v.callers = append(v.callers, s)
		}
	}
	for _, part := range decode.Parts() {
		// The draft has the needed keys of a part from the beginning, and keeps their values.
		v.parts[part.Name] = slices.DeleteFunc(part.Keys, func(key param.Param) bool { return key.Needed })
	}
	return v
}

func namesCalls(key param.Param) bool { return key.Value.Listed }

func (v *vocabulary) named(name string) *systemType {
	return v.types[slices.IndexFunc(v.types, func(s *systemType) bool { return s.name == name })]
}

// featured returns the type that the scenario of a seed begins with. They take turns, so a sample
// has all of them as soon as it is as large as their number.
func (v *vocabulary) featured(seed int) *systemType { return v.types[seed%len(v.types)] }

// draft is a scenario that grows by random changes. It keeps only those that the decoder accepts,
// so it is valid all the time, and the generator needs to know none of the decoder's rules.
type draft struct {
	*vocabulary
	random   *rand.Rand
	tree     *document.Node
	scenario *experiments.Scenario // of tree
	tried    *document.Node        // the latest tree that the decoder got, for the report of a panic
	names    int                   // how many have been given out
}

// seedling is the valid scenario that each draft begins as.
const seedling = `
sites: {A: 1, B: 1, C: 1}
systems: {web: {kind: service}}
load: {users: {calls: web, open: 10/s}}
measure: {to: 4s}
`

func (v *vocabulary) newDraft(seed int) *draft {
	return &draft{vocabulary: v, random: rand.New(rand.NewPCG(uint64(seed), 0))}
}

// grow makes the whole scenario.
func (d *draft) grow(featured *systemType) {
	doc, err := document.Parse("seedling.yaml", []byte(seedling))
	if err != nil {
		panic(err)
	}
	d.tree = doc.Root
	d.try("sites=" + pick(d, "{}", "{}", "{}", "{B: ~, C: ~, A: 3}", "{A: 2, B: 2}", "{C: ~, A: 2}", "{A: 3, B: 3, C: 3}"))
	d.growSystems(featured)
	d.growLoads()
	if d.chance(0.3) { // failovers and controllers need time
		d.try("measure.to=" + pick(d, "15s", "40s"))
	}
	d.times(0, 4, d.addFault)
	d.times(0, 3, func() { d.changeSystem(d.system()) }) // some keys name faults or loads
	d.times(0, 2, d.changeSurroundings)
	if d.chance(0.5) {
		d.addMeasures()
	}
}

// try makes changes, written as for --set, if the scenario stays valid with all of them.
func (d *draft) try(changes ...string) bool {
	tree, reader := d.tree, new(document.Reader)
	for _, change := range changes {
		entry, err := document.ParseSetting(change)
		if err != nil {
			return false
		}
		tree = reader.Apply(tree, entry)
	}
	if reader.Err() != nil {
		return false
	}
	d.tried = tree
	file, err := decode.Tree("random.yaml", tree, d.registry)
	if err != nil {
		return false
	}
	d.tree, d.scenario = tree, file.Variants[0]
	return true
}

// name returns one that the scenario does not have yet.
func (d *draft) name(stem string) string {
	d.names++
	return fmt.Sprintf("%s-%c%c", stem, 'a'+d.names/26%26, 'a'+d.names%26)
}

// growSystems builds a graph of calls from the bottom up, with web on top.
func (d *draft) growSystems(featured *systemType) {
	d.addSystem(featured)
	d.times(1, 2, func() { d.addSystem(pick(d, d.types...)) })
	d.times(1, 2, func() {
		caller := pick(d, d.named("service"), pick(d, d.callers...))
		name := d.addSystem(caller)
		if name != "" {
			d.times(1, 2, func() { d.addCall(name) })
			d.times(0, 1, func() { d.host(name) })
		}
	})
	for _, p := range d.scenario.Systems {
		// Some systems are reached on two ways, so that the operations of one meet the calls of another.
		if p.Name != "web" && (!d.scenario.Called(p.Name) || d.chance(0.2)) {
			d.connect("web", p.Name)
		}
	}
	d.times(0, 2, func() { d.addCall(d.system()) })
	for _, p := range d.scenario.Systems {
		d.times(0, 5, func() { d.changeSystem(p.Name) })
	}
}

// addSystem returns the name of a new system, or "" if it found no way to make it valid.
func (d *draft) addSystem(s *systemType) string {
	name := d.name(s.name)
	alone := fmt.Sprintf("systems.%s={kind: %s}", name, s.name)
	if d.try(alone) {
		return name
	}
	// It needs another system. One that is there already makes a deeper graph than a new one.
	for _, p := range shuffled(d, d.scenario.Systems) {
		if d.addBeside(s, name, alone, p.Name) {
			return name
		}
	}
	for _, other := range shuffled(d, d.types) {
		tree, scenario, partner := d.tree, d.scenario, d.name(other.name)
		if d.try(fmt.Sprintf("systems.%s={kind: %s}", partner, other.name)) && d.addBeside(s, name, alone, partner) {
			return name
		}
		d.tree, d.scenario = tree, scenario
	}
	return ""
}

// addBeside tries each key by which a new system can name a partner.
func (d *draft) addBeside(s *systemType, name, alone, partner string) bool {
	for _, key := range s.keys {
		path := "systems." + name + "." + key.Name
		switch {
		case key.Value.Named && d.try(alone, path+"."+partner+"={}"):
			return true
		case slices.Contains([]string{"system", "text"}, key.Value.Says) && d.try(alone, path+"="+partner):
			return true
		}
	}
	return false
}

func (d *draft) typeOf(system string) *systemType {
	return d.named(d.tree.Get("systems").Get(system).Get("kind").Text)
}

// system returns the name of a random one.
func (d *draft) system() string { return pick(d, d.scenario.Systems...).Name }

// addCall chooses any callee but web, which stands first and would mostly close a cycle.
func (d *draft) addCall(caller string) { d.connect(caller, pick(d, d.scenario.Systems[1:]...).Name) }

// connect lets one system call another, if it can, with some options.
func (d *draft) connect(caller, callee string) {
	keys := d.typeOf(caller).callKeys
	if keys == nil {
		return
	}
	key := pick(d, keys[0], keys[0], pick(d, keys...))
	path := "systems." + caller + "." + key.Name
	if !namesCalls(key) { // the calls stand in an endpoint, or in a group of consumers
		key = key.Value.Inner[slices.IndexFunc(key.Value.Inner, namesCalls)]
		path += "." + pick(d, ownNames...) + "." + key.Name
	}
	path += "." + callee
	option := func() string { return d.callOption(path, key.Value.Inner, callee) }
	// Some calls are valid only with an option, such as that of a second store.
	if d.try(path+"={}") || d.try(option()) || d.try(option()) {
		d.times(0, 3, func() { d.try(option()) })
	}
	// The operations of a service are those of its store. If no call is plain, it has none.
	if caller != "web" && d.typeOf(caller).name == "service" && d.chance(0.5) {
		d.try(path + pick(d, ".times=2", ".chance=50%", ".wait=false"))
	}
}

// routingKeys decide which operation gets where. They are the most likely to surprise a callee.
var routingKeys = []string{"do", "times", "chance", "wait", "optional", "fallback", "pass-answer", "read-level"}

func (d *draft) callOption(path string, keys []param.Param, callee string) string {
	routing := param.Only(keys, routingKeys...)
	if len(routing) > 0 && d.chance(0.5) {
		keys = routing
	}
	key := pick(d, keys...)
	if key.Name == "do" {
		return path + ".do=" + pick(d, d.operations(callee)...)
	}
	return path + "." + key.Name + "=" + d.value(key)
}

// operations returns the names of all that a system can be asked for.
func (d *draft) operations(system string) []string {
	names := d.scenario.EndpointNames(system)
	for _, verb := range d.scenario.Verbs(system) {
		names = append(names, verb.Name)
	}
	return names
}

func (d *draft) changeSystem(name string) {
	s, path := d.typeOf(name), "systems."+name
	switch {
	case s.settings != nil && d.chance(0.4):
		setting := pick(d, s.settings...)
		value := pick(d, slices.Concat(setting.Values, []string{pick(d, "0", "1", "2", "3", "100", "2000")})...)
		d.try(fmt.Sprintf("%s.settings={%q: %q}", path, setting.Name, value))
	case d.chance(0.05):
		d.host(name)
	default:
		d.try(path + "=" + d.entries(s.keys))
	}
}

// host puts a system on the machines of another. On those of a node pool it has to be deployed.
func (d *draft) host(guest string) {
	on := "systems." + guest + ".on=" + d.system()
	if !d.try(on) {
		d.try(on, "systems."+guest+".deploy={}")
	}
}

// growLoads changes the first load and adds others. Any system that takes requests may get one.
func (d *draft) growLoads() {
	d.times(0, 2, func() {
		pace := pick(d, "open: 5/s", "open: 30/s", "closed: {clients: 3, think: exponential(100ms)}", "open: {peak: 20/s, trough: 2/s, period: 2s}")
		d.try(fmt.Sprintf("load.%s={calls: %s, %s}", d.name("load"), d.system(), pace))
	})
	for _, l := range d.scenario.Loads {
		path := "load." + l.Name
		if d.chance(0.8) { // first, because some operations need several keys
			d.try(path + ".keys=" + pick(d, "uniform(3)", "uniform(50)", "zipf(100, 1.1)"))
		}
		if d.chance(0.7) {
			d.try(path + ".asks=" + d.mix(l.Calls))
		}
		d.times(0, 3, func() { d.try(path + "=" + d.entries(slices.Concat(d.parts["load"], d.parts["open"]))) })
	}
	if d.chance(0.15) {
		system := d.system()
		step := func(at string) string {
			return fmt.Sprintf("{at: %s, site: A, %s: %s}", at, pick(d, d.scenario.Verbs(system)...).Name, pick(d, "0", "1", "1", "[1, 2]"))
		}
		d.try(fmt.Sprintf("load.%s={calls: %s, script: [%s, %s]}", d.name("load"), system, step("500ms"), step("2s")))
	}
}

// mix returns the shares of some operations of a system.
func (d *draft) mix(system string) string {
	names := shuffled(d, d.operations(system))
	if d.chance(0.5) {
		names = names[:1+d.random.IntN(len(names))]
	}
	var entries []string
	left := 100
	for i, name := range names {
		percent := left / (len(names) - i)
		left -= percent
		entries = append(entries, fmt.Sprintf("%s: %d%%", name, percent))
	}
	return "{" + strings.Join(entries, ", ") + "}"
}

// targetsTried is how many are offered to a fault, because most kinds apply to few of them.
const targetsTried = 4

func (d *draft) addFault() {
	kind := pick(d, d.registry.Faults...)
	if d.chance(0.4) { // these reach the code of recovery in every kind
		kind = d.registry.Fault(pick(d, "kill", "crash", "amnesia", "pause", "partition"))
	}
	path, keys := "faults."+d.name("fault"), kind.New().Params()
	for range targetsTried {
		target := d.selector()
		if kind.Groups {
			target = pick(d, "[A, B]", "[A, B, C]", "[A1, B1, C1, users]", "["+target+"]", "["+target+", "+d.selector()+"]")
		}
		when := pick(d, "at: 1s, for: 1s", "at: 500ms", "at: 0s, for: 2s", "at: 1s, for: 300ms, every: 700ms", "life: exponential(2s), repair: exponential(500ms)")
		fault := fmt.Sprintf("%s={%s: %s, %s}", path, kind.Name, target, when)
		if d.try(fault, path+"="+d.entries(keys)) || d.try(fault) {
			d.times(0, 1, func() { d.try(path + "=" + d.entries(d.parts["faults"])) })
			return
		}
	}
}

func (d *draft) selector() string {
	p := pick(d, d.scenario.Systems...)
	parts := []string{"leader", "A", "B", "1", "balancer"}
	for _, role := range p.Roles() {
		parts = append(parts, role.Name)
	}
	if p.Kind.Component != nil {
		parts = append(parts, p.Kind.Component.Name, p.Kind.Component.Name+"1")
	}
	name := pick(d, p.Name, p.Name, p.Name+"."+pick(d, parts...), pick(d, "A", "B1", "all"))
	return fmt.Sprintf(pick(d, "%s", "%s", "%s", `"random(1, %s)"`, "each(%s)", "rolling(%s)"), name)
}

func (d *draft) changeSurroundings() {
	d.try(pick(d,
		"links.default="+d.entries(d.parts["links"]), "links.default="+d.entries(d.parts["links"]), "links="+d.entries(d.parts["links"]),
		"links.default={latency: exponential(10ms), loss: 5%, duplicate: 5%}",
		`clocks={offset: "normal(0, 100ms)", drift: "normal(0, 500)"}`,
		"measure="+d.entries(d.parts["measure"]),
	))
}

// addMeasures replaces the usual report by measures of all systems and of these kinds.
func (d *draft) addMeasures() {
	var report []string
	d.times(3, 10, func() {
		p := pick(d, d.scenario.Systems...)
		measure := pick(d, d.registry.Measures...)
		if len(p.Kind.Measures) > 0 && d.chance(0.5) {
			measure = pick(d, p.Kind.Measures...)
		}
		var args []string
		for _, arg := range measure.Args {
			if !arg.Optional || d.chance(0.3) {
				args = append(args, d.argument(arg, p.Name))
			}
		}
		longer := append(slices.Clip(report), fmt.Sprintf(`"%s(%s)"`, measure.Name, strings.Join(args, ", ")))
		if d.try("measure.report=[" + strings.Join(longer, ", ") + "]") {
			report = longer
		}
	})
}

func (d *draft) argument(arg experiments.Arg, system string) string {
	load, fault := pick(d, d.scenario.Loads...).Name, "none"
	if len(d.scenario.Faults) > 0 {
		fault = pick(d, d.scenario.Faults...).Name
	}
	switch arg.Type {
	case experiments.ArgLoads:
		return load
	case experiments.ArgSystem:
		return system
	case experiments.ArgPart:
		return pick(d, load, system)
	case experiments.ArgWhen:
		return pick(d, "before ", "during ", "after ") + fault
	case experiments.ArgFault:
		return fault
	case experiments.ArgPercentile:
		return "p90"
	case experiments.ArgSpan:
		return "500ms"
	case experiments.ArgCount:
		return "2"
	case experiments.ArgShare:
		return "99%"
	case experiments.ArgEvent:
		return pick(d, slices.Concat(d.scenario.System(system).Kind.Events, experiments.CallerEvents)...).Name
	}
	return pick(d, slices.Concat([]string{"reads", "writes"}, ownNames, quotedWords(arg.Doc))...)
}

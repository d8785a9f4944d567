package remedy

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/traits"
	"nines/experiments/internal/scenarios/yamledit"
	"nines/experiments/internal/vocabulary/product"
	"nines/experiments/param"
	"nines/sim"
	"nines/sim/dist"
	"nines/workloads"
)

// subject is what an entry of the catalog is applied to. It gives the operands of its expressions.
type subject struct {
	design design
	cause  *cause
	system *experiments.Placed
	path   []string // from the system to the map that is changed, such as calls and db
	count  string   // the key in it that has the number of machines; empty: that of the kind
	demand float64  // how many machines of the system are busy at the peak load

	keys *document.Node // of the system
	err  error          // the first wrong expression
}

const unset = "unset"

func number(n int64) string { return strconv.FormatInt(n, 10) }

func percent(share float64) string { return number(dist.Saturate(math.Round(100 * share))) }

func (s *subject) compute(expression string) string {
	text, err := product.Evaluate(expression, s.operand)
	s.err = cmp.Or(s.err, err)
	return text
}

func (s *subject) holds(condition string) bool {
	return condition == "" || s.compute(condition) == "true"
}

func (s *subject) fill(text string) string { return product.Fill(text, s.compute) }

// operand returns the value of a word. docs/reference/definitions.md lists the words.
func (s *subject) operand(token string) string {
	if key, ok := strings.CutPrefix(token, "key("); ok {
		return cmp.Or(yamledit.Spelled(s.key(strings.TrimSuffix(key, ")"))), unset)
	}
	if key, ok := strings.CutPrefix(token, "given("); ok {
		written := yamledit.At(s.design.tree().Get("systems").Get(s.system.Name), s.path...)
		return strconv.FormatBool(written.Get(strings.TrimSuffix(key, ")")) != nil)
	}
	if key, ok := strings.CutPrefix(token, "has("); ok {
		return strconv.FormatBool(len(param.Only(paramsOf(s.system), strings.TrimSuffix(key, ")"))) > 0)
	}
	switch d := s.design; token {
	case "system":
		return s.system.Name
	case "name":
		return s.name()
	case "product":
		return cmp.Or(s.system.Product, unset)
	case "shares-machines":
		return strconv.FormatBool(d.sharesMachines(s.system))
	case "has-users":
		return strconv.FormatBool(d.hasUsers(s.system))
	case "runs-pods":
		return strconv.FormatBool(d.runsPods(s.system.Name))
	case "on-pool":
		return strconv.FormatBool(s.system.Scheduled())
	case "gathers":
		return strconv.FormatBool(s.cause.gathers(s.system.Name))
	case "zones":
		return strconv.Itoa(len(d.ownSites()))
	case "machines":
		return number(total(s.places()))
	case "lost":
		return number(d.lostAtOnce(s.cause, s.places()))
	case "lost-zones":
		return number(d.lostAtOnce(s.cause, d.ownSites()))
	case "host-machines":
		return number(d.hostOf(s.system).Options.Places().Machines())
	case "balancers":
		return number(total(balancersOf(s.system)))
	case "busy":
		return percent(s.demand / float64(max(1, s.system.Options.Places().Machines())))
	case "enough":
		return number(s.enough())
	case "symptom":
		return string(s.cause.symptom)
	case "lasting":
		return percent(s.cause.lasting())
	case "fault":
		if f := d.Fault(cmp.Or(s.cause.faults...)); f != nil {
			return cmp.Or(f.Kind.Traits.Like, f.Kind.Name)
		}
		return unset
	case "is-target":
		names := func(fault string) bool { return slices.Contains(d.systemsOf(fault), s.system.Name) }
		return strconv.FormatBool(slices.ContainsFunc(s.cause.faults, names))
	case "threads":
		return cmp.Or(yamledit.Spelled(s.keys.Get("threads")), unset)
	}
	return s.operandOfCall(token)
}

func (s *subject) operandOfCall(token string) string {
	switch d := s.design; token {
	case "time-left":
		return sim.FormatDuration(d.timeLeft(s.system.Name, nil))
	case "waits-long":
		timeout, err := sim.ParseDuration(yamledit.Spelled(s.key("timeout")))
		return strconv.FormatBool(err != nil || timeout > d.timeLeft(s.system.Name, nil)/2)
	case "has-way-out":
		return strconv.FormatBool(s.key("optional") != nil || s.key("fallback") != nil)
	case "callee-machines":
		return number(total(d.Hosts(s.name())))
	case "callee-route":
		return routeOf(d.System(s.name()))
	case "callee-binds":
		return strconv.FormatBool(bindsConnections(d.System(s.name())))
	case "pooled-connections":
		return number(d.pooledConnections(s.system.Name))
	case "passes-deadline":
		return strconv.FormatBool(yamledit.Spelled(s.keys.Get("pass-deadline")) != "false")
	case "callee-errs":
		return strconv.FormatBool(hasErrors(yamledit.At(d.tree(), "systems", s.name())))
	case "behind-cache":
		if p := d.System(s.name()); p != nil && isCache(p) {
			return cmp.Or(cmp.Or(p.Uses()...), unset)
		}
		return unset
	}
	return token
}

// routeOf returns the kind of the route to a system, which may be nil.
func routeOf(p *experiments.Placed) string {
	if p == nil {
		return unset
	}
	return cmp.Or(yamledit.Spelled(yamledit.At(keysOf(p), "route", "kind")), unset)
}

// bindsConnections tells whether pooled connections stay with a former primary of a system, which may be nil.
func bindsConnections(p *experiments.Placed) bool {
	return p != nil && traits.Of(p.Options).BindsConnections
}

// pooledConnections returns how many the pools of all systems can open to one.
func (d design) pooledConnections(callee string) (count int64) {
	for _, p := range d.Systems {
		if pooling, ok := p.Options.(experiments.Pooling); ok && pooling.Pool(callee) != nil {
			count += pooling.Pool(callee).Size * p.Options.Places().Machines()
		}
	}
	return count
}

// hasErrors tells whether a service or one of its endpoints fails a share of its requests.
func hasErrors(keys *document.Node) bool {
	share := yamledit.Spelled(keys.Get("errors"))
	return share != "" && share != "0%" || slices.ContainsFunc(yamledit.Entries(keys.Get("endpoints")), func(e document.Entry) bool { return hasErrors(e.Value) })
}

func (s *subject) key(path string) *document.Node {
	return yamledit.At(s.keys, slices.Concat(s.path, strings.Split(path, "."))...)
}

// name returns that of the map that is changed. A call has that of the system that it asks.
func (s *subject) name() string {
	if s.path == nil {
		return s.system.Name
	}
	return calleeAt(s.keys, s.path)
}

func calleeAt(keys *document.Node, path []string) string {
	return cmp.Or(yamledit.Spelled(yamledit.At(keys, path...).Get("to")), path[len(path)-1])
}

// places returns where the machines are that the entry counts.
func (s *subject) places() (places []experiments.Site) {
	if s.count == "" {
		return s.system.Options.Places().Replicas
	}
	n := cmp.Or(s.key(s.count), document.NewMap())
	if machines, err := strconv.ParseInt(n.Text, 10, 64); err == nil {
		return []experiments.Site{{Name: s.design.Sites[0].Name, Machines: machines}}
	}
	for _, e := range n.Entries {
		machines, _ := strconv.ParseInt(e.Value.Text, 10, 64) // the decoder has printed it
		places = append(places, experiments.Site{Name: e.Key.Text, Machines: machines})
	}
	return places
}

// enough returns how many machines, spread evenly, carry the peak load after the loss of a zone,
// or of a machine if there is only one zone.
func (s *subject) enough() int64 {
	const (
		busyMax   = 0.7  // beyond it queues grow quickly
		saturated = 0.97 // the true demand is then unknown, and is taken to be twice as high
	)
	demand, zones := s.demand, int64(len(s.design.ownSites()))
	if demand >= saturated*float64(total(s.places())) {
		demand *= 2
	}
	if s.cause.symptom == ofLoad && s.cause.fault != "" {
		demand *= s.design.highestSurge()
	}
	left := max(1, dist.Saturate(math.Ceil(demand/busyMax)))
	if zones < 2 {
		return left + 1
	}
	perZone := (left + zones - 2) / (zones - 1)
	return left + perZone
}

// highestSurge returns the largest factor by which a load rises again and again.
func (d design) highestSurge() float64 {
	times := 1.0
	for _, l := range d.Loads {
		for _, surge := range cmp.Or(l.Open, new(workloads.Open)).Surges {
			if surge.Every > 0 {
				times = max(times, surge.Times)
			}
		}
	}
	return times
}

// timeLeft returns for how long the least patient caller of a system waits. above are the systems
// on the way, because calls may form a circle.
func (d design) timeLeft(system string, above []string) time.Duration {
	left := time.Minute
	for _, l := range d.Loads {
		if l.Calls == system && l.Deadline > 0 {
			left = min(left, l.Deadline)
		}
	}
	for i := range d.Systems {
		caller := &d.Systems[i]
		if slices.Contains(above, caller.Name) || !slices.Contains(caller.Uses(), system) {
			continue
		}
		left = min(left, d.timeLeft(caller.Name, append(slices.Clip(above), system)))
		keys := keysOf(caller)
		for _, path := range pathsOf(keys, "calls") {
			timeout, err := sim.ParseDuration(yamledit.Spelled(yamledit.At(keys, path...).Get("timeout")))
			if err == nil && calleeAt(keys, path) == system {
				left = min(left, timeout)
			}
		}
	}
	return left
}

// pathsOf returns those of the entries of all maps with a key, at any depth.
func pathsOf(n *document.Node, key string, above ...string) (paths [][]string) {
	for _, e := range n.Entries {
		path := append(slices.Clip(above), e.Key.Text)
		if len(above) > 0 && above[len(above)-1] == key {
			paths = append(paths, path)
		} else {
			paths = append(paths, pathsOf(e.Value, key, path...)...)
		}
	}
	return paths
}

package decode

import (
	"fmt"
	"slices"

	"nines/experiments"
	"nines/experiments/document"
	"nines/sim/words"
	"nines/workloads"
)

// share returns what a name under asks means: an endpoint if the system has any, else a verb.
func (g *loading) share(name *document.Node) workloads.Share {
	s, system := g.scenario, g.load.Calls
	if e := s.Endpoint(system, name.Text); e != nil {
		return workloads.Share{Verb: e.Verb, Endpoint: e}
	}
	verb := s.Verb(system, name.Text)
	if endpoints := s.EndpointNames(system); endpoints != nil {
		g.Missing(name, "endpoint of "+system, name.Text, endpoints)
	} else if verb == nil && s.System(system) != nil {
		var known []string
		for _, v := range s.Verbs(system) {
			known = append(known, v.Name)
		}
		g.Missing(name, "operation of "+system, name.Text, known)
	}
	return workloads.Share{Verb: verb}
}

// evenly lets a load that does not say what it asks for ask for all endpoints equally often.
func (g *loading) evenly() {
	l, endpoints := g.load, g.scenario.Endpoints(g.load.Calls)
	if l.Asks != nil || len(l.Script) > 0 {
		return
	}
	for _, e := range endpoints {
		l.Asks = append(l.Asks, workloads.Share{Verb: e.Verb, Endpoint: e, Of: 1 / float64(len(endpoints))})
	}
	if len(endpoints) > 1 {
		g.recorded.remark(fmt.Sprintf("load.%s calls the endpoints %s equally often, regardless of `reads`: set their shares, as in asks: {%s: 70%%, %s: 30%%}",
			l.Name, words.List(words.Quoted(g.scenario.EndpointNames(l.Calls)), "and"), endpoints[0].Name, endpoints[1].Name))
	}
}

// stepEndpoint finds the endpoint that a step of a script names.
func (g *loading) stepEndpoint(step *workloads.Step, name *document.Node) {
	system := g.load.Calls
	if name == nil || g.scenario.System(system) == nil {
		return
	}
	if step.Endpoint = g.scenario.Endpoint(system, name.Text); step.Endpoint == nil {
		g.Missing(name, "endpoint of "+system, name.Text, g.scenario.EndpointNames(system))
	}
}

// endpointNames returns the names of the endpoints of all systems.
func endpointNames(s *experiments.Scenario) (names []string) {
	seen := make(map[string]bool)
	for i := range s.Systems {
		if b, ok := s.Systems[i].Options.(experiments.Branching); ok {
			for _, e := range b.Endpoints(s) {
				if !seen[e.Name] {
					names, seen[e.Name] = append(names, e.Name), true
				}
			}
		}
	}
	return names
}

// checkEndpoint refuses a measure of an endpoint that its loads or its system do not have.
func checkEndpoint(s *experiments.Scenario, args experiments.Arguments) error {
	name := args.Endpoint()
	if name == "" || args["caller"] != "" { // the measures of calls check it themselves
		return nil
	}
	if p := s.System(args["system"]); p != nil {
		if b, ok := p.Options.(experiments.Branching); !ok || b.Endpoints(s) == nil || s.Endpoint(p.Name, name) == nil {
			return fmt.Errorf("system %q has no endpoint %q", p.Name, name)
		}
		return nil
	}
	if !slices.ContainsFunc(args.Loads(), func(load string) bool { return s.Endpoint(s.Load(load).Calls, name) != nil }) {
		return fmt.Errorf("the system that workload %q calls has no endpoint %q", args["load"], name)
	}
	return nil
}

// endpointYields returns the usual measures of the endpoints that a load asks for.
func endpointYields(l *experiments.Load) (texts []string) {
	for _, share := range l.Asks {
		if share.Endpoint != nil && share.Of > 0 && len(l.Asks) > 1 {
			texts = append(texts, "yield("+l.Name+", "+share.Endpoint.Name+")")
		}
	}
	return texts
}

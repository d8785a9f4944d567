package sketch

import (
	"slices"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/present/language"
	"nines/experiments/param"
	"nines/nodes"
)

// Helpers are the machines of one role that a system has beside those that its form places.
type Helpers struct {
	Label    language.Both `json:"label"`
	Machines int64         `json:"machines"`

	role string
}

func (p Part) hasBalancers() bool {
	return slices.ContainsFunc(p.Helpers, func(h Helpers) bool { return h.role == judge.BalancerRole })
}

// machinesOf counts the machines that were built for a system: its main ones by site, and the others by role.
func machinesOf(w *experiments.World, system string) (places []param.Site, helpers []Helpers) {
	members, roles := w.System(system).Members(), w.Scenario.System(system).Roles()
	for id := range nodes.ID(w.Network.Endpoints()) {
		n, role := w.Cluster.Node(id), w.RoleOf(id)
		isBalancer := role == judge.BalancerRole && strings.HasPrefix(n.Name(), system+".")
		hasOwnPlaces := slices.ContainsFunc(roles, func(r experiments.Role) bool { return r.Name == role && r.Places != nil })
		switch isMember := slices.Contains(members, id); {
		case isBalancer || isMember && hasOwnPlaces:
			i := slices.IndexFunc(helpers, func(h Helpers) bool { return h.role == role })
			if i < 0 {
				i, helpers = len(helpers), append(helpers, Helpers{role: role})
			}
			helpers[i].Machines++
		case isMember:
			i := slices.IndexFunc(places, func(site param.Site) bool { return site.Name == n.Site() })
			if i < 0 {
				i, places = len(places), append(places, param.Site{Name: n.Site()})
			}
			places[i].Machines++
		}
	}
	return places, helpers
}

// roleLabel names a role as its field does.
func roleLabel(system *document.Node, role string) language.Both {
	switch groups := system.Get("groups"); {
	case groups.Get(role) != nil && len(groups.Entries) > 1:
		return language.Both("Consumers of " + role)
	case groups.Get(role) != nil:
		return "Consumers"
	case role == judge.BalancerRole:
		return "Balancers"
	case role == "controller":
		return "Controllers"
	}
	return language.Both(role)
}

// helpersForm has a field for each role in the picture, if a key sets its machines.
func (f *file) helpersForm(p Part, system *document.Node) Group {
	g, set, table := Group{Sort: "helpers"}, Action{Do: "set", Part: p.Path}, f.paramsOf(system)
	for _, h := range p.Helpers {
		var found []Field
		if group := system.Get("groups").Get(h.role); group != nil {
			found = fields(set, group, param.Find(table, "groups").Value.Inner, []string{"consumers"})
			for i := range found {
				found[i].Key = "groups." + h.role + ".consumers"
			}
		} else if key := h.role + "s"; h.role != judge.BalancerRole && key != placesKey(table) {
			found = fields(set, system, table, []string{key})
		}
		for _, field := range found {
			field.Label, field.Unit, field.Usual = h.Label, "", ""
			if field.Value == "" {
				field.Usual = language.Both(strconv.FormatInt(h.Machines, 10))
			}
			g.Fields = append(g.Fields, field)
		}
	}
	for _, field := range fields(set, system, table, []string{"balancer"}) {
		field.Help = "each-site: in each zone that has machines; a zone: only there; caller: none, and each caller balances"
		field.Label, field.Unit, field.Usual = roleLabel(system, judge.BalancerRole), "", "each-site"
		if field.Value == "" && !p.hasBalancers() {
			field.Usual = "none"
		}
		field.Choices = append([]string{"each-site", "caller"}, f.zones()...)
		g.Fields = append(g.Fields, field)
	}
	if p.hasBalancers() || system.Get("balancers") != nil {
		g.Fields = append(g.Fields, fields(set, system, table, []string{"balancers"})...)
	}
	return g
}

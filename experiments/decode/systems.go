package decode

import (
	"cmp"
	"slices"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/param"
)

// systems reads the systems and their parameters.
func (d *decoder) systems(s *experiments.Scenario, n *document.Node) {
	var total int64
	d.wrong = nil
	var right []*document.Node // whose parameters can be judged together
	for _, entry := range d.Named(n) {
		if slices.Contains(d.orphans, entry.Value) {
			d.wrong = append(d.wrong, entry.Key.Text)
			continue
		}
		f := d.Map(entry.Value)
		if entry.Value.Get("like") == nil {
			f.Get("like") // so that a slip of it gets a suggestion
		}
		kind := d.readKind(f.Need("kind"))
		if kind == nil {
			f.Abandon()
			d.wrong = append(d.wrong, entry.Key.Text)
			continue
		}
		p := experiments.Placed{Name: entry.Key.Text, Kind: kind, Options: kind.New()}
		table := slices.Concat(p.Options.Params(), p.CommonParams())
		d.leftBehind(s, entry, table)
		sites, hosts := d.Sites, d.hosts(s, &p, f)
		if hosts != nil {
			d.Sites = hosts // a number of machines is spread over these
		}
		if full := d.withPresets(s, d.withProduct(s, &p, entry.Value, table), table, "systems."+p.Name); full != entry.Value {
			f = d.Map(full)
			f.Get("kind")
			f.Get("like")
			f.Get(hostKey)
			if d.product(full.Get("kind").Text) != nil {
				f.Get("settings")
			}
		}
		before := d.Reports()
		d.Read(f, table, "systems."+p.Name)
		d.Sites = sites
		f.Done()
		sound := d.Reports() == before
		if !sound {
			d.wrong = append(d.wrong, p.Name)
		}
		if scheduled, ok := p.Options.(experiments.Scheduled); ok {
			scheduled.OfferHosts(hosts)
		}
		if special, ok := p.Options.(experiments.Specialized); ok && sound {
			p.Kind = special.Specialize(*p.Kind)
		}
		places := placeMachines(s, &p, hosts)
		if hosts != nil && sound {
			d.fits(s, &p, hosts, entry.Value.Get(hostKey))
		}
		total += places.At("")
		if sound && d.sited && places.Machines() == 0 {
			d.Errorf(cmp.Or(entry.Value.Get("replicas"), entry.Value.Get("machines"), entry.Key), "system %q has no machine", p.Name)
		} else if sound && d.sited {
			right = append(right, entry.Key)
		}
		s.Systems = append(s.Systems, p)
	}
	s.Freeze()
	d.judgeAll(s, right, n)
	if total > param.MachinesMax {
		d.Errorf(n, "%d machines are too many: at most %d", total, param.MachinesMax)
	}
	if n != nil && len(d.named.systems) == 0 {
		d.Errorf(n, "a scenario needs at least one system")
	}
}

// placeMachines decides where the machines of a system are: on its hosts, or else at the sites.
func placeMachines(s *experiments.Scenario, p *experiments.Placed, hosts []experiments.Site) *experiments.Placement {
	places := p.Options.Places()
	if placing, ok := p.Options.(experiments.Placing); ok && hosts != nil {
		placing.Place(hosts, s.Zones)
	} else if ok {
		placing.Place(s.Sites, s.Zones)
	}
	if places.Replicas == nil && hosts != nil {
		places.Replicas = hosts
	} else if places.Replicas == nil {
		places.Replicas = s.Sites
	}
	return places
}

// judgeAll judges the systems that were read without errors, unless their calls have no end.
func (d *decoder) judgeAll(s *experiments.Scenario, right []*document.Node, n *document.Node) {
	circular := s.CheckCircles(func(system, key string, err error) {
		if i := slices.IndexFunc(right, func(name *document.Node) bool { return name.Text == system }); i >= 0 {
			d.Errorf(cmp.Or(at(n, system+"."+key), right[i]), "%w", err)
		}
	})
	for _, name := range right {
		usesWrong := d.wrong != nil && slices.ContainsFunc(s.System(name.Text).Uses(), func(used string) bool { return slices.Contains(d.wrong, used) })
		if !circular[name.Text] && !usesWrong {
			d.judge(s, s.System(name.Text), name, n)
		}
	}
}

// judge lets a system judge its parameters beside the other systems.
func (d *decoder) judge(s *experiments.Scenario, p *experiments.Placed, name, systems *document.Node) {
	if checked, ok := p.Options.(experiments.Checked); ok {
		if param, err := checked.Check(s); err != nil && !d.isAboutWrong(err, at(systems, p.Name+"."+param)) {
			// The value that a product gives has the position of its setting.
			if given := d.preset["systems."+p.Name+"."+param]; given != nil && given.Pos.Line > 0 {
				name = given
			}
			d.Errorf(cmp.Or(at(systems, p.Name+"."+param), name), "%w", err)
		}
	}
}

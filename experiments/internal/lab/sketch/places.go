package sketch

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"nines/experiments/document"
	"nines/experiments/internal/scenarios/yamledit"
	"nines/experiments/param"
	"nines/sim"
)

// placesKey returns the key that counts the machines of a kind; empty if it has none.
func placesKey(table []param.Param) string {
	places := param.Places(new([]param.Site)).Says
	if i := slices.IndexFunc(table, func(p param.Param) bool { return p.Value.Says == places }); i >= 0 {
		return table[i].Name
	}
	return ""
}

// zones returns the names of the sites. The designer calls them zones, as clouds do.
func (f *file) zones() (names []string) {
	if f.scenario() == nil {
		return keys(f.root.Get("sites"))
	}
	for _, site := range f.scenario().Sites {
		if site.Name != "" {
			names = append(names, site.Name)
		}
	}
	return names
}

// placesOf returns where the machines are that the places key of a system counts. The first site has the first machine.
func (f *file) placesOf(name string) (places []param.Site) {
	s := f.scenario()
	table := s.System(name).Options.Params()
	for _, e := range param.Print(param.Only(table, placesKey(table))) {
		for _, at := range e.Value.Entries {
			if count, _ := strconv.ParseInt(at.Value.Text, 10, 64); count > 0 {
				places = append(places, param.Site{Name: at.Key.Text, Machines: count})
			}
		}
	}
	if places != nil {
		return places
	}
	w := s.Start(sim.Options{}) // the kind has chosen them
	defer w.Engine.Close()
	places, _ = machinesOf(w, name)
	return places
}

func total(places []param.Site) (machines int64) {
	for _, site := range places {
		machines += site.Machines
	}
	return machines
}

// isPlaceable tells whether a system has machines of its own that a design can count.
func (f *file) isPlaceable(name string) bool {
	p := f.scenario().System(name)
	return p != nil && p.On == "" && !f.scenario().Managed(name) && placesKey(p.Options.Params()) != ""
}

func (c *change) checkPlaceable() error {
	if c.section != "systems" || !c.isPlaceable(c.name) {
		return fmt.Errorf("%q has no machines of its own to place", c.name)
	}
	return nil
}

func (c *change) place() error {
	if err := c.checkPlaceable(); err != nil {
		return err
	}
	r, s := new(document.Reader), c.scenario()
	count, places := r.Int(document.NewText(cmp.Or(c.Value, "0")), 0, param.MachinesMax), c.placesOf(c.name)
	switch i := slices.IndexFunc(places, func(site param.Site) bool { return site.Name == c.Key }); {
	case r.Err() != nil:
		return r.Err()
	case c.Key == "" && c.isCounted(c.name):
		places = param.Spread(count, s.Sites, s.Zones)
	case c.Key == "": // whoever has chosen the zones asks for more machines there
		places = param.Spread(count, places, nil)
	case i < 0:
		places = append(places, param.Site{Name: c.Key, Machines: count})
	default:
		places[i].Machines = count
	}
	return c.putPlaces(c.name, places, s.Sites)
}

// isCounted tells whether a system has a plain number of machines, or none of its own.
func (c *change) isCounted(name string) bool {
	system := yamledit.At(c.design, "systems", name)
	return len(yamledit.Entries(system.Get(placesKey(c.paramsOf(system))))) == 0
}

// spread gives each zone a machine, and spreads any further ones evenly. The first machine stays where it is, because it leads.
func (c *change) spread() error {
	if err := c.checkPlaceable(); err != nil {
		return err
	} else if len(c.zones()) < 2 {
		return errors.New("the design has no zones to spread over: name some first")
	}
	before, s := c.placesOf(c.name), c.scenario()
	places := param.Spread(max(total(before), int64(len(c.zones()))), s.Sites, s.Zones)
	rank := func(site param.Site) uint {
		return uint(slices.IndexFunc(before, func(old param.Site) bool { return old.Name == site.Name })) // a new zone comes last
	}
	slices.SortStableFunc(places, func(a, b param.Site) int { return cmp.Compare(rank(a), rank(b)) })
	return c.putPlaces(c.name, places, s.Sites)
}

// putPlaces leaves a plain number one, if that means the same at some sites.
func (c *change) putPlaces(name string, places, sites []param.Site) error {
	used := func(all []param.Site) []param.Site {
		return slices.DeleteFunc(all, func(site param.Site) bool { return site.Machines == 0 })
	}
	if places = used(places); len(places) == 0 {
		return errors.New("a system needs at least one machine")
	}
	value := document.NewText(strconv.FormatInt(total(places), 10))
	if places[0].Name != "" && (!c.isCounted(name) || !slices.Equal(places, used(param.Spread(total(places), sites, c.scenario().Zones)))) {
		value = document.NewMap()
		for _, site := range places {
			value.Entries = append(value.Entries, entry(site.Name, strconv.FormatInt(site.Machines, 10)))
		}
	}
	c.put(value, "systems", name, placesKey(c.paramsOf(yamledit.At(c.design, "systems", name))))
	return nil
}

package sketch

import (
	"errors"
	"fmt"
	"slices"
	"strconv"

	"nines/experiments/document"
	"nines/experiments/internal/architecture"
	"nines/experiments/internal/yamledit"
	"nines/experiments/param"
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
	all := architecture.Of(s, nil).Nodes() // the kind has chosen them
	return all[slices.IndexFunc(all, func(n architecture.Node) bool { return !n.Load && n.Name == name })].Places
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
		return fmt.Errorf("%s has no machines of its own to place", c.name)
	}
	return nil
}

func (c *change) place() error {
	if err := c.checkPlaceable(); err != nil {
		return err
	}
	r := new(document.Reader)
	count := r.Int(document.NewText(c.Value), 0, param.MachinesMax)
	places := c.placesOf(c.name)
	switch i := slices.IndexFunc(places, func(site param.Site) bool { return site.Name == c.Key }); {
	case r.Err() != nil:
		return r.Err()
	case c.Key == "":
		places = param.Spread(count, c.scenario().Sites, c.scenario().Zones)
	case i < 0:
		places = append(places, param.Site{Name: c.Key, Machines: count})
	default:
		places[i].Machines = count
	}
	return c.putPlaces(places)
}

// spread gives each zone a machine, and spreads any further ones evenly.
func (c *change) spread() error {
	if err := c.checkPlaceable(); err != nil {
		return err
	} else if len(c.zones()) < 2 {
		return errors.New("the design has no zones to spread over: name some first")
	}
	return c.putPlaces(param.Spread(max(total(c.placesOf(c.name)), int64(len(c.zones()))), c.scenario().Sites, c.scenario().Zones))
}

// putPlaces writes a plain number where that means the same.
func (c *change) putPlaces(places []param.Site) error {
	used := func(all []param.Site) []param.Site {
		return slices.DeleteFunc(all, func(site param.Site) bool { return site.Machines == 0 })
	}
	if places = used(places); len(places) == 0 {
		return errors.New("a system needs at least one machine")
	}
	value := document.NewText(strconv.FormatInt(total(places), 10))
	if !slices.Equal(places, used(param.Spread(total(places), c.scenario().Sites, c.scenario().Zones))) {
		value = document.NewMap()
		for _, site := range places {
			value.Entries = append(value.Entries, entry(site.Name, strconv.FormatInt(site.Machines, 10)))
		}
	}
	c.put(value, c.section, c.name, placesKey(c.paramsOf(c.part())))
	return nil
}

// setZones replaces the sites. The machines of a system that was in a zone that goes are spread anew.
func (c *change) setZones() error {
	before, names, sites := c.zones(), splitNames(c.Value), document.NewMap()
	if !slices.Equal(before, keys(c.design.Get("sites"))) {
		return errors.New("these sites are grouped: change them in the text of the scenario")
	}
	for _, name := range names {
		if err := checkName(name); err != nil {
			return err
		} else if sites.Get(name) != nil || !slices.Contains(before, name) && c.isTaken(name) {
			return fmt.Errorf("the name %s is in use", name)
		}
		sites.Entries = append(sites.Entries, entry(name, "0"))
	}
	isGone := func(site string) bool { return slices.Contains(before, site) && !slices.Contains(names, site) }
	for _, e := range entriesOf(c.design.Get("systems")) {
		if key := placesKey(c.paramsOf(e.Value)); c.isPlaceable(e.Key.Text) && (e.Value.Get(key) == nil || slices.ContainsFunc(keys(e.Value.Get(key)), isGone)) {
			c.put(document.NewText(strconv.FormatInt(total(c.placesOf(e.Key.Text)), 10)), "systems", e.Key.Text, key)
		}
	}
	for _, load := range keys(c.design.Get("load")) {
		if isGone(text(yamledit.At(c.design, "load", load, "at"))) {
			c.put(nil, "load", load, "at")
		}
	}
	rates := c.zoneRisk()
	for _, name := range slices.DeleteFunc(slices.Clone(before), func(site string) bool { return !isGone(site) }) {
		c.drop(name)
	}
	c.put(sites, "sites")
	for _, name := range names {
		if rates != nil && !slices.Contains(before, name) {
			c.addRisk(name, name, text(rates.Get("life")), text(rates.Get("repair")))
		}
	}
	return nil
}

package sketch

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"nines/experiments/document"
	"nines/experiments/internal/scenarios/yamledit"
	"nines/experiments/param"
	"nines/sim/words"
)

// setZones replaces the sites. A new name in the place of an old one renames that zone. Machines move only if their zone goes.
func (c *change) setZones() error {
	before, names, sites, r := c.zones(), splitNames(c.Value), document.NewMap(), renaming{}
	if !slices.Equal(before, keys(c.design.Get("sites"))) {
		return errors.New("these sites are grouped: change them in the text of the scenario")
	}
	for i, name := range names {
		if err := checkName(name); err != nil {
			return err
		} else if sites.Get(name) != nil || !slices.Contains(before, name) && c.isTaken(name) {
			return fmt.Errorf("the name %q is in use", name)
		}
		old := name
		if i < len(before) && !slices.Contains(before, name) && !slices.Contains(names, before[i]) {
			old, r[before[i]], r[riskName(before[i])] = before[i], name, c.unused(riskName(name))
		}
		sites.Entries = append(sites.Entries, document.NewEntry(name, cmp.Or(yamledit.At(c.design, "sites", old), document.NewText("0"))))
	}
	if err := c.keepPlaces(names, r); err != nil {
		return err
	}
	c.drop(slices.DeleteFunc(slices.Clone(before), func(zone string) bool { return slices.Contains(names, r.name(zone)) })...)
	c.renameZones(names, r)
	c.put(sites, "sites")
	for _, name := range names {
		if rates := c.zoneRisk(); rates != nil && riskOf(c.design, name) == "" && !slices.Contains(before, name) {
			c.addRisk(name, name, text(rates.Get("life")), cmp.Or(text(rates.Get("repair")), text(rates.Get("for"))))
		}
	}
	return nil
}

// keepPlaces writes where the machines of each system are among new zones. Those of a zone
// that goes join the other machines of their system, or go to a zone that is new.
func (c *change) keepPlaces(zones []string, r renaming) error {
	sites := []param.Site{{}} // a scenario without sites has one without a name
	for i, name := range zones {
		sites = append(sites[:i], param.Site{Name: name})
	}
	var moved []string
	for _, name := range keys(c.design.Get("systems")) {
		if !c.isPlaceable(name) {
			continue
		}
		before := c.placesOf(name)
		var places []param.Site
		for _, site := range before {
			if site.Name = r.name(site.Name); slices.Contains(zones, site.Name) {
				places = append(places, site)
			}
		}
		if len(places) < len(before) {
			for _, site := range sites {
				if len(places) < len(before) && !slices.ContainsFunc(c.zones(), func(old string) bool { return r.name(old) == site.Name }) {
					places = append(places, site)
				}
			}
			if moved = append(moved, name); places == nil {
				places = sites
			}
			places = param.Spread(total(before), places, nil)
		}
		if err := c.putPlaces(name, places, sites); err != nil {
			return err
		}
	}
	if moved != nil {
		c.note("Machines of %s have moved.", words.Some(words.Quoted(moved), 4))
	}
	return nil
}

// renameZones renames them in loads, faults and links. A load whose zone goes is at none.
func (c *change) renameZones(zones []string, r renaming) {
	for _, e := range yamledit.Entries(c.design.Get("load")) {
		if at := r.name(text(e.Value.Get("at"))); slices.Contains(zones, at) {
			c.put(document.NewText(at), "load", e.Key.Text, "at")
		} else if at != "" {
			c.put(nil, "load", e.Key.Text, "at")
			c.note("Workload %q is no longer in a zone.", e.Key.Text)
		}
	}
	c.put(r.entries(c.design.Get("faults"), r.fault), "faults")
	links := mapEntries(c.design.Get("links"), func(key string, value *document.Node) (string, *document.Node) {
		if strings.Contains(key, "/") {
			key = r.selector(key)
		}
		return key, value
	})
	if links.Get("matrix") != nil {
		// A new name is taken for that of a region. If there is none, the zone keeps the region that it had.
		regions := document.NewMap()
		c.more = c.attempt == 0 && len(r) > 0
		for _, old := range c.zones() {
			region, name := cmp.Or(text(links.Get("regions").Get(old)), old), r.name(old)
			if region != name && slices.Contains(zones, name) && (name == old || !c.more) {
				if regions.Entries = append(regions.Entries, entry(name, region)); name != old {
					c.note("Zone %q has the latencies of region %s.", name, region)
				}
			}
		}
		if links = yamledit.With(links, []string{"regions"}, regions); regions.Entries == nil {
			links = yamledit.With(links, []string{"regions"}, nil)
		}
	}
	c.put(links, "links")
}

// splitNames takes names with commas or blanks between them, also the commas of Chinese.
func splitNames(list string) []string {
	return strings.FieldsFunc(list, func(r rune) bool { return strings.ContainsRune(",，、 \t", r) })
}

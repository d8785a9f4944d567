package importer

import (
	"slices"
	"strings"

	"nines/experiments/document"
	"nines/experiments/internal/importer/callgraph"
	"nines/sim/words"
)

// place sets the machines of a system, and returns their number.
func (d *draft) place(k *keys, s *callgraph.System, key string) int64 {
	w, count := d.workloads[s], s.Machines
	if s.Kind == "sqs" && key == "replicas" { // its provider runs it
		return 1
	} else if w != nil {
		count = w.Machines
	}
	if d.assumed[s] != "" && s.Kind == callgraph.Service { // a wrong match must hide no single point of failure
		count = min(count, max(1, s.Instances))
	}
	n := document.NewText(number(count))
	switch {
	case d.assumed[s] != "":
		n = d.guess(n.Text, "it is taken for "+d.assumed[s]+" of the manifests")
	case w != nil && w.Guesses["machines"] != "":
		n = d.capacity(n.Text, w.Guesses["machines"])
	case count > 1 && s.Kind != callgraph.Service:
		n = d.guess(n.Text, "its pods are taken for one cluster")
	case w == nil && s.Doubt != "":
		n = d.capacity(n.Text, s.Doubt)
	case count == 0 && s.Kind == callgraph.Service && !s.Untraced:
		n = d.capacity("1", "the spans name no instance")
	case count == 0 && s.Unnamed:
		n = d.guess("1", "its callers name no host, so it may even be several stores")
	case count == 0:
		n = d.guess("1", "traces do not show its machines")
	}
	if zones := d.zonesOf(s); zones != nil {
		var at keys
		for i, zone := range zones {
			share := (max(count, 1) + int64(len(zones)-1-i)) / int64(len(zones))
			if s.Zones != nil && count == s.Machines && len(zones) > 1 {
				share = s.Zones[zone]
			}
			if share > 0 {
				at.say(d.sites[zone], number(share))
			}
		}
		reason := d.comments[n]
		if len(at) == 1 && strings.HasPrefix(n.Text, "guess(") {
			at[0].Value.Text = n.Text
		}
		if spread := w != nil && (w.Zones || w.ZoneNames != nil); s.Zones == nil && !spread && reason.text == "" {
			reason = comment{"no source tells its zones", true}
		}
		n = at.node()
		d.comments[n] = reason
	}
	if n.Text != "1" || s.Kind != callgraph.Service || d.comments[n].guess {
		k.set(key, n)
	}
	return max(count, 1)
}

// zonesOf returns nil if the scenario has no sites. What nothing spreads is in the first.
func (d *draft) zonesOf(s *callgraph.System) []string {
	switch w := d.workloads[s]; {
	case s.Zones != nil:
		return slices.DeleteFunc(slices.Clone(d.zones), func(zone string) bool { return s.Zones[zone] == 0 })
	case w != nil && w.ZoneNames != nil && w.Zones:
		return w.ZoneNames
	case w != nil && w.ZoneNames != nil:
		return w.ZoneNames[:1]
	case w != nil && w.Zones:
		return d.zones
	}
	return d.zones[:min(1, len(d.zones))]
}

// findSites returns the zones that the sources name. Manifests may spread pods over zones without naming any.
func (d *draft) findSites() *document.Node {
	var sites keys
	spread := false
	for _, s := range d.Systems {
		for zone := range s.Zones {
			d.zones = append(d.zones, zone)
		}
		if w := d.workloads[s]; w != nil {
			d.zones, spread = append(d.zones, w.ZoneNames...), spread || w.Zones
		}
	}
	slices.Sort(d.zones)
	d.zones = slices.Compact(d.zones)
	unnamed := spread && len(d.zones) < 2
	for _, name := range []string{"zone-a", "zone-b", "zone-c"}[min(3, len(d.zones)):] {
		if unnamed {
			d.zones = words.Once(d.zones, name)
		}
	}
	for _, zone := range d.zones {
		d.sites[zone] = d.names.Take(zone, "zone-"+zone)
		sites.say(d.sites[zone], "0")
	}
	n := sites.node()
	if unnamed {
		d.comments[n] = comment{"the manifests do not say how many zones there are", true}
	}
	return n
}

package product

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
)

// bySite lets a whole number be written for each site, as Cassandra's replication: {dc1: 2} is.
type bySite struct {
	key   string         // of the kind, which gets the map of these numbers
	names *regexp.Regexp // the dotted paths that mean a site, even if the scenario has none of that name
}

func readBySite(r *document.Reader, n *document.Node) *bySite {
	if n == nil {
		return nil
	}
	f := r.Map(n)
	defer f.Done()
	return &bySite{r.String(f.Need("key")), document.Read(r, f.Need("names"), "a regular expression", regexp.Compile)}
}

func hasSite(sites []experiments.Site, name string) bool {
	return slices.ContainsFunc(sites, func(s experiments.Site) bool { return s.Name == name })
}

// WithSites gives their setting to the values that are written under the name of a site.
func (p *Product) WithSites(settings []Written, sites []experiments.Site) []Written {
	at := slices.IndexFunc(p.Settings, func(s Setting) bool { return s.bySite != nil })
	if at < 0 {
		return settings
	}
	s, settings := &p.Settings[at], slices.Clone(settings)
	for i, w := range settings {
		path := strings.Join(w.Path, ".")
		if w.Setting == nil && literal(w.Value.Text).isNumber && (hasSite(sites, path) || s.bySite.names.MatchString(path)) {
			settings[i].Setting, settings[i].site = s, path[strings.LastIndexByte(path, '.')+1:]
		}
	}
	return settings
}

// setSites applies the values that WithSites has found, unless the system has their key itself.
func (x *expander) setSites(settings []Written) {
	all := slices.DeleteFunc(slices.Clone(settings), func(w Written) bool { return w.site == "" })
	if len(all) == 0 || x.system.Get(all[0].Setting.bySite.key) != nil {
		return
	}
	s := all[0].Setting
	if spansAllSites := len(all) == 1 && !hasSite(x.places.Sites, all[0].site); spansAllSites {
		delete(x.given, s.Name)
		x.set(all[0])
		return
	}
	if i := slices.IndexFunc(all, func(w Written) bool { return !hasSite(x.places.Sites, w.site) }); i >= 0 {
		// No error, because scenarios of 1.0.0 with such settings must still run.
		x.Warnings = append(x.Warnings, fmt.Sprintf("the replication factors by datacenter are ignored, because there is no site %q: "+
			"give the sites the names of the datacenters", all[i].site))
		return
	}
	var values []Written // of two for one site, the later one counts
	for _, site := range x.places.Replicas {
		if usual := x.given[s.Name]; usual != nil && site.Machines > 0 {
			values = append(values, Written{Entry: document.Entry{Key: usual, Value: usual}, Path: []string{site.Name}})
		}
	}
	for _, w := range all {
		values = append(values, Written{Entry: w.Entry, Path: []string{w.site}})
	}
	x.Keys = document.NewMap(document.Entry{Key: textAt(s.bySite.key, all[0].Key.Pos), Value: Fold(values)})
}

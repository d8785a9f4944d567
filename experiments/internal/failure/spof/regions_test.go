package spof_test

import (
	"cmp"
	"maps"
	"slices"
	"testing"

	"nines/experiments/internal/failure/spof"
)

func TestTheOnlyBalancerIsFoundWhereverItStands(t *testing.T) {
	for sites, want := range map[string]string{
		"{dc1: 1, b: 1}":                  "web.balancer.dc11",
		"{city: {dc1: 1, b: 1}}":          "web.balancer.dc1.1",
		"{east: {dc1: 0}, b: 2}":          "web.balancer.dc1.1",
		"{dc: {racks: 2, machines: 1}}":   "web.balancer.dc1.1",
		"{dc1: 1, dc11: 1}":               "web.balancer.dc1.1",
		"{dc1: 1, west: {b: 1, dc11: 1}}": "web.balancer.dc1.1",
	} {
		_, r := examine(t, spof.Options{}, `
systems: {web: {kind: service, machines: 2, balancer: dc1, check: 1s}}
load: {users: {calls: web, at: dc1, open: 5/s, users: 2}}
measure: {to: 10s}
sites: `+sites)
		if !slices.Contains(r.Points, want) {
			t.Errorf("%s: the single points are %v; want %s", sites, r.Points, want)
		}
	}
}

func TestABalancerThatCannotBeTriedIsNoAllClear(t *testing.T) {
	_, r := examine(t, spof.Options{}, "sites: {a: 1, balancer: 1}\n"+alone("s: {kind: service, machines: 2, balancer: a, check: 1s}", "open: 5/s, at: a"))
	if r.Status == spof.None {
		t.Errorf("no single point, with the remarks %q", r.Remarks)
	}
}

func TestRegions(t *testing.T) {
	const (
		text = `
systems: {db: {kind: register, protocol: lww, read: 1, write: 1, replicas: {a: 1, b: 1}}}
load: {users: {calls: db, open: 5/s, users: 2}}
measure: {to: 10s}
sites: `
		two    = "{east: {a: 1, b: 1}, west: {c: 1}}"
		matrix = "\nlinks: {matrix: cloud-regions, regions: "
	)
	type outcomes = map[string]spof.Outcome
	for name, c := range map[string]struct {
		sites, settings string
		want            outcomes
	}{
		"all copies in one":     {two, "", outcomes{"east": spof.Stops}},
		"uneven":                {"{east: {a: 1, b: 1}, c: 1}", "", outcomes{"east": spof.Stops}},
		"only one":              {"{east: {a: 1, b: 1}}", "", nil},
		"flat sites":            {"{a: 1, b: 1}", "", nil},
		"a copy in each":        {"{east: {a: 1}, west: {b: 1}}", "", outcomes{"east": spof.Harmless, "west": spof.Harmless}},
		"all users live there":  {two, "load.users.at=a", outcomes{"east": spof.Unjudged}},
		"some users live there": {two, "load={users: {at: a}, far: {like: users, at: c}}", outcomes{"east": spof.Stops}},
		"sites of a matrix":     {"{a: 1, b: 1, c: 1}" + matrix + "{a: us, b: eastus, c: eu}}", "", outcomes{"eastus": spof.Stops}},
		"a zone is tried once":  {two + matrix + "{east: us, west: eu}}", "", outcomes{"east": spof.Stops}},
		"three levels": {"{one: {a: 1}, two: {b: 1}, c: 1}" + matrix + "{one: us, two: us, c: eu}}", "",
			outcomes{"one": spof.Harmless, "two": spof.Harmless, "eastus": spof.Stops}},
	} {
		t.Run(name, func(t *testing.T) {
			_, r := examine(t, spof.Options{}, text+c.sites, cmp.Or(c.settings, "title=unchanged"))
			got, strict := outcomes{}, spof.None
			for _, l := range r.Losses {
				if l.Sort != spof.Region {
					continue
				}
				got[l.Region] = l.Outcome
				switch l.Outcome {
				case spof.Recovers: // it depends on whom the users asked first
					got[l.Region] = spof.Harmless
				case spof.Stops:
					strict = spof.Found
				}
			}
			if !maps.Equal(got, c.want) || r.Status != spof.None || r.StrictStatus() != strict {
				t.Errorf("%v, status %s, strictly %s; want %v", got, r.Status, r.StrictStatus(), c.want)
			}
		})
	}
}

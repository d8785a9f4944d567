package decode

import (
	"fmt"

	"nines/experiments"
	"nines/experiments/document"
)

// shock checks a fault with the key hits, and gives the sites of each-site() one schedule.
func (d *decoder) shock(fault *experiments.Fault, f *document.Fields, isMonkey bool) {
	n, t := f.Get("hits"), &fault.Target
	switch {
	case isMonkey || fault.Kind.Path || fault.Kind.Whole:
		d.Errorf(n, "%q does not apply to %s, which does not strike machines one by one", "hits", fault.Kind.Name)
	case t.Groups == nil: // a wrong target has its own error
	case t.EachMachine() || t.Rolling:
		d.Report(n, `with "hits", the targets fail at the same moment, but each() and rolling() give each its own`,
			fmt.Sprintf("name them directly: %s: %s", fault.Kind.Name, t.Groups[t.Side]))
	case !t.Groups[t.Side].Fixed():
		d.Report(n, fmt.Sprintf("%q chooses among the targets, so they must stay the same, but %.64s changes", "hits", t.Groups[t.Side]),
			"name systems, sites, machines or disks")
	}
	for _, key := range []string{"together", "follows", "availability"} {
		if f.Get(key) != nil {
			d.Errorf(n, "%q and %q exclude each other", "hits", key)
		}
	}
	if t.Sites != nil {
		t.Each = false
	}
}

package service

import (
	"fmt"
	"strings"
	"time"

	"nines/experiments/internal/scenarios/traits"
)

// shortcuts use up a quota, and start all pods that an autoscaler may add. There are no
// replicas until the decoder has placed them.
func (o *options) shortcuts() (all []traits.Shortcut) {
	const burst = 100 // evens out chance, and is soon gone
	if r := o.rateLimit; r != nil && r.Size() > burst && r.Memory() > 2*time.Second {
		value := "{burst: %d}"
		if r.Window > 0 {
			value = "{algorithm: token-bucket, window: ~, burst: %d}"
		}
		all = append(all, traits.Shortcut{
			Key: "rate-limit", Value: fmt.Sprintf(value, burst), Effect: traits.Harms,
			Says: "the burst quota of %q is used up, so only its sustained rate is allowed",
		})
	}
	if a := o.autoscale; a != nil && len(o.Replicas) > 0 && a.Max > o.Machines() {
		var sites []string
		pods, machines := a.Max, o.Machines()
		for _, site := range o.Replicas {
			here := pods * site.Machines / max(1, machines)
			sites, pods, machines = append(sites, fmt.Sprintf("%q: %d", site.Name, here)), pods-here, machines-site.Machines
		}
		value := "{" + strings.Join(sites, ", ") + "}"
		if o.Replicas[0].Name == "" { // the scenario has no sites
			value = fmt.Sprint(a.Max)
		}
		all = append(all, traits.Shortcut{
			Key: "machines", Value: value, Effect: traits.Helps,
			Says: "service %q begins with all the pods that its autoscaler allows",
		})
	}
	return all
}

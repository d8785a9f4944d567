package decode

import (
	"cmp"
	"fmt"
	"math"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/axes"
	"nines/sim/dist"
)

// lifeYearsMax is just below the longest mean that a distribution can have.
const lifeYearsMax = 0.999e9

// availability gives a fault the life with which its target is up for the share of the time that
// n says. In the long run that share is life / (life + repair), whatever their distributions.
func (d *decoder) availability(fault *experiments.Fault, f *document.Fields, n *document.Node) {
	for _, key := range []string{"life", "every", "follows", "together", "if"} {
		if f.Get(key) != nil {
			message := fmt.Sprintf("%q and %q exclude each other: both decide how often the fault occurs", "availability", d.word(fault, key))
			d.Report(n, message, "remove one of them; in --set or a variant, the value ~ removes a key")
			return
		}
	}
	_, isMonkey := fault.Harm.(experiments.Monkey)
	repair, ends := fault.Length()
	length := cmp.Or(f.Get("repair"), f.Get("for"))
	up := fault.Availability
	switch life := math.Round(repair * up / (1 - up)); {
	case isMonkey || fault.Kind.Instant || fault.Target.Rolling || fault.Target.Components:
		d.Errorf(n, "%q does not apply to `monkey`, to rolling(), to disks, or to an instantaneous fault", "availability")
	case up <= 0 || up >= 1:
		d.Report(n, "an availability must be above 0% and below 100%", "write a share such as 99.9%; a target that never fails needs no fault")
	case length == nil:
		d.Report(n, "an availability does not say how long an outage lasts", "add the mean time to repair, as in mttr: 30m")
	case !ends || fault.Off(): // a wrong length has its own error
	case life < 1 || math.IsInf(repair, 1):
		d.Errorf(length, "with an availability, the mean time to repair must be above 0s and finite")
	case life/axes.Year > lifeYearsMax:
		d.Report(n, "with this availability, more than a billion years pass between outages", "give a shorter mttr, or fewer nines")
	case life >= math.MaxInt64:
		fault.Life = dist.InUnit(dist.Exponential(math.Round(life/float64(time.Second))), time.Second)
	default:
		fault.Life = dist.Exponential(time.Duration(life))
	}
}

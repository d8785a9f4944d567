package autoscaler

import (
	"cmp"
	"math"
	"slices"
	"time"

	"nines/sim"
	"nines/sim/dist"
)

// Options describe an autoscaler.
type Options struct {
	Min, Max  int64
	Target    int64     // mean usage, in per cent of the request
	Tolerance float64   // usage that differs from the target by at most this share changes nothing
	Behavior  *Behavior // nil: at most max(2n, 4) replicas in a step, and a window of 5 min downwards
}

// Behavior has the rules for each direction.
type Behavior struct{ Up, Down Rules }

// Rules limit changes in one direction. With neither Pods nor Percent there are no changes.
type Rules struct {
	Window        time.Duration // of stabilisation
	Pods, Percent int64         // by which it may change in a Period; 0: no such policy
	Period        time.Duration
	Min           bool // of two policies the one holds that allows less
}

// windowDefault is that of an autoscaler without a Behavior.
const windowDefault = 5 * time.Minute

// Pods is what the metrics say of the pods that are not terminating.
type Pods struct {
	Usage   []int64 // of each ready pod, in the unit of Request
	Unready int64   // pods that are still starting
	Missing int64   // pods without a metric
	Request int64   // of one pod, in any unit; 0 is 1000
}

// Autoscaler remembers what it has recommended and changed.
type Autoscaler struct {
	options         Options
	recommendations []record
	changes         []record
}

type record struct {
	at       sim.Time
	replicas int64
}

// New returns an autoscaler for a service that has so many replicas at sim.Start.
func New(o Options, replicas int64) *Autoscaler {
	return &Autoscaler{options: o, recommendations: []record{{sim.Start, replicas}}}
}

// Memory returns for how long the past can hold a change back.
func (o Options) Memory() time.Duration {
	if b := o.Behavior; b != nil {
		return max(b.Up.Window, b.Up.Period, b.Down.Window, b.Down.Period)
	}
	return windowDefault
}

// Decide returns how many replicas there should be now.
func (a *Autoscaler) Decide(now sim.Time, current int64, pods Pods) int64 {
	if len(pods.Usage) == 0 {
		return current
	}
	o := &a.options
	forgotten := func(r record) bool { return now.Sub(r.at) > o.Memory() }
	a.recommendations, a.changes = slices.DeleteFunc(a.recommendations, forgotten), slices.DeleteFunc(a.changes, forgotten)
	recommended := o.recommend(current, pods)
	desired := recommended
	if b := o.Behavior; b != nil {
		desired = a.stabilise(now, current, recommended)
		desired = max(min(desired, current+a.allowance(now, current, b.Up, 1)), current-a.allowance(now, current, b.Down, -1))
	} else {
		for _, r := range a.recommendations {
			desired = max(desired, r.replicas)
		}
		desired = min(desired, max(2*current, 4))
	}
	a.recommendations = append(a.recommendations, record{now, recommended})
	if desired = max(o.Min, min(desired, o.Max)); desired != current {
		a.changes = append(a.changes, record{now, desired - current})
	}
	return desired
}

// Wants returns the latest recommendation, within the bounds and the directions that are allowed.
func (a *Autoscaler) Wants(current int64) int64 {
	o := &a.options
	wants := max(o.Min, min(a.recommendations[len(a.recommendations)-1].replicas, o.Max))
	if b := o.Behavior; b != nil && (wants > current && b.Up.Pods+b.Up.Percent == 0 || wants < current && b.Down.Pods+b.Down.Percent == 0) {
		return current
	}
	return wants
}

// tolerates compares with both bounds, as Kubernetes does. In floating point, the distance
// of 88/80 from 1 would be more than 0.1.
func (o *Options) tolerates(ratio float64) bool {
	return ratio >= 1-o.Tolerance && ratio <= 1+o.Tolerance
}

// recommend rounds the mean usage down to a whole per cent, and the replicas up.
func (o *Options) recommend(current int64, pods Pods) int64 {
	var sum int64
	for _, usage := range pods.Usage {
		sum += usage
	}
	count, request := int64(len(pods.Usage)), cmp.Or(pods.Request, 1000)
	ratio := func() float64 { return float64(100*sum/(request*count)) / float64(o.Target) }
	measured := ratio()
	switch {
	case measured > 1:
		count += pods.Missing + pods.Unready
	case measured < 1:
		sum, count = sum+pods.Missing*(request*max(100, o.Target)/100), count+pods.Missing
	}
	careful := ratio()
	replicas := dist.Saturate(math.Ceil(float64(careful * float64(count))))
	guessed := count > int64(len(pods.Usage))
	reverses := careful > 1 != (measured > 1) || guessed && careful > 1 != (replicas > current) // because of the pods without a metric
	if o.tolerates(careful) || reverses {
		return current
	}
	return replicas
}

// stabilise goes up to the least recommendation of one window, and down to the largest of the other.
func (a *Autoscaler) stabilise(now sim.Time, current, recommended int64) int64 {
	b, up, down := a.options.Behavior, recommended, recommended
	for _, r := range a.recommendations {
		if now.Sub(r.at) < b.Up.Window {
			up = min(up, r.replicas)
		}
		if now.Sub(r.at) < b.Down.Window {
			down = max(down, r.replicas)
		}
	}
	return min(max(current, up), down)
}

// allowance returns by how many replicas it may still change in a direction, 1 or -1.
func (a *Autoscaler) allowance(now sim.Time, current int64, rules Rules, direction int64) int64 {
	began := current
	for _, c := range a.changes {
		if now.Sub(c.at) < rules.Period {
			began -= c.replicas
		}
	}
	byPercent := (began*rules.Percent + 99) / 100
	step := max(rules.Pods, byPercent)
	if rules.Min && rules.Pods > 0 && rules.Percent > 0 {
		step = min(rules.Pods, byPercent)
	}
	if step == 0 {
		return 0
	}
	return max(0, step-direction*(current-began))
}

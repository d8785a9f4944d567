package deployment

import (
	"cmp"
	"math"
	"time"

	"nines/nodes"
	"nines/nodes/operations/autoscaler"
	"nines/sim"
	"nines/sim/dist"
)

// scaling is the autoscaler of a controller.
type scaling struct {
	scaler  *autoscaler.Autoscaler // nil: there is none
	assumed assumedWork

	decided       bool     // this and the next two are for the Prospect: it has had metrics
	lastUnsettled sim.Time // it last wanted other replicas than there were
	lastNeeded    sim.Time // it last wanted no fewer replicas than there were
}

// metric is the usage of a pod between its last two readings.
type metric struct {
	reading  usage
	measured bool
	from     sim.Time
	assumed  time.Duration // assumedWork.perPod at the reading
	used     int64         // millicores, rounded up as Kubernetes does
}

// Kubernetes mistrusts the CPU of a pod that is starting.
const (
	initialisation = 5 * time.Minute
	firstReadiness = 30 * time.Second
	youngest       = 10 * time.Second // container of which one reading is a metric
)

func (o *Autoscale) limit() int64 { return cmp.Or(o.Millicores, 1000) }

func (c *Controller) startScaling() {
	if o := c.options.Autoscale; o != nil {
		c.scaler = autoscaler.New(o.Options, c.replicas)
		c.env.Every("metrics", o.Resolution, c.meter)
		c.env.Every("autoscaler", o.Sync, c.scale)
	}
}

// meter asks the kubelets what their containers have used.
func (c *Controller) meter() {
	o, now := c.options.Autoscale, c.env.Monotonic()
	for _, p := range c.pods {
		if p.host == nil {
			continue
		}
		c.env.Call(p.host.Kubelet, meter{}, o.Resolution, func(answer nodes.Message, _ bool) {
			u, _ := answer.(usage)
			before := p.reading
			if before.Began != u.Began {
				before = usage{}
			}
			window := u.Age - before.Age
			worked, assumed := u.Worked-before.Worked, c.addUpAssumed()
			if p.ready && before.Running {
				worked += assumed - p.assumed
			}
			p.metric = metric{reading: u, assumed: assumed, measured: window >= time.Millisecond && (before.Running || window >= youngest), from: now.Add(-window)}
			if p.measured {
				p.used = dist.Saturate(math.Ceil(float64(worked) * float64(o.limit()) / float64(window)))
			}
		})
	}
}

func (c *Controller) scale() {
	o := c.options.Autoscale
	pods := autoscaler.Pods{Request: o.limit() * o.Request} // in hundredths of a millicore
	now := c.env.Monotonic()
	if now < c.assumed.suspended {
		return
	}
	for _, p := range c.pods {
		warmingUp, neverReady := !p.ready || p.from <= p.changed, !p.ready && p.changed < p.placed.Add(firstReadiness)
		switch young := now.Sub(p.placed) < initialisation; {
		case p.host == nil || c.image(p.set.revision).Defect == NoImage:
			pods.Unready++
		case !p.measured:
			pods.Missing++
		case young && warmingUp, !young && neverReady:
			pods.Unready++
		default:
			pods.Usage = append(pods.Usage, 100*p.used)
		}
	}
	replicas := c.scaler.Decide(now, c.replicas, pods)
	if c.decided = c.decided || len(pods.Usage) > 0; len(pods.Usage) == 0 || c.scaler.Wants(replicas) >= replicas {
		c.lastNeeded = now
	}
	if len(pods.Usage) > 0 && c.scaler.Wants(c.replicas) != c.replicas {
		c.lastUnsettled = now
	}
	switch {
	case replicas > c.replicas:
		c.env.Tell(scaledUp, replicas-c.replicas)
		c.resize(replicas)
	case replicas < c.replicas:
		c.env.Tell(scaledDown, c.replicas-replicas)
		c.resize(replicas)
	}
}

package service

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/param"
	"nines/experiments/systems/internal/shared"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/operations/deployment"
	"nines/nodes/operations/metrics"
	"nines/sim"
	"nines/sim/words"
)

// checkOperations returns what is wrong with the deployment and the autoscaler, and where.
func (o *options) checkOperations(s *experiments.Scenario) (string, error) {
	if !o.deployed() {
		return "", nil
	}
	switch a := o.autoscale; {
	case o.Machines() > podsMax:
		return "machines", fmt.Errorf("%d pods are too many: at most %d", o.Machines(), podsMax)
	case o.check != nil && o.check.probe == "deep":
		return "check.probe", errors.New("in a service with `deploy`, the kubelet runs the deep probe: write deploy: {readiness: {probe: deep}}")
	case a == nil:
	case a.Min > a.Max:
		return "autoscale.min", fmt.Errorf("the minimum of %d pods exceeds the maximum of %d", a.Min, a.Max)
	case o.Machines() < a.Min:
		return "autoscale.min", fmt.Errorf("the minimum is %d pods, but the service begins with %s: raise `machines`", a.Min, words.Count(o.Machines(), "machine"))
	case o.Machines() > a.Max:
		return "autoscale.max", fmt.Errorf("the maximum is %d pods, but the service begins with %d machines", a.Max, o.Machines())
	case !o.works():
		return "autoscale", errors.New("the autoscaler scales on CPU utilisation, but the service has no service time, so it uses no CPU")
	}
	if key, err := o.checkScheduling(s); err != nil {
		return key, err
	}
	key, err := o.deployment().check(o, s)
	return "deploy." + key, err
}

func (d *deploy) check(o *options, s *experiments.Scenario) (string, error) {
	for _, p := range d.probes() {
		if verb, _ := o.reading(s); p.Options.Depth == deployment.Deep && verb == nil {
			return p.Name + ".probe", errors.New("a deep probe is a read, but every request to this service changes data: give it an endpoint that only reads")
		}
	}
	if d.canary != nil {
		d.canary.alone = o.most() == 1
	}
	switch b, r := d.budget, d.rollback; {
	case d.Surge.Value == 0 && d.Unavailable.Value == 0:
		return "max-unavailable", errors.New("with max-surge and max-unavailable both 0, a rollout could neither add a pod nor remove one")
	case d.PreStop > 0 && d.PreStop >= d.Grace:
		return "pre-stop", fmt.Errorf("the process is killed after the grace period of %s, before it gets SIGTERM: make grace longer than pre-stop", sim.FormatDuration(d.Grace))
	case d.MinReady >= d.ProgressDeadline:
		return "min-ready", fmt.Errorf("no pod would be available within the progress-deadline of %s", sim.FormatDuration(d.ProgressDeadline))
	case d.canary != nil && d.canary.Pods.Value == 0:
		return "canary.pods", errors.New("a canary needs at least one pod")
	case d.canary != nil && !d.canary.Pods.Percent && d.canary.Pods.Value > o.most():
		return "canary.pods", fmt.Errorf("%d pods are more than the service has", d.canary.Pods.Value)
	case b != nil && (b.least == nil) == (b.most == nil):
		return "budget", errors.New("a disruption budget needs either min-available or max-unavailable, but not both")
	case b != nil && b.least != nil && !b.least.Percent && b.least.Value > o.most():
		return "budget.min-available", fmt.Errorf("%d pods are more than the service has", b.least.Value)
	case r != nil && r.Latency > 0 && !slices.Contains(metrics.Bounds[:], r.Latency):
		var bounds []string
		for _, bound := range metrics.Bounds {
			bounds = append(bounds, sim.FormatDuration(bound))
		}
		return "rollback.latency", fmt.Errorf("the latency histogram has no such bucket, only %s", words.List(bounds, "and"))
	}
	return "", nil
}

// probes returns those that there are, by their keys.
func (d *deploy) probes() (all []param.Named[*probe]) {
	if d.readiness != nil {
		all = append(all, param.Named[*probe]{Name: "readiness", Options: &d.readiness.probe})
	}
	if d.liveness != nil {
		all = append(all, param.Named[*probe]{Name: "liveness", Options: d.liveness})
	}
	if d.startup != nil {
		all = append(all, param.Named[*probe]{Name: "startup", Options: d.startup})
	}
	return all
}

// reading returns what a deep probe asks for; a nil verb if every request changes something.
func (o *options) reading(s *experiments.Scenario) (*ask.Verb, *ask.Endpoint) {
	for i, e := range o.Endpoints(s) {
		if !e.Verb.Mutates && !o.callsOf(&o.endpoints[i].Options).mutate(s, e.Name) {
			return e.Verb, e
		}
	}
	if len(o.endpoints) > 0 || calls(o.calls).mutate(s, "") {
		return nil, nil
	}
	return s.Verb(s.NameOf(o), ask.Read.Name), nil
}

// deployAdvice warns of settings that Kubernetes accepts, and that do harm.
func (o *options) deployAdvice() string {
	if !o.deployed() {
		return ""
	}
	d := o.deployment()
	first := cmp.Or(d.startup, d.liveness)
	if first != nil {
		turns := max(1, int64((first.InitialDelay+first.Period-1)/first.Period)) + first.Failures - 1
		if patience := time.Duration(turns) * first.Period; shared.Mean(d.Start) > patience {
			return fmt.Sprintf("a process needs %s to start, and its probes restart it after %s: add a startup probe with a higher failure-threshold", sim.FormatDuration(shared.Mean(d.Start)), sim.FormatDuration(patience))
		}
	}
	if d.spares != nil && !o.sharesNodes() && !slices.ContainsFunc(d.spares, func(s param.Site) bool { return s.Machines > 0 }) && d.Surge.Value > 0 && d.Unavailable.Down(o.Machines()) == 0 {
		return "no release can replace a pod, because there is no spare machine and no pod may be unavailable: raise spares or max-unavailable"
	}
	return o.autoscale.advice()
}

// Specialize leaves the events of deployments to the services that are deployed.
func (o *options) Specialize(kind experiments.System) *experiments.System {
	if !o.deployed() {
		kind.Events = slices.DeleteFunc(slices.Clone(kind.Events), func(e *nodes.Event) bool { return slices.Contains(deployment.Events, e) })
	}
	if o.sharesNodes() {
		kind.Usual = append(slices.Clip(kind.Usual), "most-pods(%s, pending)")
	} else {
		kind.Events = slices.DeleteFunc(slices.Clone(kind.Events), func(e *nodes.Event) bool { return e == deployment.Unschedulable })
	}
	if o.autoscale != nil {
		kind.Usual = append(slices.Clip(kind.Usual), "machine-hours(%s)")
	}
	return &kind
}

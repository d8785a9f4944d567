package manifests

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
)

// This file translates replicas, CPU and autoscalers. A system's members are its controllers, such as Deployments. It
// is Operated if an operator manages it. The methods of keys take (key, value, default) and, for numbers and times, a
// maximum; they omit a default value. group takes (key, shorthand key, nested keys).

// Defaults of the HorizontalPodAutoscaler, which are also the defaults of the autoscale key.
const (
	defaultTargetPercent         = 80
	defaultScaleDownWindow count = 300 // seconds
	defaultPolicyPeriod    count = 15  // seconds
)

// Ranges of the scenario keys.
const (
	coresMin, coresMax = 0.01, 100_000
	targetPercentMax   = 10_000
	policyPeriodMax    = 30 * time.Minute
)

// requestRoundingMax is the relative rounding error of a CPU request that is ignored. It is a heuristic that
// keeps the target equal to the manifest's in most cases.
const requestRoundingMax = 0.05

// findAutoscalers attaches each HorizontalPodAutoscaler to the controller that it scales.
func (c *cluster) findAutoscalers() {
	of := map[[2]string][]*system{} // by a controller's kind and name
	scaled := func(o *object) [2]string { return [2]string{o.Kind, o.Metadata.Name} }
	for _, s := range c.systems {
		for _, o := range s.members {
			of[scaled(o)] = append(of[scaled(o)], s)
		}
	}
	for _, o := range c.objects["HorizontalPodAutoscaler"] {
		ref := o.Spec.Autoscaler.ScaleTargetRef
		target := [2]string{ref.Kind, ref.Name}
		i := slices.IndexFunc(of[target], func(s *system) bool { return mayShareNamespace(s.Namespace, o.Metadata.Namespace) })
		c.noteUnused(o, i >= 0)
		if i < 0 {
			continue
		}
		s := of[target][i]
		member := s.members[slices.IndexFunc(s.members, func(m *object) bool { return scaled(m) == target })]
		other := s.autoscalers[member]
		if other == nil || o.Metadata.Name == ref.Name {
			s.autoscalers[member] = o
		}
		s.noteIf(other != nil, "several autoscalers target it; only the one with the same name is read, or else the first")
	}
}

// pods returns the minimum, initial and maximum number of pods, summed over the system's controllers.
func (s *system) pods() (least, start, most count) {
	for _, o := range s.members {
		low, high := o.replicas(), o.replicas()
		if a := s.autoscalers[o]; a != nil {
			low = max(1, a.Spec.Autoscaler.MinReplicas)
			high = max(low, a.Spec.Autoscaler.MaxReplicas)
		}
		least += low
		start += max(low, min(o.replicas(), high))
		most += high
	}
	return least, start, most
}

// maxPods returns the largest number of pods that the system can have in the scenario, including autoscaling.
func (s *system) maxPods() count {
	if _, _, most := s.pods(); s.targetCores() > 0 {
		return min(most, podsMax)
	}
	return count(s.Machines)
}

// countMachines sets Machines to the initial number of pods, and to at least 1.
func (s *system) countMachines() {
	_, start, _ := s.pods()
	s.noteIf(start == 0, "it has 0 replicas, and gets 1 machine")
	if start == 0 && s.Operated {
		s.markGuessed("machines", "the manifests give no replica count")
	}
	s.Machines = int64(clamp(s, "machines", max(start, 1), 1, podsMax))
	if o := s.largestMember(); o.Kind == "DaemonSet" && o.Status.DesiredNumberScheduled == 0 {
		s.markGuessed("machines", "a DaemonSet has a pod on each node")
	}
}

// request returns the CPU request, for which Kubernetes takes the limit if there is none.
func (c *container) request() float64 {
	return float64(cmp.Or(c.Resources.Requests.CPU, c.Resources.Limits.CPU))
}

func (s *system) request() float64 { return s.largestMember().mainContainer().request() }

// podRequest returns the CPU that an autoscaler counts as 100% utilization: the sum of the requests of all
// long-running containers. It is 0 if any container has no request, because the autoscaler then does nothing.
func (s *system) podRequest() (sum float64) {
	pod := s.largestMember().pod()
	if whole := pod.Resources.Value.Requests.CPU; whole > 0 {
		return float64(whole)
	}
	sidecars := slices.DeleteFunc(slices.Clone(pod.InitContainers), func(c container) bool { return c.RestartPolicy != "Always" })
	for _, c := range slices.Concat(pod.Containers, sidecars) {
		if c.request() == 0 {
			return 0
		}
		sum += c.request()
	}
	s.noteIf(sum > s.request(), "its autoscaler counts the CPU requests of all containers, and the sidecars are assumed to be idle")
	s.noteIf(s.hasIstioSidecar() && !s.largestMember().hasContainer("istio-proxy"), "its autoscaler also counts the CPU request of Istio's sidecar, which the manifests do not show")
	return sum
}

// limit returns the cores of a pod, to the nearest millicore: the CPU limit, or else the request rounded up, or
// else 1.
func (s *system) limit() float64 {
	limit := cmp.Or(float64(s.largestMember().mainContainer().Resources.Limits.CPU), math.Ceil(s.request()), 1)
	return math.Round(1000*clamp(s, "cores", limit, coresMin, coresMax)) / 1000
}

// writeCores writes the cores key, unless the manifests give no basis for it.
func (s *system) writeCores(k *keys) {
	limits := s.largestMember().mainContainer().Resources.Limits
	s.noteIf(bool(limits.Memory), unsupportedNote+"memory limits")
	areCoresUnknown := limits.CPU == 0 && s.limit() == 1 && s.targetCores() == 0
	if areCoresUnknown {
		s.note("without a CPU limit, the number of cores is unknown")
		return
	}
	if limits.CPU == 0 {
		s.markGuessed("cores", "there is no CPU limit; this is the request, rounded up")
	}
	// Even 1 is written, because it is the default only for a service that does not set the key "threads".
	k.text("cores", strconv.FormatFloat(s.limit(), 'f', -1, 64), noDefault)
}

// autoscaler returns the autoscaler of the largest controller that has one, or nil.
func (s *system) autoscaler() *autoscalerSpec {
	for _, o := range s.members {
		if a := s.autoscalers[o]; a != nil {
			return &a.Spec.Autoscaler
		}
	}
	return nil
}

// targetCores returns the CPU usage per pod that the autoscaler aims for, or 0 if the system does not scale on
// CPU.
func (s *system) targetCores() (used float64) {
	a := s.autoscaler()
	if a == nil {
		return 0
	}
	if len(a.Metrics) == 0 {
		return float64(cmp.Or(a.TargetCPUUtilizationPercentage, defaultTargetPercent)) / 100 * s.podRequest()
	}
	for _, both := range a.Metrics {
		m := cmp.Or(both.Resource, both.ContainerResource)
		share := float64(cmp.Or(m.Target.AverageUtilization, m.TargetAverageUtilization)) / 100
		switch {
		case m.Name != "cpu" || used > 0:
			s.note(unsupportedNote + "autoscaling by anything but the CPU")
		case m.Container != "" && string(m.Container) != s.largestMember().mainContainer().Name:
			s.note(unsupportedNote + "autoscaling by the CPU of a sidecar")
		case m.Target.AverageValue > 0:
			used = float64(m.Target.AverageValue)
		case m.Container != "":
			used = share * s.request()
		default:
			used = share * s.podRequest()
		}
	}
	return used
}

// autoscale writes the autoscale key of a system that scales on CPU.
func (s *system) autoscale(outer *keys) {
	a := s.autoscaler()
	if s.targetCores() == 0 {
		s.noteIf(a != nil, "its autoscaler is ignored, because it has no CPU target, or a container has no CPU request")
		return
	}
	k := s.keys()
	least, _, most := s.pods()
	const defaultMinPods = 1
	k.number("min", least, defaultMinPods, podsMax)
	k.number("max", most, zeroByDefault, podsMax)
	// The request is written as a whole percentage of the cores. If rounding changes it noticeably, the target is
	// adjusted so that scaling still starts at the same CPU usage.
	request := cmp.Or(s.request(), s.limit())
	share := max(1, min(math.Round(100*request/s.limit()), 100))
	if rounded := share / 100 * s.limit(); math.Abs(rounded/request-1) > requestRoundingMax {
		request = rounded
	}
	targetPercent := count(min(math.Round(100*s.targetCores()/request), 1e9)) // capped so that the conversion cannot overflow
	k.percent("target", targetPercent, defaultTargetPercent, targetPercentMax)
	const defaultRequestPercent = 100
	k.percent("request", count(share), defaultRequestPercent, percentMax)
	if b := a.Behavior; b != nil {
		both := s.keys()
		// Each default policy is written as its type, value and period in seconds.
		s.scaling(both, "scale-up", b.ScaleUp, 0, "Percent 100 15, Pods 4 15")
		s.scaling(both, "scale-down", b.ScaleDown, defaultScaleDownWindow, "Percent 100 15")
		k.group("behavior", noShorthand, both)
	}
	outer.group("autoscale", "max", k)
}

// scaling writes the scale-up or scale-down behaviour. window and usual are Kubernetes' default stabilization
// window and policies. An export from a cluster spells these defaults out, and they are omitted here.
func (s *system) scaling(behavior *keys, name string, r scaling, window count, usual string) {
	k := s.keys()
	if r.SelectPolicy == "Disabled" {
		k.text("select", "disabled", noDefault)
		behavior.group(name, noShorthand, k)
		return
	}
	k.time("window", valueOr(r.StabilizationWindowSeconds, window).seconds(), window.seconds(), time.Hour)
	s.noteIf(bool(r.Tolerance), "the tolerance of its autoscaler is not read: see autoscale.tolerance")
	var policies []string
	for _, p := range r.Policies {
		policies = append(policies, fmt.Sprint(p.Type, " ", p.Value, " ", p.PeriodSeconds))
	}
	slices.Sort(policies)
	if strings.Join(policies, ", ") != usual {
		s.policies(k, r)
	}
	hasSeveralPolicies := len(policies) > 1 || policies == nil && name == "scale-up" // scale-up has two by default
	if r.SelectPolicy == "Min" && hasSeveralPolicies {
		k.text("select", "min", noDefault)
	}
	if k.entries != nil {
		behavior.group(name, "window", k)
	}
}

// policies writes the scaling rate limits. A scenario has one Pods and one Percent limit, with a common period.
func (s *system) policies(k *keys, r scaling) {
	values, period := map[string]count{}, count(0)
	for _, p := range r.Policies {
		isKnownType := p.Type == "Pods" || p.Type == "Percent"
		if p.Value == 0 || !isKnownType {
			continue
		}
		period = cmp.Or(period, p.PeriodSeconds)
		s.noteIf(values[p.Type] > 0 || p.PeriodSeconds != period, "its autoscaler keeps one policy of each type, with the period of the first")
		values[p.Type] = cmp.Or(values[p.Type], p.Value)
	}
	k.number("pods", values["Pods"], zeroByDefault, podsMax)
	k.number("percent", values["Percent"], zeroByDefault, 100*podsMax)
	k.time("period", cmp.Or(period, defaultPolicyPeriod).seconds(), defaultPolicyPeriod.seconds(), policyPeriodMax)
}

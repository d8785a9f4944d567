package manifests

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"
)

// This file translates Istio's rules. A system's members are its controllers, such as Deployments. The methods of
// keys take (key, value, default) and, for numbers and times, a maximum; they omit a default value. group takes (key,
// shorthand key, nested keys). Product is the kind of a store or broker, and "" for a service.

// Defaults of Istio's outlierDetection.
const (
	defaultConsecutiveErrors = 5
	defaultEjectionTime      = 30 * time.Second
	defaultEjectionInterval  = 10 * time.Second
	defaultEjectionPercent   = 10
	defaultMaxEjectionTime   = 5 * time.Minute // Envoy's max_ejection_time
)

// balances maps Istio's simple load balancer names to values of the balance key.
var balances = map[string]string{"ROUND_ROBIN": "round-robin", "RANDOM": "random", "PASSTHROUGH": "random"}

// findIstioRules gives each system the routes that lead to it, and its DestinationRule.
func (c *cluster) findIstioRules() {
	for _, o := range c.objects["VirtualService"] {
		spec, used := o.Spec.Istio, false
		// The gateway name "mesh" stands for all sidecars. Any other exposes the destination to external traffic.
		hasGateway := slices.ContainsFunc(spec.Gateways, func(name string) bool { return name != "mesh" })
		for _, r := range slices.Concat(spec.HTTP, spec.TCP, spec.TLS) {
			for _, to := range r.Route {
				for _, s := range c.resolve(to.Destination.Host, o.Metadata.Namespace) {
					used = true
					if hasGateway {
						s.gatewayRoutes, s.Exposed = append(s.gatewayRoutes, r), true
					}
					if len(spec.Gateways) == 0 || slices.Contains(spec.Gateways, "mesh") {
						s.routes = append(s.routes, r)
					}
				}
			}
		}
		c.noteUnused(o, used)
	}
	for _, o := range c.objects["DestinationRule"] {
		targets := c.resolve(o.Spec.Istio.Host, o.Metadata.Namespace)
		suffix, wild := strings.CutPrefix(o.Spec.Istio.Host, "*")
		if wild {
			targets = slices.DeleteFunc(slices.Clone(c.systems), func(s *system) bool {
				return !strings.HasSuffix("."+cmp.Or(s.Namespace, o.Metadata.Namespace, "default")+".svc.cluster.local", suffix) || s.Product != ""
			})
		}
		for _, s := range targets {
			if s.destinationRule == nil || o.specificity() > s.destinationRule.specificity() {
				s.destinationRule = o
			} else {
				s.noteIf(o.specificity() == s.destinationRule.specificity(), "it has several DestinationRules, and only the first is read")
			}
		}
		c.noteUnused(o, len(targets) > 0)
	}
}

// specificity ranks DestinationRules by how specific their host is. An exact host beats every wildcard, and a longer
// wildcard beats a shorter one.
func (o *object) specificity() int {
	if host := o.Spec.Istio.Host; strings.HasPrefix(host, "*") {
		return len(host)
	}
	return math.MaxInt
}

// writeIstioKeys translates the Istio rules for traffic to s, which its callers' sidecars apply. Load balancing and
// ejection go into k, the keys of the system. Timeouts, retries and connection limits go into policy, the keys of each
// call to it.
//
// It does not write "proxy: envoy", which applies Envoy's defaults, because Istio disables the default route timeout,
// ejection and panic threshold.
func (s *system) writeIstioKeys(k, policy *keys) {
	hasRules := s.destinationRule != nil || s.routes != nil || s.gatewayRoutes != nil
	if !hasRules && !s.hasIstioSidecar() {
		return
	}
	rule, r := valueOr(s.destinationRule, object{}).Spec.Istio, s.defaultRoute(s.routes)
	traffic := rule.TrafficPolicy
	balance := cmp.Or(balances[traffic.LoadBalancer.Simple], "two-choices-with-replacement") // Envoy's least request
	if traffic.LoadBalancer.ConsistentHash {
		balance = "ip-hash"
		s.markGuessed("balance", "approximates consistentHash")
	}
	k.text("balancer", "caller", noDefault) // client-side load balancing
	const defaultBalance = "round-robin"
	k.text("balance", balance, defaultBalance)
	// By default Istio retries a failed connection on another pod. That is redispatch in a scenario, not retry.
	tries := valueOr(r.Retries, retries{})
	on := s.retriedFailures(tries)
	if r.Retries == nil || slices.Contains(on, "connect") {
		k.text("redispatch", "true", noDefault)
	}
	if tries.Attempts > 0 {
		policy.time("timeout", tries.PerTryTimeout.Duration, zeroByDefault, durationMax)
	}
	policy.time("deadline", r.Timeout.Duration, zeroByDefault, durationMax)
	s.eject(k, traffic.OutlierDetection, policy.entries != nil)
	s.retry(policy, tries, on, traffic)
	s.bulkhead(policy, traffic)
	s.noteRule(rule)
	s.gateway(traffic)
}

// gateway sets the timeouts, retries and connection limits that an Istio gateway applies to external requests.
func (s *system) gateway(traffic trafficPolicy) {
	if s.gatewayRoutes == nil {
		return
	}
	policy, r := s.keys(), s.defaultRoute(s.gatewayRoutes)
	tries := valueOr(r.Retries, retries{})
	policy.time("deadline", r.Timeout.Duration, zeroByDefault, durationMax)
	if on := s.retriedFailures(tries); len(on) > 0 {
		policy.time("timeout", tries.PerTryTimeout.Duration, zeroByDefault, durationMax)
		s.retry(policy, tries, on, traffic)
	}
	s.bulkhead(policy, traffic)
	s.Gateway = policy.entries
}

// eject translates outlierDetection into the eject key. timed means that the route has a timeout. The sidecar then
// abandons slow requests itself, so those ("hang-up") count as errors too.
func (s *system) eject(outer *keys, d *outliers, timed bool) {
	if d == nil {
		return
	}
	errors := valueOr(d.Consecutive5xxErrors, defaultConsecutiveErrors)
	on := []string{"connect", "reset", "timeout", "error"}
	hasSeveralThresholds := bool(d.ConsecutiveErrors || d.SplitExternalLocalOriginErrors) || errors > 0 && d.ConsecutiveGatewayErrors > 0
	s.noteIf(hasSeveralThresholds, "its outlierDetection has several error thresholds, and only one is read")
	if errors == 0 {
		errors, on = d.ConsecutiveGatewayErrors, on[:3] // gateway errors exclude application errors
	}
	if errors == 0 {
		return
	}
	if timed {
		on = append(on, "hang-up")
	}
	k := s.keys()
	base := min(cmp.Or(d.BaseEjectionTime.Duration, defaultEjectionTime), 10*day) // capped so that 10*base cannot overflow
	most := cmp.Or(d.MaxEjectionPercent, defaultEjectionPercent)
	k.number("errors", errors, defaultConsecutiveErrors, thresholdMax)
	const allFailures = 5 // the default of "on" includes every type of failure
	if len(on) < allFailures {
		k.list("on", on...)
	}
	k.time("for", base, defaultEjectionTime, durationMax)
	// "for" is the length of a first ejection, and "longest" caps a repeated one. The defaults of "interval" and
	// "longest" are derived from "for".
	k.time("interval", cmp.Or(d.Interval.Duration, defaultEjectionInterval), base/3, durationMax)
	k.time("longest", max(base, defaultMaxEjectionTime), 10*base, durationMax)
	k.percent("most", most, defaultEjectionPercent, percentMax)
	if most < 100 {
		k.text("strict", "true", noDefault) // no ejection may bring the ejected share above "most"
	}
	// If the healthy share is below "panic", the balancer uses all pods.
	k.percent("panic", d.MinHealthPercent, zeroByDefault, percentMax)
	s.noteIf(most*s.maxPods() < 100, "its outlierDetection ejects nothing, because one pod is more than maxEjectionPercent")
	outer.group("eject", "errors", k)
}

// noteRule reports the fields of a DestinationRule that the import ignores.
func (s *system) noteRule(rule istioSpec) {
	traffic := rule.TrafficPolicy
	balancer, pool := traffic.LoadBalancer, traffic.ConnectionPool
	for what, is := range map[string]present{
		"portLevelSettings":        traffic.PortLevelSettings,
		"localityLbSetting":        balancer.LocalityLbSetting,
		"warmup":                   balancer.Warmup || balancer.WarmupDurationSecs,
		"connectTimeout":           pool.TCP.ConnectTimeout,
		"maxRetries":               pool.HTTP.MaxRetries,
		"maxRequestsPerConnection": pool.HTTP.MaxRequestsPerConnection,
	} {
		s.noteIf(bool(is), "Istio's "+what+" is not read")
	}
	for _, subset := range rule.Subsets {
		s.noteIf(bool(subset.TrafficPolicy), unsupportedNote+"the trafficPolicy of a subset")
	}
}

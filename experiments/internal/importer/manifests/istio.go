package manifests

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"
)

var balances = map[string]string{"ROUND_ROBIN": "round-robin", "RANDOM": "random", "PASSTHROUGH": "random"}

// findRules gives each system the routes that lead to it, and its DestinationRule.
func (c *cluster) findRules() {
	for _, o := range c.objects["VirtualService"] {
		spec, used := o.Spec.Istio, false
		outer := slices.ContainsFunc(spec.Gateways, func(name string) bool { return name != "mesh" })
		for _, r := range slices.Concat(spec.HTTP, spec.TCP, spec.TLS) {
			for _, to := range r.Route {
				for _, s := range c.resolve(to.Destination.Host, o.Metadata.Namespace) {
					if used = true; outer {
						s.outerRoutes, s.Exposed = append(s.outerRoutes, r), true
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
			if s.rule == nil || o.precision() > s.rule.precision() {
				s.rule = o
			} else {
				s.noteIf(o.precision() == s.rule.precision(), "it has several DestinationRules, and only the first is read")
			}
		}
		c.noteUnused(o, len(targets) > 0)
	}
}

// precision ranks DestinationRules: a host's own comes before the longest wildcard.
func (o *object) precision() int {
	if host := o.Spec.Istio.Host; strings.HasPrefix(host, "*") {
		return len(host)
	}
	return math.MaxInt
}

// mesh writes what the sidecars of its callers do. It does not use proxy: envoy, because Istio
// turns off Envoy's time-out of a route, its ejection and its panic.
func (s *system) mesh(k, policy *keys) {
	if s.rule == nil && s.routes == nil && s.outerRoutes == nil && !s.injected() {
		return
	}
	rule, r := given(s.rule, object{}).Spec.Istio, s.route(s.routes)
	traffic := rule.TrafficPolicy
	balance := cmp.Or(balances[traffic.LoadBalancer.Simple], "two-choices-with-replacement") // Envoy's least request
	if traffic.LoadBalancer.ConsistentHash {
		balance = "ip-hash"
		s.guess("balance", "the nearest to consistentHash")
	}
	k.text("balancer", "caller", "")
	k.text("balance", balance, "round-robin")
	// Istio retries a failed connection by default, and at another pod, which retry would not do.
	tries := given(r.Retries, retries{})
	on := s.retried(tries)
	if r.Retries == nil || slices.Contains(on, "connect") {
		k.text("redispatch", "true", "")
	}
	if tries.Attempts > 0 {
		policy.time("timeout", tries.PerTryTimeout.Duration, 0, day)
	}
	policy.time("deadline", r.Timeout.Duration, 0, day)
	s.eject(k, traffic.OutlierDetection, policy.entries != nil)
	s.retry(policy, tries, on, traffic)
	s.bulkhead(policy, traffic)
	s.noteRule(rule)
	s.gateway(traffic)
}

// gateway writes what the routes of a gateway do with requests from outside.
func (s *system) gateway(traffic trafficPolicy) {
	if s.outerRoutes == nil {
		return
	}
	policy, r := s.keys(), s.route(s.outerRoutes)
	tries := given(r.Retries, retries{})
	policy.time("deadline", r.Timeout.Duration, 0, day)
	if on := s.retried(tries); len(on) > 0 {
		policy.time("timeout", tries.PerTryTimeout.Duration, 0, day)
		s.retry(policy, tries, on, traffic)
	}
	s.bulkhead(policy, traffic)
	s.Gateway = policy.entries
}

// eject writes outlierDetection. If calls are timed, the sidecar is the caller that hangs up.
func (s *system) eject(outer *keys, d *outliers, timed bool) {
	if d == nil {
		return
	}
	errors, on := given(d.Consecutive5xxErrors, 5), []string{"connect", "reset", "timeout", "error"}
	s.noteIf(bool(d.ConsecutiveErrors || d.SplitExternalLocalOriginErrors) || errors > 0 && d.ConsecutiveGatewayErrors > 0, "of the counts of errors in its outlierDetection, only one is read")
	if errors == 0 {
		errors, on = d.ConsecutiveGatewayErrors, on[:3]
	}
	if errors == 0 {
		return
	}
	if timed {
		on = append(on, "hang-up")
	}
	k, base, most := s.keys(), min(cmp.Or(d.BaseEjectionTime.Duration, 30*time.Second), 10*day), cmp.Or(d.MaxEjectionPercent, 10)
	k.number("errors", errors, 5, 1000)
	if len(on) < 5 {
		k.list("on", on...)
	}
	k.time("for", base, 30*time.Second, day)
	k.time("interval", cmp.Or(d.Interval.Duration, 10*time.Second), base/3, day)
	k.time("longest", max(base, 5*time.Minute), 10*base, day)
	k.percent("most", most, 10, 100)
	if most < 100 {
		k.text("strict", "true", "")
	}
	k.percent("panic", d.MinHealthPercent, 0, 100)
	s.noteIf(most*s.most() < 100, "its outlierDetection ejects nothing, because one pod is more than maxEjectionPercent")
	outer.group("eject", "errors", k)
}

func (s *system) noteRule(rule istioSpec) {
	traffic := rule.TrafficPolicy
	balancer, pool := traffic.LoadBalancer, traffic.ConnectionPool
	for what, is := range map[string]present{
		"portLevelSettings": traffic.PortLevelSettings, "localityLbSetting": balancer.LocalityLbSetting, "warmup": balancer.Warmup || balancer.WarmupDurationSecs,
		"connectTimeout": pool.TCP.ConnectTimeout, "maxRetries": pool.HTTP.MaxRetries, "maxRequestsPerConnection": pool.HTTP.MaxRequestsPerConnection,
	} {
		s.noteIf(bool(is), "Istio's "+what+" is not read")
	}
	for _, subset := range rule.Subsets {
		s.noteIf(bool(subset.TrafficPolicy), noKey+"the trafficPolicy of a subset")
	}
}

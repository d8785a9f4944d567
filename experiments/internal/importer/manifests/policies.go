package manifests

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"
)

// This file translates Istio's routes, retries and connection limits. The methods of keys take (key, value, default)
// and, for numbers and times, a maximum; they omit a default value. group takes (key, shorthand key, nested keys).

// Retry defaults of Istio and Envoy.
const (
	envoyBackoffBase   = 25 * time.Millisecond
	envoyBackoffFactor = 10 // the longest backoff, as a multiple of the base
	istioBudgetPercent = 20
)

// Defaults of a scenario's retry key.
const (
	defaultRetries     = 2
	defaultBackoffBase = 100 * time.Millisecond
	defaultBackoffMax  = 20 * time.Second
)

// failures maps each retryOn condition to values of retry.on. Envoy treats a per-try timeout as a reset.
var failures = map[string]string{
	"5xx": "connect rejected reset timeout error", "gateway-error": "connect rejected reset timeout", "reset": "connect reset timeout",
	"connect-failure": "connect", "refused-stream": "connect", "reset-before-request": "connect",
	"unavailable": "rejected", "resource-exhausted": "rejected", "429": "rejected", "503": "rejected",
	"500": "error", "internal": "error", "cancelled": "", "retriable-status-codes": "", "": "",
}

// defaultRoute returns the catch-all route, or the first route if all have match conditions. Its policy is applied to
// all calls, so the user gets notes about what the routes do beyond that.
func (s *system) defaultRoute(routes []route) (r route) {
	if routes == nil {
		return r
	}
	r = routes[max(0, slices.IndexFunc(routes, func(r route) bool { return !bool(r.Match) }))]
	for _, other := range routes {
		unset := retries{Attempts: -1} // differs from attempts: 0, which disables Istio's default retries
		differs := other.Timeout != r.Timeout || valueOr(other.Retries, unset) != valueOr(r.Retries, unset)
		s.noteIf(differs, "its routes differ in timeouts or retries, so the most general route is used for all calls")
		s.noteIf(bool(other.Fault), unsupportedNote+"fault injection in a route")
		s.noteIf(bool(other.Mirror || other.Mirrors), unsupportedNote+"traffic mirroring in a route")
		var weights []string
		for _, to := range other.Route {
			weights = append(weights, fmt.Sprint(to.Weight))
		}
		if len(weights) == 1 {
			s.noteIf(other.Route[0].Destination.Subset != "", unsupportedNote+"routes to subsets, so all pods get requests")
			continue
		}
		for s.destinationRule != nil && len(weights) < len(s.destinationRule.Spec.Istio.Subsets) {
			weights = append(weights, "0")
		}
		s.note(unsupportedNote + "the weights of a route (" + strings.Join(weights, "/") + "), so all pods get the same share")
	}
	return r
}

// retriedFailures returns the failures that a route retries.
func (s *system) retriedFailures(r retries) []string {
	if r.Attempts == 0 {
		return nil
	}
	var named []string
	if r.RetryOn == "" && s.speaksHTTP2() { // the default has gRPC's unavailable, but not status 503
		named = []string{"rejected"} // the server refused the request
	}
	for condition := range strings.SplitSeq(cmp.Or(r.RetryOn, "connect-failure"), ",") {
		failure, known := failures[strings.TrimSpace(condition)]
		named = append(named, strings.Fields(failure)...)
		s.noteIf(!known, unsupportedNote+"some conditions of retryOn")
	}
	return slices.DeleteFunc(strings.Fields(failures["5xx"]), func(f string) bool { return !slices.Contains(named, f) })
}

// retry writes the retry policy and retry budget of a route. on lists the failures that are retried.
func (s *system) retry(policy *keys, r retries, on []string, traffic trafficPolicy) {
	if len(on) == 0 {
		s.noteIf(traffic.RetryBudget != nil, "its retryBudget is ignored, because no route to it has retries")
		return
	}
	k := s.keys()
	base := clamp(s, "base", cmp.Or(r.Backoff.Duration, envoyBackoffBase), time.Millisecond, time.Hour)
	k.number("times", r.Attempts, defaultRetries, thresholdMax)
	k.time("base", base, defaultBackoffBase, durationMax)
	const uncappedRetries = 4 // the fourth backoff is at most 8 times the base, which is below Envoy's cap
	mayReachCap := r.Attempts > uncappedRetries || envoyBackoffFactor*base > defaultBackoffMax
	if mayReachCap {
		k.time("max", envoyBackoffFactor*base, defaultBackoffMax, durationMax)
	}
	if strings.Join(on, " ") != failures["5xx"] {
		k.list("on", on...)
	}
	avoidsTriedPods := cmp.Or(string(r.RetryIgnorePreviousHosts), fmt.Sprint(!traffic.LoadBalancer.ConsistentHash)) == "true"
	if s.maxPods() > 1 && avoidsTriedPods {
		k.text("avoid", "tried", noDefault) // a retry prefers pods that have not had the request
	}
	policy.group("retry", "times", k)
	if b := traffic.RetryBudget; b != nil {
		s.note("Istio's retryBudget limits concurrent retries, so the scenario's retry budget only approximates it")
		policy.percent("budget", count(math.Round(float64(valueOr(b.Percent, istioBudgetPercent)))), zeroByDefault, percentMax)
	}
}

// bulkhead approximates a connectionPool by a limit on concurrent requests. Under HTTP/1 a connection carries one
// request at a time, so maxConnections limits requests too.
func (s *system) bulkhead(policy *keys, traffic trafficPolicy) {
	pool := traffic.ConnectionPool
	permits, queue := pool.HTTP.HTTP2MaxRequests, pool.HTTP.HTTP1MaxPendingRequests
	limit := pool.TCP.MaxConnections
	isTighter := limit > 0 && (permits == 0 || limit < permits)
	if isTighter && !s.speaksHTTP2() {
		permits, queue = limit, cmp.Or(queue, permitsMax)
	}
	if permits == 0 {
		s.noteIf(queue+pool.TCP.MaxConnections > 0, unsupportedNote+"these limits of a connectionPool without http2MaxRequests")
		return
	}
	s.note("the scenario's bulkhead only approximates Istio's connectionPool")
	k := s.keys()
	k.number("permits", permits, zeroByDefault, permitsMax)
	k.number("queue", queue, zeroByDefault, permitsMax)
	policy.group("bulkhead", "permits", k)
}

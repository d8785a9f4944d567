package manifests

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"
)

// failures says what each condition of retryOn retries. For Envoy, the time-out of a try is a reset.
var failures = map[string]string{
	"5xx": "connect rejected reset timeout error", "gateway-error": "connect rejected reset timeout", "reset": "connect reset timeout",
	"connect-failure": "connect", "refused-stream": "connect", "reset-before-request": "connect",
	"unavailable": "rejected", "resource-exhausted": "rejected", "429": "rejected", "503": "rejected",
	"500": "error", "internal": "error", "cancelled": "", "retriable-status-codes": "", "": "",
}

// route returns the one that takes the requests which match no other, and notes what is lost.
func (s *system) route(routes []route) (r route) {
	if routes == nil {
		return r
	}
	r = routes[max(0, slices.IndexFunc(routes, func(r route) bool { return !bool(r.Match) }))]
	for _, other := range routes {
		s.noteIf(other.Timeout != r.Timeout || given(other.Retries, retries{Attempts: -1}) != given(r.Retries, retries{Attempts: -1}),
			"its routes differ in time-outs or retries, and all calls get those of the most general one")
		s.noteIf(bool(other.Fault), noKey+"the faults of a route")
		s.noteIf(bool(other.Mirror || other.Mirrors), noKey+"the mirrors of a route")
		var weights []string
		for _, to := range other.Route {
			weights = append(weights, fmt.Sprint(to.Weight))
		}
		if len(weights) == 1 {
			s.noteIf(other.Route[0].Destination.Subset != "", noKey+"routes to subsets, so all pods get requests")
			continue
		}
		for s.rule != nil && len(weights) < len(s.rule.Spec.Istio.Subsets) {
			weights = append(weights, "0")
		}
		s.note(noKey + "the weights of a route (" + strings.Join(weights, "/") + "), so all pods get the same share")
	}
	return r
}

// retried returns the failures that a route retries.
func (s *system) retried(r retries) []string {
	if r.Attempts == 0 {
		return nil
	}
	var named []string
	if r.RetryOn == "" && s.multiplexes() { // the default has gRPC's unavailable, but not status 503
		named = []string{"rejected"}
	}
	for condition := range strings.SplitSeq(cmp.Or(r.RetryOn, "connect-failure"), ",") {
		failure, known := failures[strings.TrimSpace(condition)]
		named = append(named, strings.Fields(failure)...)
		s.noteIf(!known, noKey+"some conditions of retryOn")
	}
	return slices.DeleteFunc(strings.Fields(failures["5xx"]), func(f string) bool { return !slices.Contains(named, f) })
}

func (s *system) retry(policy *keys, r retries, on []string, traffic trafficPolicy) {
	if len(on) == 0 {
		s.noteIf(traffic.RetryBudget != nil, "its retryBudget is left out, because no route to it has retries")
		return
	}
	k, base := s.keys(), within(s, "base", cmp.Or(r.Backoff.Duration, 25*time.Millisecond), time.Millisecond, time.Hour)
	k.number("times", r.Attempts, 2, 1000)
	k.time("base", base, 100*time.Millisecond, day)
	if r.Attempts > 4 || base > 2*time.Second { // otherwise no wait reaches Envoy's limit, nor that of nines
		k.time("max", 10*base, 20*time.Second, day)
	}
	if strings.Join(on, " ") != failures["5xx"] {
		k.list("on", on...)
	}
	if s.most() > 1 && cmp.Or(string(r.RetryIgnorePreviousHosts), fmt.Sprint(!traffic.LoadBalancer.ConsistentHash)) == "true" {
		k.text("avoid", "tried", "")
	}
	policy.group("retry", "times", k)
	if b := traffic.RetryBudget; b != nil {
		s.note("Istio's retryBudget limits the retries in progress, so budget is only roughly the same")
		policy.percent("budget", count(math.Round(float64(given(b.Percent, 20)))), 0, 100)
	}
}

// bulkhead stands for the limit on requests, or for that on connections if each carries one request.
func (s *system) bulkhead(policy *keys, traffic trafficPolicy) {
	pool := traffic.ConnectionPool
	permits, queue := pool.HTTP.HTTP2MaxRequests, pool.HTTP.HTTP1MaxPendingRequests
	if limit := pool.TCP.MaxConnections; limit > 0 && (permits == 0 || limit < permits) && !s.multiplexes() {
		permits, queue = limit, cmp.Or(queue, 100_000)
	}
	if permits == 0 {
		s.noteIf(queue+pool.TCP.MaxConnections > 0, noKey+"these limits of a connectionPool without http2MaxRequests")
		return
	}
	s.note("a bulkhead is only roughly the same as Istio's connectionPool")
	k := s.keys()
	k.number("permits", permits, 0, 100_000)
	k.number("queue", queue, 0, 100_000)
	policy.group("bulkhead", "permits", k)
}

// Package monitor is the kind of system that watches others, raises alerts and pages an operator.
//
//	systems:
//	  web: {kind: service, machines: 3}
//	  prometheus:
//	    kind: monitor
//	    alerts: {budget: {of: web, slo: 99.9%}}
//	    operator: {ends: [config], response: 5m, fix: 10m}
//
// The machines of a monitor see only what they scrape. The operator is outside of all sites, and
// finds the faults that are in force once paged. The measures compare the pages with what really
// happened.
//
// A probe asks for the first endpoint whose calls change no data. If there is none, the scenario is
// refused unless it allows side effects. An event that lasts counts when it begins. The monitor gets
// the count of an event while it reaches any process of the system, such as a kubelet. In a deployed
// service, the operator's mistake stops a process, which the kubelet restarts at once.
//
// # In a year
//
// Alerts and the operator go through the time that a year skips, so a slow alert fires there too.
// Mistakes get rows of their own, such as "config, then a mistake". Each episode begins with clean
// windows, whatever the key history says. Their past has the load of the hour at which it begins.
//
// If chance decides whether an alert fires, the episode is simulated request by request. That holds
// for a share near the threshold, and for a probe of a system that fails only some requests. What
// the budget does not cover widens the interval. While a fault waits for an alert on events, the
// load is not thinned, and rare events are watched for at least three windows.
//
// Two tests of package year check this. A page that comes ten minutes earlier saves ten bad minutes
// for each full outage. In 24 random scenarios, years with operators agree with plain runs of 200
// hours:
//
//	go test ./experiments/year -run EarlierPages
//	NINES_LONG=1 go test -timeout 0 ./experiments/year -run OperatorsAgainst
package monitor

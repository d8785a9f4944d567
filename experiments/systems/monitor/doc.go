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
package monitor

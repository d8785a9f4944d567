# A small year, which must be the same on every architecture.
systems: {web: {kind: service, machines: 2, service: exponential(10ms), check: {interval: 2s}}}
load: {users: {calls: web, open: 5/s, users: 1}}
faults: {wear: {crash: each(web), life: "weibull(1.2, 3d)", repair: exponential(1h)}}
measure: {to: 1m}

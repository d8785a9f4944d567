# The cheapest design that meets latency(users) < 16ms is cores=2 (cost 2).
# nines find web.yaml --goal 'latency(users) < 16ms' --vary systems.web.cores=1,2 --cost systems.web.cores -o find-runs
systems: {web: {kind: service, cores: 2, service: exponential(10ms)}}
load: {users: {calls: web, open: 50/s}}
measure: {to: 5s}
links: {default: "lognormal(1ms, 0.5)"}
expect: [latency(users) < 16ms]

# The highest load.users.open that meets latency(users) < 25ms is 146/s; 151/s misses it. Bottleneck: the cores of web, busy 73% of the time.
# nines find web.yaml --most load.users.open --goal 'latency(users) < 25ms' -o most-met
systems: {web: {kind: service, cores: 2, service: exponential(10ms)}}
load: {users: {calls: web, open: 146/s, from: 3s}}
links: {default: "lognormal(1ms, 0.5)"}
measure: {from: 4.7125s, to: 11.5625s, report: []}
expect: [latency(users) < 25ms]

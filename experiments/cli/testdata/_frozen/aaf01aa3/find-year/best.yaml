# The cheapest design that meets yield(users) >= 99.5% is machines=2 (cost 2).
# nines find pair.yaml --goal 'yield(users) >= 99.5%' --vary systems.web.machines=1,2 --budget 3s -o find-year
systems:
  web:
    kind: service
    machines: 2
    service: exponential(10ms)
    check: {interval: 2s}
load: {users: {calls: web, open: 5/s, users: 1}}
faults:
  wear: {crash: each(web), life: "weibull(1.2, 3d)", repair: exponential(1h)}
measure: {to: 1m}
links: {default: "lognormal(1ms, 0.5)"}
expect: [yield(users) >= 99.5%]

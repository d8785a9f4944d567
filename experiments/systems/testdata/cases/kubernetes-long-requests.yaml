# kubernetes/kubernetes#43576, "Lost requests when doing a rolling update".
# Right: a preStop sleep of 3 s covers the lag of kube-proxy, but requests that take longer also need a process that handles SIGTERM.
systems:
  web: {kind: service, machines: 4, cores: 100, service: 10ms, deploy: {start: 5s, readiness: 1s, sigterm: exit, max-unavailable: 0}}
load: {users: {calls: web, open: 20/s, deadline: 10s}}
faults: {v2: {release: web, at: 10s}}
measure: {to: 50s, report: [yield(users)]}
study:
  variants:
    no-sleep: {}
    sleep: {systems.web.deploy.pre-stop: 3s}
    long: {systems.web: {service: 6s, deploy: {pre-stop: 3s}}}
    handled: {systems.web: {service: 6s, deploy: {pre-stop: 3s, sigterm: finish}}}
  replications: 4
expect: {no-sleep: [yield(users) <= 99.5%], sleep: [yield(users) = 100%], long: [yield(users) <= 97%], handled: [yield(users) = 100%]}

title: New pods get no traffic
conclusion: 'After the autoscaler added pods, only {lasting: yield(users, during later)} of requests succeeded over long-lived connections ("lasting"). With a maximum connection age, {max-age: yield(users, during later)} did.'
lesson: |
  Two gateways call two pods over gRPC. A pod can serve 50 requests a second. Then
  the load rises to 150 a second, and the autoscaler adds pods. The table shows
  the last minute.

  lasting      A connection is balanced when it opens, as by a Kubernetes Service.
               It carries many requests at once, so no new one is ever needed. The
               new pods stay idle, and the old ones reject a third of the
               requests. The average utilization looks fine, so the autoscaler
               adds no more pods.
  max-age      A connection closes after 30 s, and its successor may go to a new
               pod.
  per-request  A proxy balances each request. New pods get their share at once.

  A maximum age spreads the load only as finely as there are connections. With one
  connection for each gateway, the overload would just move from pod to pod: try
  --set systems.gateway.pools.api.size=1
links: {default: "lognormal(500us, 0.3)"}
systems:
  api:
    kind: service
    machines: 2
    service: 20ms
    queue: 20
    deploy: {start: 5s, readiness: {period: 2s, probe: connect}}
    autoscale: {min: 2, max: 8, target: 40%}
  gateway: {kind: service, machines: 2, pools: {api: {size: 6, streams: 100}}, calls: {api: {}}}
load:
  users:
    calls: gateway
    open: 30/s
    surge: [{name: rise, at: 10s, for: 110s, times: 5}, {name: later, at: 2m, for: 1m, times: 5}]
measure: {to: 3m, report: ["yield(users, during later)", "pods(api, ready, during later)", "utilisation(api, during later)"]}
study:
  variants:
    lasting: {}
    max-age: {systems.gateway.pools.api.max-age: 30s}
    per-request: {systems.api.balance-per: request}
  replications: 4
  primary: yield(users, during later)
expect:
  lasting: ["yield(users, during later) <= 72%", "pods(api, ready, during later) >= 4"]
  max-age: ["yield(users, during later) >= 99%"]
  per-request: ["yield(users, during later) >= 99%"]
figures:
  - {kind: timeline, y: yield(users), by: variant, title: Who is served after the load has risen}
  - {kind: timeline, y: "pods(api, ready)", by: variant, title: Ready pods}
labels:
  variants:
    lasting: Long-lived connections
    max-age: Reconnect every 30 s
    per-request: Balance each request
  load: {users: users}
  faults: {rise: surge, later: late surge}

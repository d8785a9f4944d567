# https://github.com/Netflix/concurrency-limits/issues/37 : answers take 300 ms, and now and then half of that. What does Vegas do?
# Right (model-labelled): it takes the fastest for the latency without load. The limit falls, and a server with room turns requests away.
systems:
  web: {kind: service, cores: 100, service: "uniform(150ms, 450ms)", adaptive-limit: {window: 0s}}
load: {users: {calls: web, open: 100/s}}
measure: {from: 5s, to: 25s, report: [limited(web), utilisation(web)]}
study: {replications: 3}
expect: ["limited(web) >= 5%", "utilisation(web) <= 30%"]

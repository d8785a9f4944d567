# https://github.com/envoyproxy/ratelimit/issues/377 : a local rate limit holds with one pod. Why not with several?
# Right (model-labelled): each pod has a bucket of its own, so three allow three times the rate.
systems:
  web: {kind: service, machines: 3, rate-limit: 10/s}
load: {users: {calls: web, open: 60/s, users: 1, arrivals: constant}}
measure: {from: 5s, to: 10s, report: [goodput(users)]}
study: {replications: 3}
expect: ["goodput(users) >= 29", "goodput(users) <= 31"]

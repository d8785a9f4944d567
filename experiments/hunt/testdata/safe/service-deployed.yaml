expect: [linearizable(users), linearizable(store)]
systems:
  store: {kind: primary, replicas: 3, lease: 300ms, deduplicate: 10000}
  web: {kind: service, machines: 2, calls: {store: {timeout: 200ms, retry: 2}}, deploy: {start: 500ms, readiness: {period: 500ms, probe: deep}, node-grace: 2s, toleration: 1s, grace: 1s}}
load: {users: {calls: web, open: 30/s, keys: uniform(3), asks: {read: 40%, write: 30%, compare-and-set: 30%}}}
faults: {v2: {release: web, at: 2s}}
measure: {to: 10s}

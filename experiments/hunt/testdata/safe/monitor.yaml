expect: [linearizable(users), linearizable(store)]
systems:
  store: {kind: raft, replicas: 3}
  web: {kind: service, machines: 2, calls: {store: {timeout: 200ms}}}
  prometheus:
    kind: monitor
    machines: 2
    scrape-interval: 100ms
    evaluation-interval: 100ms
    group-wait: 50ms
    group-interval: 300ms
    alerts: {errors: {of: web, window: 1s}, probe: {of: web, signal: probe}, down: {of: store, signal: down}}
    operator: {ends: [kill, pause, crash, partition], response: 200ms, fix: exponential(200ms), mistakes: 30%, undo: 300ms}
load: {users: {calls: web, open: 30/s, keys: uniform(3)}}
measure: {to: 10s}

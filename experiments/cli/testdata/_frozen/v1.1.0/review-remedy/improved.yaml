systems:
  host: {kind: node-pool, machines: 3}
  db: {kind: postgres, on: host, replicas: 3}
  web: {kind: service, on: host, machines: 3, service: exponential(20ms), supervisor: {start: 1s}, calls: {db: {timeout: 500ms}}, check: {interval: 2s, timeout: 1s, fall: 3, probe: connect}}
  spare: {kind: service, machines: 1}
load: {users: {calls: web, open: 5/s}}
faults: {wear: {crash: each(host), mtbf: 90d, mttr: 1h}}
measure: {to: 20s}

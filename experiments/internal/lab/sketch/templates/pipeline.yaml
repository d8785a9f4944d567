title: A pipeline with a queue
# Service times, request rates and failure rates are guesses. Replace them with your own.
sites: {a: 0, b: 0, c: 0}
systems:
  api: {kind: service, machines: 3, cores: 1, service: exponential(5ms), check: 5s, calls: {jobs: {}}}
  jobs: {kind: sqs, calls: {worker: {}}}
  worker: {kind: service, machines: 2, cores: 1, service: exponential(40ms), check: 5s, calls: {db: {do: write, timeout: 1s}}}
  db: {kind: postgres, replicas: 1}
load:
  users: {calls: api, open: 2/s, deadline: 1s, fulfil-within: 10m, keys: uniform(1000)}
faults:
  api-fails: {crash: each(api), life: exponential(90d), repair: exponential(1h)}
  worker-fails: {crash: each(worker), life: exponential(90d), repair: exponential(1h)}
  db-fails: {crash: each(db), life: exponential(90d), repair: exponential(1h)}
measure: {to: 1m}
expect: [fulfilled(users) >= 99.9%]

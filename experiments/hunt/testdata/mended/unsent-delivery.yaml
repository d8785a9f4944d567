title: A queue counted a delivery that a crash had kept from being sent
links: {default: 1ms}
systems:
  jobs: {kind: queue, guarantee: at-most-once, prefetch: 1, calls: {worker: {}}}
  worker: {kind: service, service: 500ms}
load:
  users:
    calls: jobs
    script: [{at: 100ms, publish: 0}, {at: 200ms, publish: 0}]
faults:
  stuck-disk: {stuck-disk: jobs.1, at: 400ms, for: 500ms}
  crash: {crash: jobs.1, at: 800ms, for: 200ms}
measure: {to: 3s}
study: {replications: 1}
expect: [repeated(jobs) = 0]

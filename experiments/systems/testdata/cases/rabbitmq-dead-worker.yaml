# RabbitMQ's guide Consumer Prefetch. Right: a dead worker holds one message, and the other three carry the load.
systems:
  jobs: {kind: rabbitmq, calls: worker, settings: {prefetch_count: 1}}
  worker: {kind: service, machines: 4, service: 100ms}
load: {users: {calls: jobs, open: 2/s}}
faults: {death: {crash: worker.1, at: 10s}}
measure: {to: 400s, report: [fulfilled(users)]}
study: {replications: 5}
expect: [fulfilled(users) > 95%]

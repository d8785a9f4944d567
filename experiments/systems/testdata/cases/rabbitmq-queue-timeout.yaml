# RabbitMQ's guide Consumers. Right: the time-out of the queue overrides that of the node.
systems:
  jobs:
    kind: rabbitmq
    calls: worker
    settings: {consumer_timeout: 1800000, arguments: {x-consumer-timeout: 60000}}
  worker: {kind: service, threads: 100, service: 150s}
load: {users: {calls: jobs, open: 0.02/s}}
measure: {to: 1000s, report: [amount(redelivered)]}
study: {replications: 5}
expect: [amount(redelivered) > 0]

# RabbitMQ's guides Heartbeats and Consumer Prefetch. Right: the messages of a worker that has crashed
# are back within three minutes, not after the consumer time-out of 30, and each dead worker uses up only one of their
# deliveries. A long job keeps its message. Three workers with a prefetch of 1 do three jobs at a time.
systems:
  jobs: {kind: rabbitmq, settings: {delivery-limit: 1}, calls: {worker: {}}}
  worker: {kind: service}
load: {users: {calls: jobs, open: 1/s, arrivals: constant, to: 10s}}
measure: {to: 7m}
study:
  replications: 2
  variants:
    crash: {faults.out: {crash: worker, at: 5s, for: 270s}}
    two: {systems.worker.machines: 2, systems.jobs.settings.delivery-limit: 2, faults.out: {crash: worker.1+worker.2, at: 5500ms, for: 270s}}
    long: {systems.worker.service: 100s, systems.worker.threads: 20, systems.worker.cores: 20}
    three: {systems.worker: {machines: 3, service: 2500ms}, systems.jobs.settings.prefetch: 1}
expect:
  crash: [lost(jobs) = 0, "sojourn(jobs, p100) < 331s"]
  two: [lost(jobs) = 0, "sojourn(jobs, p100) < 331s"]
  long: [deliveries(jobs) = 1]
  three: ["sojourn(jobs, p100) < 2600ms"]

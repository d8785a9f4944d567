# rabbit_heartbeat.erl. Right: a silent consumer is dropped after two to three time-outs.
systems:
  jobs: {kind: rabbitmq, calls: worker, settings: {heartbeat: 60, prefetch_count: 10}}
  worker: {kind: service, machines: 2, service: 100ms, balancer: caller, check: {interval: 1s}}
load: {users: {calls: jobs, open: 2/s}}
faults: {frozen: {pause: worker.1, at: 10s, for: 1000s}}
measure: {to: 400s, report: ["sojourn(jobs, p99.9)"]}
study: {replications: 5}
expect: ["sojourn(jobs, p99.9) > 110s", "sojourn(jobs, p99.9) < 190s"]

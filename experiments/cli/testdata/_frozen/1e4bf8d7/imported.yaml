# Made by nines import from Compose files. Put corrections in a separate file, and pass it with --with.
systems:
  host: {kind: node-pool, machines: 1}
  proxy:
    kind: service
    "on": host
    machines: 1
    supervisor: {start: 1s}  # guess of start: the files do not give the startup time
    service: guess(1ms)  # not measured by any trace
    calls: {web: {}}  # guess: each is called once, in order
  web:
    kind: service
    "on": host
    machines: 2
    supervisor: {start: 1s}  # guess of start: the files do not give the startup time
    balancer: caller
    service: exponential(20ms)
    calls: {cache: {do: write}, db: {do: write}, jobs: {do: publish}}  # guess: each is called once, in order
  worker:
    kind: service
    "on": host
    machines: 1
    supervisor: {start: 1s}  # guess of start: the files do not give the startup time
    service: guess(1ms)  # not measured by any trace
    calls: {db: {do: write}}  # guess: each is called once, in order
  cache:
    kind: redis
    "on": host
    replicas: 1
    supervisor: {start: 1s}  # guess of start: the files do not give the startup time
  db: {kind: postgres, "on": host, replicas: 1}
  jobs:
    kind: rabbitmq
    "on": host
    machines: 1
    calls: {worker: {}}
    supervisor: {start: 1s}  # guess of start: the files do not give the startup time
load:
  users:
    calls: proxy
    open: 10/s  # guess: the input has no request rate
    deadline: 1s  # guess: the input has no client timeout
    keys: uniform(1000)  # guess: the input has no key distribution
measure: {to: 60s, report: [yield(users), "latency(users, p50)", "latency(users, p99)"]}

# The introduction to each kind of system.
#
#   keys     at most ten keys, which the lab offers in its forms
#   main     at most five of them, each with a short meaning, for the first screen of nines explain
#   example  a whole scenario that runs without a warning

register:
  keys: protocol replicas read write copies repair sync quorum-timeout disk
  main:
    protocol: "`abd` (linearizable) or `lww` (last write wins)"
    replicas: "number of machines, such as 3, or {A: 2, B: 1} by site"
    copies: "replicas that store each key (N)"
    read: "replicas that a read waits for (R)"
    write: "replicas that a write waits for (W)"
  example: |
    systems: {db: {kind: register, replicas: 3}}
    load: {users: {calls: db, open: 50/s, keys: uniform(100)}}
    faults: {outage: {crash: random(1), at: 10s, for: 10s}}
    measure: {to: 30s, report: [yield(users), linearizable(db)]}

primary:
  keys: replicas ack lag reads detector failover fencing route min-backups archive
  main:
    replicas: "number of machines, including the primary"
    ack: "standbys that a write waits for; `none` is asynchronous"
    lag: "delay before the primary sends a write to the standbys"
    detector: "how standbys detect that the primary has failed"
    route: "how clients find the new primary after a failover"
  example: |
    systems: {db: {kind: primary, replicas: 3, ack: none, lag: 100ms}}
    load: {users: {calls: db, open: 50/s, keys: uniform(100)}}
    faults: {outage: {crash: db.leader, at: 10s, for: 10s}}
    measure: {to: 30s, report: [yield(users), lost(db)]}

quorum:
  keys: replicas copies copies-at read write hints repair anti-entropy speculative-retry replica-timeout
  main:
    replicas: "number of machines, such as 3, or {A: 2, B: 1} by site"
    copies: "replicas that store each key (N)"
    read: "replicas that a read waits for (R)"
    write: "replicas that a write waits for (W)"
    hints: "hinted handoff: `off`, `coordinator` or `sloppy`"
  example: |
    systems: {db: {kind: quorum, replicas: 3, read: one, write: one}}
    load: {users: {calls: db, open: 50/s, keys: uniform(100)}}
    faults: {outage: {crash: random(1), at: 10s, for: 10s}}
    measure: {to: 30s, report: [yield(users), stale(users)]}

multi:
  keys: replicas data send anti-entropy stock escrow deduplicate
  main:
    replicas: "number of primaries, such as 3, or {A: 2, B: 1} by site"
    data: "data type: `lww` (last write wins), or a CRDT such as `or-set`"
    send: "replicate only changes (`delta`) or the whole `state`"
    anti-entropy: "how often a primary resends changes or its state"
  example: |
    sites: {A: 1, B: 1}
    systems: {db: {kind: multi, data: lww}}
    load: {users: {calls: db, open: 50/s, keys: uniform(100)}}
    faults: {split: {partition: [A, B], at: 10s, for: 10s}}
    measure: {to: 30s, report: [yield(users), stale(users)]}

raft:
  keys: replicas election heartbeat reads pre-vote check-quorum prefer voters snapshots disk
  main:
    replicas: "number of members"
    election: "election timeout"
    heartbeat: "time between heartbeats of the leader"
    reads: "read mode: `index`, `log`, `lease` or `local`"
    pre-vote: "start an election only if it can be won"
  example: |
    systems: {db: {kind: raft, replicas: 3}}
    load: {users: {calls: db, open: 50/s, keys: uniform(100)}}
    faults: {outage: {crash: db.leader, at: 10s, for: 10s}}
    measure: {to: 30s, report: [yield(users), linearizable(db)]}

coordinator:
  keys: replicas session tick timing sync-limit reads election disk
  main:
    replicas: "number of machines, such as 3, or {A: 2, B: 1} by site"
    session: "session timeout of clients"
    tick: "how often the leader checks for expired sessions"
    timing: "detect a failed leader as `raft` or as `zookeeper` does"
    reads: "`local` (may be stale) or `sync`"
  example: |
    systems: {db: {kind: coordinator, replicas: 3}}
    load: {users: {calls: db, open: 50/s, keys: uniform(100)}}
    faults: {outage: {crash: db.leader, at: 10s, for: 10s}}
    measure: {to: 30s, report: [yield(users)]}

workers:
  keys: coordinator recipe replicas job fencing
  main:
    coordinator: "name of the system of kind `coordinator` to use"
    recipe: "what the workers do: `lock`, `election` or `membership`"
    replicas: "number of workers"
    job: "time between the read and the write of a job"
    fencing: "the storage rejects stale fencing tokens"
  example: |
    systems:
      locks: {kind: coordinator, replicas: 3, session: 4s}
      jobs: {kind: workers, replicas: 3, coordinator: locks, recipe: lock}
    faults: {freeze: {pause: jobs.leader, at: 10s, for: 10s}}
    measure: {to: 30s}

etcd:
  keys: replicas election heartbeat reads pre-vote check-quorum prefer voters forward disk
  main:
    replicas: "number of members"
    election: "election timeout (etcd's --election-timeout)"
    heartbeat: "heartbeat interval (etcd's --heartbeat-interval)"
    reads: "read mode: `index`, `log`, `lease` or `local`"
    pre-vote: "start an election only if it can be won"
  example: |
    systems: {db: {kind: etcd, replicas: 3}}
    load: {users: {calls: db, open: 50/s, keys: uniform(100)}}
    faults: {outage: {crash: db.leader, at: 10s, for: 10s}}
    measure: {to: 30s, report: [yield(users), linearizable(db)]}

paxos:
  keys: replicas proposers prepare-quorum accept-quorum back-off election heartbeat reads thrifty disk
  main:
    replicas: "number of members"
    proposers: "who proposes: only the `leader`, or `any` member"
    prepare-quorum: "quorum size of phase 1"
    accept-quorum: "quorum size of phase 2"
  example: |
    systems: {db: {kind: paxos, replicas: 3}}
    load: {users: {calls: db, open: 50/s, keys: uniform(100)}}
    faults: {outage: {crash: db.leader, at: 10s, for: 10s}}
    measure: {to: 30s, report: [yield(users), linearizable(db)]}

raid:
  keys: level disks spares disk capacity rebuild scrub unreadable arrays fidelity
  main:
    level: "RAID level: 0, 1, 3, 4, 5, 6, 10, or `rs` (Reed-Solomon)"
    disks: "number of disks in the array"
    spares: "number of spare disks"
    capacity: "capacity of one disk, such as 20TB"
    rebuild: "limit on a rebuild: a share of disk time, or a speed"
  example: |
    systems: {array: {kind: raid, level: 5, disks: 4, spares: 1, capacity: 4MiB}}
    load: {users: {calls: array, open: 50/s, keys: uniform(100)}}
    faults: {broken: {fail: array.disk1, at: 10s}}
    measure: {to: 30s, report: [yield(users), intact(array)]}

hdfs:
  keys: machines disks files size copies erasure placement recheck namenodes coordinator
  main:
    machines: "number of DataNodes"
    files: "number of files at the start of the run"
    size: "size of each file"
    copies: "replicas of each block (dfs.replication)"
    erasure: "use Reed-Solomon erasure coding instead of replicas"
  example: |
    sites: {rack1: 3, rack2: 3}
    systems: {fs: {kind: hdfs, files: 20, size: 1GB, copies: 3}}
    faults: {outage: {crash: rack2.3, at: 1m}}
    measure: {to: 20m}

mapreduce:
  keys: reads job machines reduces slots speed locality backups skew expiry
  main:
    reads: "name of the `hdfs` system that stores input and output"
    machines: "number of workers"
    reduces: "reduce tasks per job"
    slots: "map tasks that a worker runs in parallel"
    locality: "prefer workers that are close to the input block"
  example: |
    sites: {rack1: 3, rack2: 3}
    systems:
      fs: {kind: hdfs, files: 1, size: 5GB}
      jobs: {kind: mapreduce, reads: fs, on: fs.datanode, reduces: 4}
    measure: {to: 10m, report: [makespan(jobs), locality(jobs)]}

lent:
  keys: machines files size needed pieces threshold night life repair cheats
  main:
    machines: "number of devices that lend their disks"
    pieces: "erasure-coded pieces that are stored for each file"
    needed: "pieces that are enough to read a file"
    threshold: "repair a file when it has fewer pieces than this"
    night: "how long devices are switched off every night"
  example: |
    systems:
      fs: {kind: lent, machines: 20, size: 1GB, needed: 2, pieces: 5, night: 3h}
    measure: {to: 7d, report: [readable(fs)]}

sharded:
  keys: shards replicas isolation by coordinators coordinator-replicas timeout lock-timeout service disk
  main:
    shards: "number of shards"
    replicas: "machines per shard"
    isolation: "`read-committed`, `snapshot` or `serializable`"
    by: "assign keys to shards by `hash` or by `range`"
  example: |
    systems: {db: {kind: sharded, shards: 4, isolation: serializable}}
    load:
      users: {calls: db, open: 50/s, keys: uniform(100), asks: {transfer: 100%}}
    measure: {to: 30s, report: [yield(users), serializable(db)]}

saga:
  keys: steps protocol machines durable wait publish outbox backoff
  main:
    steps: "the systems to call in turn, with their compensations"
    protocol: "`saga`, or `two-phase` for two-phase commit"
    durable: "log each step, and resume orders after a crash"
  example: |
    systems:
      orders:
        kind: saga
        steps:
          stock: {do: reserve, undo: release}
          pay: {do: charge, undo: refund}
      stock: {kind: ledger, idempotency: 24h}
      pay: {kind: ledger, idempotency: 24h, declines: 2%}
    load: {users: {calls: orders, open: 20/s, keys: uniform(10)}}
    measure: {to: 30s, report: [yield(users), all-or-nothing(orders)]}

ledger:
  keys: idempotency stock service declines errors undo machines
  main:
    idempotency: "how long idempotency keys are kept to detect retries"
    stock: "units in stock for each key"
    declines: "share of operations that are declined, like a bad card"
    errors: "share of attempts that fail and have no effect"
  example: |
    links: {default: {latency: 1ms, loss: 1%}}
    systems: {pay: {kind: ledger, idempotency: 24h}}
    load: {users: {calls: pay, open: 20/s, timeout: 200ms, retry: 2}}
    measure: {to: 30s, report: [yield(users), repeated(pay)]}

service:
  keys: machines threads service queue calls proxy check rate-limit deploy autoscale
  main:
    machines: "number of identical machines"
    service: "service time: how long a machine works on one request"
    threads: "requests that one machine handles concurrently"
    calls: "systems that each request calls, with timeouts and retries"
    check: "health checks of the load balancer"
  example: |
    systems:
      web: {kind: service, machines: 3, calls: {api: {timeout: 200ms, retry: 1}}}
      api: {kind: service, machines: 2, threads: 4, service: exponential(20ms)}
    load: {users: {calls: web, open: 100/s}}
    faults: {outage: {crash: api.1, at: 10s, for: 10s}}
    measure: {to: 30s, report: [yield(users), "latency(users, p99)"]}

node-pool:
  keys: machines pods-per-machine cores memory
  main:
    machines: "number of nodes"
    pods-per-machine: "maximum number of pods on a node (maxPods)"
    cores: "allocatable CPU of a node"
    memory: "allocatable memory of a node"
  example: |
    systems:
      nodes: {kind: node-pool, machines: 3, cores: 4}
      web: {kind: service, on: nodes, machines: 3, deploy: {requests: {cpu: 1}}}
    load: {users: {calls: web, open: 20/s}}
    faults: {outage: {crash: nodes.1, at: 10s}}
    measure: {to: 2m, report: [yield(users)]}

cache:
  keys: calls machines size ttl jitter write single-flight stale-if-error stale-while-revalidate edge
  main:
    calls: "the system behind the cache"
    size: "number of keys that one machine can hold"
    ttl: "time to live of a cached value"
    write: "on a write, `invalidate` or `update` the cached value"
    single-flight: "concurrent misses of a key share one request"
  example: |
    systems:
      front: {kind: cache, size: 100, ttl: 10s, calls: {db: {}}}
      db: {kind: primary, replicas: 2}
    load: {users: {calls: front, open: 100/s, reads: 95%, keys: "zipf(1000, 1)"}}
    measure: {to: 30s, report: [yield(users), hit-rate(front)]}

queue:
  keys: calls machines prefetch visibility deliveries dead-letters guarantee requeue poison sync
  main:
    calls: "the system that consumes the messages"
    prefetch: "messages that all consumers together may hold at once"
    visibility: "time until an unacknowledged message is redelivered"
    deliveries: "delivery attempts before the queue gives up on a message"
  example: |
    systems:
      jobs: {kind: queue, visibility: 5s, calls: {worker: {}}}
      worker: {kind: service, threads: 4, service: exponential(50ms)}
    load: {users: {calls: jobs, open: 20/s}}
    faults: {outage: {crash: worker, at: 10s, for: 10s}}
    measure: {to: 60s, report: [fulfilled(users), backlog(jobs)]}

log:
  keys: brokers partitions replicas acks min-insync unclean-election groups retention idempotence sync
  main:
    brokers: "number of brokers"
    partitions: "number of partitions of the topic"
    replicas: "replication factor"
    acks: "replicas that a write waits for: `all`, `1` or `0`"
    min-insync: "in-sync replicas needed to commit (min.insync.replicas)"
  example: |
    systems: {events: {kind: log, brokers: 3, partitions: 3, min-insync: 2}}
    load: {users: {calls: events, open: 50/s, keys: uniform(100)}}
    faults: {outage: {crash: events.1, at: 10s, for: 20s}}
    measure: {to: 60s, report: [yield(users), lost(events)]}

tickets:
  keys: clerks lease fencing keeper
  main:
    clerks: "number of machines that serve clients"
    lease: "how long a clerk may hold the lock"
    fencing: "reject a clerk that has lost the lock; this fixes the bug"
  example: |
    systems: {office: {kind: tickets, clerks: 2, fencing: true}}
    load: {users: {calls: office, open: 10/s}}
    measure: {to: 30s}

monitor:
  keys: alerts scrape-interval evaluation-interval group-wait operator history machines
  main:
    alerts: "the alerting rules, by name"
    scrape-interval: "time between scrapes or probes of a target"
    operator: "the on-call engineer, who is paged and ends faults"
  example: |
    systems:
      web: {kind: service}
      watch:
        kind: monitor
        alerts: {burn: {of: web, slo: 99.9%, burn-rate: 14.4, window: 1h}}
    load: {users: {calls: web, open: 5/s}}
    faults: {bug: {errors: web, at: 5m, for: 10m}}
    measure: {to: 20m}

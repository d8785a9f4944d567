# How explain introduces each kind of system: the keys that matter most, at most ten, and a
# whole scenario that runs without a warning.

register:
  keys: protocol replicas read write copies repair sync quorum-timeout disk
  example: |
    systems: {db: {kind: register, replicas: 3}}
    load: {users: {calls: db, open: 50/s, keys: uniform(100)}}
    faults: {outage: {crash: random(1), at: 10s, for: 10s}}
    measure: {to: 30s, report: [yield(users), linearizable(db)]}

primary:
  keys: replicas ack lag reads detector failover fencing route min-backups archive
  example: |
    systems: {db: {kind: primary, replicas: 3, ack: none, lag: 100ms}}
    load: {users: {calls: db, open: 50/s, keys: uniform(100)}}
    faults: {outage: {crash: db.leader, at: 10s, for: 10s}}
    measure: {to: 30s, report: [yield(users), lost(db)]}

quorum:
  keys: replicas copies copies-at read write hints repair anti-entropy speculative-retry replica-timeout
  example: |
    systems: {db: {kind: quorum, replicas: 3, read: one, write: one}}
    load: {users: {calls: db, open: 50/s, keys: uniform(100)}}
    faults: {outage: {crash: random(1), at: 10s, for: 10s}}
    measure: {to: 30s, report: [yield(users), stale(users)]}

multi:
  keys: replicas data send anti-entropy stock escrow deduplicate
  example: |
    sites: {A: 1, B: 1}
    systems: {db: {kind: multi, data: lww}}
    load: {users: {calls: db, open: 50/s, keys: uniform(100)}}
    faults: {cut: {partition: [A, B], at: 10s, for: 10s}}
    measure: {to: 30s, report: [yield(users), stale(users)]}

raft:
  keys: replicas election heartbeat reads pre-vote check-quorum prefer voters snapshots disk
  example: |
    systems: {db: {kind: raft, replicas: 3}}
    load: {users: {calls: db, open: 50/s, keys: uniform(100)}}
    faults: {outage: {crash: db.leader, at: 10s, for: 10s}}
    measure: {to: 30s, report: [yield(users), linearizable(db)]}

coordinator:
  keys: replicas session tick timing sync-limit reads election disk
  example: |
    systems: {db: {kind: coordinator, replicas: 3}}
    load: {users: {calls: db, open: 50/s, keys: uniform(100)}}
    faults: {outage: {crash: db.leader, at: 10s, for: 10s}}
    measure: {to: 30s, report: [yield(users)]}

workers:
  keys: coordinator recipe replicas job fencing
  example: |
    systems:
      locks: {kind: coordinator, replicas: 3, session: 4s}
      jobs: {kind: workers, replicas: 3, coordinator: locks, recipe: lock}
    faults: {freeze: {pause: jobs.leader, at: 10s, for: 10s}}
    measure: {to: 30s}

etcd:
  keys: replicas election heartbeat reads pre-vote check-quorum prefer voters forward disk
  example: |
    systems: {db: {kind: etcd, replicas: 3}}
    load: {users: {calls: db, open: 50/s, keys: uniform(100)}}
    faults: {outage: {crash: db.leader, at: 10s, for: 10s}}
    measure: {to: 30s, report: [yield(users), linearizable(db)]}

paxos:
  keys: replicas proposers prepare-quorum accept-quorum back-off election heartbeat reads thrifty disk
  example: |
    systems: {db: {kind: paxos, replicas: 3}}
    load: {users: {calls: db, open: 50/s, keys: uniform(100)}}
    faults: {outage: {crash: db.leader, at: 10s, for: 10s}}
    measure: {to: 30s, report: [yield(users), linearizable(db)]}

raid:
  keys: level disks spares disk capacity rebuild scrub unreadable arrays fidelity
  example: |
    systems: {array: {kind: raid, level: 5, disks: 4, spares: 1, capacity: 4MiB}}
    load: {users: {calls: array, open: 50/s, keys: uniform(100)}}
    faults: {broken: {fail: array.disk1, at: 10s}}
    measure: {to: 30s, report: [yield(users), intact(array)]}

hdfs:
  keys: machines disks files size copies erasure placement recheck namenodes coordinator
  example: |
    sites: {rack1: 3, rack2: 3}
    systems: {fs: {kind: hdfs, files: 20, size: 1GB, copies: 3}}
    faults: {outage: {crash: rack2.3, at: 1m}}
    measure: {to: 20m}

mapreduce:
  keys: reads job machines reduces slots speed locality backups skew expiry
  example: |
    sites: {rack1: 3, rack2: 3}
    systems:
      fs: {kind: hdfs, files: 1, size: 5GB}
      jobs: {kind: mapreduce, reads: fs, on: fs.datanode, reduces: 4}
    measure: {to: 10m, report: [makespan(jobs), locality(jobs)]}

lent:
  keys: machines files size needed pieces threshold night life repair cheats
  example: |
    systems:
      fs: {kind: lent, machines: 20, size: 1GB, needed: 2, pieces: 5, night: 3h}
    measure: {to: 7d, report: [readable(fs)]}

sharded:
  keys: shards replicas isolation by coordinators coordinator-replicas timeout lock-timeout service disk
  example: |
    systems: {db: {kind: sharded, shards: 4, isolation: serializable}}
    load:
      users: {calls: db, open: 50/s, keys: uniform(100), asks: {transfer: 100%}}
    measure: {to: 30s, report: [yield(users), serializable(db)]}

saga:
  keys: steps protocol machines durable wait publish outbox backoff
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
  example: |
    links: {default: {latency: 1ms, loss: 1%}}
    systems: {pay: {kind: ledger, idempotency: 24h}}
    load: {users: {calls: pay, open: 20/s, timeout: 200ms, retry: 2}}
    measure: {to: 30s, report: [yield(users), repeated(pay)]}

service:
  keys: machines threads service queue calls proxy check rate-limit deploy autoscale
  example: |
    systems:
      web: {kind: service, machines: 3, calls: {api: {timeout: 200ms, retry: 1}}}
      api: {kind: service, machines: 2, threads: 4, service: exponential(20ms)}
    load: {users: {calls: web, open: 100/s}}
    faults: {outage: {crash: api.1, at: 10s, for: 10s}}
    measure: {to: 30s, report: [yield(users), "latency(users, p99)"]}

cache:
  keys: calls machines size ttl jitter write single-flight stale-if-error stale-while-revalidate edge
  example: |
    systems:
      front: {kind: cache, size: 100, ttl: 10s, calls: {db: {}}}
      db: {kind: primary, replicas: 2}
    load: {users: {calls: front, open: 100/s, reads: 95%, keys: "zipf(1000, 1)"}}
    measure: {to: 30s, report: [yield(users), hit-rate(front)]}

queue:
  keys: calls machines prefetch visibility deliveries dead-letters guarantee requeue poison sync
  example: |
    systems:
      jobs: {kind: queue, visibility: 5s, calls: {worker: {}}}
      worker: {kind: service, threads: 4, service: exponential(50ms)}
    load: {users: {calls: jobs, open: 20/s}}
    faults: {outage: {crash: worker, at: 10s, for: 10s}}
    measure: {to: 60s, report: [fulfilled(users), backlog(jobs)]}

log:
  keys: brokers partitions replicas acks min-insync unclean-election groups retention idempotence sync
  example: |
    systems: {events: {kind: log, brokers: 3, partitions: 3, min-insync: 2}}
    load: {users: {calls: events, open: 50/s, keys: uniform(100)}}
    faults: {outage: {crash: events.1, at: 10s, for: 20s}}
    measure: {to: 60s, report: [yield(users), lost(events)]}

tickets:
  keys: clerks lease fencing keeper
  example: |
    systems: {office: {kind: tickets, clerks: 2, fencing: true}}
    load: {users: {calls: office, open: 10/s}}
    measure: {to: 30s}

monitor:
  keys: alerts scrape-interval evaluation-interval group-wait operator history machines
  example: |
    systems:
      web: {kind: service}
      watch:
        kind: monitor
        alerts: {budget: {of: web, slo: 99.9%, burn-rate: 14.4, window: 1h}}
    load: {users: {calls: web, open: 5/s}}
    faults: {bug: {errors: web, at: 5m, for: 10m}}
    measure: {to: 20m}

# The introduction to each product. It is separate from the product's own file, which is copied
# into stored scenarios.
#
#   main      the settings for the first screen of nines explain, each with a short meaning
#   failover  for how many seconds writes fail, from least to most, with three machines and default
#             settings. The comments derive the range from the product's file, and
#             TestFailoverTimes compares it with simulations of the example.
#   example   a whole scenario that runs without a warning

postgres:
  main:
    ttl: "lifetime of the leader key; sets the failover time"
    loop_wait: "time between renewals of the leader key"
    synchronous_mode: "commits wait for a standby while one is up"
  failover:
    kill: [20, 31] # the key expires after ttl - loop_wait to ttl, and promotion takes up to 1.2s
    crash: [22, 33] # 2s more, to probe the old primary
  example: |
    systems: {db: {kind: postgres, machines: 3}}
    load: {users: {calls: db, open: 10/s, reads: 0%}}
    faults: {outage: {crash: db.leader, at: 20s}}
    measure: {to: 2m, report: [downtime(users), lost(db)]}

mysql:
  main:
    replica_net_timeout: "time to detect a crashed source"
    InstancePollSeconds: "time to detect a killed source"
    rpl_semi_sync_source_enabled: "semi-synchronous replication"
  failover:
    kill: [7, 12] # InstancePollSeconds, and 2s to 7s for the promotion
    crash: [62, 67] # replica_net_timeout, and the same promotion
  example: |
    systems: {db: {kind: mysql, machines: 3}}
    load: {users: {calls: db, open: 10/s, reads: 0%}}
    faults: {outage: {crash: db.leader, at: 20s}}
    measure: {to: 2m, report: [downtime(users), lost(db)]}

redis:
  main:
    down-after-milliseconds: "time until Sentinel starts a failover"
    appendonly: "log writes to disk (AOF)"
    min-replicas-to-write: "reject writes with fewer replicas than this"
  failover:
    kill: [31, 32] # down-after-milliseconds, and 0.9s to 1.4s for the promotion
    crash: [31, 33] # up to 1s more, until the next ping
  example: |
    systems: {db: {kind: redis, machines: 3}}
    load: {users: {calls: db, open: 10/s, reads: 0%}}
    faults: {outage: {crash: db.leader, at: 20s}}
    measure: {to: 2m, report: [downtime(users), lost(db)]}

mongodb:
  main:
    electionTimeoutMillis: "time without a primary before an election"
    w: "write concern: members that a write waits for"
    readPreference: "which members serve reads"
  failover:
    kill: [10, 13] # electionTimeoutMillis, a random 15% more, and up to 1s for the promotion
    crash: [17, 23] # fetches from the silent primary must time out too (takeover.linger, takeover.catch-up)
  example: |
    systems: {db: {kind: mongodb, machines: 3}}
    load: {users: {calls: db, open: 10/s, reads: 0%}}
    faults: {outage: {crash: db.leader, at: 20s}}
    measure: {to: 2m, report: [downtime(users), lost(db)]}

kafka:
  main:
    broker.session.timeout.ms: "time until a failed leader is replaced"
    request.timeout.ms: "time a producer waits for a crashed broker"
    min.insync.replicas: "in-sync replicas needed to accept a write"
  failover:
    kill: [7, 11] # broker.session.timeout.ms since the last heartbeat, and the backoff of the producer
    crash: [29, 31] # request.timeout.ms, although a new leader is ready earlier
  example: |
    systems: {events: {kind: kafka, brokers: 3}}
    load: {users: {calls: events, open: 10/s}}
    faults: {outage: {crash: events.leader, at: 20s}}
    measure: {to: 2m, report: [downtime(users), lost(events)]}

zookeeper:
  main:
    tickTime: "the unit of ZooKeeper's timeouts"
    syncLimit: "ticks until followers give up on a silent leader"
    sessionTimeout: "session timeout that clients request"
  failover:
    kill: [0, 1] # connections break at once, and an election takes 200ms
    crash: [10, 11] # tickTime * syncLimit, and the election
  example: |
    systems: {db: {kind: zookeeper, machines: 3}}
    load: {users: {calls: db, open: 10/s, reads: 0%}}
    faults: {outage: {crash: db.leader, at: 20s}}
    measure: {to: 2m, report: [downtime(users), lost(db)]}

rabbitmq:
  main:
    aten.poll_interval: "time between checks for a silent leader"
    delivery-limit: "redeliveries before a message is given up"
    prefetch_count: "unacknowledged messages per consumer"
  failover:
    kill: [0, 1] # followers notice at once, and wait 100ms to 600ms
    crash: [5, 12] # one to two aten.poll_interval, up to 1s more, and the election
  example: |
    systems: {jobs: {kind: rabbitmq, machines: 3}}
    load: {users: {calls: jobs, open: 10/s}}
    faults: {outage: {crash: jobs.leader, at: 20s}}
    measure: {to: 2m, report: [downtime(users), lost(jobs)]}

cassandra:
  main:
    replication_factor: "replicas that store each key"
    consistency: "consistency level of reads and writes"
    hinted_handoff_enabled: "keep writes for a replica that is down"
  example: |
    systems: {db: {kind: cassandra, machines: 3, settings: {consistency: QUORUM}}}
    load: {users: {calls: db, open: 50/s, keys: uniform(100)}}
    faults: {outage: {crash: random(1), at: 10s, for: 10s}}
    measure: {to: 30s, report: [yield(users), stale(users)]}

memcached:
  main:
    memory-limit: "memory for items on each machine, in MB"
    exptime: "time to live of an item; 0 means no expiry"
    conn-limit: "maximum number of connections to a machine"
  example: |
    systems:
      front: {kind: memcached, machines: 3, calls: [db], settings: {exptime: 60}}
      db: {kind: postgres, machines: 1}
    load: {users: {calls: front, open: 100/s, reads: 95%, keys: uniform(100)}}
    measure: {to: 30s, report: [yield(users), hit-rate(front)]}

sqs:
  main:
    VisibilityTimeout: "time until an undeleted message is redelivered"
    maxReceiveCount: "deliveries before a message is dead-lettered"
    FifoQueue: "deliver messages in order"
  example: |
    systems:
      jobs: {kind: sqs, calls: [worker], settings: {VisibilityTimeout: 5}}
      worker: {kind: service, threads: 4, service: exponential(50ms)}
    load: {users: {calls: jobs, open: 20/s}}
    faults: {outage: {crash: worker, at: 10s, for: 10s}}
    measure: {to: 60s, report: [fulfilled(users), backlog(jobs)]}

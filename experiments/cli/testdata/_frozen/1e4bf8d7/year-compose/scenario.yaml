systems:
  host: {kind: node-pool, machines: 1, pods-per-machine: 110}
  proxy:
    kind: service
    "on": host
    machines: 1
    supervisor: {start: 1s, delay: 100ms, max-delay: 1m}
    service: guess(1ms)
    calls: {web: {key: same}}
    order: fifo
    errors: 0%
    cancel: false
    parallel: false
    balance: round-robin
    choices: 2
  web:
    kind: service
    "on": host
    machines: 2
    supervisor: {start: 1s, delay: 100ms, max-delay: 1m}
    balancer: caller
    service: exponential(20ms)
    calls:
      cache: {do: write, key: same}
      db: {do: write, key: same}
      jobs: {do: publish, key: same}
    order: fifo
    errors: 0%
    cancel: false
    parallel: false
    balance: round-robin
    choices: 2
  worker:
    kind: service
    "on": host
    machines: 1
    supervisor: {start: 1s, delay: 100ms, max-delay: 1m}
    service: guess(1ms)
    calls: {db: {do: write, key: same}}
    order: fifo
    errors: 0%
    cancel: false
    parallel: false
    balance: round-robin
    choices: 2
  cache:
    kind: redis
    "on": host
    replicas: 1
    supervisor: {start: 1s, delay: 100ms, max-delay: 1m}
    patience: 100ms
    fencing: true
    lease: 0s
    deduplicate: 0
    disk: 100us
    defect: none
  db:
    kind: postgres
    "on": host
    replicas: 1
    patience: 100ms
    fencing: true
    lease: 0s
    deduplicate: 0
    disk: 100us
    defect: none
  jobs:
    kind: rabbitmq
    "on": host
    machines: 1
    calls: {worker: {}}
    supervisor: {start: 1s, delay: 100ms, max-delay: 1m}
    count-refusals: false
    poison: 0%
    guarantee: at-least-once
    sync: true
    disk: 100us
load:
  users:
    calls: proxy
    open: 10/s
    deadline: 1s
    keys: uniform(1000)
    reads: 50%
    arrivals: poisson
    users: 100
measure:
  to: 60s
  report: [yield(users), "latency(users, p50)", "latency(users, p99)"]
  run: terminating
  budget: 10000000
  drain: 2s
links: {default: "lognormal(1ms, 0.5)"}
faults:
  assumed-machines:
    crash: each(all)
    life: exponential(90d)
    repair: exponential(1h)
    assumed: true
study: {replications: 10}
products:
  redis:
    kind: primary
    title: Redis
    version: 7.0
    about: "A single server, or a master with replicas and a Sentinel on each machine. With two machines the Sentinels are external, unless `quorum` is 1 or `arbiters` adds a third."
    measured: Failovers of a real three-machine cluster whose master was killed or paused.
    example: "{kind: redis, replicas: 3, settings: {down-after-milliseconds: 5000}}"
    sections: [sentinel, redis]
    settings:
      down-after-milliseconds:
        default: 30000
        unit: ms
        min: 10
        named: true
        doc: how long a ping may go unanswered
        source: sentinel.conf
      failover-timeout:
        default: 180000
        unit: ms
        min: 1
        named: true
        doc: a failed failover is retried after twice this time
        source: sentinel.conf
      quorum:
        default: 2
        min: 1
        max: 1000
        named: true
        also: [monitor]
        doc: how many Sentinels must agree that the master is down
        source: sentinel.conf
      min-replicas-to-write:
        default: 0
        min: 0
        max: 1000
        also: [min-slaves-to-write]
        doc: the master rejects writes with fewer connected replicas than this
        source: redis.conf
      min-replicas-max-lag:
        default: 10
        unit: s
        min: 0
        also: [min-slaves-max-lag]
        doc: how long an unresponsive replica still counts as connected
        source: redis.conf
      cluster-enabled:
        default: "no"
        values: ["yes", "no"]
        doc: "Redis Cluster is not modelled, so with `yes` nines gives no verdict"
        source: redis.conf
      appendonly:
        default: "no"
        values: ["yes", "no"]
        doc: whether each write is logged to the append-only file
        source: redis.conf
      appendfsync:
        default: everysec
        values: [always, everysec, "no"]
        doc: when the append-only file is synced
        source: redis.conf
      save:
        default: 3600 1 300 100 60 10000
        repeats: true
        doc: "when to take a snapshot, as pairs of seconds and changes; empty disables snapshots"
        source: redis.conf
    keys: {ack: none, resume: always, persist: {kind: snapshot}, reconnect: 0s}
    cases:
      - when: machines > 1 and key(route.kind) = dns
        keys: {demoted: {connections: close, reads: true}}
      - when: key(demoted.connections) = keep or key(demoted.connections) = close
        keys: {demoted: {reads: true}}
      - {when: machines = 1, keys: {failover: false}}
      - when: machines > 1
        keys:
          sees: local
          heartbeat: "${down-after-milliseconds min 1s}"
          detector: {timeout: "${down-after-milliseconds}", since: miss}
          route: driver
          hear: manager
          when-full: stay
          takeover: {takes: "uniform(900ms, 1400ms)"}
      - when: machines > 2 or machines = 2 and quorum = 1 or machines = 2 and sum(arbiters) > 0
        keys: {hear: majority, votes: "${quorum}"}
      - when: min-replicas-to-write > 0 and min-replicas-max-lag > 0s
        keys:
          min-backups: "${min-replicas-to-write}"
          max-lag: "${min-replicas-max-lag + 1s}"
      - when: given(elect)
        keys:
          session: "${down-after-milliseconds}"
          hear: all-reachable
          resume: ~
          when-full: ~
          votes: ~
      - when: given(persist.every) = false and appendonly = no
        keys: {persist: {save: "${save}"}}
      - {when: "word(save:1) = \"\"", keys: {persist: {kind: none, save: ~}}}
      - {when: appendonly = yes, keys: {persist: {kind: write-back, every: 1s}}}
      - when: appendonly = yes and appendfsync = no
        keys: {persist: {every: 30s}}
      - {when: appendonly = yes and appendfsync = always, keys: {persist: ~}}
    architectures:
      - {title: Redis Cluster, settings: [cluster-enabled]}
      - title: multi-primary replication
        settings: [active-replica, multi-master]
    differences:
      - id: sentinels-elsewhere
        direction: optimistic
        when: machines = 2 and key(hear) = manager and given(hear) = false and events(takeover) > events(switchover)
        text: "The model assumes Sentinels on other machines. If yours run only on the two servers, they cannot fail over: set `hear: majority`."
      - id: failover-backoff
        direction: optimistic
        when: "key(hear) = majority and events(suspicion) > 0 and hit(crash|amnesia) > 0 and hit(crash|amnesia|partition) > 1 and hit(crash|amnesia|partition) * 2 >= machines and failover-timeout > 1s"
        text: A Sentinel that finds no majority retries after twice failover-timeout. The model retries at once, so an outage can be too short.
      - id: two-sentinels
        direction: pessimistic
        when: key(hear) = majority and events(takeover) = 0 and events(suspicion) > 0 and machines = 2 and sum(arbiters) = 0 and given(hear) = false
        text: "With two machines and a quorum of 1, the model has one Sentinel on each, so a crash leaves no majority for a failover. If most of yours stay up, set `hear: manager`."
      - id: sentinel-survives
        direction: pessimistic
        when: "key(hear) = majority and machines > 2 and events(suspicion) > 0 and hit(kill|pause) * 2 >= machines or key(hear) = majority and machines > 2 and quorum >= machines and events(suspicion) > 0 and hit(kill|pause) > 0"
        text: "In the model, `kill` and `pause` also stop the machine's Sentinel. If yours stay up, they fail over: set `hear: manager`."
      - id: stale-replica
        direction: optimistic
        when: "fact(backlog-seconds) * 1s > down-after-milliseconds * 10 or fact(backlog-seconds) > 1 and longest(partition|one-way) > down-after-milliseconds * 10"
        text: Sentinel does not promote a replica that reports its link as down for ten times down-after-milliseconds. The model does, so the outage can be too short.
      - id: replica-priority
        direction: optimistic
        when: fact(preferred-passed-over) > 0
        text: Sentinel ranks replicas by replica-priority first. In the model the longest log wins, so fewer writes are lost.
      - id: sentinel-failover
        direction: optimistic
        when: events(switchover) > 0
        text: SENTINEL FAILOVER does not stop the old master first, and can lose writes. In the model a switchover loses none, like the command FAILOVER.
      - id: clean-shutdown
        when: key(persist.kind) = snapshot and events(resumed) > 0 and hit(kill) > 0
        text: "A clean shutdown saves first and loses nothing, but the fault `kill` is SIGKILL. The model also reloads data instantly."
      - id: full-disk
        direction: pessimistic
        when: "hit(full-disk|dead-disk|worn-disk) > 0"
        text: "If Redis cannot save, it keeps its data, serves reads and rejects writes. In the model it stops and reverts to its last snapshot, so `lost` is too high."
      - id: lock-of-elect
        when: "given(elect) and hit(partition|one-way) + hit(crash|kill:leader) + events(takeover) + events(suspicion) > 0"
        text: "A real master serves without Sentinel. With `elect` it stops without the coordinator, so fewer writes are accepted or lost."
      - text: "Eviction, expiry, WAIT and Redis Cluster are not modelled. For a cache with hits and misses, use the kind `cache`."
  postgres:
    kind: primary
    title: PostgreSQL
    version: 15, Patroni 3.0
    about: "A single server, or a cluster managed by Patroni. Patroni's etcd is external and never fails, unless `elect` names a coordinator."
    measured: Failovers of a real three-machine cluster (primary killed or paused), lagging standbys, and switchovers.
    example: "{kind: postgres, replicas: 2, settings: {ttl: 20, loop_wait: 5, retry_timeout: 5}}"
    sections: [bootstrap, dcs, postgresql, parameters, patroni]
    specific: [dcs]
    settings:
      ttl:
        default: 30
        unit: s
        min: 1
        doc: time to live of the leader key in etcd
        source: patroni/config.py
      loop_wait:
        default: 10
        unit: s
        min: 1
        doc: time between renewals of the leader key
        source: patroni/config.py
      retry_timeout:
        default: 10
        unit: s
        min: 1
        doc: how long a leader tries to reach etcd
        source: patroni/config.py
      maximum_lag_on_failover:
        default: 1048576
        min: 0
        max: 1000000000000000
        doc: "the largest lag in bytes at which a standby can be promoted; see the key write-size"
        source: patroni/config.py
      synchronous_mode:
        default: "off"
        values: ["on", "off", quorum]
        doc: whether writes wait for a synchronous standby if one is available
        source: patroni/config.py
      synchronous_mode_strict:
        default: "off"
        values: ["on", "off"]
        doc: whether writes block while no synchronous standby is available
        source: patroni/config.py
      synchronous_node_count:
        default: 1
        min: 1
        max: 100
        doc: how many standbys a synchronous write waits for
        source: patroni/config.py
      synchronous_commit:
        default: "on"
        values: ["on", "off", local, remote_write, remote_apply]
        general: [dcs]
        doc: what a commit waits for
        source: postgresql.conf
      synchronous_standby_names:
        general: [dcs]
        doc: "the standbys that commits wait for if synchronous_mode is off; only their number is modelled"
        source: postgresql.conf
      max_connections:
        default: 100
        min: 1
        max: 262143
        doc: connection limit of each server
        source: postgresql.conf
      superuser_reserved_connections:
        default: 3
        min: 0
        max: 262143
        doc: how many of max_connections are unavailable to applications
        source: postgresql.conf
      tcp_keepalives_idle:
        default: 0
        unit: s
        min: 0
        max: 32767
        doc: "idle time before the first TCP keepalive probe; 0 means 2h on Linux"
        source: postgresql.conf
      tcp_keepalives_interval:
        default: 0
        unit: s
        min: 0
        max: 32767
        doc: "time between TCP keepalive probes; 0 means 75s"
        source: postgresql.conf
      tcp_keepalives_count:
        default: 0
        min: 0
        max: 127
        doc: "how many unanswered keepalive probes close a connection; 0 means 9"
        source: postgresql.conf
    keys:
      ack: none
      connections:
        max: "${max_connections - superuser_reserved_connections max 1}"
        keepalive: 675s
      reconnect: 0s
    cases:
      - when: superuser_reserved_connections >= max_connections
        refuse: superuser_reserved_connections must be less than max_connections
      - when: machines > 1 and key(route.kind) = dns
        keys: {demoted: {connections: close, restart: 3s, reads: true}}
      - when: key(demoted.connections) = keep or key(demoted.connections) = close
        keys: {demoted: {reads: true}}
      - when: tcp_keepalives_interval > 0s
        keys: {connections: {keepalive: "${tcp_keepalives_interval * 9}"}}
      - when: tcp_keepalives_count > 0
        keys:
          connections:
            keepalive: "${key(connections.keepalive) * tcp_keepalives_count / 9}"
      - when: tcp_keepalives_idle > 0s
        keys:
          connections:
            keepalive: "${key(connections.keepalive) + tcp_keepalives_idle min 24h}"
      - when: tcp_keepalives_idle = 0s
        keys:
          connections: {keepalive: "${key(connections.keepalive) + 2h min 24h}"}
      - {when: machines = 1, keys: {failover: false}}
      - when: machines > 1
        keys:
          sees: received
          heartbeat: "${loop_wait}"
          detector: {timeout: "${ttl}"}
          route: driver
          hear: manager
          step-down: "${loop_wait + retry_timeout}"
          failover-lag: "${maximum_lag_on_failover}B"
          switchover-timeout: 60s
          switchover-takes: 800ms
          resume: with-data
          when-full: stay
          takeover: {probe: 2s, takes: "uniform(200ms, 1200ms)"}
      - when: machines > 1 and given(detector.timeout)
        keys:
          heartbeat: "${loop_wait min key(detector.timeout) / 3}"
          step-down: "${key(detector.timeout) * 2 / 3}"
      - when: "machines > 1 and synchronous_mode != off and synchronous_commit != off and synchronous_commit != local"
        keys:
          ack: "${synchronous_node_count min machines - 1}"
          lossless: true
          fallback: "${key(detector.timeout) * 2}"
      - when: "machines > 1 and synchronous_mode = off and word(synchronous_standby_names:1) != \"\" and synchronous_commit != off and synchronous_commit != local"
        keys: {ack: one}
      - when: "synchronous_mode = off and key(ack) = one and word(synchronous_standby_names:1) > 1"
        keys: {ack: "${word(synchronous_standby_names:1)}"}
      - when: "synchronous_mode = off and key(ack) = one and word(synchronous_standby_names:2) > 1"
        keys: {ack: "${word(synchronous_standby_names:2)}"}
      - when: "machines > 2 and synchronous_mode = off and key(ack) != none and given(ack) = false and word(synchronous_standby_names:1) != any or machines > 2 and synchronous_mode = off and key(ack) != none and given(ack) = false and word(synchronous_standby_names:3) != *"
        warn: "synchronous_standby_names is modelled as ANY of all standbys, so writes continue even where the loss of a listed or first standby would block them. To wait for certain machines or sites, write the key ack, such as {B: 1}."
      - when: given(elect) and key(lossless) = true
        keys: {fallback: "${ttl}"}
      - when: synchronous_mode = quorum and synchronous_node_count < machines - 1
        keys: {lossless: ~}
      - {when: synchronous_mode_strict = on, keys: {fallback: ~}}
      - when: synchronous_commit = off
        keys: {persist: {kind: snapshot, every: 200ms}}
      - when: given(elect)
        keys:
          session: "${ttl}"
          hear: all-reachable
          heartbeat: ~
          detector: ~
          step-down: ~
          resume: ~
          when-full: ~
          lossless: ~
      - when: given(elect) and given(detector)
        warn: with elect, the detector starts no failover. Set ttl, or the key session
      - when: "machines = 1 and synchronous_mode != off and synchronous_mode_strict = on"
        refuse: with synchronous_mode_strict and no standby, no write would succeed
      - when: "machines = 1 and synchronous_mode = off and word(synchronous_standby_names:1) != \"\""
        warn: With synchronous_standby_names and no standby, real commits wait forever. In the model they do not.
      - when: machines > 1 and loop_wait + 2 * retry_timeout > ttl
        warn: "Patroni wants loop_wait + 2 * retry_timeout to be at most ttl, which is ${ttl}."
    architectures:
      - {title: Citus, settings: [citus.*], values: ".", described: given}
      - title: Citus
        settings: [shared_preload_libraries]
        values: "\\bcitus\\b"
        described: a list with citus
      - title: multi-primary replication
        settings: [shared_preload_libraries]
        values: "\\b(bdr|spock|pgactive|multimaster)\\b"
        described: a list with bdr, spock, pgactive or multimaster
      - title: a standby cluster
        settings: [standby_cluster.host, standby_cluster.restore_command]
    differences:
      - id: etcd-majority
        direction: optimistic
        when: "sites = 2 and all-sites <= 2 and key(hear) = manager and hit(crash|amnesia|partition|one-way) > 0 or regions = 2 and all-regions <= 2 and key(hear) = manager and hit(crash|amnesia|partition|one-way) * 2 >= machines"
        text: "Only the site with etcd's majority can have a primary. Losing that site stops all writes, unless etcd spans a third site."
      - id: full-disk
        direction: optimistic
        when: "machines > 1 and given(elect) and hit(full-disk:leader) > 0"
        text: "Patroni keeps restarting a primary with a full disk, without failover. With `elect` the model fails over, so the outage is too short."
      - id: remote-apply
        direction: optimistic
        when: "events(backup-reads) > 0 and key(ack) != none and synchronous_commit != remote_apply"
        text: A synchronous standby shows a commit at once only with remote_apply. In the model it always does, so too few reads are stale.
      - id: wal-sender-timeout
        direction: optimistic
        when: "key(lossless) = true and hit(partition|one-way) > 0 and events(takeover) = 0"
        text: A partitioned synchronous standby that still reaches etcd blocks writes for wal_sender_timeout (60s). The model uses ttl.
      - id: stuck-standby
        direction: optimistic
        when: "key(lossless) = true and hit(stuck-disk|full-disk|dead-disk) > hit(stuck-disk|full-disk|dead-disk:leader) and events(fell-back) > events(takeover)"
        text: Patroni keeps a synchronous standby that runs but cannot write. The model stops waiting for it after twice ttl.
      - id: promoted-behind
        direction: optimistic
        when: fact(backlog-writes) >= 1000 or fact(backlog-writes) >= 10 and fact(backlog-seconds) >= 1
        text: "The model promoted a lagging standby. With larger writes it would exceed maximum_lag_on_failover, so check `write-size`."
      - id: forced-failover
        direction: optimistic
        when: "events(too-far-behind) > 0 and fact(backlog-writes) > 0 and hit(amnesia|dead-disk|worn-disk) > 0"
        text: "If the primary's data is gone, an operator must promote a standby that is too far behind. In the model that happens once all machines are up."
      - id: minimum-ttl
        direction: optimistic
        when: ttl < 20s and events(takeover) > events(switchover)
        text: From version 3.2, Patroni raises a ttl below 20s to 20s, so failover takes longer. The model follows version 3.0.
      - id: crash-recovery
        direction: optimistic
        when: "events(resumed) > 0 and shortest(crash|kill:leader) < 1m or machines = 1 and shortest(crash|kill) < 1m"
        text: "A restarted server first replays its WAL. In the model that takes no time, so add it to the fault's duration."
      - id: named-standby
        direction: optimistic
        when: "given(elect) and synchronous_mode = on and hit(crash|kill|pause|amnesia|partition) + events(takeover) > 0"
        text: "With `elect`, any standby can acknowledge and be promoted. Patroni waits for its designated standby, so real outages are longer."
      - id: restart-within-ttl
        direction: pessimistic
        when: "given(elect) and shortest(crash|kill:leader) < ttl"
        text: "A primary that restarts within ttl resumes at once. With `elect` it waits for its session to expire, so the outage is too long."
      - id: quorum-promotion
        when: "synchronous_mode = quorum and key(lossless) != true and events(takeover) > events(switchover) and hit(crash|kill|pause|amnesia|partition|one-way) + events(fell-back) > 1"
        text: In quorum mode, Patroni promotes only if it reaches enough standbys to find the last commit. The model does not wait, and can lose writes.
      - id: local-restart
        when: "hit(kill:leader) > 0 and events(takeover) > events(switchover)"
        text: "If only PostgreSQL crashes, Patroni restarts it, and fails over after primary_start_timeout. The fault `kill` stops Patroni too."
  rabbitmq:
    kind: queue
    title: RabbitMQ
    version: 4.2
    about: One quorum queue with a replica on each machine. Publishers wait for confirms, and workers reject and requeue messages that fail.
    measured: Failovers and the delivery limit, on three nodes of 4.2.5. A frozen consumer, on 3.10.8.
    example: "{kind: rabbitmq, machines: 3, settings: {aten.poll_interval: 2000}}"
    sections: [arguments, definition, policy, queue, rabbit]
    settings:
      x-queue-type:
        default: quorum
        values: [quorum, classic, stream]
        also: [default_queue_type]
        doc: a classic queue has one replica and no delivery limit
        source: "the replicated type; RabbitMQ's own default is classic"
      delivery-limit:
        default: 20
        min: -1
        max: 999
        also: [x-delivery-limit]
        lowest: true
        doc: "maximum redeliveries; -1: no limit"
        source: rabbit_quorum_queue.erl
      dead-letter-exchange:
        also: [x-dead-letter-exchange]
        specific: [x-dead-letter-exchange]
        doc: if not set, messages are dropped at the delivery limit
        source: the guide Quorum Queues
      message-ttl:
        default: none
        values: [none]
        unit: ms
        min: 1
        also: [x-message-ttl]
        lowest: true
        doc: how long messages are kept
        source: rabbit_quorum_queue.erl
      prefetch_count:
        default: 0
        min: 0
        max: 65535
        also: [prefetch]
        doc: "maximum unacknowledged messages per worker; 0 means 2,000"
        source: rabbit.app
      consumer_timeout:
        default: 1800000
        unit: ms
        min: 1
        max: 86400000
        also: [x-consumer-timeout]
        doc: time limit for acknowledging a message
        source: rabbit.app
        specific: [x-consumer-timeout, arguments, policy, definition, queue]
        lowest: true
      heartbeat:
        default: 60
        unit: s
        min: 0
        max: 65535
        doc: an unresponsive worker is disconnected after two to three times this long
        source: rabbit.app
      aten.poll_interval:
        default: 5000
        unit: ms
        min: 10
        also: [raft.adaptive_failure_detector.poll_interval]
        doc: time between checks for an unresponsive leader
        source: a running node
      net_ticktime:
        default: 60
        unit: s
        min: 1
        also: [kernel.net_ticktime]
        doc: time until an unresponsive node is disconnected
        source: a running node
    keys:
      deliveries: "${delivery-limit + 1}"
      dead-letters: false
      requeue: 0s
      prefetch: "${prefetch_count}"
      prefetch-per-machine: true
      visibility: "${consumer_timeout}"
      late-acknowledgement: refused
      worker-timeout: "${heartbeat}"
      heartbeats: true
      poll: "${aten.poll_interval}"
      election: "${net_ticktime * 1.125}"
    cases:
      - when: delivery-limit = -1 or x-queue-type = classic
        keys: {deliveries: unlimited}
      - when: "given(dead-letter-exchange) and dead-letter-exchange != none"
        keys: {dead-letters: true}
      - {when: "message-ttl != none", keys: {retention: "${message-ttl}"}}
      - {when: prefetch_count = 0, keys: {prefetch: 2000}}
      - when: heartbeat = 0s
        keys: {worker-timeout: "${consumer_timeout max 1s}"}
      - when: x-queue-type = classic and machines > 1
        refuse: "a classic queue lives on one node: set machines: 1, or x-queue-type: quorum"
      - when: given(machines) = false and machines-of-sites > 1
        warn: "it has one machine, although the sites have ${machines-of-sites}. Say how many it has, as in machines: ${machines-of-sites}"
    architectures:
      - title: a stream
        settings: [x-queue-type, default_queue_type]
        values: "(?i)stream"
        described: stream
      - {title: a mirrored classic queue, settings: [ha-mode]}
      - {title: a single active consumer, settings: [x-single-active-consumer]}
    differences:
      - id: default-queue-type
        direction: optimistic
        when: "given(x-queue-type) = false and machines > 1 and hit(crash|kill|pause|amnesia|partition|one-way|dead-disk) + events(elected) > 1"
        text: A queue declared without x-queue-type is classic, has one replica, and fails with its node. In the model it is a quorum queue.
      - id: delivery-limit
        when: "events(dropped|dead-lettered) > 0"
        text: From 4.3 on, basic.nack and consumer timeouts do not count towards the delivery limit, so such messages are redelivered forever.
      - id: default-delivery-limit
        when: "given(x-queue-type) = false and given(delivery-limit) = false and given(deliveries) = false and events(dropped|dead-lettered) > 0"
        text: A queue declared without x-queue-type is classic, and has no delivery limit. In the model it is a quorum queue.
      - id: leader-change-redelivery
        direction: pessimistic
        when: events(elected) > 1 and events(redelivered) > 0
        text: Real consumers on other nodes keep their messages when the leader changes, so the model redelivers too many.
      - id: held-publications
        when: "machines > 1 and events(elected) > 1 and hit(crash|kill|pause|partition) * 2 >= machines and hit(crash|kill|pause) < machines"
        text: Real nodes hold published messages until there is a leader. In the model publishing fails, so fewer messages arrive, and fewer are duplicated.
      - id: publisher-error
        direction: optimistic
        when: hit(kill) >= machines
        text: "A publisher gets an error when no node is up. In the model it retries until its deadline: set reconnect: 0s."
      - id: dead-consumer
        direction: pessimistic
        when: events(worker-gone) > 0 and key(dispatch) = balanced
        text: A failed consumer gets at most its prefetch count. In the model it gets messages until its balancer notices, so more are late.
      - id: majority-wiped
        when: machines > 1 and hit(amnesia) * 2 >= machines
        text: A real queue stays down if a majority has lost its data. In the model it keeps running, and may lose messages.
      - id: expired-dead-letters
        direction: pessimistic
        when: events(aged-out) > 0 and key(dead-letters) = true or skipped-expiry and key(dead-letters) = true
        text: Expired messages go to the dead-letter exchange. In the model they are lost.
      - id: three-members
        direction: optimistic
        when: "machines > 3 and hit(crash|kill|pause|amnesia) > 1"
        text: By default a real queue has only 3 replicas, so losing 2 nodes can stop it.

title: Redis
version: "7.0"
about: One server, or a master with replicas and a Sentinel on each machine. Two machines have theirs outside, unless quorum is 1 or arbiters adds a third.
measured: Fail-overs of three machines after a kill and a pause.
example: "{kind: redis, replicas: 3, settings: {down-after-milliseconds: 5000}}"
sections: [sentinel, redis]
settings:
  down-after-milliseconds: {default: 30000, unit: ms, min: 10, named: true, doc: how long a ping may go unanswered, source: sentinel.conf}
  failover-timeout: {default: 180000, unit: ms, min: 1, named: true, doc: half the wait after a failed attempt, source: sentinel.conf}
  quorum: {default: 2, min: 1, max: 1000, named: true, also: [monitor], doc: Sentinels that must agree, source: sentinel.conf}
  min-replicas-to-write: {default: 0, min: 0, max: 1000, also: [min-slaves-to-write], doc: refuse writes with fewer replicas, source: redis.conf}
  min-replicas-max-lag: {default: 10, unit: s, min: 0, also: [min-slaves-max-lag], doc: how long a silent replica counts, source: redis.conf}
  cluster-enabled: {default: "no", values: ["yes", "no"], doc: "yes is not modelled, so nothing is judged", source: redis.conf}
  appendonly: {default: "no", values: ["yes", "no"], doc: log each write, source: redis.conf}
  appendfsync: {default: everysec, values: [always, everysec, "no"], doc: when that log is synced, source: redis.conf}
  save: {default: 3600 1 300 100 60 10000, repeats: true, doc: "pairs of seconds and changes; empty is no snapshots", source: redis.conf}
keys:
  ack: none # redis.conf: replication is asynchronous
  resume: always # redis/redis#1297: a master that restarts in time stays the master
  persist: {kind: snapshot} # redis.conf
  reconnect: 0s # redis-py 4 reports a refused connection at once
cases:
  - {when: machines > 1 and key(route.kind) = dns, keys: {demoted: {connections: close, reads: true}}} # sentinel.c, sentinelSendSlaveOf
  - {when: key(demoted.connections) = keep or key(demoted.connections) = close, keys: {demoted: {reads: true}}} # a replica serves reads
  - {when: machines = 1, keys: {failover: false}} # there is nobody to promote
  - when: machines > 1
    keys:
      sees: local # a server shows whatever it has
      heartbeat: "${down-after-milliseconds min 1s}" # sentinel.c, sentinelSendPeriodicCommands
      detector: {timeout: "${down-after-milliseconds}", since: miss} # sentinel.c, sentinelCheckSubjectivelyDown
      route: driver # the Sentinel client specification: clients ask a Sentinel for the master
      hear: manager # Sentinels on other machines
      when-full: stay # it still answers pings
      takeover: {takes: "uniform(900ms, 1400ms)"} # fitted
  # Two machines with a quorum of 1 are example 1 of the Sentinel manual.
  - when: machines > 2 or machines = 2 and quorum = 1 or machines = 2 and sum(arbiters) > 0
    keys: {hear: majority, votes: "${quorum}"} # sentinel.conf: the quorum, and at least a majority
  - when: min-replicas-to-write > 0 and min-replicas-max-lag > 0s
    keys: {min-backups: "${min-replicas-to-write}", max-lag: "${min-replicas-max-lag + 1s}"} # replication.c rounds the lag down to whole seconds
  - {when: given(elect), keys: {session: "${down-after-milliseconds}", hear: all-reachable, resume: null, when-full: null, votes: null}} # the coordinator stands for the Sentinels
  - {when: given(persist.every) = false and appendonly = no, keys: {persist: {save: "${save}"}}} # server.c, serverCron
  - {when: word(save:1) = "", keys: {persist: {kind: none, save: null}}} # redis.conf
  - {when: appendonly = yes, keys: {persist: {kind: write-back, every: 1s}}} # redis.conf, appendfsync everysec
  - {when: appendonly = yes and appendfsync = no, keys: {persist: {every: 30s}}} # redis.conf: up to 30 s with the defaults of Linux
  - {when: appendonly = yes and appendfsync = always, keys: {persist: null}} # redis.conf
architectures:
  - {title: Redis Cluster, settings: [cluster-enabled]}
  - {title: multi-primary replication, settings: [active-replica, multi-master]} # KeyDB
differences:
  - id: sentinels-elsewhere
    direction: optimistic
    when: machines = 2 and key(hear) = manager and given(hear) = false and events(takeover) > events(switchover)
    text: "A fail-over of two needs Sentinels on other machines. With only one on each of the two there is none: say hear: majority."
  - id: failover-backoff
    direction: optimistic
    when: key(hear) = majority and events(suspicion) > 0 and hit(crash|amnesia) > 0 and hit(crash|amnesia|partition) > 1 and hit(crash|amnesia|partition) * 2 >= machines and failover-timeout > 1s
    text: After an attempt without a majority, a Sentinel waits twice failover-timeout. Here it tries again at once, so an outage can be too short.
  - id: two-sentinels
    direction: pessimistic
    when: key(hear) = majority and events(takeover) = 0 and events(suspicion) > 0 and machines = 2 and sum(arbiters) = 0 and given(hear) = false
    text: "Here the only two Sentinels fail with their servers. If most real ones stay up, they fail over: say hear: manager."
  - id: sentinel-survives
    direction: pessimistic
    when: key(hear) = majority and machines > 2 and events(suspicion) > 0 and hit(kill|pause) * 2 >= machines or key(hear) = majority and machines > 2 and quorum >= machines and events(suspicion) > 0 and hit(kill|pause) > 0
    text: "Here kill and pause hit the machine's Sentinel too. If the real ones stay up, they fail over: say hear: manager."
  - id: stale-replica
    direction: optimistic
    when: fact(backlog-seconds) * 1s > down-after-milliseconds * 10 or fact(backlog-seconds) > 1 and longest(partition|one-way) > down-after-milliseconds * 10
    text: Sentinel does not promote a replica that reports its link as down for ten times down-after-milliseconds. Here it does, so the outage can be too short.
  - id: replica-priority
    direction: optimistic
    when: fact(preferred-passed-over) > 0
    text: Sentinel puts replica-priority before the length of the log. Here the longest log wins, so fewer writes are lost.
  - id: sentinel-failover
    direction: optimistic
    when: events(switchover) > 0
    text: SENTINEL FAILOVER does not stop the old master first, and can lose writes. Here a switchover loses none, like the command FAILOVER.
  - id: clean-shutdown
    when: key(persist.kind) = snapshot and events(resumed) > 0 and hit(kill) > 0
    text: A clean shutdown saves first and loses nothing, but kill is SIGKILL. Loading the data takes no time here.
  - id: full-disk
    direction: pessimistic
    when: hit(full-disk|dead-disk|worn-disk) > 0
    text: If it cannot save, it keeps its data, serves reads and refuses writes. Here the server stops and goes back to its last snapshot, so lost is too high.
  - id: lock-of-elect
    when: given(elect) and hit(partition|one-way) + hit(crash|kill:leader) + events(takeover) + events(suspicion) > 0
    text: A real master needs no Sentinel to serve. With elect it stops without the coordinator, so fewer writes are taken or lost.
  - text: There is no eviction, expiry, WAIT or Redis Cluster. For hits and misses in front of a store, use the kind cache.

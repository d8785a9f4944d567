title: MySQL
version: "8.0, Orchestrator 3"
about: One server, or a source with replicas. Orchestrator is outside, never fails, and has automatic recovery switched on.
measured: No. The times follow Orchestrator's documentation and a user's logs.
example: "{kind: mysql, replicas: 3, settings: {replica_net_timeout: 4}}"
sections: [mysqld, loose, orchestrator]
settings:
  InstancePollSeconds: {default: 5, unit: s, min: 1, doc: time between two polls of a server, source: "Orchestrator, go/config/config.go"}
  RecoveryPeriodBlockSeconds: {default: 3600, unit: s, min: 0, doc: no further fail-over for so long, source: "Orchestrator, go/config/config.go"}
  replica_net_timeout: {default: 60, unit: s, min: 1, also: [slave_net_timeout], doc: when a replica gives up a silent source, source: REPLICA_NET_TIMEOUT in its source}
  rpl_semi_sync_source_enabled: {default: "off", values: ["on", "off"], also: [rpl_semi_sync_master_enabled], doc: writes wait for replicas, source: MySQL manual}
  rpl_semi_sync_source_timeout: {default: 10000, unit: ms, min: 1, also: [rpl_semi_sync_master_timeout], doc: then the source goes on alone, source: MySQL manual}
  rpl_semi_sync_source_wait_for_replica_count: {default: 1, min: 1, max: 65535, also: [rpl_semi_sync_master_wait_for_slave_count], doc: for so many, source: MySQL manual}
  innodb_flush_log_at_trx_commit: {default: 1, min: 0, max: 2, doc: "1 syncs each commit; 2 syncs, and 0 writes, once a second", source: MySQL manual}
  max_connections: {default: 151, min: 1, max: 100000, doc: connections of each server, source: MAX_CONNECTIONS_DEFAULT in its source}
keys:
  ack: none # MySQL manual: replication is asynchronous
  connections: {max: "${max_connections}", keepalive: 7875s} # vio_keepalive, with the times of Linux
  reconnect: 0s # C API guide, Automatic Reconnection Control
cases:
  - {when: machines > 1 and key(route.kind) = dns, keys: {demoted: {connections: keep, reads: true}}} # Orchestrator only sets read_only
  - {when: key(demoted.connections) = keep or key(demoted.connections) = close, keys: {demoted: {reads: true}}} # a replica serves reads
  - {when: machines = 1, keys: {failover: false}} # a lone server serves again when it has restarted
  - when: machines > 1
    keys:
      sees: received # a replica shows what it has applied
      route: driver # a proxy or a virtual address leads all clients to the source
      hear: manager # Orchestrator, docs/failure-detection.md: it and the replicas must all miss the source
      detector:
        timeout: "${replica_net_timeout}"
        since: message # any event from the source restarts that time-out
        killed: "${InstancePollSeconds}" # replicas notice at once, and Orchestrator by its next poll
      switchover-timeout: 20s # Orchestrator, ReasonableMaintenanceReplicationLagSeconds
      resume: with-data # nobody changes the topology before a recovery
      when-full: stay # MySQL manual, How MySQL Handles a Full Disk
      takeover: {takes: "uniform(2s, ${InstancePollSeconds + 2s})"} # fitted to the logs in openark/orchestrator#648
  - {when: machines > 1, keys: {heartbeat: "${InstancePollSeconds min key(detector.timeout) / 2}"}} # a poll, or the source's heartbeat if that is faster
  - when: machines > 1 and rpl_semi_sync_source_enabled = on
    keys:
      ack: "${rpl_semi_sync_source_wait_for_replica_count}"
      fallback: "${rpl_semi_sync_source_timeout min 24h}"
  - {when: given(elect), keys: {session: "${replica_net_timeout}", hear: all-reachable, resume: null, when-full: null}} # the coordinator stands for Orchestrator
  - {when: innodb_flush_log_at_trx_commit = 2, keys: {persist: {kind: write-back, every: 1s}}} # MySQL manual, innodb_flush_log_at_timeout
  - {when: innodb_flush_log_at_trx_commit = 0, keys: {persist: {kind: snapshot, every: 1s}}} # the same
architectures:
  - {title: Galera Cluster, settings: [wsrep_on, wsrep_provider, wsrep_cluster_address], unless-off: [wsrep_on, wsrep_provider]}
  - title: Group Replication
    settings: [group_replication_group_name, group_replication_group_seeds, group_replication_local_address, group_replication_start_on_boot, group_replication_bootstrap_group]
  - {title: Group Replication, settings: [group_replication_single_primary_mode], values: ., described: given}
  - {title: NDB Cluster, settings: [ndbcluster, ndb-connectstring], unless-off: [ndbcluster]}
differences:
  - id: recovery-block
    direction: optimistic
    when: gap(takeover) < RecoveryPeriodBlockSeconds and events(takeover) > events(switchover)
    text: After a fail-over, Orchestrator blocks the next for RecoveryPeriodBlockSeconds. Here it does not, so that outage is too short.
  - id: promoted-behind
    direction: optimistic
    when: fact(backlog-writes) >= 1000 or fact(backlog-writes) >= 10 and fact(backlog-seconds) >= 1
    text: A replica must apply its backlog before it serves as the source. Here that takes no time.
  - id: promotion-rule
    when: fact(preferred-passed-over) > 0
    text: Orchestrator lets a preferred replica catch up and promotes it. Here the replica with the longest log stays the source.
  - id: crash-recovery
    direction: optimistic
    when: events(resumed) > 0 and shortest(crash|kill:leader) < 1m or machines = 1 and shortest(crash|kill) < 1m
    text: A source that restarts needs time for recovery, and stays read-only if so configured. Here it serves at once.
  - id: replicas-ahead
    direction: optimistic
    when: events(diverged) > 0 and events(takeover) = 0
    text: Replicas keep the writes that a restarted source has lost, and differ from it until a repair. Here they drop them.
  - id: old-source-rejoins
    direction: optimistic
    when: events(diverged) > 0 and events(takeover) > 0
    text: A replaced source stays out until somebody repairs it. Here it drops its extra writes and rejoins.
  - id: apply-after-ack
    direction: optimistic
    when: events(backup-reads) > 0 and key(ack) != none
    text: A semi-synchronous replica applies a write after it has acknowledged it. Here it does so before, so too few reads are stale.
  - id: full-disk
    direction: pessimistic
    when: hit(full-disk) > 0
    text: With a full disk, writes wait and reads go on. Here the server stops, so reads fail too.
  - id: lock-of-elect
    direction: pessimistic
    when: given(elect) and hit(partition|one-way) + hit(crash|kill:leader) + events(takeover) + events(suspicion) > 0
    text: A real source needs no Orchestrator to serve, and its kill is noticed sooner. With elect it holds a lock until that expires.
  - text: A replica is promoted however far it is behind, as with Orchestrator's default of 0 for FailMasterPromotionOnLagMinutes.
  - text: With a heartbeat table, Orchestrator can find a silent source before replica_net_timeout.
  - text: By default Orchestrator promotes nobody. Here it does, as if RecoverMasterClusterFilters named the cluster.

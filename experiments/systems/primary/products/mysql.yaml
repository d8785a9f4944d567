title: MySQL
version: "8.0, Orchestrator 3"
about: "A single server, or a source with replicas. Orchestrator manages failover: it is external, never fails, and has automatic recovery enabled."
measured: No. The times follow Orchestrator's documentation and a user's logs.
example: "{kind: mysql, replicas: 3, settings: {replica_net_timeout: 4}}"
sections: [mysqld, loose, orchestrator]
settings:
  InstancePollSeconds: {default: 5, unit: s, min: 1, doc: how often Orchestrator polls each server, source: "Orchestrator, go/config/config.go"}
  RecoveryPeriodBlockSeconds: {default: 3600, unit: s, min: 0, doc: how long further failovers are blocked after a failover, source: "Orchestrator, go/config/config.go"}
  replica_net_timeout: {default: 60, unit: s, min: 1, also: [slave_net_timeout], doc: how long a replica waits for an unresponsive source, source: REPLICA_NET_TIMEOUT in its source}
  rpl_semi_sync_source_enabled: {default: "off", values: ["on", "off"], also: [rpl_semi_sync_master_enabled], doc: whether writes wait for replicas (semi-synchronous replication), source: MySQL manual}
  rpl_semi_sync_source_timeout: {default: 10000, unit: ms, min: 1, also: [rpl_semi_sync_master_timeout], doc: how long a write waits before replication becomes asynchronous, source: MySQL manual}
  rpl_semi_sync_source_wait_for_replica_count: {default: 1, min: 1, max: 65535, also: [rpl_semi_sync_master_wait_for_slave_count], doc: how many replicas a semi-synchronous write waits for, source: MySQL manual}
  innodb_flush_log_at_trx_commit: {default: 1, min: 0, max: 2, doc: "1 syncs the log at each commit; 2 syncs it once a second; 0 writes and syncs it once a second", source: MySQL manual}
  max_connections: {default: 151, min: 1, max: 100000, doc: connection limit of each server, source: MAX_CONNECTIONS_DEFAULT in its source}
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
        since: message # any event from the source restarts that timeout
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
    text: After a failover, Orchestrator blocks the next for RecoveryPeriodBlockSeconds. The model does not, so that outage is too short.
  - id: promoted-behind
    direction: optimistic
    when: fact(backlog-writes) >= 1000 or fact(backlog-writes) >= 10 and fact(backlog-seconds) >= 1
    text: A replica must apply its backlog before it serves as the source. In the model that takes no time.
  - id: promotion-rule
    when: fact(preferred-passed-over) > 0
    text: Orchestrator lets a preferred replica catch up and promotes it. In the model the replica with the longest log stays the source.
  - id: crash-recovery
    direction: optimistic
    when: events(resumed) > 0 and shortest(crash|kill:leader) < 1m or machines = 1 and shortest(crash|kill) < 1m
    text: A restarted source needs time for crash recovery, and may be set to stay read-only. In the model it serves at once.
  - id: replicas-ahead
    direction: optimistic
    when: events(diverged) > 0 and events(takeover) = 0
    text: Replicas keep writes that a restarted source has lost, and diverge until repaired. In the model they discard those writes.
  - id: old-source-rejoins
    direction: optimistic
    when: events(diverged) > 0 and events(takeover) > 0
    text: A replaced source stays out until an operator repairs it. In the model it discards its extra writes and rejoins.
  - id: apply-after-ack
    direction: optimistic
    when: events(backup-reads) > 0 and key(ack) != none
    text: A semi-synchronous replica acknowledges a write before applying it. The model applies it first, so too few reads are stale.
  - id: full-disk
    direction: pessimistic
    when: hit(full-disk) > 0
    text: With a full disk, writes block and reads continue. In the model the server stops, so reads fail too.
  - id: lock-of-elect
    direction: pessimistic
    when: given(elect) and hit(partition|one-way) + hit(crash|kill:leader) + events(takeover) + events(suspicion) > 0
    text: A real source serves without Orchestrator, and a kill is detected sooner. With `elect`, failover waits for a lock to expire.
  - text: A replica is promoted however far it is behind, as with Orchestrator's default of 0 for FailMasterPromotionOnLagMinutes.
  - text: With a heartbeat table, Orchestrator can detect an unresponsive source before replica_net_timeout. The model cannot.
  - text: By default Orchestrator does not fail over. The model does, as if RecoverMasterClusterFilters named the cluster.
names:
  aliases: [mariadb]
  suggested-for: [percona]
  search-terms: [innodb, 半同步]
introduction:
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
designer: {place: 20, names: [db], size: 1}
importer:
  precedence: 20
  images: [mysql, mysql-server, mariadb, mariadb-galera, mariadb-aria, percona, percona-server, percona-xtradb-cluster]
  words: [mysql, mysql2, mariadb]
  ports: [3306]
  commands: [mysqld, mariadbd]
  probes: [mysqladmin, mariadb-admin]
  variables: [mysql_root_password, mysql_root_password_file, mysql_random_root_password, mysql_allow_empty_password, mariadb_root_password]
  volumes: [/var/lib/mysql, /bitnami/mysql, /bitnami/mariadb]
  client-commands: [mysqldump]
  server-commands: [mysqld, mariadbd]
  resources: [maria]
  span-systems: {mysql: [], mariadb: []}
  traits: [database, fixed-address]

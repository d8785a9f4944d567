title: PostgreSQL
version: "15, Patroni 3.0"
about: A single server, or a cluster managed by Patroni. Patroni's etcd is external and never fails, unless `elect` names a coordinator.
measured: Failovers of a real three-machine cluster (primary killed or paused), lagging standbys, and switchovers.
example: "{kind: postgres, replicas: 2, settings: {ttl: 20, loop_wait: 5, retry_timeout: 5}}"
sections: [bootstrap, dcs, postgresql, parameters, patroni]
specific: [dcs] # Patroni's configuration guide: it takes its own settings and max_connections only from there
settings:
  ttl: {default: 30, unit: s, min: 1, doc: time to live of the leader key in etcd, source: patroni/config.py}
  loop_wait: {default: 10, unit: s, min: 1, doc: time between renewals of the leader key, source: patroni/config.py}
  retry_timeout: {default: 10, unit: s, min: 1, doc: how long a leader tries to reach etcd, source: patroni/config.py}
  maximum_lag_on_failover: {default: 1048576, min: 0, max: 1000000000000000, doc: the largest lag in bytes at which a standby can be promoted; see the key write-size, source: patroni/config.py}
  synchronous_mode: {default: "off", values: ["on", "off", quorum], doc: whether writes wait for a synchronous standby if one is available, source: patroni/config.py}
  synchronous_mode_strict: {default: "off", values: ["on", "off"], doc: whether writes block while no synchronous standby is available, source: patroni/config.py}
  synchronous_node_count: {default: 1, min: 1, max: 100, doc: how many standbys a synchronous write waits for, source: patroni/config.py}
  synchronous_commit: {default: "on", values: ["on", "off", local, remote_write, remote_apply], general: [dcs], doc: what a commit waits for, source: postgresql.conf}
  synchronous_standby_names: {general: [dcs], doc: the standbys that commits wait for if synchronous_mode is off; only their number is modelled, source: postgresql.conf}
  max_connections: {default: 100, min: 1, max: 262143, doc: connection limit of each server, source: postgresql.conf}
  superuser_reserved_connections: {default: 3, min: 0, max: 262143, doc: how many of max_connections are unavailable to applications, source: postgresql.conf}
  tcp_keepalives_idle: {default: 0, unit: s, min: 0, max: 32767, doc: idle time before the first TCP keepalive probe; 0 means 2h on Linux, source: postgresql.conf}
  tcp_keepalives_interval: {default: 0, unit: s, min: 0, max: 32767, doc: time between TCP keepalive probes; 0 means 75s, source: postgresql.conf}
  tcp_keepalives_count: {default: 0, min: 0, max: 127, doc: how many unanswered keepalive probes close a connection; 0 means 9, source: postgresql.conf}
keys:
  ack: none # Patroni, docs/replication_modes.rst
  connections: {max: "${max_connections - superuser_reserved_connections max 1}", keepalive: 675s}
  reconnect: 0s # libpq tries each host once
cases:
  - {when: superuser_reserved_connections >= max_connections, refuse: "superuser_reserved_connections must be less than max_connections"}
  - {when: machines > 1 and key(route.kind) = dns, keys: {demoted: {connections: close, restart: 3s, reads: true}}} # ha.py, demote: it stops, waits 2s, and starts as a hot standby
  - {when: key(demoted.connections) = keep or key(demoted.connections) = close, keys: {demoted: {reads: true}}} # a replica serves reads
  # The time of the probes, and then the silence before them. Each 0 stands for the default of Linux.
  - {when: tcp_keepalives_interval > 0s, keys: {connections: {keepalive: "${tcp_keepalives_interval * 9}"}}}
  - {when: tcp_keepalives_count > 0, keys: {connections: {keepalive: "${key(connections.keepalive) * tcp_keepalives_count / 9}"}}}
  - {when: tcp_keepalives_idle > 0s, keys: {connections: {keepalive: "${key(connections.keepalive) + tcp_keepalives_idle min 24h}"}}}
  - {when: tcp_keepalives_idle = 0s, keys: {connections: {keepalive: "${key(connections.keepalive) + 2h min 24h}"}}}
  - {when: machines = 1, keys: {failover: false}} # a lone server serves again when it has restarted
  - when: machines > 1
    keys:
      sees: received # a hot standby shows what it has replayed
      heartbeat: "${loop_wait}"
      detector: {timeout: "${ttl}"}
      route: driver # libpq's target_session_attrs, or a proxy that asks Patroni
      hear: manager # patroni/ha.py: the holder of the key in etcd leads
      step-down: "${loop_wait + retry_timeout}" # ha.py, _handle_dcs_error
      failover-lag: "${maximum_lag_on_failover}B" # ha.py, is_lagging
      switchover-timeout: 60s # postgresql.conf, wal_sender_timeout: a shutdown waits for the standbys
      switchover-takes: 800ms # fitted
      resume: with-data # ha.py, recover
      when-full: stay # patroni/patroni#1663 and #2997: it is restarted again and again
      takeover:
        probe: 2s # ha.py, fetch_node_status
        takes: uniform(200ms, 1200ms) # fitted
  - when: machines > 1 and given(detector.timeout)
    keys: {heartbeat: "${loop_wait min key(detector.timeout) / 3}", step-down: "${key(detector.timeout) * 2 / 3}"} # the proportions of the defaults
  - when: machines > 1 and synchronous_mode != off and synchronous_commit != off and synchronous_commit != local
    keys:
      ack: "${synchronous_node_count min machines - 1}"
      lossless: true # ha.py, is_healthiest_node
      fallback: "${key(detector.timeout) * 2}" # postgresql/sync.py: it goes on alone once no standby is left, which is earlier
  - when: machines > 1 and synchronous_mode = off and word(synchronous_standby_names:1) != "" and synchronous_commit != off and synchronous_commit != local
    keys: {ack: one} # postgresql.conf; with synchronous_mode, Patroni overwrites the names
  - {when: synchronous_mode = off and key(ack) = one and word(synchronous_standby_names:1) > 1, keys: {ack: "${word(synchronous_standby_names:1)}"}}
  - {when: synchronous_mode = off and key(ack) = one and word(synchronous_standby_names:2) > 1, keys: {ack: "${word(synchronous_standby_names:2)}"}}
  - when: machines > 2 and synchronous_mode = off and key(ack) != none and given(ack) = false and word(synchronous_standby_names:1) != any or machines > 2 and synchronous_mode = off and key(ack) != none and given(ack) = false and word(synchronous_standby_names:3) != *
    warn: "synchronous_standby_names is modelled as ANY of all standbys, so writes continue even where the loss of a listed or first standby would block them. To wait for certain machines or sites, write the key ack, such as {B: 1}."
  - {when: given(elect) and key(lossless) = true, keys: {fallback: "${ttl}"}} # postgresql/sync.py: a silent standby counts until its key expires
  - when: synchronous_mode = quorum and synchronous_node_count < machines - 1
    keys: {lossless: null} # quorum.py of Patroni 4: any standbys acknowledge, and not only named ones
  - {when: synchronous_mode_strict = on, keys: {fallback: null}} # ha.py, process_sync_replication
  - {when: synchronous_commit = off, keys: {persist: {kind: snapshot, every: 200ms}}} # postgresql.conf, wal_writer_delay
  - when: given(elect) # the session is the lease on the leader's key
    keys: {session: "${ttl}", hear: all-reachable, heartbeat: null, detector: null, step-down: null, resume: null, when-full: null, lossless: null}
  - {when: given(elect) and given(detector), warn: "with elect, the detector starts no failover. Set ttl, or the key session"}
  - {when: machines = 1 and synchronous_mode != off and synchronous_mode_strict = on, refuse: "with synchronous_mode_strict and no standby, no write would succeed"}
  - when: machines = 1 and synchronous_mode = off and word(synchronous_standby_names:1) != ""
    warn: "With synchronous_standby_names and no standby, real commits wait forever. In the model they do not."
  - {when: machines > 1 and loop_wait + 2 * retry_timeout > ttl, warn: "Patroni wants loop_wait + 2 * retry_timeout to be at most ttl, which is ${ttl}."}
architectures:
  - {title: Citus, settings: ["citus.*"], values: ., described: given}
  - {title: Citus, settings: [shared_preload_libraries], values: '\bcitus\b', described: a list with citus}
  - {title: multi-primary replication, settings: [shared_preload_libraries], values: '\b(bdr|spock|pgactive|multimaster)\b', described: "a list with bdr, spock, pgactive or multimaster"}
  - {title: a standby cluster, settings: [standby_cluster.host, standby_cluster.restore_command]}
differences:
  - id: etcd-majority
    direction: optimistic
    when: sites = 2 and all-sites <= 2 and key(hear) = manager and hit(crash|amnesia|partition|one-way) > 0 or regions = 2 and all-regions <= 2 and key(hear) = manager and hit(crash|amnesia|partition|one-way) * 2 >= machines
    text: Only the site with etcd's majority can have a primary. Losing that site stops all writes, unless etcd spans a third site.
  - id: full-disk
    direction: optimistic
    when: machines > 1 and given(elect) and hit(full-disk:leader) > 0
    text: Patroni keeps restarting a primary with a full disk, without failover. With `elect` the model fails over, so the outage is too short.
  - id: remote-apply
    direction: optimistic
    when: events(backup-reads) > 0 and key(ack) != none and synchronous_commit != remote_apply
    text: A synchronous standby shows a commit at once only with remote_apply. In the model it always does, so too few reads are stale.
  - id: wal-sender-timeout
    direction: optimistic
    when: key(lossless) = true and hit(partition|one-way) > 0 and events(takeover) = 0
    text: A partitioned synchronous standby that still reaches etcd blocks writes for wal_sender_timeout (60s). The model uses ttl.
  - id: stuck-standby
    direction: optimistic
    when: key(lossless) = true and hit(stuck-disk|full-disk|dead-disk) > hit(stuck-disk|full-disk|dead-disk:leader) and events(fell-back) > events(takeover)
    text: Patroni keeps a synchronous standby that runs but cannot write. The model stops waiting for it after twice ttl.
  - id: promoted-behind
    direction: optimistic
    when: fact(backlog-writes) >= 1000 or fact(backlog-writes) >= 10 and fact(backlog-seconds) >= 1
    text: The model promoted a lagging standby. With larger writes it would exceed maximum_lag_on_failover, so check `write-size`.
  - id: forced-failover
    direction: optimistic
    when: events(too-far-behind) > 0 and fact(backlog-writes) > 0 and hit(amnesia|dead-disk|worn-disk) > 0
    text: If the primary's data is gone, an operator must promote a standby that is too far behind. In the model that happens once all machines are up.
  - id: minimum-ttl
    direction: optimistic
    when: ttl < 20s and events(takeover) > events(switchover)
    text: From version 3.2, Patroni raises a ttl below 20s to 20s, so failover takes longer. The model follows version 3.0.
  - id: crash-recovery
    direction: optimistic
    when: events(resumed) > 0 and shortest(crash|kill:leader) < 1m or machines = 1 and shortest(crash|kill) < 1m
    text: A restarted server first replays its WAL. In the model that takes no time, so add it to the fault's duration.
  - id: named-standby
    direction: optimistic
    when: given(elect) and synchronous_mode = on and hit(crash|kill|pause|amnesia|partition) + events(takeover) > 0
    text: With `elect`, any standby can acknowledge and be promoted. Patroni waits for its designated standby, so real outages are longer.
  - id: restart-within-ttl
    direction: pessimistic
    when: given(elect) and shortest(crash|kill:leader) < ttl
    text: A primary that restarts within ttl resumes at once. With `elect` it waits for its session to expire, so the outage is too long.
  - id: quorum-promotion
    when: synchronous_mode = quorum and key(lossless) != true and events(takeover) > events(switchover) and hit(crash|kill|pause|amnesia|partition|one-way) + events(fell-back) > 1
    text: In quorum mode, Patroni promotes only if it reaches enough standbys to find the last commit. The model does not wait, and can lose writes.
  - id: local-restart
    when: hit(kill:leader) > 0 and events(takeover) > events(switchover)
    text: If only PostgreSQL crashes, Patroni restarts it, and fails over after primary_start_timeout. The fault `kill` stops Patroni too.
names:
  aliases: [postgresql, pg, patroni]
  suggested-for: [pgsql, psql]
introduction:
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
designer: {place: 10, names: [db], size: 1}
importer:
  precedence: 10
  images: [postgres, postgresql, postgis, pgvector, pgvecto-rs, pgautoupgrade, timescaledb, timescaledb-ha, postgresql-repmgr, patroni, spilo, citus]
  words: [postgres, postgresql, postgis, pgsql, pg, pghost, pguser, pgpassword, timescale]
  ports: [5432]
  commands: [postgres, patroni]
  probes: [pg_isready]
  variables: [pgdata, postgres_password, postgres_password_file, postgres_db, postgres_host_auth_method, postgresql_password]
  volumes: [/var/lib/postgresql, /var/lib/postgresql/data, /var/lib/pgsql/data, /bitnami/postgresql]
  client-commands: [psql, pg_dump, pg_dumpall]
  server-commands: [exec postgres]
  resources: [postgres]
  span-systems: {postgresql: [postgres]}
  traits: [database, fixed-address]
  failover:  # from the manuals of Patroni, Spilo and repmgr, and from Bitnami's scripts
    # The command repmgr only registers and clones. It takes its daemon to promote.
    program: '^\S*(patroni|spilo|repmgr)|[\s/](patroni|repmgrd)($|[\s;"''])'
    setting: '^(patroni_(scope|name|configuration)|patroni[\w-]*\.ya?ml|spilo_configuration|repmgr_partner_nodes)='
    plain-image: postgres

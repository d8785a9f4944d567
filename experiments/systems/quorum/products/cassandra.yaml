title: Cassandra
version: "4.1"
about: One table. Sites are racks of one datacenter; if `copies-at` (the replication factor per site) is set, each site is a datacenter.
measured: No. The values are from its source and documentation.
example: "{kind: cassandra, replicas: 6, settings: {consistency: QUORUM}}"
sections: [replication, datastax-java-driver]
settings:
  replication_factor:
    default: 3
    min: 1
    by-site: {key: copies-at, names: '(?i)^replication\.|^(dc|datacenter)[-_]?\d+$'}
    doc: number of replicas of each key
    source: "CREATE KEYSPACE, whose examples have 3"
  consistency:
    default: local-one
    values: [one, two, three, quorum, all, local-one, local-quorum, each-quorum]
    also: [basic.request.consistency, consistency_level]
    doc: "consistency level of reads and writes; to set them separately, use the keys read and write"
    source: reference.conf of the Java driver 4
  hinted_handoff_enabled: {default: true, values: [true, false], doc: whether coordinators store hints for replicas that are down, source: Config.java}
  max_hint_window: {default: 3h, unit: ms, also: [max_hint_window_in_ms], doc: how long a replica may be down before no more hints are stored for it, source: Config.java}
  gc_grace_seconds: {default: 864000, unit: s, doc: how long tombstones and hints are kept, source: TableParams.java}
  read_repair: {default: blocking, values: [blocking, none], doc: whether a read updates the stale replicas that it finds, source: TableParams.java}
  write_request_timeout: {default: 2000, unit: ms, min: 1, also: [write_request_timeout_in_ms], doc: how long a coordinator waits for a replica, source: Config.java}
  commitlog_sync: {default: periodic, values: [periodic, batch, group], doc: when the commit log is synced; periodic acknowledges writes before the sync (see the differences), source: cassandra.yaml}
  num_tokens: {default: 16, min: 1, max: 256, doc: number of positions of each machine on the hash ring, source: cassandra.yaml}
keys:
  copies: "${replication_factor min machines}"
  read: "${consistency}"
  write: "${consistency}"
  tokens: "${num_tokens}"
  hint-window: "${max_hint_window}"
  tombstone-grace: "${gc_grace_seconds}"
  replica-timeout: "${write_request_timeout}"
  repair: blocking  # read_repair
  reconnect: 0s  # the Java driver's manual, Retries
cases:
  - {when: given(copies), keys: {copies-at: ~}}
  - {when: key(copies-at) != unset, keys: {copies: ~}}
  - {when: consistency = two, keys: {read: 2, write: 2}}
  - {when: consistency = three, keys: {read: 3, write: 3}}
  - {when: key(copies-at) = unset and consistency = local-one, keys: {read: 1, write: 1}}
  - when: key(copies-at) = unset and consistency = local-quorum or key(copies-at) = unset and consistency = each-quorum
    keys: {read: quorum, write: quorum}
  - when: sites > 1 and key(copies-at) = unset and key(read) = quorum and consistency != quorum and given(read) = false
    warn: "the sites count as racks of one datacenter, so ${consistency} is a quorum of all. If they are datacenters, write copies-at, such as {east: 3, west: 3}"
  - when: given(replication_factor) and replication_factor > machines
    refuse: "${replication_factor} copies need as many machines, but there are ${machines}"
  - {when: hinted_handoff_enabled = false, keys: {hints: "off"}}
  - {when: read_repair = none, keys: {repair: "off"}}
differences:
  - id: periodic-sync
    direction: optimistic
    when: commitlog_sync = periodic and hit(crash) > 0 and hit(crash|kill|pause|amnesia|partition|one-way) >= sum(copies) + sum(copies-at)
    text: A power failure of all live replicas loses up to 10s of acknowledged writes. The model syncs each write, so `lost` is too low.
  - id: bootstrap
    direction: pessimistic
    when: hit(amnesia) > 0
    text: A replacement node streams its data before it serves. In the model it serves at once, so more reads are stale.
  - id: reads-without-repair
    direction: optimistic
    when: key(repair) = off and hit(crash|pause|slow) > 0
    text: Without read repair, Cassandra still queries only as many replicas as needed. The model queries all, so reads are too fast.
  - text: A keyspace created without a replication_factor has one replica. In the model it has up to 3.
  - {text: "Gossip detects failed nodes, and reads time out after 5s. The model uses write_request_timeout for both."}
  - {text: "Lightweight transactions, counters, compaction and nodes that join are not modelled."}
names:
  suggested-for: [scylla, scylladb]
introduction:
  main:
    replication_factor: "replicas that store each key"
    consistency: "consistency level of reads and writes"
    hinted_handoff_enabled: "keep writes for a replica that is down"
  example: |
    systems: {db: {kind: cassandra, machines: 3, settings: {consistency: QUORUM}}}
    load: {users: {calls: db, open: 50/s, keys: uniform(100)}}
    faults: {outage: {crash: random(1), at: 10s, for: 10s}}
    measure: {to: 30s, report: [yield(users), stale(users)]}
designer: {place: 40, names: [store], size: 3}
importer:
  precedence: 80
  images: [cassandra, scylla]
  words: [cassandra, scylla]
  ports: [9042]
  volumes: [/var/lib/cassandra]
  client-commands: [cqlsh]
  resources: [cassandra, scylla]
  span-systems: {cassandra: []}
  span-words: [scylladb]
  traits: [database, peers]

title: MongoDB
version: "8.3"
about: "One replica set, in which all members vote. Add `arbiters: 1` for a member without data. Use `prefer` to name the members with a higher priority."
measured: Failovers of a real three-machine cluster whose primary was killed or paused.
example: "{kind: mongodb, replicas: 2, arbiters: 1, settings: {w: majority}}"
sections: [settings, replication]
settings:
  electionTimeoutMillis: {default: 10000, unit: ms, min: 10, doc: time without contact before an election starts or the primary steps down, source: repl_set_config.idl}
  heartbeatIntervalMillis: {default: 2000, unit: ms, min: 1, doc: time between heartbeats, source: repl_set_config.idl}
  w: {default: majority, values: [majority], min: 0, also: [writeConcern.w, writeConcern], doc: how many members must have a write; defaults to 1 in a small replica set with an arbiter, source: "manual, Write Concern"}
  j: {default: "false", values: ["true", "false"], also: [writeConcern.j, journal], doc: whether a write waits for the journal when w is a number, source: "manual, Write Concern"}
  readConcern: {default: local, values: [local, available, majority], also: [readConcern.level, readConcernLevel], doc: which writes are visible to a read, source: "manual, Default Read Concerns"}
  readPreference: {default: primary, values: [primary, primaryPreferred, secondary, secondaryPreferred, nearest], also: [readPreference.mode], doc: which members serve reads, source: "manual, Read Preference"}
  serverSelectionTimeoutMS: {default: 30000, unit: ms, min: 0, max: 86400000, doc: how long a driver waits for a primary, source: "manual, Connection String Options"}
keys:
  reconnect: "${serverSelectionTimeoutMS}"
  ack: majority # manual, Write Concern
  sees: local # manual, Default Read Concerns
cases:
  - {when: machines > 1 and key(route.kind) = dns, keys: {demoted: follow}} # the drivers' specification Server Discovery and Monitoring
  - {when: machines = 1, keys: {failover: false}} # the only member with data elects itself when it has restarted
  - when: machines > 1
    keys:
      route: driver # the drivers' specification Server Discovery and Monitoring
      hear: majority # manual, Replica Set Elections
      detector: {timeout: "${electionTimeoutMillis}", since: message} # measured: replication restarts the timer
  - when: machines > 1
    keys:
      heartbeat: "${heartbeatIntervalMillis min key(detector.timeout) / 2}" # oplog_fetcher.cpp: an idle fetch returns after half the timeout
      step-down: "${key(detector.timeout)}"
      takeover:
        delay: "uniform(0s, ${key(detector.timeout) * 0.15})" # replElectionTimeoutOffsetLimitFraction
        catch-up: "${key(detector.timeout) min 10s}" # measured; the limit is fitted
        takes: "uniform(0s, ${heartbeatIntervalMillis * 0.3 + 400ms})" # fitted
        # A fetch waits half the election timeout and 5 s, and its one retry 2 s and 5 s.
        linger: "${key(detector.timeout) / 2 + 12s + heartbeatIntervalMillis * 0.7}" # oplog_fetcher.cpp, repl_server_parameters.idl; the last term is fitted
  - {when: machines > 1 and given(prefer), keys: {failback: "${key(detector.timeout)}"}} # repl_set_config.cpp, getPriorityTakeoverDelay
  - {when: w > 1, keys: {ack: "${w - 1}"}}
  - when: w <= 1 or given(w) = false and sum(arbiters) > 0 and machines <= sum(arbiters) + 2
    keys: {ack: none} # manual, Implicit Default Write Concern
  - {when: j = false and w >= 1 or j = false and key(ack) = none, keys: {persist: {kind: snapshot, every: 100ms}}} # manual, Journaling
  - {when: readConcern = majority, keys: {sees: committed}} # manual, Read Concern
  - when: readConcern = majority and machines > 1 and key(ack) = none or readConcern = majority and w <= machines / 2
    warn: "readConcern: majority is modelled only where writes wait for a majority. In the model a read sees every acknowledged write."
  - {when: readPreference = primaryPreferred, keys: {reads: primary-first}} # manual, Read Preference
  - {when: readPreference = secondary, keys: {reads: backup}} # manual, Read Preference
  - {when: readPreference = secondaryPreferred, keys: {reads: backup-first}} # manual, Read Preference
  - {when: readPreference = nearest, keys: {reads: any}} # manual, Read Preference
  - {when: w = 0, warn: "w: 0 is modelled as w: 1. Real clients do not even notice the writes that fail in the model."}
architectures:
  - {title: a sharded cluster, settings: [clusterRole, shardsvr, configsvr, configDB]}
differences:
  - id: secondary-lag
    direction: optimistic
    when: events(backup-reads) > 0 and key(ack) != none
    text: One secondary can lag behind the majority. In the model all lag equally and apply writes at once, so too few reads are stale.
  - id: stall-after-failover
    direction: optimistic
    when: events(takeover) > events(switchover) and hit(pause|crash) > 0 and machines > 2 and key(ack) != none
    text: After an unresponsive primary is replaced, majority writes can stall again for some seconds. In the model they do not.
  - id: arbiter-cache-pressure
    direction: optimistic
    when: sum(arbiters) > 0 and longest(crash|kill|pause:replica) > 10m
    text: While the majority depends on an arbiter, a real primary slows down and its cache fills. This is not modelled.
  - id: initial-sync
    direction: optimistic
    when: hit(amnesia) > 0 and machines > 1
    text: A member without data needs an initial sync, which can take hours. In the model it copies only the writes of the run.
  - id: primary-preferred
    direction: pessimistic
    when: key(reads) = primary-first and hit(kill) > 0 and events(takeover) > events(switchover) or key(reads) = primary-first and hit(partition|one-way) > 0
    text: A driver reads from a secondary if it cannot reach the primary. In the model the secondary must lose contact too, so more reads fail.
  - text: Chained replication is not modelled. It shortens about one in five real failovers of an unresponsive primary.
  - id: retryable-writes
    direction: pessimistic
    when: events(takeover) > 0 and broken-writes > 0
    text: Drivers retry a write once, and it is not applied twice. To model this, set `retry` on the call and `deduplicate` on the store.
  - id: lagging-takeover
    when: given(prefer) and given(lag) and events(switchover) > 0
    text: In a priority takeover, the member must be within 2s of the primary, which accepts writes until the election. The model does a switchover instead.
names:
  aliases: [mongo]
  suggested-for: [documentdb]
  search-terms: [副本集]
introduction:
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
designer: {place: 30, names: [db], size: 1}
importer:
  precedence: 40
  images: [mongo, mongodb, mongodb-community-server, percona-server-mongodb]
  words: [mongo, mongodb]
  ports: [27017]
  commands: [mongod]
  probes: [mongosh]
  variables: [mongo_initdb_root_username, mongo_initdb_database]
  volumes: [/data/configdb, /bitnami/mongodb]  # applications also use /data/db
  client-commands: [mongosh, mongoimport, mongorestore, mongo --host]
  server-commands: [mongod]
  resources: [mongo]
  span-systems: {mongodb: [mongo]}
  traits: [database]
  failover:  # from MongoDB's manual, and from Bitnami's scripts
    program: '--replset|replsetname'
    # A replica set name alone does not enable replication. Bitnami's chart sets the mode in a script, so there only
    # the initial primary's host is visible.
    setting: '^mongodb_(replica_set_mode|initial_primary_host)=.'
    plain-image: mongo

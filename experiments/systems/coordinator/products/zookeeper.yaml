title: ZooKeeper
version: "3.8"
about: An ensemble in which all servers vote. Workloads read and write its znodes, and systems of kind `workers` use it for locks.
measured: No. The values are from its source and documentation.
example: "{kind: zookeeper, replicas: 3, settings: {tickTime: 2000, syncLimit: 5}}"
sections: [zoo, zookeeper]
settings:
  tickTime: {default: 2000, unit: ms, min: 1, doc: "length of a tick, the unit of ZooKeeper's timeouts", source: zoo_sample.cfg}
  syncLimit: {default: 5, min: 1, max: 1000, doc: ticks without contact after which a follower drops its leader, source: zoo_sample.cfg}
  sessionTimeout:
    {default: 30000, unit: ms, min: 1, also: [sessionTimeoutMs, zookeeper.session.timeout, zookeeper.session.timeout.ms],
    doc: the session timeout that clients request, source: ZooKeeperMain.java}
  minSessionTimeout: {default: -1, values: [-1], unit: ms, min: 1, doc: the shortest session timeout that servers grant; -1 means 2 ticks, source: Administrator's Guide}
  maxSessionTimeout: {default: -1, values: [-1], unit: ms, min: 1, doc: the longest session timeout that servers grant; -1 means 20 ticks, source: Administrator's Guide}
keys:
  timing: zookeeper  # QuorumPeer.java and FastLeaderElection.java
  tick: "${tickTime}"
  sync-limit: "${syncLimit}"
cases:
  - {when: minSessionTimeout = -1, keys: {session: "${sessionTimeout max 2 * key(tick)}", session-min: "${2 * key(tick) min 24h}"}}
  - {when: minSessionTimeout != -1, keys: {session: "${minSessionTimeout max sessionTimeout}", session-min: "${minSessionTimeout min 24h}"}}
  - {when: maxSessionTimeout = -1, keys: {session: "${key(session) min 20 * key(tick)}", session-max: "${20 * key(tick) min 24h}"}}
  - {when: maxSessionTimeout != -1, keys: {session: "${key(session) min maxSessionTimeout}", session-max: "${maxSessionTimeout min 24h}"}}
  - when: given(sessionTimeout) and given(session) = false and key(session) != sessionTimeout
    warn: "servers grant a session of ${key(session)}, not of ${sessionTimeout}; see minSessionTimeout and maxSessionTimeout"
  - when: maxSessionTimeout = -1 and key(session) > 20 * key(tick)
    warn: "real servers grant a session of ${key(session)} only with a higher maxSessionTimeout"
architectures:
  - {title: an ensemble with observers, settings: [peerType, "server.*"], values: '(^|:)observer\b', described: marked as observer}
  - {title: a hierarchical quorum, settings: ["group.*"], values: '^[\d:]+$', described: a list of servers}
differences:
  - id: loading-time
    direction: optimistic
    when: events(snapshot-installed) > 0
    text: A server loads its data within initLimit before it serves. In the model that takes no time, so outages are too short.
  - id: connection-loss
    direction: optimistic
    when: machines > 1 and hit(crash|kill|pause|amnesia:leader) > 0
    text: Without a leader, requests fail with ConnectionLoss. In the model the client retries until its deadline, as Curator does.
  - {text: "ZooKeeper orders writes with Zab. The model uses Raft with ZooKeeper's timeouts."}
  - {text: "A client can close its session to release its locks. In the model sessions only expire, and workloads have no sessions."}
  - {text: "Observers, the read-only mode and transactions are not modelled. Membership changes (join, leave) work as in Raft."}
names:
  suggested-for: [zk]
introduction:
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
designer: {place: 110, names: [coordinator], size: 3}
importer:
  precedence: 70
  images: [zookeeper, cp-zookeeper]
  words: [zookeeper, zk]
  ports: [2181]
  resources: [zookeeper]
  span-words: [zookeeper]
  traits: [peers]

title: ZooKeeper
version: "3.8"
about: An ensemble in which all servers vote. Loads read and write its nodes; the kind workers takes its locks.
measured: No. The values are from its source and documentation.
example: "{kind: zookeeper, replicas: 3, settings: {tickTime: 2000, syncLimit: 5}}"
sections: [zoo, zookeeper]
settings:
  tickTime: {default: 2000, unit: ms, min: 1, doc: the unit of its time-outs, source: zoo_sample.cfg}
  syncLimit: {default: 5, min: 1, max: 1000, doc: ticks of silence after which a leader is given up, source: zoo_sample.cfg}
  sessionTimeout:
    {default: 30000, unit: ms, min: 1, also: [sessionTimeoutMs, zookeeper.session.timeout, zookeeper.session.timeout.ms],
    doc: the session time-out that clients ask for, source: ZooKeeperMain.java}
  minSessionTimeout: {default: -1, values: [-1], unit: ms, min: 1, doc: the shortest that servers grant; -1 is 2 ticks, source: Administrator's Guide}
  maxSessionTimeout: {default: -1, values: [-1], unit: ms, min: 1, doc: the longest that servers grant; -1 is 20 ticks, source: Administrator's Guide}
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
    text: A server loads its data within initLimit before it serves. Here that takes no time, so outages are too short.
  - id: connection-loss
    direction: optimistic
    when: machines > 1 and hit(crash|kill|pause|amnesia:leader) > 0
    text: Its client fails a request with ConnectionLoss while no server leads. Here it tries again until its deadline, as Curator does.
  - {text: "It orders writes with Zab. Here Raft does, with ZooKeeper's time-outs."}
  - {text: "A client can close its session and so release its locks. Here a session only expires, and loads have none."}
  - {text: "Observers, the read-only mode, transactions and reconfiguration are not modelled."}

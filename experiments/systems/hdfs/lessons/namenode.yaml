title: One of two NameNodes is paused. What if it wakes up?
conclusion: 'Without fencing, the old NameNode caused {none: lost-writes(fs)} lost writes. Epochs prevented that, but {epochs: stale(old)} of its site''s reads were stale, and {fenced: stale(old)} if it was killed ("fenced").'
lesson: |
  The active NameNode freezes for 15 s, as in a long garbage collection. Its
  failover controller declares it unhealthy after 3 s (45 s in HDFS) and frees the
  lock. The standby takes over. New clients find it, and write files. The old
  clients still wait for the first NameNode. It resumes, unaware of the failover,
  and serves the requests that have queued up.

  none    Nothing stops the old NameNode, as with an edit log in a shared folder.
          Both NameNodes write edits with the same transaction IDs. Whoever reads
          the log later finds only one of the two histories.
  epochs  The new NameNode has made the JournalNodes promise to refuse the old
          one. The old one fails at its first edit, and shuts down. But a read
          needs no edit, so until then it says that the new files do not exist.
  fenced  The controller also asks the old NameNode to step down, and kills it
          after 5 s without a response. The failover takes that much longer, and
          no client reads stale data.

  Fencing over ssh has a drawback: it cannot reach a machine without power, so a
  failover that requires it never completes. With the settings below, the standby
  becomes active only in variant "fenced", because it gives up on ssh after 30 s
  and goes on:

    --set systems.fs.fencing=ssh-only --set measure.to=2m \
    --set 'faults.freeze={pause: ~, for: ~, crash: fs.leader}'

  The rules are those of Hadoop's quorum journal manager and ZKFailoverController.
sites: {A: 1, B: 1, C: 1}
links: {default: "lognormal(300us, 0.3)"}
systems:
  zk: {kind: coordinator, heartbeat: 500ms, election: "uniform(1500ms, 3s)"}
  fs: {kind: hdfs, coordinator: zk, files: 0, size: 1KiB, health: 3s, fencing: none}
load:
  old: {at: A, calls: fs, open: 4/s, reads: 100%, keys: uniform(10), deadline: 30s}
  late: {at: A, calls: fs, open: 2/s, from: 23s, to: 25s, asks: {delete: 100%}, keys: uniform(10), deadline: 30s}
  new: {at: B, calls: fs, open: 4/s, from: 16s, reads: 50%, keys: uniform(10), deadline: 30s}
faults:
  freeze: {pause: fs.leader, at: 10s, for: 15s}
measure:
  to: 40s
  report: [lost-writes(fs), stale(old), "latency(new, p99)", count(activation), invariants(fs)]
study:
  variants:
    none: {systems.fs.epochs: false}
    epochs: {}
    fenced: {systems.fs.fencing: ssh}
  replications: 20
  primary: lost-writes(fs)
expect:
  none: [lost-writes(fs) > 0, not invariants(fs)]
  epochs: [lost-writes(fs) = 0, invariants(fs), stale(old) > 0%]
  fenced: [lost-writes(fs) = 0, invariants(fs), stale(old) = 0%]
figures:
  - {kind: bars, y: lost-writes(fs), by: variant, title: Acknowledged writes that are not in the log}
  - {kind: bars, y: stale(old), by: variant, title: Stale reads of the old NameNode's clients}
labels:
  variants: {none: No fencing, epochs: Epochs in the journal, fenced: Epochs and fencing}
  load: {old: old readers, late: late deleters, new: new clients}
  faults: {freeze: NameNode pause}

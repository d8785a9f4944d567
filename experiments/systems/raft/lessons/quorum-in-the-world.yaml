title: Three regions. Where should the leader be?
conclusion: "The average write took {eu: latency(america+europe+asia)} with the leader in Europe, {us: latency(america+europe+asia)} in America and {ap: latency(america+europe+asia)} in Asia."
lesson: |
  A write takes two round trips: from the client to the leader, and from the leader
  to its nearest follower. Two of three are a majority, so the leader does not wait
  for the other one.

  The members are in Virginia (us), the Netherlands (eu) and Singapore (ap). Each
  region has equally many users. Round trips take 85 ms between "us" and "eu",
  162 ms between "eu" and "ap", and 223 ms between "us" and "ap".

  us  The leader commits in 85 ms, together with "eu". Asia is far away.
  eu  The leader also commits in 85 ms, but it is closer to Asia. This is the best
      place for the average user.
  ap  Each commit takes 162 ms. Only the users in Asia gain.

  Put the leader near a follower and near most users. The setting `prefer` moves
  leadership back there after a failure. Try --set load.america.open=40/s to see
  more users in America change the best location.

sites: {us: 1, eu: 1, ap: 1}
links: {matrix: cloud-regions, local: "lognormal(250us, 0.2)"}
systems:
  store: {kind: raft, election: "uniform(1s, 2s)", heartbeat: 100ms}
load:
  europe: {at: eu, calls: store, open: 10/s, arrivals: constant, users: 1, reads: 0%, keys: uniform(100), deadline: 2s}
  america: {like: europe, at: us}
  asia: {like: europe, at: ap}
measure:
  from: 3s
  to: 30s
  report: [latency(america+europe+asia), latency(america), latency(europe), latency(asia)]
study:
  variants:
    us: {systems.store.prefer: us}
    eu: {systems.store.prefer: eu}
    ap: {systems.store.prefer: ap}
  replications: 10
  primary: latency(america+europe+asia)
expect:
  us: [latency(america) <= 90ms, latency(america+europe+asia) >= 178ms]
  eu: [latency(europe) <= 90ms, latency(america+europe+asia) <= 178ms]
  ap: [latency(asia) <= 170ms, latency(america+europe+asia) >= 270ms]
figures:
  - {kind: bars, y: latency(america+europe+asia), title: The average write is fastest with the leader in Europe}
  - {kind: bars, y: [latency(america), latency(europe), latency(asia)], title: Each region is fastest with the leader in that region}
labels:
  variants: {us: Leader in America, eu: Leader in Europe, ap: Leader in Asia}
  load: {europe: users in Europe, america: users in America, asia: users in Asia}

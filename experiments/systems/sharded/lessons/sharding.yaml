title: What do more shards buy, and what do they cost?
conclusion: "Sixteen shards served {sixteen: goodput(even)} reads/s ({sixteen: goodput(skewed)} with a hot key), and one shard {one: goodput(even)}. But with outages, {sixteen: yield(wide)} of transactions succeeded on sixteen, and {one: yield(wide)} on one."
lesson: |
  The scenario has three stores. Each has 1, 4 or 16 shards, depending on the
  variant.

  fast   A read takes 20 ms, and 200 clients read as fast as they can. Their keys
         are spread evenly, so throughput grows with the shards.
  hot    The same, but half of all reads are of one key. Its shard serves 50 reads
         a second, so the store serves fewer than 100, however many shards it has.
  shaky  Each shard is down for 5% of the time, one after another. An outage
         affects only the keys of one shard, so with more shards most single-key
         operations (workload "narrow") succeed during it. But outages are also
         more frequent, so 5% of these operations still fail overall. A
         transaction on four keys (workload "wide") needs up to four shards, so up
         to 20% of the transactions fail.

  With n shards, four keys are on n (1 − (1 − 1/n)⁴) of them on average: 1, 2.7
  and 3.6. So keep what one transaction touches on one shard, and replicate the
  shards.

links: {default: 200us}
systems:
  fast: {kind: sharded, shards: 16, coordinators: 1, service: 20ms}
  hot: {like: fast}
  shaky: {like: fast, service: 0s}
load:
  even: {calls: fast, closed: {clients: 200}, reads: 100%, keys: uniform(100000), deadline: 4.5s}
  skewed: {like: even, calls: hot, closed: {clients: 20}, keys: "mixture(0.5: 0, 0.5: uniform(100000))"}
  narrow: {calls: shaky, open: 100/s, reads: 0%, keys: uniform(100000), deadline: 20ms}
  wide: {calls: shaky, open: 100/s, asks: {transfer: 100%}, touches: 4, keys: uniform(100000)}
faults:
  outage: {kill: rolling(shaky.shard), at: 2.1s, every: 1h, for: 200ms, stagger: 230ms}
measure:
  from: 2s
  to: 6s
  report: [goodput(even), yield(wide), goodput(skewed), "yield(narrow, during outage)", yield(narrow), shard-load(hot)]
study:
  variants:
    one: {systems.fast.shards: 1}
    four: {systems.fast.shards: 4}
    sixteen: {}
  replications: 6
  primary: goodput(even)
expect:
  one: ["goodput(even) <= 51", "yield(narrow, during outage) <= 5%", "yield(wide) >= 90%"]
  four: ["goodput(even) >= 190", "goodput(skewed) <= 110"]
  sixteen: ["goodput(even) >= 700", "goodput(skewed) <= 110", "yield(narrow, during outage) >= 85%", "yield(wide) <= 88%"]
figures:
  - {kind: bars, y: goodput(even), title: More shards do more work}
  - {kind: bars, y: goodput(skewed), title: "With a hot key, sixteen shards do not even double throughput"}
  - {kind: bars, y: "yield(narrow, during outage)", title: Each outage is smaller}
  - {kind: bars, y: yield(wide), title: More transactions are affected by an outage}
labels:
  variants: {one: 1 shard, four: 4 shards, sixteen: 16 shards}
  load:
    even: evenly spread reads
    skewed: reads with a hot key
    narrow: one-key writes
    wide: four-key transactions
  faults: {outage: shard outage}

title: A paid file system from everybody's spare disks
conclusion: 'With erasure coding and delayed repair ("patient"), files were readable {patient: readable(pool)} of the time. A terabyte cost {patient: price(pool)} a month, or {eager: price(pool)} with immediate repair.'
lesson: |
  How would you build a paid file system from the spare space of everybody's
  devices? Here 48 strangers lend theirs. Each is off for about 8 hours every
  night, somewhere in the world, and leaves permanently after 90 days on average.
  One in ten cheats: it takes the payment and discards the data. A broker tracks
  which device stores which piece. It pays 1.5 per terabyte per month, and 2 per
  terabyte that it reads for a repair. Clients pay that, and 20% more. All five
  variants run with the same lenders.

  patient    A file is erasure-coded into 14 pieces, of which any 4 suffice. The
             broker audits each device by requesting a random piece four times a
             day, and drops those that fail too often. It waits a day for an
             offline device, and repairs a file when fewer than 11 pieces are
             left. This is the recommended design.
  copies     Three full replicas cost about the same, but often all three are
             offline.
  eager      The broker replaces pieces as soon as they go offline, without a
             grace period. Data keeps moving to wherever it is daytime, and the
             clients pay for that traffic.
  trusting   There are no audits. Cheats are paid, and the broker counts pieces
             that are not there, so it repairs too late.
  neglected  There are no repairs. That is cheap until the files are gone.

  If all lenders live in one time zone, no erasure code helps. To see that, add

    --set systems.pool.night.zones=1

  The design follows Storj's white paper (version 3, 2018). The prices are examples.
systems:
  pool:
    kind: lent
    machines: 48
    night: {length: "uniform(6h, 10h)"}
    life: exponential(90d)
    goodbye: true
    cheats: 10%
    files: 15
    size: 1GB
    fidelity: counters
    needed: 4
    pieces: 14
    threshold: 11
    check-in: 1d
    grace: 1d
    repair: 12h
    audit: {every: 6h, memory: 100}
measure:
  to: 120d
  report: [readable(pool), lost(pool), repair-traffic(pool), price(pool), earnings(pool), cheated(pool)]
study:
  variants:
    patient: {}
    copies: {systems.pool: {needed: 1, pieces: 3, threshold: 3}}
    eager: {systems.pool.grace: 0s}
    trusting: {systems.pool.audit: {every: 0s, memory: ~}}
    neglected: {systems.pool.threshold: 0}
  replications: 6
  primary: readable(pool)
expect:
  patient: [readable(pool) > 99%, price(pool) < 10, cheated(pool) < 1%]
  copies: [readable(pool) < 98%, price(pool) < 10]
  eager: [repair-traffic(pool) > 50, price(pool) > 50]
  trusting: [cheated(pool) > 1%]
  neglected: [lost(pool) > 0]
figures:
  - {kind: nines, y: readable(pool), by: variant, title: How much of the time a file can be read}
  - {kind: bars, y: price(pool), by: variant, title: What a terabyte costs a month}
  - {kind: timeline, y: readable(pool), by: variant, bucket: 2d, title: "Without repairs, files are gradually lost"}
  - {kind: bars, y: cheated(pool), by: variant, title: Share of the payments that goes to cheats}
labels:
  variants:
    patient: Coding, patient repair
    copies: Three copies
    eager: Immediate repair
    trusting: No audits
    neglected: No repairs

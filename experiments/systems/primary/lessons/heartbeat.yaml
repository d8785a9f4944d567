title: How long should a heartbeat timeout be?
conclusion: 'Chen''s failure detector ("nfd-s") noticed a crashed primary after {nfd-s: failover(store, crash, suspicion)}. But it also wrongly suspected a healthy primary once every {nfd-s: mtbf(mistake, before crash)}.'
lesson: |
  A primary sends its standby a heartbeat every second. The network loses one
  heartbeat in a hundred and delays the others. When should the standby decide
  that the primary is dead? If it waits long, it notices a crash late. If it waits
  less, it sometimes suspects a primary that is alive. No detector can avoid this
  choice, because silence proves nothing:

      heartbeats   │    │    │    ×    │    │ ✝
      suspicion                  ▒▒▒          ▓▓▓▓▓▓▓▓▓
                              mistake          detected

  fixed  suspects the primary a fixed time after the last heartbeat arrived. If
         that heartbeat was late, a crash is noticed later, too.
  nfd-s  is Chen's detector. A heartbeat is sent every η seconds, and may take up
         to δ to arrive. Heartbeat i is sent at i·η, so at i·η + δ the detector
         checks whether it or a later one has arrived. It always notices a crash
         within δ + η, but the clocks of both machines must agree.
  phi    learns how regular the heartbeats are. It suspects the primary when a
         silence as long as this one has a chance of one in 1,000. A fixed pause
         is added to the mean time between heartbeats, so that it does not suspect
         the primary too early.

  The timeout is the same for all: δ + η for "nfd-s", and mean plus pause for
  "phi". Look at what happens as it grows from 1.02 s. False suspicions first get
  rarer, and then hardly change until the timeout is longer than two heartbeats.
  Above that, a false suspicion happens only if two heartbeats in a row are lost,
  which is a hundred times less likely. So the best timeout is just above a whole
  number of heartbeats.

links: {default: {latency: exponential(20ms), loss: 1%}}
systems:
  store:
    kind: primary
    replicas: 2
    failover: false
    heartbeat: 1s
    detector: {kind: fixed, timeout: 1500ms, threshold: 3}
faults:
  crash: {crash: store.leader, at: 40000s, life: "uniform(0s, 1s)"}
measure:
  run: terminating
  from: 10s
  to: 40010s
  report:
    - mtbf(mistake, before crash)
    - mistaken(store, before crash)
    - accuracy(store, before crash)
    - failover(store, crash, suspicion)
study:
  variants:
    fixed: {}
    nfd-s: {systems.store.detector.kind: nfd-s}
    phi: {systems.store.detector.kind: phi}
  axes: {systems.store.detector.timeout: [1020ms, 1050ms, 1250ms, 1500ms, 1750ms, 2s, 2050ms, 2250ms, 2500ms]}
  replications: 20
  primary: mtbf(mistake, before crash)
expect:
  fixed: ["accuracy(store, before crash) >= 98%", "failover(store, crash, suspicion) <= 2600ms", "mtbf(mistake, before crash) <= 6h"]
  nfd-s: ["accuracy(store, before crash) >= 98%", "failover(store, crash, suspicion) <= 2500ms"]
  phi: ["accuracy(store, before crash) >= 99%", "failover(store, crash, suspicion) <= 3200ms"]
reference:
  - {variants: nfd-s, measure: "mtbf(mistake, before crash)", formula: "nfd-s-recurrence(systems.store.heartbeat, systems.store.detector.timeout - systems.store.heartbeat, links.default.loss, links.default.latency)", relative: 15%}
  - {variants: nfd-s, measure: "mistaken(store, before crash)", formula: "nfd-s-duration(systems.store.heartbeat, systems.store.detector.timeout - systems.store.heartbeat, links.default.loss, links.default.latency)", relative: 15%}
  - variants: nfd-s
    measure: accuracy(store, before crash)
    formula: 1 - nfd-s-duration(systems.store.heartbeat, systems.store.detector.timeout - systems.store.heartbeat, links.default.loss, links.default.latency) / nfd-s-recurrence(systems.store.heartbeat, systems.store.detector.timeout - systems.store.heartbeat, links.default.loss, links.default.latency)
    tolerance: 15% * (1 - expected)
figures:
  - {kind: frontier, x: "failover(store, crash, suspicion)", y: "mtbf(mistake, before crash)", by: variant, title: "Faster detection causes more false suspicions"}
  - {kind: nines, x: systems.store.detector.timeout, y: "accuracy(store, before crash)", by: variant, title: "How often standbys are right about their primary"}
  - {kind: curve, x: systems.store.detector.timeout, y: "failover(store, crash, suspicion)", by: variant, title: "How long it takes to notice a crash"}
  - {kind: curve, x: systems.store.detector.timeout, y: "mistaken(store, before crash)", by: variant, title: "How long a false suspicion lasts, in seconds"}
  - {kind: distribution, y: "failover(store, crash, suspicion)", by: variant, title: "How long a crash goes unnoticed"}
labels:
  variants: {fixed: Fixed timeout, nfd-s: Chen's detector, phi: Adaptive timeout (φ)}
  faults: {crash: primary crash}
question:
  ask: >-
    A primary sends its standby a heartbeat every second. The network loses one in a
    hundred. After 1.5 seconds of silence, the standby believes that the primary is
    dead. How often does it believe this of a primary that is alive?
  variants:
    fixed: waits 1.5 s after each heartbeat
    phi: learns how long to wait
  choices:
    - Many times a day
    - About once a week
    - About once a year
    - Never, because the timeout is longer than a heartbeat
  answer: 1
  because: >-
    One lost heartbeat is enough: the silence then lasts for two beats, which is
    longer than the timeout. A longer timeout makes such false suspicions rarer, but a
    real crash is noticed later.
tour:
  - {at: start, after: 7500ms, point: [messages, heartbeats, heartbeat timeout],
     say: "The primary sends a heartbeat every second. Each one that arrives starts the standby's timeout anew."}
  - {at: mistake, after: 100ms, variant: fixed, point: [store.1, store.2, heartbeats, false suspicions],
     say: "One heartbeat is lost, and the timeout has run out. The standby believes that the primary is dead, but it is alive."}
  - {at: end of mistake, after: 100ms, variant: fixed, point: [store.2, heartbeats, heartbeat timeout],
     say: "The next heartbeat has arrived, and the standby trusts the primary again. It was a false alarm."}
  - {at: crash, before: 2s, point: count(mistake),
     say: "In eleven hours, both detectors have erred over 400 times. The adaptive one is no better: it waits about 1.8 s, and a lost heartbeat means 2 s of silence."}
  - {at: suspicion, after: 2s, point: [store.2, heartbeats],
     say: "Now the primary has really crashed, and the standby is right. At first, this silence looked just like a lost heartbeat."}
challenge:
  task: >-
    The standby suspects a live primary too often. Make the mean time between its false
    suspicions an hour or more. It must still notice a real crash within two seconds, in
    the median. Change the timeout of the failure detector, and its kind if you like.
  variant: fixed
  may:
    systems.store.detector.timeout: {from: 1s, to: 10s}
    systems.store.detector.kind: [fixed, nfd-s, phi]
  trials:
    crash: {faults.crash.at: 2000s, measure.to: 2015s}
  replications: 120
  goal: ["mtbf(mistake, before crash) >= 1h", "failover(store, crash, suspicion) <= 2s"]

title: How long a client waits when the NameNode fails over
lesson: |
  A client asks the two NameNodes in turn. After the first failure it does not sleep.
  Then it sleeps 1, 2, 4, 8 and from then on 15 s, each multiplied by a random factor
  from 0.5 to 1.5. Only every second attempt goes to the new NameNode. So a failover
  of 25 s costs a client 45 s on average. These are the rules of Hadoop 3.3.

  In the rows "refused" the process is killed, and its machine refuses at once. In the
  rows "silent" the machine also swallows the packets of the clients, and each attempt
  there takes 20 s. The number is the time until the other NameNode is active. The
  controller checks every 20 ms here, so that this is the time in takeover.

  About 100 reads begin just after the kill, before any of them is refused. The
  expected values are from a separate model that only draws the sleeps.
links: {default: 200us}
systems:
  zk: {kind: coordinator}
  fs: {kind: hdfs, machines: 3, files: 1, size: 1KiB, fidelity: counters, coordinator: zk, health: {interval: 20ms}, takeover: 2s}
load:
  users: {calls: fs, open: 1000000/s, from: 10.001s, to: 10.0011s, reads: 100%, deadline: 240s}
faults:
  kill: {kill: fs.namenode1, at: 10s}
  silence: {partition: [fs.namenode1, users], at: 10s, for: 0s}
measure: {to: 11s, report: [latency(users), yield(users)]}
study:
  variants:
    refused-2s: {systems.fs.takeover: 2s}
    refused-10s: {systems.fs.takeover: 10s}
    refused-25s: {systems.fs.takeover: 25s}
    refused-45s: {systems.fs.takeover: 45s}
    refused-80s: {systems.fs.takeover: 80s}
    refused-120s: {systems.fs.takeover: 120s}
    silent-2s: {systems.fs.takeover: 2s, faults.silence.for: 1h}
    silent-10s: {systems.fs.takeover: 10s, faults.silence.for: 1h}
    silent-25s: {systems.fs.takeover: 25s, faults.silence.for: 1h}
    silent-45s: {systems.fs.takeover: 45s, faults.silence.for: 1h}
    silent-80s: {systems.fs.takeover: 80s, faults.silence.for: 1h}
    silent-120s: {systems.fs.takeover: 120s, faults.silence.for: 1h}
  replications: 20
reference:
  - {variants: refused-2s, measure: latency(users), expected: 3.75s, relative: 3%, source: "200,000 trials of the sleeps of Hadoop's RetryPolicies", origin: own-model}
  - {variants: refused-10s, measure: latency(users), expected: 15.7s, relative: 3%, source: "200,000 trials of the sleeps of Hadoop's RetryPolicies", origin: own-model}
  - {variants: refused-25s, measure: latency(users), expected: 45s, relative: 3%, source: "200,000 trials of the sleeps of Hadoop's RetryPolicies", origin: own-model}
  - {variants: refused-45s, measure: latency(users), expected: 60s, relative: 3%, source: "200,000 trials of the sleeps of Hadoop's RetryPolicies", origin: own-model}
  - {variants: refused-80s, measure: latency(users), expected: 96.4s, relative: 3%, source: "200,000 trials of the sleeps of Hadoop's RetryPolicies", origin: own-model}
  - {variants: refused-120s, measure: latency(users), expected: 136s, relative: 3%, source: "200,000 trials of the sleeps of Hadoop's RetryPolicies", origin: own-model}
  - {variants: silent-2s, measure: latency(users), expected: 20s, relative: 3%, source: "200,000 trials of the sleeps of Hadoop's RetryPolicies", origin: own-model}
  - {variants: silent-10s, measure: latency(users), expected: 20s, relative: 3%, source: "200,000 trials of the sleeps of Hadoop's RetryPolicies", origin: own-model}
  - {variants: silent-25s, measure: latency(users), expected: 43s, relative: 3%, source: "200,000 trials of the sleeps of Hadoop's RetryPolicies", origin: own-model}
  - {variants: silent-45s, measure: latency(users), expected: 75s, relative: 3%, source: "200,000 trials of the sleeps of Hadoop's RetryPolicies", origin: own-model}
  - {variants: silent-80s, measure: latency(users), expected: 124s, relative: 3%, source: "200,000 trials of the sleeps of Hadoop's RetryPolicies", origin: own-model}
  - {variants: silent-120s, measure: latency(users), expected: 137s, relative: 3%, source: "200,000 trials of the sleeps of Hadoop's RetryPolicies", origin: own-model}
  - {measure: yield(users), expected: 100%, tolerance: 1%, source: "the 15 failovers of a client last 165 s on average", origin: closed-form}
mutant:
  late-takeover: {systems.fs.takeover: 150s}

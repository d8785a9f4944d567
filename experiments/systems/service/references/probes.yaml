title: How long probes need
lesson: |
  A probe every P that fails F times in a row notices a failure after (F − 1) · P and a random part of
  a period: 25 s on average by default, and 1 s more if probes run into their time-out. A hung process
  ignores SIGTERM, so a liveness probe restarts it only after the grace. The pod of a dead machine
  stays ready for the node-grace after its last heartbeat, and is replaced after the toleration. The
  controller looks every 5 s. Each row is the mean number of pods that are ready during the fault.
links: {default: 0s}
systems:
  db: {kind: service}
  web: {kind: service, machines: 1, calls: {db: {}}, deploy: {readiness: {}}}
load: {users: {calls: web, open: 0.01/s}}
faults: {f: {pause: web, at: 30s, for: 100s}}
measure: {to: 130s, report: ["pods(web, ready, during f)"]}
study:
  variants:
    hangs: {}
    refused: {faults.f: {pause: ~, kill: db}, systems.web.deploy.readiness.probe: deep}
    quick: {systems.web.deploy.readiness: {period: 4s, timeout: 2s, failure-threshold: 5}}
    liveness: {systems.web.deploy: {readiness: ~, liveness: {}, startup: {}, start: 1d}}
    short-grace: {systems.web.deploy: {readiness: ~, liveness: {}, startup: {}, start: 1d, grace: 5s}}
    dead-machine: {faults.f: {pause: ~, crash: web.1}}
    replaced: {faults.f: {pause: ~, crash: web.1}, systems.web.deploy: {node-grace: 20s, toleration: 30s, start: 10s}}
  replications: 400
reference:
  - {measure: "pods(web, ready, during f)", formula: "((systems.web.deploy.readiness.failure-threshold - 0.5) * systems.web.deploy.readiness.period + systems.web.deploy.readiness.timeout) / faults.f.for",
     tolerance: 0.007, variants: [hangs, quick], source: "(F − 1/2) · P + time-out", origin: closed-form}
  - {measure: "pods(web, ready, during f)", expected: 0.25, tolerance: 0.007, variants: refused, source: "(F − 1/2) · P", origin: closed-form}
  - {measure: "pods(web, ready, during f)", formula: "(26s + systems.web.deploy.grace) / faults.f.for", tolerance: 0.007, variants: [liveness, short-grace], source: "(F − 1/2) · P + time-out + grace", origin: closed-form}
  - {measure: "pods(web, ready, during f)", formula: "(50s - 5s + 2.5s) / faults.f.for", tolerance: 0.007, variants: dead-machine, source: "node-grace − half a heartbeat + half a look", origin: closed-form}
  - {measure: "pods(web, ready, during f)", formula: "1 - (30s + 10s) / faults.f.for", tolerance: 0.007, variants: replaced, source: "not ready for toleration + start", origin: closed-form}
mutant:
  one-failure-less: {systems.web.deploy: {readiness: {failure-threshold: 2}, node-grace: 40s, toleration: 20s}}

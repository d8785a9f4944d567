# For .ci/digests: a fit decides the events of a run, so it must have the same bits on every target.
systems:
  db: {kind: register, replicas: 3}
  copy: {kind: register, replicas: 3}
load:
  users: {calls: db, open: 1/h}
  others: {calls: copy, open: 1/h}
faults:
  wear: {crash: each(db), records: {file: log.csv, fleet: 6}}
  past: {crash: each(copy), replay: {file: log.csv, fleet: 6}}
  stall: {pause: each(copy), life: exponential(2d), repair: {time: exponential(10h), repairers: 1}}
measure: {to: 500h}
files:
  log.csv: |
    machine,down (h),up (h)
    a,10,14.5
    b,11,13
    c,11.2,17
    d,120,121.3
    a,250,256
    e,251,253.7
    b,390,391
    c,497,500

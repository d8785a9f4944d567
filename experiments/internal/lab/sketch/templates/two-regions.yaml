title: Two regions
# Service times, request rates and failure rates are guesses. Replace them with your own.
sites: {eu: 0, us: 0}
links: {matrix: cloud-regions}
systems:
  web: {kind: service, machines: 4, cores: 1, service: exponential(20ms), check: 5s, calls: {db: {}}}
  db: {kind: mongodb, replicas: {eu: 2, us: 1}}
load:
  eu-users: {calls: web, at: eu, open: 10/s, deadline: 2s, keys: uniform(1000)}
  us-users: {calls: web, at: us, open: 10/s, deadline: 2s, keys: uniform(1000)}
faults:
  web-fails: {crash: each(web), life: exponential(90d), repair: exponential(1h)}
  db-fails: {crash: each(db), life: exponential(90d), repair: exponential(1h)}
  eu-fails: {crash: eu, life: exponential(2y), repair: exponential(4h)}
  us-fails: {crash: us, life: exponential(2y), repair: exponential(4h)}
measure: {to: 1m}
expect: [fulfilled(eu-users+us-users) >= 99.9%]

title: memcached
version: "1.6"
about: A sharded cache with plain get, set and delete. `calls` names the store to read after a miss. Without `calls`, a miss returns nothing, and a hit saves no other call.
measured: No. The values are from its source and documentation.
example: "{kind: memcached, machines: 3, calls: {db: {}}, settings: {exptime: 60}}"
settings:
  memory-limit: {default: 64, min: 1, also: [m, -m, CACHESIZE], doc: "memory per machine in megabytes; each item is assumed to need 1 KiB", source: settings_init in memcached.c}
  conn-limit: {default: 1024, min: 1, also: [c, -c, maxconns, MAXCONN], doc: maximum connections per machine, source: settings_init in memcached.c}
  exptime: {default: 0, unit: s, max: 2592000, doc: the time to live that clients give an item; 0 means no expiry, source: protocol.txt}
keys:
  size: "${memory-limit * 1024 min 10000000 / machines}"
  connections: {max: "${conn-limit}"}
  ring: true  # twemproxy, ketama with auto_eject_hosts: clients with the same live servers agree
  reconnect: 0s  # twemproxy answers with an error when it cannot connect
  leases: false  # protocol.txt: set stores a value whatever happened since the get
cases:
  - {when: exptime > 0, keys: {ttl: "${exptime min 24h}"}}
  - {when: given(calls) = false, keys: {write: update}}  # protocol.txt: set
  - when: given(machines) = false and machines-of-sites > 1
    warn: "it has one machine, although the sites have ${machines-of-sites}. Say how many it has, as in machines: ${machines-of-sites}"
  - {when: exptime > 24h, warn: An exptime of more than a day is modelled as one day.}
differences:
  - id: cache-aside
    direction: pessimistic
    when: hit(crash|kill|pause|amnesia) >= machines and failed-calls > 0
    text: "Real applications bypass the cache when all of it is down. In the model requests fail, unless the call has a fallback, such as the store."
  - id: rehashing
    when: hit(crash|kill|pause|amnesia) > 0 and machines - hit(crash|kill|pause|amnesia) > 1
    text: Real clients spread a failed server's keys over all other servers, or do not move them. In the model one machine gets them all.
  - {text: "memcached limits memory in bytes, and evicts within each slab class. In the model `size` is a number of items."}
introduction:
  main:
    memory-limit: "memory for items on each machine, in MB"
    exptime: "time to live of an item; 0 means no expiry"
    conn-limit: "maximum number of connections to a machine"
  example: |
    systems:
      front: {kind: memcached, machines: 3, calls: [db], settings: {exptime: 60}}
      db: {kind: postgres, machines: 1}
    load: {users: {calls: front, open: 100/s, reads: 95%, keys: uniform(100)}}
    measure: {to: 30s, report: [yield(users), hit-rate(front)]}
designer: {place: 70, names: [cache], size: 1, asks: read}
importer:
  precedence: 90
  images: [memcached]
  words: [memcached, memcache]
  ports: [11211]
  commands: [memcached]
  resources: [memcache]
  span-systems: {memcached: [memcache]}
  traits: [cache]
  size-key: machines

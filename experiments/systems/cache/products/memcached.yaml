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

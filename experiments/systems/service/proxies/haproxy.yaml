# HAProxy 2.6 in mode http, with "check" on each server. The comments name the
# entries of its configuration.txt. HAProxy has no timeouts unless they are
# set, so these are from the haproxy.cfg of Debian 12.
balance: round-robin    # balance
balance-per: request    # mode http
redispatch: false       # option redispatch
check:
  probe: tcp            # check; option httpchk is connect, request or deep
  interval: 2s          # inter
  from: end             # measured
  timeout: interval     # timeout check
  late: true            # measured
  fall: 3               # fall
  rise: 2               # rise
forward:
  connect-timeout: 5s   # timeout connect
  timeout: 50s          # timeout server
  retries: 3            # retries; the number was measured
  retry-on: [connect]   # retry-on
  retry-writes: true    # http-request disable-l7-retry
  pause: 1s             # retries: the turn-around timer
  avoid: last           # option redispatch
  cancel: false         # option abortonclose

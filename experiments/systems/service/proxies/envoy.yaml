# Envoy 1.31 as an HTTP router, with "outlier_detection: {}" on the cluster. It
# follows the documentation of the v3 API, whose fields the comments name, and
# was not measured.
balance: round-robin    # lb_policy
balance-per: request    # the HTTP router
redispatch: true        # retry_policy: each retry is balanced anew
eject:
  errors: 5             # consecutive_5xx
  on: [connect, reset, timeout, error]  # split_external_local_origin_errors
  for: 30s              # base_ejection_time
  longest: 300s         # max_ejection_time
  interval: 10s         # interval
  most: 10%             # max_ejection_percent
  strict: true          # always_eject_one_host: none of nine is ejected
  panic: 50%            # healthy_panic_threshold
check?:                 # only if the scenario has check, as with health_checks
  from: end             # HealthCheckerImplBase in its source
  error-removes: true   # unhealthy_threshold; false with retriable_statuses
  panic: 50%            # healthy_panic_threshold
forward:
  connect-timeout: 5s   # connect_timeout
  deadline: 15s         # timeout of the route; timeout is per_try_timeout
  retry-on: []          # retry_on
  retries: 1            # num_retries
  concurrent-retries: 3 # max_retries of the circuit breaker
  retry-writes: true    # retriable_request_headers
  avoid: none           # retry_host_predicate; previous_hosts is tried

title: A worker crashes with jobs in progress
conclusion: "When the worker crashed, at-least-once delivery repeated {at-least-once: repeated(jobs)} jobs and lost {at-least-once: lost(jobs)}. At-most-once delivery lost {at-most-once: lost(jobs)} jobs."
lesson: |
  Users submit jobs, and a queue passes them on to a worker. After 20 s the
  worker's process crashes. It is back 10 s later. The jobs that wait are safe on
  the disk of the queue. The question is what happens to the few that the worker
  had at that moment.

  at-least-once  The queue deletes a job when the worker acknowledges it. The
                 worker crashed before it could acknowledge its jobs in progress.
                 After the visibility timeout, 5 s here, the queue delivers them
                 again. Nothing is lost, but the worker may have finished some of
                 them just before it crashed. These are done twice.
  at-most-once   The queue deletes a job before it delivers it. No job is done
                 twice, and those in progress at the crash are lost.
  hasty          Like "at-least-once", but with a visibility timeout of 300 ms. A
                 job takes 100 ms on average. Some take longer, or wait for their
                 turn at the worker, and are delivered again while the worker
                 still has them. So jobs are done twice without any crash. And
                 because that is more work, the backlog after the crash takes
                 longer to disappear.

  The setting `prefetch` limits the damage. The worker has at most 10 jobs at a
  time, so at most 10 are lost or repeated when it crashes. No variant delivers
  each job exactly once, and none can: the queue cannot tell a crashed worker from
  one whose acknowledgement is late. Products that promise exactly-once delivery
  really deliver at least once. Their workers recognise a job that comes again.
links: {default: 1ms}
systems:
  jobs: {kind: queue, prefetch: 10, visibility: 5s, calls: {worker: {}}}
  worker: {kind: service, cores: 5, service: exponential(100ms)}
load:
  users: {calls: jobs, open: 30/s}
faults:
  death: {kill: worker, at: 20s, for: 10s}
measure:
  to: 90s
  drain: 30s
  report: [lost(jobs), repeated(jobs), "sojourn(jobs, p50)", "sojourn(jobs, p99)", "yield(users)"]
study:
  variants:
    at-least-once: {}
    at-most-once: {systems.jobs.guarantee: at-most-once}
    hasty: {systems.jobs.visibility: 300ms}
  replications: 10
  primary: lost(jobs)
expect:
  at-least-once: [lost(jobs) = 0, repeated(jobs) >= 1, repeated(jobs) <= 10, yield(users) = 100%]
  at-most-once: [lost(jobs) >= 1, lost(jobs) <= 10, repeated(jobs) = 0]
  hasty: [lost(jobs) = 0, repeated(jobs) >= 20]
figures:
  - {kind: bars, y: [lost(jobs), repeated(jobs)], by: variant, variants: [at-least-once, at-most-once], title: "Jobs that were lost, and jobs that may have been done twice"}
  - {kind: timeline, y: backlog(jobs), by: variant, title: Jobs that are queued or in progress}
labels:
  variants: {at-least-once: At least once, at-most-once: At most once, hasty: Early redelivery}
  load: {users: users}
  faults: {death: worker crash}

// Package spof looks for single points of failure.
//
// It crashes each machine, system, site and region in turn, for ever, and compares the requests with
// those of a baseline: the same weather without the loss.
//
//	          loss               horizon
//	baseline   |..................|
//	web.a1     |xx.x.x............|                          recovers
//	db.leader  |xxxxxxxxxxxxxxxxxx|xxxxxxxx..........|       recovers, slowly
//	redis.b1   |xxxxxxxxxxxxxxxxxx|xxxxxxxxxxxxxxxxxxxxxx|   stops the load
//
// The harm of a loss is the share of each load's requests that it costs up to the horizon. Its outcome
// is read from the fates of the work after the systems have settled. A run ends as soon as
// that is clear, with a margin while work fails or slows down. A run that cannot be made so
// long is undecided. All allowances count events, so no result depends on the computer.
//
// The smallest program is
//
//	study, err := spof.New(file, variant, spof.Options{Registry: registry})
//	result, err := study.Run()
//
// # Which losses are run
//
// Every machine is tried, unless its kind says that some are equal. The machines of a service at
// one site are, except with ip-hash, pinned clients or a guest. Systems of one machine and sites
// come first, so an interrupted study has them.
//
// Pods on a node pool are lost with their nodes. A node or site on which all pods of a deployment
// can gather is tried once more, with the pods there.
//
// Each loss gets one run. It gets up to six if its outcome is in doubt or runs are cheap, and three
// if the table shows a harm below 100%, as far as the cost allows. A loss is undecided if its run
// needs more than 20 million events or 500,000 requests; more than 20 losses share 400 million
// events. For a kind without an Outlook, the three longest times among its parameters stand for the
// time that it needs to settle.
//
// Where a backlog grows, the share by which it grows fails. Declined requests are left out. Single
// losses with lasting harm are ranked first, and then all others by their harm.
//
// # What it shares with year
//
// The classes of machines, thin waits, levels and provocations are those of the package trial. A run
// has the real load up to the horizon, unless all its requests fail, and whenever only some do. It goes
// on while a level fills. A first run that survives is provoked once it has been judged. A state that
// collapses is then watched at the real load for long. So is one in which chance may set off a
// health check, a liveness probe, a breaker or an ejection.
//
// # Glossary
//
//   - stage: a variant without its faults and surges, whose loads never end.
//   - part: the requests of a load that ask for the same thing, such as its writes.
//   - flow: the work of a part that ends in a span of time, and the growth of its backlog.
//   - sample: one run of a loss.
//   - horizon: the time after the loss in which the harm is counted.
package spof

// Package trace writes down what happens in a run, and tells it: as an event
// log, as a story in sentences, as a space-time diagram.
//
// # The idea
//
// A run is watched by observers that neither schedule nor draw, so that it goes
// as it would have gone unseen. What they see becomes a Trace, plain data: each
// message with its fate and the fault that it fell to, what befell machines,
// the faults, what systems tell of themselves, what clients asked. Every entry has its cause, the operation,
// timer or fault that it descends from, so that the messages of one request can
// be told from all the others:
//
//	          ┌─ engine ── events ──────┐
//	scenario ─┼─ network ─ fates ───────┼─▶ Trace ─┬─ Log        10.412000 s  B1 → A2: store: cut by cut
//	          ├─ machines ─ crashes ────┤          ├─ Story      10.412 s: fault "cut" begins …
//	          └─ clients ── operations ─┘          ├─ SpaceTime  a figure of package plots
//	                                               └─ Encode     a file of JSON lines
//
// # The smallest program
//
//	t, seen, err := trace.Record(scenario, trace.Options{Options: sim.Options{Seed: 1}})
//	if err != nil {
//		return err
//	}
//	for _, sentence := range t.Story(trace.Violations(seen)...) {
//		fmt.Println(sentence)
//	}
//
// # The chain of events
//
// Trace.Chain draws how a short run came to break a rule. Its numbered sentences are the faults,
// the changes of leader (with Options.Reigns), the operations and the violation. Each brings the few
// messages next to it, chosen by time, machine and cause. So they are likely to matter, but not sure to.
// One that a fault delayed is marked as held if a sentence follows directly from it. Refused requests
// are left out. Where the rule judged one attempt of an operation, the bar is that attempt.
//
// # Requests, hop by hop
//
// With Options.Requests a trace also has a few failed and slow requests as trees of spans, which
// Trace.WriteOTLP writes for OpenTelemetry. Follow returns the same of a run of any length.
//
// They are chosen among the requests that began in the measured time: one for each way to fail
// (outcome, reason, and the system and fault where it began), one degraded, the slowest success of a
// load and verb, a second one if its time went elsewhere, and the median beside the slowest.
//
// The export is one line, and the same run and start give the same bytes. Its times are the true
// ones, and not those of a machine's clock. In it:
//
//	resource       a machine: service.name is its system or load (web.balancer for a
//	               balancer), service.instance.id its name, cloud.availability_zone its
//	               site; also nines.variant, nines.seed and nines.replication
//	internal span  the whole request, or a call with its tries
//	client span    one message, until the caller stops waiting; server.address is the
//	               machine, and peer.service its system
//	server span    that machine's part
//	status         error unless the outcome is ok; error.type is the reason
//	event          a lost message
//	any span       nines.outcome, nines.reason, nines.fault, nines.attempt
//	the root       nines.operation, nines.sort, nines.finding, nines.omitted_calls
//
// ".ci/long otlp" reads exports with the decoder of the OpenTelemetry Collector, and compares one
// with spans that follow by arithmetic.
//
// # What a trace does not say
//
// It accounts for a request that failed by where its messages went (see
// Index.Blame). That is evidence, no proof: what would have become of it
// without the fault is known only from a second run in the same weather,
// without the fault, which Attribute makes. And it keeps so many messages and no more; what is missing
// is counted, and said wherever it might mislead.
//
// # The file
//
// JSON, a line for each thing: the run, its machines, the origins of causes,
// faults, tales and occurrences, operations in the text form of package history,
// messages, other events, and last a line that counts what was left out, without which the file
// is not whole. Times are nanoseconds, in strings. Histories reads back what
// clients saw, for the checkers of package check.
//
// # Glossary
//
//   - cause: the client operation, timer series or fault that something
//     descends from; see sim.Cause
//   - fate: what became of a message
//   - occurrence: something that a system tells of itself, such as a promotion
//   - tale: a sort of occurrence, and what it means
//   - episode: one occurrence of a fault, from its beginning to its end
//   - desk: the machine that clients sit at
//   - witness: the operations that show that a rule was broken
//   - span: a stretch of time that one machine spent on a request
//   - slice: the part of a trace that is drawn
//
// # Sources
//
// L. Lamport: Time, clocks, and the ordering of events in a distributed system
// (1978), for the diagram. B. Sigelman et al.: Dapper, a large-scale distributed
// systems tracing infrastructure (2010), for following one request.
package trace

// Package queue is a message queue on one machine or on several: what is published to it is
// kept on disk until a worker has handled it.
//
//	publisher ── publish ──►  ▢▢▢▢▢▢  ── delivery ──►  worker
//	          ◄─ on disk ───  queue   ◄─ acknowledge ─
//	                            │ not acknowledged in time: deliver it again
//	                            ▼ too often: put it aside
//	                          dead letters
//
// A message is delivered to one worker, and hidden from the others for the visibility
// time-out. If nobody has acknowledged it by then, the worker may be dead, and the
// message is delivered again. So a message is handled at least once, and twice if the
// worker was only slow, or died between the work and the acknowledgement. With
// Options.AtMostOnce the queue forgets a message before it delivers it, and loses what a
// dead worker had.
//
// # Push and pull
//
// With Options.Dial the queue pushes: each message becomes an operation on another
// system, and an answer of OK acknowledges it. At most Prefetch of them are under way at
// a time. If a delivery certainly reached no worker, it does not count, and the queue
// tries again a second later. While the workers refuse everything, it tries one message at a time.
//
// Nobody waits for a job, so the visibility time-out does not end it, nor the calls that
// the worker makes for it. The job keeps its place among the Prefetch, and the message goes
// to another place if one is free. Options.Late says what the late acknowledgement does. The
// place of a worker that has crashed, is paused or never got the message is free again
// within a visibility time-out, or Options.WorkerTimeout.
//
// With Options.Consumers the queue chooses the machine of the workers itself. Each has its own
// prefetch, so one that is slow or silent holds up only the messages that it has.
//
// Without Dial workers pull: they Receive a message and Acknowledge it. A Receive also
// acknowledges the last message that the worker got, as a Kafka consumer commits when it
// polls. So a worker that only receives does not get its messages twice.
//
// # The disk
//
// The queue writes a record when a message is published, delivered, acknowledged or put
// aside. Each record holds the whole message as it is then, so that the last record about
// a message is its state. The queue confirms or delivers a message only after the sync of
// that record. After a crash it delivers all messages again that were under way, and it
// still knows how often each of them was delivered.
//
// # Several machines
//
// A [Replica] keeps the same records in a Raft log, so a record counts when a majority has it
// on disk. Followers only collect the committed records, and refer clients to the leader. A
// new leader makes a [Queue] of them, as one machine does after a crash. When it steps down,
// that queue writes and delivers nothing more. Calls of workers that are under way go on.
//
// Nothing that was confirmed is lost while no disk loses what it has synced. The group serves
// while a majority is up and connected. A replica that returns with an empty disk has forgotten
// what it has acknowledged, and can help to elect a leader that lacks it. If a run ends without
// a majority, what counts as lost goes by what is on the disks.
//
// # The smallest program
//
//	cluster.Add(nodes.Spec{
//		Name: "jobs", Disk: new(disk.Options), Boot: func() nodes.Protocol { return queue.New(queue.Options{}) },
//	})
//
// # Glossary
//
//   - visibility time-out: how long a message that was delivered is hidden from others
//   - prefetch: how many messages may be with the workers at a time
//   - delivery limit: after how many deliveries a message is given up
//   - poison message: one that no worker can handle; the delivery limit stops it
//   - dead letters: messages that were given up, for people to look at
//
// # Sources
//
// The visibility time-out is that of Amazon SQS. Prefetch and delivery limit are those of
// RabbitMQ's quorum queues. So is the use of Raft, whose followers notice a broken connection
// at once (github.com/rabbitmq/ra, docs/internals/INTERNALS.md, "Failure Detection").
package queue

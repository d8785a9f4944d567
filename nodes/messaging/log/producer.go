package log

import (
	"slices"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/internal/replicated"
	"nines/nodes/messaging/queue"
	"nines/sim"
)

// Port returns the brokers. Each client of it is a producer.
func (o *Options) Port(c *nodes.Cluster) ask.Port {
	return ask.Port{Machines: ask.Machines(c, o.Brokers), Dialer: func(env *nodes.Env, _ ask.Port, _ ask.Habits) ask.Client {
		p := &producer{id: o.Ledger.newProducer(env), streams: make([]*stream, o.Partitions())}
		p.metadataCache = newMetadataCache(o, env, func() {
			for _, s := range p.streams {
				if s != nil {
					s.reroute()
				}
			}
		})
		return p
	}}
}

// producer publishes records. Like Kafka's, it goes on with a record when its caller has stopped waiting.
type producer struct {
	metadataCache
	id      uint64
	streams []*stream // by partition; nil until it is used
}

// stream is a producer's records for one partition, in order.
type stream struct {
	*producer
	partition int64
	sequence  int64
	requests  int64

	waiting  []*outgoing
	inFlight []*inFlightRequest
	again    []*outgoing // of requests that have failed; they go first when no other is under way
	broken   bool        // a request has failed, and later ones are still under way

	to        nodes.ID    // of the requests in flight
	connected bool        // that machine has answered since the last failure
	pause     nodes.Alarm // to linger, or to back off
	watch     nodes.Alarm // for a keep-alive
	failures  int64
}

// outgoing is a record that its producer has not finished with.
type outgoing struct {
	record
	cause  sim.Cause
	done   func(ask.Answer) // nil: nobody waits
	expiry nodes.Alarm      // not set: it is finished
	sends  int64
	// unknownSends counts the sends that may have been appended. A send stops counting only when a broker
	// says that it did nothing.
	unknownSends int64
	last         problem // that a broker named
}

// inFlightRequest is a request under way.
type inFlightRequest struct {
	number  int64
	records []*outgoing
	call    nodes.Alarm
	denials int64     // of keep-alives
	answer  *produced // that came before those of earlier requests
}

// Next names the leader for the journal.
func (p *producer) Next(_ sim.Time, a *ask.Attempt, _ ask.Heard, _ nodes.Message) ask.Step {
	partition := p.partitionOf(a.Key)
	if machine, known := p.leader(partition); known {
		return ask.Step{To: machine}
	}
	return ask.Step{To: p.machine(partition, 0)}
}

// Conduct publishes the Arg of an operation.
func (p *producer) Conduct(o ask.Operation, done func(ask.Answer)) (stop func()) {
	if o.Verb.Name != queue.Publish.Name {
		refusal := p.env.After(0, func() { done(ask.Answer{Outcome: ask.Fail, Reason: "a log cannot " + o.Verb.Name}) })
		return func() { refusal.Stop() }
	}
	partition := p.partitionOf(o.Key)
	if p.streams[partition] == nil {
		p.streams[partition] = &stream{producer: p, partition: partition}
	}
	s := p.streams[partition]
	s.sequence++
	r := &outgoing{record: record{value: o.Arg, key: o.Key, client: o.Client, producer: p.id, sequence: s.sequence}, cause: p.env.Cause(), done: done}
	r.expiry = p.env.After(p.DeliveryTimeout, func() { s.giveUp(r) })
	p.Ledger.sent(&r.record, partition, r.cause)
	if s.waiting = append(s.waiting, r); len(s.waiting) == 1 && !s.pause.IsSet() {
		s.pause = p.env.After(p.Linger, s.send)
	}
	return func() { r.done = nil }
}

func finished(r *outgoing) bool { return !r.expiry.IsSet() }

// finish tells whoever waits for a record.
func (s *stream) finish(r *outgoing, a ask.Answer) {
	r.expiry.Stop()
	s.Ledger.answered(&r.record, s.partition, a.Outcome, r.done != nil)
	if r.done != nil {
		replicated.Within(s.env, r.cause, func() { r.done(a) })
	}
}

// giveUp ends a record. It has failed only if no leader can have appended it.
func (s *stream) giveUp(r *outgoing) {
	a := ask.Answer{Outcome: ask.Fail, Reason: ask.NoAnswer}
	if r.unknownSends > 0 {
		a.Outcome = ask.Unknown
	}
	if r.last != noProblem {
		a.Reason = r.last.String()
	}
	s.finish(r, a)
}

// reroute gives up the requests to a machine that no longer leads.
func (s *stream) reroute() {
	if to, known := s.leader(s.partition); known && to != s.to && len(s.inFlight) > 0 {
		s.disconnect()
	}
	s.send()
}

// send makes requests of the records that wait, as far as there is room.
func (s *stream) send() {
	hasRoom := func() bool { return int64(len(s.inFlight)) < s.InFlight || s.Acks == AcksNone }
	for !s.pause.IsSet() && !s.broken && hasRoom() {
		for len(s.waiting) > 0 && finished(s.waiting[0]) {
			s.waiting = s.waiting[1:]
		}
		if len(s.waiting) == 0 {
			return
		}
		to, known := s.leader(s.partition)
		switch {
		case !known && s.known == nil: // the first answer is on its way
			return
		case !known:
			s.backOff()
		default:
			s.launch(to)
		}
	}
}

func (s *stream) launch(to nodes.ID) {
	n := min(len(s.waiting), batchMax)
	s.requests++
	f := &inFlightRequest{number: s.requests, records: slices.DeleteFunc(s.waiting[:n:n], finished)}
	m := produce{partition: s.partition, producer: s.id, number: f.number, records: make(records, len(f.records))}
	if len(s.inFlight) > 0 {
		before := s.inFlight[len(s.inFlight)-1]
		m.follows, m.after = before.number, before.records[len(before.records)-1].sequence
	}
	for i, r := range f.records {
		m.records[i] = r.record
		r.sends++
		r.unknownSends++
	}
	s.connected = s.connected && to == s.to
	s.to, s.waiting, s.inFlight = to, s.waiting[n:], append(s.inFlight, f)
	f.call = s.env.CallPatiently(to, m, s.RequestTimeout, s.RequestTimeout, func(answer nodes.Message, _ bool) { s.hear(f, answer) })
	if !s.watch.IsSet() {
		s.keepAlive()
	}
	for i := 0; s.Acks == AcksNone && i < len(f.records); i++ {
		s.finish(f.records[i], ask.Answer{Outcome: ask.OK})
	}
}

// keepAlive looks at a request that has been unanswered for a while. If the broker says twice that
// it is not at it, the connection is broken: the broker has restarted, or its answer was lost.
// A dead machine stays silent, which shows only if the connection is new.
func (s *stream) keepAlive() {
	f := s.inFlight[0]
	s.watch = s.env.After(keepAlivePeriod, func() {
		if len(s.inFlight) == 0 {
			return
		}
		if s.keepAlive(); s.inFlight[0] != f {
			return
		}
		s.env.Call(s.to, keepAlive{s.partition, s.id, f.number}, patience, func(answer nodes.Message, _ bool) {
			switch {
			case len(s.inFlight) == 0 || s.inFlight[0] != f:
			case answer == nil && !s.connected:
				s.suspect(s.to)
			case answer != nil && answer != alive{true}:
				if f.denials++; f.denials == 2 {
					s.disconnect()
				}
			}
		})
	})
}

// hear takes the answers in the order of the requests. After a failure nothing is sent until all
// open requests have ended, and the failed records then go first.
func (s *stream) hear(f *inFlightRequest, answer nodes.Message) {
	switch m := answer.(type) {
	case produced:
		f.answer, s.connected = &m, true
	case nodes.Refusal:
		f.answer = &produced{notLeader}
	default:
		s.disconnect()
		return
	}
	for len(s.inFlight) > 0 && s.inFlight[0].answer != nil {
		f, s.inFlight = s.inFlight[0], s.inFlight[1:]
		s.settle(f, f.answer.problem)
	}
	if s.broken && len(s.inFlight) == 0 {
		s.backOff()
	}
	s.send()
}

func (s *stream) settle(f *inFlightRequest, p problem) {
	if s.broken = s.broken || p != noProblem; p == noProblem {
		s.failures = 0
	}
	for _, r := range f.records {
		if p != noProblem && !p.appended() {
			r.unknownSends--
		}
		switch r.last = p; {
		case finished(r):
		case p == noProblem:
			s.finish(r, ask.Answer{Outcome: ask.OK})
		default:
			s.retry(r)
		}
	}
}

func (s *stream) retry(r *outgoing) {
	if r.sends > s.Retries {
		s.giveUp(r)
	} else {
		s.again = append(s.again, r)
	}
}

// disconnect gives up all requests under way. Nobody knows what became of them.
func (s *stream) disconnect() {
	requests := s.inFlight
	s.inFlight, s.broken = nil, true
	for _, f := range requests {
		f.call.Stop()
		for _, r := range f.records {
			if !finished(r) {
				s.retry(r)
			}
		}
	}
	s.backOff()
}

// backOff asks who leads, and waits before it sends again.
func (s *stream) backOff() {
	if len(s.again) > 0 {
		s.waiting = slices.Concat(s.again, s.waiting)
	}
	s.again, s.broken, s.connected = nil, false, false
	s.failures++
	s.suspect(s.to)
	s.pause.Stop()
	s.pause = s.env.After(backoff(s.failures), s.send)
}

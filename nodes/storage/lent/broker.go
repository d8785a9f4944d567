package lent

import (
	"time"

	"nines/nodes"
	"nines/sim"
)

// broker keeps the catalog. It serves clients, audits devices and repairs files.
type broker struct {
	*Cluster
	env      *nodes.Env
	audited  int     // the device whose turn it was last
	auditKey sim.Key // of the audits, each of which is a cause of its own
	repairQueue
}

func (b *broker) Start(env *nodes.Env) {
	b.env = env
	for _, m := range b.catalog.roster {
		// It was not listening, so it holds the time that it was down against nobody.
		if m.expiry = (nodes.Alarm{}); !m.writtenOff {
			m.heard = env.Monotonic()
			b.await(m)
		}
	}
	if !b.firstStart(env) {
		for _, id := range b.devices {
			env.Send(id, rollCall{})
		}
	}
	if every := b.options.Audit.Every; every > 0 {
		draws := env.Draw("first audit")
		b.audited = int(draws.Below(uint64(len(b.devices))))
		b.auditKey = env.Key("audit")
		env.Every("audit", max(1, every/time.Duration(len(b.devices))), b.audit)
	}
	b.startRepairs()
}

// Leader lets faults name the broker as the leader of its system.
func (b *broker) Leader() bool { return true }

func (b *broker) Receive(env *nodes.Env, _ nodes.ID, m nodes.Message) {
	if c, ok := m.(checkIn); ok {
		b.hear(c)
		return
	}
	if env.Disk().Dead() {
		env.Reply(response{refusal: "the database is down"})
		return
	}
	switch m := m.(type) {
	case locate:
		env.Reply(b.locate(m.key))
	case reserve:
		env.Reply(b.reserve())
	case commit:
		b.commit(m, env.Request())
	}
}

// present tells whether the broker believes that a member is there.
func (b *broker) present(m *member) bool {
	return !m.left && !m.writtenOff && b.env.Monotonic().Sub(m.heard) <= b.options.Silence()
}

// hear takes a check-in.
func (b *broker) hear(c checkIn) {
	m := b.catalog.member(c.who)
	needsAnswer := b.env.Request().Called() || m.toDelete != nil || m.disqualified
	if !c.goodbye && needsAnswer {
		b.env.Reply(orders{identity: m.identity, trash: m.toDelete, disqualified: m.disqualified})
		m.toDelete = nil
	}
	if c.serial <= m.serial {
		return
	}
	returns, hadRoom := !c.goodbye && !b.present(m), m.serial > 0 && b.hasRoom(m)
	m.serial, m.heard, m.left, m.full = c.serial, b.env.Monotonic(), c.goodbye, c.full
	b.await(m)
	if returns {
		b.catalog.writeOff(m, false)
		b.changed(m.pieces...)
	}
	if !hadRoom && b.hasRoom(m) {
		b.resumeAll()
	}
}

// await writes a member off unless it is heard again in time. Its pieces stay listed, and count
// again if it returns.
func (b *broker) await(m *member) {
	wait := b.options.Grace
	if !m.left {
		wait = max(wait, b.options.Silence())
	}
	m.expiry.Stop()
	m.expiry = b.env.After(wait, func() {
		if len(m.pieces) > 0 && !m.writtenOff {
			b.env.Tell(WrittenOff, int64(len(m.pieces)))
		}
		b.catalog.writeOff(m, true)
		b.changed(m.pieces...)
	})
}

// locate names all holders, because one that seems absent may be back.
func (b *broker) locate(key uint64) response {
	f := b.catalog.files[key]
	if f == nil {
		return response{}
	}
	places := f.places(anyMember)
	if len(places) < b.code.needed {
		return response{refusal: tooFewPieces}
	}
	return response{record: record{f.value, f.hashes, places}}
}

// reserve offers more devices than there are pieces, so that a write need not wait for one that
// has just gone. Storj offers 110 for 80. If too few are present, it adds absent ones.
func (b *broker) reserve() response {
	draws, wanted := b.env.Draw("placement"), (11*b.code.pieces+7)/8
	places := b.catalog.choose(&draws, wanted, nil, b.present)
	var taken []*member
	for _, p := range places {
		taken = append(taken, b.catalog.members[p.who])
	}
	places = append(places, b.catalog.choose(&draws, wanted-len(places), taken, anyMember)...)
	if int64(len(places)) < b.options.Write {
		return response{refusal: tooFewDevices}
	}
	return response{record: record{places: places}}
}

// commit waits for the disk, as a database does. A write takes effect here, and only if at least
// Options.Write of its pieces are with members in good standing.
func (b *broker) commit(c commit, r nodes.Request) {
	d := b.env.Disk()
	d.Write(0, make([]byte, sector), func(written error) {
		d.Sync(func(synced error) {
			if written != nil || synced != nil {
				r.Reply(b.env, response{refusal: "the database takes no writes"})
				return
			}
			// A holder may have been disqualified since it was offered.
			if c.places != nil && b.catalog.accepted(c.places) < b.options.Write {
				r.Reply(b.env, response{refusal: tooFewDevices})
				return
			}
			if f := b.catalog.enter(c.key, c.record); f != nil && b.options.Repair.Every == 0 {
				b.check(f)
			}
			r.Reply(b.env, response{})
		})
	})
}

// wholeScore is the score of a device that has never failed.
const wholeScore = million * million

// audit asks the next device for a piece that it cannot foresee. Silence is absence, and no failure.
func (b *broker) audit() {
	b.audited = (b.audited + 1) % len(b.devices)
	m := b.catalog.latest[b.audited]
	if m == nil || len(m.pieces) == 0 || !b.present(m) {
		return
	}
	draws := b.auditKey.At(b.env.Cause(), 0)
	p := m.pieces[draws.Below(uint64(len(m.pieces)))]
	b.env.Call(b.devices[m.device], get{place: p.place(), audit: true}, b.options.Timeout, func(reply nodes.Message, _ bool) {
		// A piece that was struck meanwhile may be deleted with good reason.
		if a, _ := reply.(answer); a.status != unavailable && p.file.pieces[p.index] == p {
			b.assess(p, a.status == served && p.file.hashes.fit(p.index, a.content), b.options.Audit.Strike)
		}
	})
}

// assess takes the result of an audit, or of a read for a repair, which counts as one. Otherwise
// repairs could strike all pieces of a cheat before it has failed enough audits.
func (b *broker) assess(p *piece, passed, strike bool) {
	if !passed {
		b.env.Tell(BadPiece, 1)
	}
	if o := &b.options.Audit; o.Every > 0 && p.holder.score(passed, o.Memory) < o.PerMillion*million {
		b.disqualify(p.holder)
	} else if !passed && strike {
		b.catalog.unlist(p)
		b.changed(p)
	}
}

// score adds an audit, and returns the new score. Storj's is alpha / (alpha + beta), with a
// forgetting factor of 1 − 1/memory. If alpha begins at memory, the sum stays there, and the
// score is a moving average.
func (m *member) score(passed bool, memory int64) int64 {
	m.audits++
	if m.failures -= m.failures / memory; !passed {
		m.failures = min(wholeScore, m.failures+wholeScore/memory)
	}
	return wholeScore - m.failures
}

func (b *broker) disqualify(m *member) {
	m.disqualified = true
	b.env.Tell(Disqualified, m.audits)
	for len(m.pieces) > 0 {
		p := m.pieces[len(m.pieces)-1]
		b.catalog.unlist(p)
		b.changed(p)
	}
	b.env.Send(b.devices[m.device], orders{identity: m.identity, disqualified: true})
}

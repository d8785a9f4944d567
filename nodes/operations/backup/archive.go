package backup

import (
	"cmp"
	"slices"
	"time"

	"nines/nodes"
	"nines/nodes/replication/primary"
	"nines/sim"
)

// archive takes snapshots of a store, and keeps its log.
type archive struct {
	ArchiveOptions
	*medium
	fetcher
	snapshots []item         // that are complete, the oldest first
	logs      []primary.Copy // one for each time that the store's log began anew
	based     primary.Copy   // of the latest log that has got a snapshot out of turn
	timer     *nodes.Timer
	starting  bool // a snapshot is due, and waits for a primary
}

// Archive returns the Boot of one machine, which needs a disk. The store counts as having run
// for long before the machine first starts: the archive begins with snapshots of its first data.
func Archive(o ArchiveOptions) func() nodes.Protocol {
	o.Every, o.Keep = cmp.Or(o.Every, 24*time.Hour), cmp.Or(o.Keep, 7*24*time.Hour)
	m := new(medium)
	return func() nodes.Protocol { return &archive{ArchiveOptions: o, medium: m} }
}

func (a *archive) Start(env *nodes.Env) {
	a.fetcher = fetcher{env: env, store: a.Store}
	a.timer = env.NewTimer("snapshot", a.begin)
	a.recover(env, a.register, func(first bool) {
		if first {
			a.inherit()
		}
		a.timer.Reset(a.untilNext())
		if a.Log > 0 {
			a.follow(a.Log, a.takeLog)
		}
	})
}

func (a *archive) Receive(env *nodes.Env, _ nodes.ID, m nodes.Message) { a.answer(env, m, a.offers) }

// untilNext returns the time until a snapshot is due. The hour is drawn once, and no restart moves it.
func (a *archive) untilNext() time.Duration {
	s := a.env.Key("archive.hour").At(0, 0)
	passed := time.Duration(a.env.Monotonic()) + time.Duration(s.Below(uint64(a.Every)))
	return a.Every - passed%a.Every
}

// inheritedMax is how many complete snapshots an archive has at first, at most.
const inheritedMax = 64

// inherit makes up the snapshots that were begun before the run.
func (a *archive) inherit() {
	now, next := a.env.Now(), a.untilNext()
	for n := int64(a.Takes/a.Every) + min(inheritedMax, int64(a.Keep/a.Every)+2); n > 0; n-- {
		began := now.Add(next - time.Duration(n)*a.Every)
		if done := began.Add(a.Takes); done > now {
			a.finish(primary.Copy{At: began}, done.Sub(now))
		} else {
			a.complete(primary.Copy{At: began}, done)
		}
	}
}

// begin sets the timer again, and starts a snapshot as soon as there is a primary.
func (a *archive) begin() {
	wait := a.untilNext()
	if wait < a.Every/2 { // a clock that drifts has rounded, and the timer is a little early
		wait += a.Every
	}
	a.timer.Reset(wait)
	a.snapshot()
}

func (a *archive) snapshot() {
	if !a.starting {
		a.starting = true
		a.fetch(func(c primary.Copy) { a.starting = false; a.finish(c, a.Takes) })
	}
}

// finish completes a snapshot after a time, if the store had its data all that time. A snapshot is
// dropped if a deletion came before its end, or a failover has undone what it began with. So no
// complete snapshot is damaged.
func (a *archive) finish(c primary.Copy, after time.Duration) {
	a.env.After(after, func() {
		a.fetch(func(now primary.Copy) {
			if !c.Damaged() && now.Continues(c) && now.IntactSince(c) {
				a.complete(c, a.env.Now())
			}
		})
	})
}

func (a *archive) complete(c primary.Copy, at sim.Time) {
	s := a.env.Key("archive.unreadable").At(0, a.taken)
	a.taken++
	a.keep(a.env, item{data: c, since: at, unreadable: s.Float64() < a.Unreadable}, a.register)
}

// takeLog keeps what is new of the log. A deposed primary may have less than the archive.
func (a *archive) takeLog(c primary.Copy) {
	i := slices.IndexFunc(a.logs, c.SameLog)
	if i < 0 && !c.SameLog(a.based) { // no snapshot leads to this log
		a.based = c
		a.snapshot()
	}
	switch {
	case i < 0 || !a.logs[i].Continues(c):
		a.keep(a.env, item{data: c, isLog: true}, a.register)
	case c.Continues(a.logs[i]):
		a.logs[i].At = c.At
	}
}

// register notes an item that is on the disk.
func (a *archive) register(it item) {
	if it.isLog {
		a.logs = append(slices.DeleteFunc(a.logs, it.data.SameLog), it.data)
		return
	}
	a.snapshots = append(a.snapshots, it)
	a.expire()
}

func (a *archive) expire() {
	for len(a.snapshots) > 0 && a.env.Now().Sub(a.snapshots[0].since) > a.Keep {
		a.snapshots = a.snapshots[1:]
	}
}

// offers returns each snapshot, with the log that continues it up to the damage. A log is never
// replayed onto a snapshot that it does not continue.
func (a *archive) offers() (offers []offer) {
	a.expire()
	for _, s := range a.snapshots {
		o := offer{base: s.data.At, data: s.data, isSnapshot: true, unreadable: s.unreadable}
		for _, log := range a.logs {
			if log.Sound().Continues(s.data) {
				o.data = log.Sound()
			}
		}
		offers = append(offers, o)
	}
	return offers
}

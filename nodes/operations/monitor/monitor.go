package monitor

import (
	"fmt"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/operations/metrics"
	"nines/sim"
)

// Monitor is the protocol of one machine. Its series stand for what is on the disk, so Boot should
// return the same Monitor each time. A crash takes the state of the alerts.
type Monitor struct {
	*Options
	alerts []alert
	begun  bool // the first targets are known; later ones have no past

	env                *nodes.Env
	readers            []Reader
	timer              *nodes.Timer
	scrape, evaluation sim.Time // the next ones

	clock
}

// New returns a monitor that has scraped nothing.
func New(o *Options) *Monitor {
	m := &Monitor{Options: o, clock: clock{pace: 1}}
	for i := range o.Rules {
		m.alerts = append(m.alerts, alert{Rule: &o.Rules[i], tell: func(what Change) { o.Tell(int64(i), what) }})
	}
	return m
}

// Start begins to scrape and to evaluate.
func (m *Monitor) Start(env *nodes.Env) {
	m.env, m.readers = env, nil
	for _, job := range m.Jobs {
		m.readers = append(m.readers, job.Dial(env))
	}
	m.scrape, m.evaluation = m.now().Add(env.Phase("scrape", m.Scrape)), m.now().Add(env.Phase("evaluation", m.Evaluation))
	m.timer = env.NewTimer("monitor", func() { m.work(m.scrapeAll) })
	m.timer.Reset(m.Due())
}

// Crashed ends the alerts, because nobody renews them.
func (m *Monitor) Crashed() {
	for i := range m.alerts {
		m.alerts[i].drop()
	}
}

// Receive answers a query, such as that of a dashboard or of another monitor's probe.
func (m *Monitor) Receive(env *nodes.Env, from nodes.ID, message nodes.Message) {
	if _, ok := message.(ask.Request); !ok {
		panic(fmt.Sprintf("monitor: unknown message %T from %d", message, from))
	}
	env.Reply(ask.Answer{Outcome: ask.OK})
}

// Due returns how long the monitor has nothing to do.
func (m *Monitor) Due() time.Duration {
	next := min(m.scrape, m.evaluation)
	for i := range m.alerts {
		if a := &m.alerts[i]; a.grouped {
			next = min(next, a.flush)
		}
	}
	return max(0, next.Sub(m.now()))
}

// work does what is due.
func (m *Monitor) work(scrape func()) {
	now := m.now()
	if now >= m.scrape {
		m.scrape = latest(m.scrape, m.Scrape, now).Add(m.Scrape)
		scrape()
	}
	due, at := now >= m.evaluation, latest(m.evaluation, m.Evaluation, now)
	if due {
		m.evaluation = at.Add(m.Evaluation)
	}
	for i := range m.alerts {
		a := &m.alerts[i]
		if due {
			a.evaluate(at)
		}
		if a.notify(now, m.Options); due && a.open {
			a.tell(Open)
		}
	}
	m.timer.Reset(m.Due())
}

// latest returns the last turn of a period that has come. A paused monitor misses the others.
func latest(turn sim.Time, period time.Duration, now sim.Time) sim.Time {
	return turn.Add(now.Sub(turn) / period * period)
}

// scrapeAll scrapes each target of each job.
func (m *Monitor) scrapeAll() {
	var every time.Duration
	if !m.begun && (!m.Fresh || m.forgot > 0) {
		every = m.Scrape
	}
	m.begun = true
	began := m.stamp()
	for job, read := range m.readers {
		targets := m.Jobs[job].Targets()
		m.eachOf(job, func(a *alert) { a.discover(targets, began.at, every) })
		for _, id := range targets {
			read(id, m.Timeout, func(sample metrics.Sample, up bool) {
				r := reading{stamp: began, up: up}
				m.eachOf(job, func(a *alert) { m.store(a, id, r, sample) })
			})
		}
	}
}

func (m *Monitor) eachOf(job int, do func(*alert)) {
	for i := range m.alerts {
		if m.alerts[i].Job == int64(job) {
			do(&m.alerts[i])
		}
	}
}

func (m *Monitor) store(a *alert, target nodes.ID, r reading, sample metrics.Sample) {
	s := a.seriesOf(target)
	if s == nil || r.at < m.forgot {
		return
	}
	if r.raw = (counts{float64(sample.Requests), float64(sample.Errors)}); a.Signal == Slow {
		r.raw.bad = float64(sample.SlowerThan(a.SlowerThan))
	}
	if m.forgot > 0 && r.at == m.forgot { // what went wrong before does not count
		basis := r.raw.all
		if a.Signal == Events { // their threshold is for each window
			basis = r.lived.Seconds() / a.Window.Seconds()
		}
		nearThreshold := r.raw.bad > float64(a.Above/2*basis) && a.Signal.Counted()
		m.restless = m.restless || !r.up || nearThreshold
		s.good.raw.bad = r.raw.bad
	}
	a.record(s, r)
}

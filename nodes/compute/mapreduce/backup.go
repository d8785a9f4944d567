package mapreduce

import (
	"cmp"
	"slices"
	"time"
)

// scanEvery is how often Hadoop looks for a straggler.
const scanEvery = time.Second

// scan orders at most one backup for each job and phase.
func (m *master) scan() {
	now := m.env.Monotonic()
	for _, j := range m.queue {
		for phase := range j.phases {
			siblings := &j.phases[phase]
			hasWaitingWork := siblings.waiting > 0 || len(siblings.stragglers) > 0
			if now < siblings.pausedUntil || hasWaitingWork || siblings.backedUp >= m.cap(siblings) {
				continue
			}
			if t := m.slowest(siblings); t != nil {
				m.straggles(t)
				siblings.pausedUntil = now.Add(m.options.Backups.Pause)
			}
		}
	}
	if len(m.queue) > 0 {
		m.scanner.Reset(scanEvery)
	}
	m.dispatch()
}

// cap returns how many tasks may have backups at a time.
func (m *master) cap(siblings *tasks) int64 {
	return cmp.Or(m.options.Backups.Most, max(10, int64(len(siblings.all))/100, siblings.active/10))
}

// slowest returns the task that a new attempt would finish earlier by most; nil if there is none.
// A new attempt is expected to take as long as the finished tasks, of which there must be 5 %.
func (m *master) slowest(siblings *tasks) (slowest *task) {
	if siblings.done == 0 || 20*siblings.done < int64(len(siblings.all)) {
		return nil
	}
	now, most := m.env.Monotonic(), siblings.took/time.Duration(siblings.done)
	for i := range siblings.all {
		t := &siblings.all[i]
		if len(t.attempts) != 1 || now.Sub(t.attempts[0].began) < m.options.Backups.After {
			continue
		}
		a := t.attempts[0]
		heard := a.heard
		if now.Sub(heard) > max(9*time.Second, 3*m.options.Heartbeat) { // silence means no progress
			heard = now
		}
		total := min(heard.Sub(a.began)/time.Duration(max(1, a.progress)), 1<<48) * whole
		if left := total - now.Sub(a.began); left > most {
			slowest, most = t, left
		}
	}
	return slowest
}

// watch lets an attempt count as a straggler once it is old. A reduce ages only after the last map.
func (m *master) watch(a *attempt) {
	t := a.of
	mapsDone := func() bool { return t.phase == mapping || t.job.phases[mapping].done == t.job.maps }
	if m.options.Backups.Rule != Age || !mapsDone() {
		return
	}
	m.env.After(m.options.Backups.After, func() {
		runsAlone := len(t.attempts) == 1 && t.backupsDue == 0
		if !a.over && mapsDone() && runsAlone {
			m.straggles(t)
			m.dispatch()
		}
	})
}

func (m *master) straggles(t *task) {
	t.backupsDue, m.hasNewWork = m.options.Backups.Copies, true
	t.siblings().stragglers = append(t.siblings().stragglers, t)
}

// chooseBackup returns a straggler that may get a backup on a worker. It is of no use where the
// straggler runs, because the machine may be what is slow.
func (m *master) chooseBackup(siblings *tasks, p *peer) *task {
	for len(siblings.stragglers) > 0 && siblings.stragglers[0].backupsDue == 0 {
		siblings.stragglers = siblings.stragglers[1:]
	}
	capped := len(siblings.stragglers) == 0 || siblings.backedUp >= m.cap(siblings)
	if capped && m.options.Backups.Copies == 1 {
		return nil
	}
	for _, t := range siblings.stragglers {
		here := slices.ContainsFunc(t.attempts, func(a *attempt) bool { return a.on == p })
		mayGrow := t.backupsDue > 0 && (len(t.attempts) > 1 || !capped)
		if mayGrow && !here && !m.avoids(t, p) {
			return t
		}
	}
	return nil
}

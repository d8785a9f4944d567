package mapreduce

import (
	"fmt"
	"time"

	"nines/sim"
	"nines/sim/words"
)

// explain says how far a job is, and what holds it up. It changes nothing.
func (m *master) explain(j *job) string {
	if j.locating != nil {
		return "no NameNode had returned the block locations"
	}
	maps, reduces := &j.phases[mapping], &j.phases[reducing]
	state := fmt.Sprintf("%d of %s", maps.done, words.Count(j.maps, "map"))
	if len(reduces.all) > 0 {
		state += fmt.Sprintf(" and %d of %s", reduces.done, words.Count(len(reduces.all), "reduce"))
	}
	late := maps
	if maps.done == j.maps {
		late = reduces
	}
	return state + " were finished, and " + m.obstacle(j, late)
}

func (m *master) obstacle(j *job, late *tasks) string {
	if m.alive == 0 {
		return "no worker was alive"
	}
	var last *attempt
	for i := range late.all {
		for _, a := range late.all[i].attempts {
			if len(a.of.attempts) == 1 && !m.responsive(a.on) {
				return fmt.Sprintf("%v was on %s", a.of, m.silence(a.on))
			}
			if last == nil || a.progress < last.progress {
				last = a
			}
		}
	}
	for i := range j.phases[mapping].all {
		switch t := &j.phases[mapping].all[i]; {
		case !t.done && len(t.failedOn) > 0:
			return fmt.Sprintf("%v had failed %s, because %s", t, times(len(t.failedOn)), t.failure)
		case !t.done || j.phases[reducing].shuffling == 0:
		case !m.responsive(&m.peers[j.outputs[t.place].worker]):
			return fmt.Sprintf("the output of %v was on %s", t, m.silence(&m.peers[j.outputs[t.place].worker]))
		case t.complaints > 0:
			return fmt.Sprintf("the output of %v could not be fetched from %s", t, m.nameOf(int(j.outputs[t.place].worker)))
		}
	}
	if late.waiting > 0 || last == nil {
		return words.Count(late.waiting, "task") + " waited for a slot"
	}
	return fmt.Sprintf("%v on %s had done %d%% in %s", last.of, m.nameOf(last.on.index), 100*last.progress/whole, m.since(last.began))
}

func (m *master) silence(p *peer) string {
	return fmt.Sprintf("%s, which had sent no heartbeat for %s (a worker is declared lost after %s)", m.nameOf(p.index), m.since(p.heard), sim.FormatDuration(m.options.Expiry))
}

func (m *master) since(t sim.Time) time.Duration {
	return m.env.Monotonic().Sub(t).Round(100 * time.Millisecond)
}

func times(count int) string { return words.Count(count, "time") }

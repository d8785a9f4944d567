package activity

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"nines/experiments"
	"nines/nodes"
	"nines/sim"
)

// This file records which machine ran which task, and when. A Backup task is a speculative attempt, and a
// Wasted one had its result discarded. Observation.Homes gives the host and site of each node. In a Series,
// Of computes the samples, and Most is their expected maximum number.

// Heuristic limits that keep the figure "tasks" legible and its series small. A row is one machine.
const (
	rowsMax     = 24   // up to this many machines, each gets a row
	rowsSampled = 15   // rows if there are more machines than rowsMax
	tasksMax    = 3000 // tasks in all rows together
	phasesMax   = 100  // bounds the phase that Read accepts from a file
)

// TaskSeries returns the series that records a measure's tasks in the first run.
func TaskSeries(e experiments.Expression) experiments.Series {
	return experiments.Series{Name: e.Text + " by task", Expression: e, Of: tasks, Most: tasksMax + rowsMax*placeSamples, First: true}
}

// tasks encodes the tasks of a run as samples, machine by machine. It returns nil if there are none,
// and panics on an invalid task, which is a bug in the measure.
func tasks(e experiments.Expression, o *experiments.Observation) []experiments.Sample {
	all := e.Measure.Tasks(o, e.Args)
	if len(all) == 0 {
		return nil
	}
	byHost := make(map[nodes.ID][]experiments.Task) // in the order in which they ended
	for _, task := range slices.SortedStableFunc(slices.Values(all), func(a, b experiments.Task) int { return cmp.Compare(a.To, b.To) }) {
		hasValidPhase := task.Phase >= 0 && task.Phase < phasesMax
		if task.To < task.From || !hasValidPhase {
			panic(fmt.Sprintf("activity: %s has the task %+v: it must not end before it begins, and have one of %d phases", e.Text, task, phasesMax))
		}
		host := o.Homes[task.Machine].Host
		byHost[host] = append(byHost[host], task)
	}
	var t sampleWriter
	t.put(tagTotals, int64(len(byHost)), int64(len(all)))
	for _, host := range rows(byHost) {
		t.place(o.Machines[host], o.Homes[host].Site)
		for _, task := range byHost[host][max(0, len(byHost[host])-tasksMax):] {
			// The tag of the sample packs the phase of the job, such as map or reduce, above two flag bits.
			flags := task.Phase * perPhase
			if task.Backup {
				flags += backup
			}
			if task.Wasted {
				flags += wasted
			}
			t.put(tagTask+flags, int64(task.From.Sub(sim.Start)), int64(task.To.Sub(task.From)))
		}
	}
	return t
}

// rows selects the machines to draw, sorted by ID. To stay within tasksMax it omits whole machines and
// not single tasks, because a gap in a row would look like an idle machine. It keeps at least one.
func rows(byHost map[nodes.ID][]experiments.Task) []nodes.ID {
	lastFirst := slices.SortedFunc(maps.Keys(byHost), func(a, b nodes.ID) int {
		return cmp.Or(cmp.Compare(byHost[b][len(byHost[b])-1].To, byHost[a][len(byHost[a])-1].To), cmp.Compare(a, b))
	})
	n := len(byHost)
	if n > rowsMax {
		n = rowsSampled
	}
	for ; ; n-- {
		kept, count := sample(lastFirst, n), 0
		for _, host := range kept {
			count += len(byHost[host])
		}
		if count <= tasksMax || n == 1 {
			return kept
		}
	}
}

// Late returns how many of the rows are reserved for the machines that finished last: a third, rounded
// up. These stragglers determine when a job ends, and an even sample could miss them.
func Late(rows int) int { return (rows + 2) / 3 }

// sample selects n machines and sorts them by ID: the Late(n) that finished last, and an evenly spaced
// sample of the rest.
func sample(lastFirst []nodes.ID, n int) []nodes.ID {
	late := Late(n)
	kept, others := slices.Clone(lastFirst[:late]), slices.Sorted(slices.Values(lastFirst[late:]))
	for i := range n - late {
		kept = append(kept, others[i*len(others)/(n-late)])
	}
	slices.Sort(kept)
	return kept
}

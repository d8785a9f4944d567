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

// What is kept of the tasks of a run.
const (
	rowsMax   = 24   // machines; all of them are kept up to here
	rowsFew   = 15   // machines that stand for more than rowsMax
	tasksMax  = 3000 // on all of them
	phasesMax = 100
)

// TaskSeries returns the series that keeps the tasks of a measure.
func TaskSeries(e experiments.Expression) experiments.Series {
	return experiments.Series{Name: e.Text + " by task", Expression: e, Of: tasks, Most: tasksMax + rowsMax*placeSamples, First: true}
}

func tasks(e experiments.Expression, o *experiments.Observation) []experiments.Sample {
	all := e.Measure.Tasks(o, e.Args)
	if len(all) == 0 {
		return nil
	}
	on := make(map[nodes.ID][]experiments.Task) // in the order in which they ended
	for _, task := range slices.SortedStableFunc(slices.Values(all), func(a, b experiments.Task) int { return cmp.Compare(a.To, b.To) }) {
		if task.To < task.From || task.Phase < 0 || task.Phase >= phasesMax {
			panic(fmt.Sprintf("activity: %s has the task %+v: it must not end before it begins, and have one of %d phases", e.Text, task, phasesMax))
		}
		host := o.Homes[task.Machine].Host
		on[host] = append(on[host], task)
	}
	var t sampleWriter
	t.put(isTotals, int64(len(on)), int64(len(all)))
	for _, host := range rows(on) {
		t.place(o.Machines[host], o.Homes[host].Site)
		for _, task := range on[host][max(0, len(on[host])-tasksMax):] {
			sort := task.Phase * perPhase
			if task.Backup {
				sort += backup
			}
			if task.Wasted {
				sort += wasted
			}
			t.put(isTask+sort, int64(task.From.Sub(sim.Start)), int64(task.To.Sub(task.From)))
		}
	}
	return t
}

// rows returns the machines that are kept, in order. It leaves out whole machines and not
// single tasks, because a gap in a row would look like an idle machine.
func rows(on map[nodes.ID][]experiments.Task) []nodes.ID {
	lastFirst := slices.SortedFunc(maps.Keys(on), func(a, b nodes.ID) int {
		return cmp.Or(cmp.Compare(on[b][len(on[b])-1].To, on[a][len(on[a])-1].To), cmp.Compare(a, b))
	})
	n := len(on)
	if n > rowsMax {
		n = rowsFew
	}
	for ; ; n-- {
		kept, count := sample(lastFirst, n), 0
		for _, host := range kept {
			count += len(on[host])
		}
		if count <= tasksMax || n == 1 {
			return kept
		}
	}
}

// Late returns how many of so many rows are chosen because their tasks ended last.
func Late(rows int) int { return (rows + 2) / 3 }

// sample returns n machines in order: the first ones of a list, and others at even distances.
func sample(lastFirst []nodes.ID, n int) []nodes.ID {
	late := Late(n)
	kept, others := slices.Clone(lastFirst[:late]), slices.Sorted(slices.Values(lastFirst[late:]))
	for i := range n - late {
		kept = append(kept, others[i*len(others)/(n-late)])
	}
	slices.Sort(kept)
	return kept
}

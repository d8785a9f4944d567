package activity_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/internal/scenarios/activity"
	"nines/nodes"
	"nines/sim"
)

// observed returns a run with so many machines at each of some sites.
func observed(machines int, sites ...string) *experiments.Observation {
	o := &experiments.Observation{Scenario: &experiments.Scenario{}}
	for _, site := range sites {
		o.Scenario.Sites = append(o.Scenario.Sites, experiments.Site{Name: site})
		for i := range machines {
			o.Homes = append(o.Homes, experiments.Home{Host: nodes.ID(len(o.Homes)), Site: site})
			o.Machines = append(o.Machines, fmt.Sprint("files.", site, i+1))
		}
	}
	return o
}

func keptTasks(o *experiments.Observation, tasks ...experiments.Task) activity.Record {
	m := &experiments.Measure{Tasks: func(*experiments.Observation, experiments.Arguments) []experiments.Task { return tasks }}
	return activity.Read(activity.TaskSeries(experiments.Expression{Measure: m}).Evaluate(o))
}

func keptHauls(o *experiments.Observation, hauls ...experiments.Haul) activity.Record {
	m := &experiments.Measure{Hauls: func(*experiments.Observation, experiments.Arguments) []experiments.Haul { return hauls }}
	return activity.Read(activity.HaulSeries(experiments.Expression{Measure: m}).Evaluate(o))
}

func Example() {
	record := keptTasks(observed(2, "北京"), experiments.Task{Machine: 1, Phase: 2, To: sim.Start.Add(time.Minute), Backup: true})
	fmt.Printf("%+v\n%+v\n", record.Places, record.Tasks)
	// Output:
	// [{Name:files.北京2 Site:北京}]
	// [{Place:0 Phase:2 From:0s To:1m0s IsBackup:true IsWasted:false}]
}

// Busy machines are kept whole, as long as one of them fits. The last task is always kept.
func TestManyTasks(t *testing.T) {
	for each, want := range map[int][2]int{250: {12, 3000}, 700: {4, 2800}, 3001: {1, 3000}} {
		var tasks []experiments.Task
		for i := range 12 * each {
			tasks = append(tasks, experiments.Task{Machine: nodes.ID(i % 12), To: sim.Start.Add(time.Duration(i))})
		}
		r := keptTasks(observed(12, "A"), tasks...)
		if got := [2]int{len(r.Places), len(r.Tasks)}; got != want || r.All != int64(len(tasks)) || r.Tasks[len(r.Tasks)-1].To != time.Duration(len(tasks)-1) {
			t.Errorf("of %d tasks a machine, %v machines and tasks are kept, want %v", each, got, want)
		}
	}
}

func TestFoldingKeepsReaches(t *testing.T) {
	var hauls []experiments.Haul
	for id := range nodes.ID(40) {
		hauls = append(hauls, experiments.Haul{From: 0, To: id, Bytes: 1}, experiments.Haul{From: id, To: 40})
	}
	r := keptHauls(observed(20, "B", "A", "idle"), hauls...)
	want := []activity.Haul{{Reach: 0, Bytes: 1}, {Reach: 1, Bytes: 19}, {To: 1, Reach: 2, Bytes: 20}}
	if !slices.Equal(r.Hauls, want) || fmt.Sprint(r.Places) != "[{B B} {A A}]" {
		t.Errorf("kept %+v", r)
	}
}

func TestReadSkipsNonsense(t *testing.T) {
	r := activity.Read([]experiments.Sample{
		{Den: 8}, {Den: 2}, {X: 1, Num: 5, Den: 5}, {X: -1, Num: 5, Den: 8}, {X: 1 << 62, Num: 1 << 62, Den: 8}, {Den: 1 << 40}, {Den: -1},
	})
	if len(r.Places) != 1 || len(r.Tasks)+len(r.Hauls) > 0 {
		t.Errorf("read %+v", r)
	}
}

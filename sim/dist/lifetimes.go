package dist

import (
	"cmp"
	"fmt"
	"slices"

	"nines/sim"
	"nines/sim/words"
)

var lifetimesDescription = Description{
	Name: "lifetimes",
	Parameters: []Parameter{
		{Name: `"file.csv"`, Kind: Text, Meaning: "a file with one disk, or whatever else fails, in each row"},
		{Name: `"column"`, Kind: Text, Meaning: "how long each has been in use, by the heading of the column"},
		{Name: "unit", Kind: Unit, Meaning: "of numbers that have none, such as h or d"},
		{Name: `"failed"`, Kind: Text, Meaning: "the column that tells whether it has failed: 1 or 0, yes or no"},
	},
	Yields: Time,
	Sentence: "How long things live, from records of which most are still alive. What has not failed yet counts for as long as it was in use (Kaplan and Meier, 1958). " +
		"Until the longest recorded time, things fail at the recorded ages. What is older fails at the average rate of the whole file: its failures, divided by all times in use together. " +
		"All disks are new when a run begins.",
	Example: `lifetimes("drives.csv", "hours", h, "failed")`,
}

// lifetimes has the steps of the estimate by Kaplan and Meier.
type lifetimes struct {
	Table
	rows
	ages    []float64 // at which something failed, from young to old
	failed  []float64 // by age: the share that has failed up to then
	alive   float64   // the share that gets older than all of them
	longest float64   // age on record
	rest    float64   // how much longer lives what gets older, on average
	mean    float64
	over    int // records
}

// life is one record.
type life struct {
	age  float64
	over bool
}

func newLifetimes(t *table) (Distribution, error) {
	if t.dimension != Time {
		return nil, fmt.Errorf("%s holds plain numbers, but lifetimes are durations: name their unit, as in %s", t.File, lifetimesDescription.Example)
	}
	lives, sum, failures := make([]life, len(t.values)), 0.0, 0
	for i, age := range t.values {
		if age < 0 {
			return nil, fmt.Errorf("%s: a lifetime of %s", t.File, lifetimesDescription.Parameters[1].format(Time, age))
		}
		lives[i] = life{age, t.over[i]}
		sum += age
		if t.over[i] {
			failures++
		}
	}
	if failures == 0 || sum == 0 {
		return nil, fmt.Errorf("%s: none of %s has failed, so that nothing is known of how long they live", t.File, words.Count(len(lives), "record"))
	}
	slices.SortFunc(lives, func(a, b life) int { return cmp.Compare(a.age, b.age) })
	d := &lifetimes{Table: t.Table, rows: t.rows, longest: lives[len(lives)-1].age, rest: sum / float64(failures), over: failures}
	d.alive = 1
	for i := 0; i < len(lives); {
		age, atRisk, ended := lives[i].age, len(lives)-i, 0
		for ; i < len(lives) && lives[i].age == age; i++ {
			if lives[i].over {
				ended++
			}
		}
		if ended > 0 {
			left := float64(d.alive * (float64(atRisk-ended) / float64(atRisk)))
			d.mean += float64((d.alive - left) * age)
			d.alive = left
			d.ages, d.failed = append(d.ages, age), append(d.failed, 1-left)
		}
	}
	d.mean += float64(d.alive * (d.longest + d.rest))
	return d, nil
}

// Sample inverts the estimate: one draw a sample.
func (d *lifetimes) Sample(s *sim.Stream) float64 {
	share := s.Float64()
	if i, _ := slices.BinarySearch(d.failed, share); i < len(d.failed) {
		return d.ages[i]
	}
	return d.longest - float64(d.rest*Log((1-share)/d.alive))
}

func (d *lifetimes) Mean() float64 { return d.mean }

// remark tells how often things fail, which is the number that people know.
func (d *lifetimes) remark() string {
	told := fmt.Sprintf("%d of %s failed, %.2g%% for each year in use", d.over, words.Count(d.all-d.left, "record"), 100*year/d.rest)
	if left := d.rows.remark(); left != "" {
		told += "; " + left
	}
	return told
}

// Dimension tells that the samples are durations.
func (d *lifetimes) Dimension() Dimension { return Time }

// String names the file, not the values.
func (d *lifetimes) String() string { return lifetimesDescription.Name + d.arguments() }

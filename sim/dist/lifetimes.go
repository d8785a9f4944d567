package dist

import (
	"fmt"
	"math"
	"slices"
	"time"

	"nines/sim"
	"nines/sim/words"
)

var lifetimesDescription = Description{
	Name: "lifetimes",
	Parameters: []Parameter{
		{Name: `"file.csv"`, Kind: Text, Meaning: "a file with one row for each disk or other component"},
		{Name: `"column"`, Kind: Text, Meaning: "the heading of the column that says how long each disk has been in use"},
		{Name: "unit", Kind: Unit, Meaning: "the unit of numbers that have none, such as h or d"},
		{Name: `"failed"`, Kind: Text, Meaning: "the column that says whether the disk has failed: 1 or 0, yes or no, true or false"},
	},
	Yields: Time,
	Sentence: "Times to failure, estimated from records in which most disks have not failed yet. A disk that still works counts as a survivor up to " +
		"its current age (censored data; Kaplan and Meier, 1958). Neighbouring ages at failure are binned, and failures are spread evenly within a bin, so that " +
		"simulated disks do not fail at the same instant. This estimate is used up to the age at which the records end, or at which too few " +
		"disks are still observed for a reliable estimate. Older disks are assumed to fail at the average rate of the whole file: the number of failures " +
		"divided by the total time in use. All disks are new when a run begins. Rows with the same `serial_number` are one disk, as in " +
		"Backblaze's files; its age at failure is used, or else its highest age. Each disk is assumed to have been observed since it was new, so " +
		"records that omit disks that failed earlier underestimate the failure rate. " + aboutFiles,
	Example: `lifetimes("drives.csv", "hours", h, "failed")`,
}

// lifetimes joins points of the estimate by Kaplan and Meier with straight lines. Its
// steps would let the disks of an array fail together. So would a steep line between two
// failures that are close by chance. Therefore a line spans about √n of the n failures.
type lifetimes struct {
	Table
	rows
	ages    []float64 // of the points, from 0 to longest
	failed  []float64 // by age: the share that has failed up to then
	alive   float64   // the share that gets older than all of them
	longest float64   // age up to which the records decide
	rest    float64   // how much longer lives what gets older, on average
	mean    float64
	over    int64 // records
}

// atRiskLeast ends the estimate where fewer records are left, and each of them
// stands for more than that many. Otherwise, if the oldest disk on record has
// failed, all that reach its age would fail at the same instant.
const atRiskLeast = 10

func newLifetimes(t *sample) (Distribution, error) {
	if t.dimension != Time {
		return nil, fmt.Errorf("%s holds plain numbers, but lifetimes are durations: name their unit, as in %s", t.File, lifetimesDescription.Example)
	}
	lives, records, sum, failures := t.bins, t.all-t.left, 0.0, int64(0)
	for _, b := range lives {
		if b.value < 0 {
			return nil, fmt.Errorf("%s: a lifetime of %s", t.File, sim.FormatDuration(time.Duration(Saturate(b.value))))
		}
		sum += float64(b.value * float64(b.rows))
		failures += b.failed
	}
	if failures == 0 || sum == 0 {
		return nil, fmt.Errorf("%s: none of %s has failed, so the time to failure cannot be estimated", t.File, words.Count(records, "record"))
	}
	slices.SortFunc(lives, byValue)
	d := &lifetimes{Table: t.Table, rows: t.rows, alive: 1, rest: sum / float64(failures), over: failures}
	d.ages, d.failed = []float64{0}, []float64{0}
	span, spanned := Saturate(math.Sqrt(float64(failures))), int64(0)
	for i, older := 0, records; i < len(lives); {
		age, atRisk, ended := lives[i].value, older, int64(0)
		if atRisk < atRiskLeast && d.alive*float64(records) > float64(atRiskLeast*atRisk) {
			break
		}
		for d.longest = age; i < len(lives) && lives[i].value == age; i++ {
			ended, older = ended+lives[i].failed, older-lives[i].rows
		}
		d.alive = float64(d.alive * (float64(atRisk-ended) / float64(atRisk)))
		if spanned += ended; ended > 0 && spanned >= min(span, older/2) { // the oldest are far apart
			d.addPoint()
			spanned = 0
		}
	}
	d.addPoint()
	d.mean += float64(d.alive * (d.longest + d.rest))
	return d, nil
}

// addPoint extends the lines to the longest age so far.
func (d *lifetimes) addPoint() {
	last := len(d.ages) - 1
	d.mean += float64((1 - d.alive - d.failed[last]) * (d.ages[last] + d.longest) / 2)
	d.ages, d.failed = append(d.ages, d.longest), append(d.failed, 1-d.alive)
}

// interpolate returns the height at x of the lines through some points. xs is sorted, and x is
// at least its first value and below its last.
func interpolate(xs, ys []float64, x float64) float64 {
	i := upTo(xs, x)
	return ys[i-1] + (ys[i]-ys[i-1])*(x-xs[i-1])/(xs[i]-xs[i-1])
}

// Sample inverts the estimate: one draw a sample.
func (d *lifetimes) Sample(s *sim.Stream) float64 {
	share := s.Float64()
	if share < 1-d.alive {
		return interpolate(d.failed, d.ages, share)
	}
	return d.longest - float64(d.rest*Log((1-share)/d.alive))
}

func (d *lifetimes) Mean() float64 { return d.mean }

// remarks tell how often things fail, which is the number that people know, and
// where the records end.
func (d *lifetimes) remarks() []string {
	rate := fmt.Sprintf("%d of %s failed, %s for each year in use", d.over, words.Count(d.all-d.left, "record"), percent(year/d.rest))
	if d.longest > year {
		first := interpolate(d.ages, d.failed, year)
		rate += fmt.Sprintf("; a run begins with new disks, of which %s fail in the first year", percent(first))
	}
	told := append(d.rows.remarks(), rate)
	if d.alive > 0 {
		told = append(told, fmt.Sprintf("the records reach an age of %.4g days, with %s surviving; after that, the average rate is assumed", d.longest/day, percent(d.alive)))
	}
	return told
}

// percent prints a share with two digits at least.
func percent(share float64) string {
	if share >= 0.1 {
		return fmt.Sprintf("%.0f%%", 100*share)
	}
	return fmt.Sprintf("%.2g%%", 100*share)
}

// Dimension tells that the samples are durations.
func (d *lifetimes) Dimension() Dimension { return Time }

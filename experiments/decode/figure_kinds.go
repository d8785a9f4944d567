package decode

import (
	"strconv"

	"nines/experiments"
	"nines/experiments/internal/scenarios/activity"
)

// FigureKind is a sort of figure, as explained to authors.
type FigureKind struct {
	Name    string
	Doc     string
	Example string

	keys   []string // that an entry of this kind may have beside kind, title and variants
	by     []string // what may have a line of its own beside the axes; the first is the usual one
	needs  need
	shares bool // draws shares only
}

// need is what a figure needs of each run.
type need uint8

const (
	needMeasure need = iota // the measures themselves
	needTime                // a measure over time
	needValues              // the values that a measure sums up
	needPhases              // two measures before and during a fault
	needPair                // two measures
	needTasks               // the tasks behind a measure, in one run
	needHauls               // the bytes behind a measure, in one run
	needHistory             // the operations behind a check, in one run
)

// FigureKinds returns the figures that a scenario may ask for.
func FigureKinds() []FigureKind {
	return []FigureKind{
		{Name: experiments.FigureTimeline, needs: needTime, keys: []string{"y", "by", "bucket"}, by: []string{"load", "variant"},
			Example: "{kind: timeline, y: yield, by: load}",
			Doc: "Measures over the time of the run, each in its own panel, with the faults shaded. A measure that names " +
				"no workload is drawn for each workload (`by: load`) or for all workloads together (`by: variant`). " +
				"Values are aggregated in time buckets, whose length is set by `bucket`."},
		{Name: experiments.FigureCurve, keys: []string{"x", "y", "by"}, by: []string{"variant"},
			Example: "{x: faults.cut.for, y: yield, by: variant}",
			Doc: "A measure against an axis of the study (a setting that is swept), with confidence intervals. There is one line for each variant, or for each value of " +
				"another axis. An axis value that is a distribution is plotted at its mean. If two means are equal or one is infinite, the " +
				"values are spaced evenly, as categories. Shares that span tens of per cent get a linear axis, and those that differ above 90 % an axis of nines. " +
				"Positive values that span a factor of twenty get a logarithmic axis, and so do x values that grow by factors, such as 1, 2, 4 and 8. " +
				"A value that has no place on its scale, such as 100 % among nines, is an open marker on the labelled edge of the axis. " +
				"A `reference` formula for the measure is drawn with crosses."},
		{Name: experiments.FigureFrontier, needs: needPair, keys: []string{"x", "y", "along", "by"}, by: []string{"variant"},
			Example: "{kind: frontier, x: \"latency(left, p99)\", y: stale(left), along: systems.store.read, by: variant}",
			Doc: "The trade-off between two measures. It plots `y` against `x`, with the confidence intervals of both. There is one " +
				"line for each variant (a design that the scenario compares), and one labelled point for each value of an axis of the study. The scales are chosen " +
				"as for `curve`. A study without axes has one point for each variant."},
		{Name: experiments.FigureNines, keys: []string{"x", "y", "by"}, by: []string{"variant"}, shares: true,
			Example: "{kind: nines, y: yield(left), by: variant}",
			Doc: "A share on an axis of nines, where 90 %, 99 % and 99.9 % are equally far apart. The figure compares the variants, or the values of one axis of the study. " +
				"For the chance of an event, it shows the share of runs without the event."},
		{Name: experiments.FigureDistribution, needs: needValues, keys: []string{"y", "by"}, by: []string{"load", "variant"},
			Example: "{kind: distribution, y: latency}",
			Doc: "The distribution of the individual values behind a measure, such as the latencies of all requests. One panel shows the " +
				"share of values up to x (the CDF). The other shows the share above x, on logarithmic axes, so that the tail is visible. " +
				"For recovery times, it shows the share of recoveries that take longer than a given time. Recoveries that were unfinished " +
				"at the end of a run are included as censored values (Kaplan–Meier estimator)."},
		{Name: experiments.FigurePlane, needs: needPhases, keys: []string{"fault", "y", "x", "by"}, by: []string{"variant"}, shares: true,
			Example: "{kind: plane, fault: cut, y: yield(left), x: stale(left)}",
			Doc: "The share of requests that succeed, against the share of responses that are correct. For `y`, name a measure of " +
				"availability, such as `yield`. For `x`, name a measure of incorrect responses, such as `stale`: the figure shows 100 % " +
				"minus that measure. Each variant has an arrow from its position before a fault to its position during the fault. The figure " +
				"shows what this configuration did in these runs; it does not show that the system is always consistent or always available."},
		{Name: experiments.FigureDifferences, keys: []string{"x", "y", "baseline"}, by: []string{"variant"},
			Example: "{kind: differences, y: yield(left), baseline: abd}",
			Doc: "How much each variant differs from a baseline variant, with the confidence interval of the difference. The " +
				"variants are compared in pairs of runs that have the same random draws (common random numbers)."},
		{Name: experiments.FigureBars, keys: []string{"y", "by"}, by: []string{"variant"},
			Example: "{kind: bars, y: yield(left)}",
			Doc:     "Measures side by side, with their confidence intervals. On an axis that is not linear, or that has a range, they are points without bars."},
		{Name: experiments.FigureTasks, needs: needTasks, keys: []string{"y"}, by: []string{"variant"},
			Example: "{kind: tasks, y: makespan(jobs)}",
			Doc: "The tasks of a MapReduce job over the time of the first run, with a row for each machine and a colour for each phase. " +
				"Speculative (backup) attempts and wasted attempts are marked. The variants are stacked, on one time axis. For a large " +
				"cluster, it shows the machines whose tasks ended last and an even sample of the others."},
		{Name: experiments.FigureRoutes, needs: needHauls, keys: []string{"y"}, by: []string{"variant"},
			Example: "{kind: routes, y: \"moved(jobs, input)\"}",
			Doc: "Where the bytes that a MapReduce job transferred went in the first run. Ribbons lead from senders to receivers, and their colour " +
				"tells whether the bytes stayed on their machine, stayed at their site, or went to another site. The variants are " +
				"stacked, on one scale. In a large cluster, the machines of a site are drawn as one."},
		{Name: experiments.FigureHistory, needs: needHistory, keys: []string{"y"}, by: []string{"variant"},
			Example: "{kind: history, y: [linearizable(story), causal(story)]}",
			Doc: "The history that some consistency checks judge in the first run, with a lane for each user and a bar for each operation. " +
				"The verdicts stand above the lanes. The witness of the last violated check is marked, so list the checks from strong to weak. " +
				"The variants are stacked, on one time axis. A history may have up to " + strconv.Itoa(activity.OperationsMax) + " operations: check a workload " +
				"that has a `script` and keys of its own. `names` can rename users and keys, as in {user 1: Ann, key 100: x}."},
	}
}

// figureKind returns a kind by its name.
func figureKind(name string) (kind FigureKind, ok bool) {
	for _, kind := range FigureKinds() {
		if kind.Name == name {
			return kind, true
		}
	}
	return FigureKind{}, false
}

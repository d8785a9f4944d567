package cli

import (
	"math"
	"strconv"
	"strings"
	"time"

	"nines/experiments/internal/verdicts/computed"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/sim"
	"nines/sim/words"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"
)

func (a *app) sweepCommand() *cobra.Command {
	r := &running{app: a, seed: 1, study: true}
	dry, h := false, new(clusterFlags)
	command := &cobra.Command{
		Use:   "sweep SCENARIO",
		Short: "Run a scenario for every combination of its parameter values",
		Long: `Run every configuration of a scenario: each variant, with each combination of the
values under study.axes. A configuration is repeated until it has the requested
number of runs or precision. The output has the verdicts, and each
configuration's primary measure (study.primary, or else the first numeric one)
with its 95% confidence interval.

Each run is saved as soon as it ends. After any kind of interruption, --resume
continues the sweep, and the results are identical to those of an uninterrupted
sweep.

Short runs rarely contain a fault that occurs once a month. With --year, sweep
estimates the yearly availability of each configuration, as nines year does, and
draws availability curves. The exit code is then 1 if any configuration misses the
goal, and otherwise 3 if any is undecided.

With --shard I/N, sweep executes one of N parts of the runs, and evaluates no
expectations. The parts can run on different machines, and nines merge combines
them. With --on, Slurm or Kubernetes runs all parts and the merge: see
docs/studies/clusters.md.`,
		Example: `  nines sweep cap --dry-run
  nines sweep cap --set 'study.axes={faults.cut.for: [0s, 10s, 20s]}'
  nines sweep ./mine.yaml -o out
  nines sweep ./mine.yaml -o out --resume
  nines sweep ./mine.yaml --year --goal 99.99%
  nines sweep ./mine.yaml --shard 2/7 -o parts/2
  nines sweep ./mine.yaml --on slurm --shards 50 --option --time=30 -o out`,
		Args:              exactly("a scenario"),
		ValidArgsFunction: a.completeScenario,
		RunE: func(command *cobra.Command, args []string) (err error) {
			if r.year, err = r.years.take(command.Flags()); err != nil {
				return err
			}
			if r.name = args[0]; h.isWanted() {
				return r.delegate(h, dry)
			}
			if dry {
				return r.list()
			}
			if r.isShard() {
				return r.doShard()
			}
			return r.do()
		},
	}
	r.flags(command, "configuration")
	command.Flags().Var(shardFlag(&r.shard), "shard", "execute only the I-th of N parts of the runs, for nines merge")
	command.Flags().BoolVar(&dry, "dry-run", false, "list the configurations, and run nothing; with --on, print the scripts or manifests")
	r.years.declare(command)
	h.flags(command)
	return command
}

// list prints the points and how many runs they are, and runs nothing.
func (r *running) list() error {
	if err := r.prepare(); err != nil {
		return err
	}
	if r.json {
		return r.listJSON()
	}
	page := newPage(r.out)
	axes := r.plan.Axes()
	head := table.Row{"configuration", "variant"}
	for _, path := range axes {
		head = append(head, path)
	}
	var rows []table.Row
	for i, p := range r.plan.Points {
		row := table.Row{strconv.Itoa(i + 1), p.Variant}
		for _, c := range p.Coordinates {
			row = append(row, c.Text)
		}
		rows = append(rows, row)
	}
	page.Table(head, rows)
	page.Line("")
	page.Paragraphs(r.size())
	if r.isShard() {
		page.Paragraphs(r.shardSize() + ".")
	}
	return page.Print()
}

// size says how much there is to run.
func (r *running) size() string {
	p, points := r.plan, int64(len(r.plan.Points))
	if r.year != "" {
		return words.Count(points, "configuration") + " in " + words.Count(len(r.groups), "group") + ", with a simulation limit of " + sim.FormatDuration(r.years.budget) + " in total. The configurations of a group share their simulations of failure modes."
	}
	if computed.All(p.Points) {
		return words.Count(points, "configuration") + ", each computed once without a run."
	}
	text := words.Count(points, "configuration") + ", " + words.Count(p.Replications, "run") + " each: " + words.Count(points*p.Replications, "run")
	if p.Precision.Wanted() {
		text += ", or up to " + words.Count(points*p.Precision.AtMost, "run") + " until " + p.File.Study.Primary + " is precise enough"
	}
	return text + "; at least " + r.virtualTime() + " of simulated time." + r.room()
}

// room says how much memory that takes.
func (r *running) room() string {
	need := needOf(r.plan)
	together := need.fitting(r.together())
	if together == 0 {
		return "\n\nThe sweep cannot run: " + strings.Join(need.shortage(), "; ") + "."
	}
	return "\n\nWith " + words.Count(together, "run") + " at a time it needs about " + inBytes(need.peak(together)) + " of memory."
}

// virtualTime is how much time all runs together simulate, which is known
// beforehand: in years where a duration has no room for it.
func (r *running) virtualTime() string {
	total := 0.0 // seconds
	for _, p := range r.plan.Points {
		total += p.Scenario.Window.End().Sub(sim.Start).Seconds() * float64(r.plan.Replications)
	}
	if total < float64(math.MaxInt64/int64(time.Second)) {
		return sim.FormatDuration(time.Duration(total) * time.Second)
	}
	const year = 365 * 24 * time.Hour
	return strconv.FormatFloat(math.Floor(total/year.Seconds()), 'f', 0, 64) + "y"
}

// planned is what sweep --dry-run --json prints.
type planned struct {
	Scenario     string        `json:"scenario"`
	Seed         report.Seed   `json:"seed"`
	Replications int64         `json:"replications,omitzero"` // of each point, at least
	AtMost       int64         `json:"atMost,omitzero"`
	Points       []plannedOne  `json:"points"`
	Shard        run.Shard     `json:"shard,omitzero"`
	Runs         *int64        `json:"runs,omitempty"` // of the shard
	Memory       plannedMemory `json:"memory,omitzero"`
	Groups       [][]int       `json:"groups,omitzero"` // with --year, in place of runs and memory
}

// plannedMemory is what the program is expected to take at its peak.
type plannedMemory struct {
	Bytes   int64 `json:"bytes"`
	Workers int64 `json:"workers"` // runs at a time
	Fits    bool  `json:"fits"`
}

type plannedOne struct {
	Variant     string             `json:"variant"`
	Coordinates report.Coordinates `json:"coordinates"`
}

func (r *running) listJSON() error {
	p := planned{Scenario: r.plan.File.Name, Seed: report.Seed(r.seed), Groups: r.groupNumbers()}
	if r.isShard() {
		p.Shard, p.Runs = r.shard, r.shardRuns()
	}
	if r.year == "" {
		p.Replications, p.AtMost = r.plan.Replications, r.plan.Most()
		need := needOf(r.plan)
		together := need.fitting(r.together())
		p.Memory = plannedMemory{need.peak(max(1, together)), max(1, together), together > 0}
	}
	for _, point := range r.plan.Points {
		p.Points = append(p.Points, plannedOne{point.Variant, report.NewCoordinates(point.Coordinates)})
	}
	return r.document(p)
}

package cli

import (
	"context"
	"fmt"
	"iter"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"nines/experiments"
	"nines/experiments/internal/course"
	"nines/experiments/internal/course/grade"
	"nines/experiments/internal/course/handin"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/sim"
	"nines/sim/words"

	"github.com/spf13/cobra"
)

// grading is one invocation of nines grade.
type grading struct {
	*app
	file     *experiments.File
	seed     uint64
	output   string
	patience sim.Time // for one file
	memory   int64    // bytes for the runs of one file
}

// graded is a handed-in file with its grade.
type graded struct {
	File string `json:"file"`
	grade.Grade
}

func (a *app) gradeCommand() *cobra.Command {
	g := &grading{app: a, patience: sim.Time(2 * time.Minute)}
	command := &cobra.Command{
		Use:   "grade CHALLENGE FILE...",
		Short: "Grade students' solutions to a challenge",
		Long: `Grade the scenarios that students submit. CHALLENGE is the name or path of a
scenario that defines a challenge. If a FILE is a folder or a zip archive, every
scenario in it is graded, whatever its name. System files, hidden folders and
the teacher's data files are skipped. An archive may unpack to at most 4 GiB,
and a nested archive to at most 64 MiB.

Only the values that the challenge lets students change are taken from a file.
Everything else comes from the teacher's scenario. Each file gets a status:

  passed     every goal is met
  failed     a goal is not met
  undecided  the runs are inconclusive, or took too much time or memory
  refused    a value was changed in a way that the challenge forbids
  invalid    the file cannot be read or run

The exit code is 0 if all files passed, 1 if any is failed, refused or invalid,
and otherwise 3. It is 2 if the command line or the challenge is invalid. nines
explain challenge describes how to write a challenge.`,
		Example: `  nines grade three-tier mine.yaml
  nines grade exam.yaml hand-ins --seed 7 -o grades.csv`,
		RunE: func(command *cobra.Command, args []string) error {
			if len(args) < 2 {
				return misused("grade needs a challenge, and the files that were handed in\nnines grade --help shows the usage")
			}
			if err := g.open(args[0]); err != nil {
				return err
			}
			if err := g.spareHandIns(args[1:]); err != nil {
				return err
			}
			if !command.Flags().Changed("seed") {
				g.seed = g.file.Study.Seed
			}
			return g.all(handin.All(args[1:], g.output, course.Keys(g.file.Tree.Get("files"))))
		},
	}
	flags := command.Flags()
	seed := seedFlag(&g.seed)
	seed.initial = ""
	flags.Var(seed, "seed", "random seed with which all files are graded (default: that of the challenge)")
	flags.VarP(a.outputFlag(&g.output), "output", "o", "write the grades to this CSV file")
	flags.Var(instantFlag(&g.patience), "patience", "time limit for the runs of each file (default: 2m)")
	flags.VarP(countFlag(&a.workers), "workers", "j", "number of parallel runs (default: one per core); does not affect results")
	flags.BoolVar(&a.json, "json", false, "print one JSON document and nothing else")
	return command
}

func (g *grading) open(name string) (err error) {
	if g.file, err = g.load(name, nil); err != nil {
		return err
	}
	g.warnOfFiles(g.file)
	if course.ChallengeOf(g.file) == nil {
		return misused("%s has no challenge\nnines explain challenge describes how to write one", name)
	}
	if err := grade.Check(g.file, g.registry); err != nil {
		return err
	}
	// A slip such as -o *.yaml must not cost a student's work.
	if handin.IsWork(g.output) {
		return misused("--output %s: the grades are a table, so name a file such as grades.csv", g.output)
	}
	return nil
}

// all judges one file after the other, so that it is known whose runs fill the memory.
func (g *grading) all(files iter.Seq[handin.File]) error {
	// catchInterrupts would stop all files when one of them fills the memory.
	stop := g.interrupt.context
	g.interrupt.beWaitedFor()
	g.memory = min(memory()/2, 4<<30)
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(g.memory / 2 * 3)) // so that liveHeap is not too old
	all := []graded{}
	for f := range files {
		one := graded{f.Name, g.one(stop, f)}
		for _, name := range f.Beside {
			one.Remarks = append(one.Remarks, name+" is in the same folder, but is not a scenario")
		}
		g.translate(one.Reasons)
		g.translate(one.Remarks)
		if err := g.tell(one); err != nil {
			return err
		}
		all = append(all, one)
	}
	return g.close(all, stop.Err() != nil)
}

func (g *grading) translate(lines []string) {
	if !g.json { // programs get English
		for i, line := range lines {
			lines[i] = g.language.Text(line)
		}
	}
}

func (g *grading) one(stop context.Context, f handin.File) grade.Grade {
	stopped := grade.Without(grade.Undecided, "it was not graded, because grading was stopped")
	switch {
	case f.Err != nil:
		return grade.Without(grade.Invalid, f.Err.Error())
	case stop.Err() != nil:
		return stopped
	}
	patience := min(time.Duration(g.patience), 365*24*time.Hour)
	late := grade.Without(grade.Undecided, "the runs took more than "+sim.FormatDuration(patience)+"; --patience allows more")
	done := make(chan grade.Grade, 1)
	go func() { done <- g.within(time.Now().Add(patience), late, f.Name, f.Raw) }()
	select {
	case result := <-done:
		return result
	case <-stop.Done():
		return stopped
	case <-time.After(patience + stuckAfter): // it is left to itself until the program ends
		return late
	}
}

// stuckAfter is how long runs get to notice that they are to stop. A protocol that loops
// within one event never does.
const stuckAfter = 10 * time.Second

// within judges a file until a deadline, and while there is memory for it.
func (g *grading) within(deadline time.Time, late grade.Grade, name string, raw []byte) grade.Grade {
	var isLate, isLarge atomic.Bool
	result := grade.Judge(g.file, name, raw, g.registry, run.Options{Seed: g.seed, Workers: g.workers, Interrupted: func() bool {
		isLate.CompareAndSwap(false, !time.Now().Before(deadline))
		isLarge.CompareAndSwap(false, liveHeap() > g.memory)
		return isLate.Load() || isLarge.Load() || g.interrupt.poll()
	}})
	if liveHeap() > g.memory/2 {
		runtime.GC() // or the next file would be blamed
	}
	switch stopped := result.Status == grade.Undecided && result.Goals == nil; {
	case stopped && isLarge.Load():
		result.Reasons = []string{"the runs need more than " + inGigabytes(g.memory) + " of memory; with -j 1 they need less"}
	case stopped && isLate.Load():
		result.Reasons = late.Reasons
	}
	return result
}

// liveHeap returns the bytes that the last collection of garbage has left.
func liveHeap() int64 {
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	return int64(live[0].Value.Uint64())
}

// tell prints a grade as soon as it is known.
func (g *grading) tell(one graded) error {
	if g.json {
		return nil
	}
	p := g.page()
	mark, sure := map[string]report.Mark{grade.Passed: report.Good, grade.Undecided: report.Doubtful}[one.Status]
	if !sure {
		mark = report.Bad
	}
	p.Line("%s %s: %s", p.Style.Mark(mark), one.File, g.language.Text(one.Status))
	for _, reason := range slices.Concat(one.Reasons, one.Remarks) {
		p.Line("    %s", reason)
	}
	if one.Status == grade.Refused {
		p.Line("    %s %s", g.language.Text("Only these values may be changed:"), strings.Join(course.ChallengeOf(g.file).May, ", "))
	}
	return p.Print()
}

// close writes the table, sums up, and sets the exit code.
func (g *grading) close(all []graded, stopped bool) error {
	count := make(map[string]int)
	for _, one := range all {
		count[one.Status]++
	}
	switch {
	case stopped:
		g.code = Interrupted
	case count[grade.Passed]+count[grade.Undecided] < len(all):
		g.code = Failed
	case count[grade.Undecided] > 0:
		g.code = Undecided
	}
	var lost *report.Failure // the grades are printed all the same
	if err := g.keep(all, stopped); err != nil {
		g.code, lost = Internal, report.NewFailure(Internal, err)
		g.printWarnings(lost.Message)
	}
	if g.json {
		return g.document(struct {
			Challenge string          `json:"challenge"`
			Seed      report.Seed     `json:"seed"`
			Grades    []graded        `json:"grades"`
			Error     *report.Failure `json:"error,omitempty"`
		}{g.file.BaseName(), report.Seed(g.seed), all, lost})
	}
	var sums []string
	for _, status := range []string{grade.Passed, grade.Failed, grade.Undecided, grade.Refused, grade.Invalid} {
		if count[status] > 0 {
			sums = append(sums, fmt.Sprintf("%d %s", count[status], status))
		}
	}
	sum := fmt.Sprintf("%s with seed %d: %s", words.Count(len(all), "file"), g.seed, strings.Join(sums, ", "))
	_, err := fmt.Fprintf(g.out, "\n%s\n", g.language.Text(sum))
	if len(all) == 1 && count[grade.Passed] == 1 { // as a student tries a solution
		g.say("your file may still fail with the teacher's seed: try a few other seeds with --seed")
	}
	return err
}

package cli

import (
	"cmp"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/hunt"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/platform/atomicfile"
	"nines/experiments/internal/present"
	"nines/experiments/report"
	"nines/sim"

	"github.com/spf13/cobra"
)

// hunting is one execution of the hunt command.
type hunting struct {
	*app
	name     string // of the scenario, as typed
	variant  string // empty: all in turn
	settings []string
	seed     uint64
	budget   time.Duration
	worlds   int64
	into     string
}

func (a *app) huntCommand() *cobra.Command {
	h := &hunting{app: a, seed: 1, budget: time.Minute}
	command := &cobra.Command{
		Use:   "hunt SCENARIO",
		Short: "Inject random faults to find violations of invariants",
		Long: `Run a scenario repeatedly, each time with a new random fault schedule, until an
invariant is violated. Then shrink that run to a small counterexample, and write
it to a scenario file that you can run, edit and keep as a regression test.

Invariants are expectations that must hold under all faults, such as
linearizable(store) or lost(store) = 0 (no acknowledged write is lost). If the
scenario has none, each system is checked against the guarantees of its kind,
such as raft. Clients must also be served again after the last fault. The exit
code is 1 if an invariant was violated, 0 if none was, and 3 if too little could
be checked. See nines explain hunting.`,
		Example: `  nines hunt ./mine.yaml
  nines hunt ./mine.yaml --budget 10m -o found
  nines run found/found.yaml`,
		Args:              exactly("a scenario"),
		ValidArgsFunction: a.completeScenario,
		RunE: func(command *cobra.Command, args []string) error {
			if h.worlds > 0 && !command.Flags().Changed("budget") {
				h.budget = 365 * 24 * time.Hour
			}
			h.name = args[0]
			return h.do()
		},
	}
	flags := command.Flags()
	flags.SortFlags = false
	flags.Var(budgetFlag(&h.budget), "budget", "time limit of the search; shrinking a counterexample takes extra time")
	flags.Var(countFlag(&h.worlds), "worlds", "number of random fault schedules to run; no time limit unless --budget is given")
	flags.Var(nameFlag(&h.variant), "variant", "only this variant")
	flags.Var(seedFlag(&h.seed), "seed", "seed of the first fault schedule; later schedules count up from it")
	flags.Var(settingsFlag(&h.settings), "set", "override a scenario value, as in systems.db.replicas=5; may be repeated")
	flags.VarP(folderFlag(&h.into), "out", "o", "write found.yaml to this folder (default: a new one in results/)")
	flags.BoolVar(&h.json, "json", false, "print one JSON document and nothing else")
	flags.BoolVarP(&h.quiet, "quiet", "q", false, "no progress on standard error, only warnings")
	flags.VarP(countFlag(&h.workers), "workers", "j", "parallel runs (default: one per core); does not affect results")
	a.completeFlags(command, &h.settings)
	return command
}

// budgetFlag takes a span of time.
func budgetFlag(to *time.Duration) flagValue {
	return flagValue{"TIME", sim.FormatDuration(*to), func(text string) error {
		d, err := sim.ParseDuration(text)
		if err == nil && d <= 0 {
			err = errors.New("must be longer than 0s")
		}
		*to = d
		return err
	}}
}

func (h *hunting) do() error {
	file, err := h.load(h.name, h.settings)
	if err != nil {
		return err
	}
	if file.Variants, err = variantsOf(file, h.variant); err != nil {
		return err
	}
	if err := cmp.Or(needsMessages("hunt", file.Variants...), weighKept(file.Variants, true)); err != nil {
		return err
	}
	path := filepath.Join(cmp.Or(h.into, newFolder(file, "hunt")), answer.FoundFile)
	if _, err := os.Lstat(path); err == nil {
		return misused("%s exists: remove it, or name another folder with -o", path)
	}
	if err := canKeep(filepath.Dir(path)); err != nil {
		return err
	}
	h.remark(file)
	result, err := h.search(file)
	if err != nil {
		return err
	}
	out := answer.Hunted{Scenario: file.Name, Seed: report.Seed(h.seed), Coverage: result.Coverage}
	var lost error
	var witness *answer.Witness
	if result.Found != nil {
		witness = h.witness(file, result)
		if lost = h.keep(filepath.Dir(path), witness); lost != nil {
			path, lost = "", misused("the scenario was not saved: %w", lost)
		}
		out.Found = new(*witness.Found)
		out.Found.File = path
	} else {
		out.Undecided = result.Undecided()
	}
	out.Qualify(file)
	// The timeline is long, and explain prints it.
	brief := &answer.Witness{Hunted: out}
	if witness != nil {
		brief.Text = witness.Text
	}
	h.conclude(brief)
	switch {
	case h.json && lost != nil:
		return lost
	case h.json:
		return h.document(out)
	}
	page := h.told(brief)
	if witness != nil && path != "" {
		tellNextSteps(page, out.Found, path)
	}
	return cmp.Or(page.Print(), lost)
}

// tellNextSteps prints the commands that run, explain and draw a saved counterexample.
func tellNextSteps(page *present.Page, found *answer.FoundWorld, path string) {
	page.Line("\nrun it     %s", commandLine("run", path))
	if found.Rule != "" {
		page.Line("and then   %s", commandLine("explain", "results/latest"))
	}
	page.Line("draw it    %s", commandLine("plot", filepath.Dir(path)))
}

// witness runs the smallest scenario once more, for its story. If that fails or is interrupted, the
// finding is kept without one. It names no folder, so that it is the same everywhere.
func (h *hunting) witness(file *experiments.File, result *hunt.Result) (w *answer.Witness) {
	f := result.Found
	w = &answer.Witness{Stamp: stamp(file), Text: string(f.YAML())}
	w.Hunted = answer.Hunted{Scenario: file.BaseName(), Seed: report.Seed(h.seed), Coverage: result.Coverage, Found: &answer.FoundWorld{
		World: report.Seed(f.World), Variant: f.Variant, Rule: f.Rule, Why: f.Why, Promised: f.Promised,
		Faults: f.Faults, Operations: f.Operations, Seed: report.Seed(f.Seed), File: answer.FoundFile,
	}}
	w.Qualify(file)
	defer func() {
		if thrown := recover(); thrown != nil {
			h.say("the counterexample is saved without its timeline: panic: %v", thrown)
		}
	}()
	if small, err := decode.Tree(answer.FoundFile, f.Tree, h.registry); err == nil && h.code != Interrupted {
		if recorded, seen, err := h.recordFound(small); errors.Is(err, sim.ErrInterrupted) {
			h.code = Interrupted
		} else {
			present.Record(w, recorded, seen)
		}
	}
	return w
}

// keep writes a finding into a folder that may hold other things. It replaces the record of
// an earlier hunt, whose scenario was removed to make room, but no other file of that name.
func (h *hunting) keep(dir string, w *answer.Witness) error {
	files := []keptFile{{answer.FoundFile, []byte(w.Text)}, {answer.HuntFile, report.Encode(w)}}
	record := filepath.Join(dir, answer.HuntFile)
	if earlier, _ := answer.ReadHunt(filesOf(dir)); earlier != nil && !isThere(filepath.Join(dir, answer.FoundFile)) {
		if err := keepAll(dir, files[:1]); err != nil {
			return err
		}
		err := atomicfile.Replace(record, files[1].text, 0o666)
		if err != nil {
			_ = os.Remove(filepath.Join(dir, answer.FoundFile)) // the earlier record is not about it
		}
		return err
	} else if _, err := os.Lstat(record); err == nil {
		h.say("%s exists, so only the scenario is saved", record)
		files = files[:1]
	}
	return keepAll(dir, files)
}

// search hunts with progress.
func (h *hunting) search(file *experiments.File) (*hunt.Result, error) {
	h.interrupt.beWaitedFor()
	stop := h.catchInterrupts()
	defer stop.release()
	defer collectFor(file.Variants[0].Memory())()
	p, start := h.newProgress("fault schedules", max(1, h.worlds)), time.Now()
	defer p.end()
	result, err := hunt.Hunt(file, hunt.Options{
		Registry: h.registry, Seed: h.seed, Worlds: h.worlds, Workers: int(h.workers), Probe: true,
		Spent: func() bool { return time.Since(start) > h.budget }, Interrupted: stop.wanted,
		Progress: func(done int64) {
			expected := max(done+1, int64(float64(done)*h.budget.Seconds()/time.Since(start).Seconds()))
			p.update(done, min(expected, cmp.Or(h.worlds, expected)))
		},
		Shrinking: func(seed uint64) {
			p.end()
			h.say("fault schedule %d violates an invariant; shrinking it to a small counterexample", seed)
		},
	})
	switch {
	case errors.Is(err, hunt.ErrNoRule):
		return nil, misused("%w", err)
	case err != nil:
		return nil, err
	case result.Interrupted:
		h.code = Interrupted
		if result.Found != nil {
			h.say("interrupted: the scenario may be larger than it needs to be")
		}
	}
	return result, nil
}

// newFolder names the folder of a command that was given none.
func newFolder(file *experiments.File, command string) string {
	return filepath.Join("results", strings.TrimSuffix(file.BaseName(), ".yaml"), time.Now().UTC().Format("20060102T150405.000Z")+"-"+command)
}

package cli

import (
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/figures"
	"nines/experiments/internal/present"
	"nines/experiments/internal/verdicts/spof"
	"nines/experiments/results"
	"nines/experiments/trace"
	"nines/sim"
	"nines/sim/words"
)

const sweepYear = "sweep --year"

// answerKind is a kind of folder that holds the answer of a command, and no runs.
type answerKind struct {
	file, command string // the file marks the folder
	read          func(a *app, dir string) (present.Answer, error)
	advice        func(dir string) string // how to get more than the answer
}

// answerKinds are tried in order. A hunt may write into any folder, so what else is there comes first.
var answerKinds = []answerKind{
	{file: "manifest.json"}, {file: "plan.json"}, {file: results.ShardFile}, // these folders hold runs
	{present.CurvesFile, sweepYear, func(_ *app, dir string) (present.Answer, error) { return present.ReadCurves(filesOf(dir)) },
		func(dir string) string {
			return "to compare it, name another folder of sweep --year, or two of its variants: DIR:VARIANT\n" +
				"to repeat it, with the seed and flags in its request.json:  " + commandLine("sweep", filepath.Join(dir, present.ScenarioFile), "--year")
		}},
	{present.YearFile, "year", func(_ *app, dir string) (present.Answer, error) { return present.ReadYear(filesOf(dir)) },
		func(dir string) string {
			return "to repeat it, with the same flags:  " + commandLine("year", filepath.Join(dir, present.ScenarioFile))
		}},
	{present.ReviewFile, "review", func(_ *app, dir string) (present.Answer, error) { return present.ReadReview(filesOf(dir)) },
		func(dir string) string {
			return "to repeat it, with the same flags:  " + commandLine("review", filepath.Join(dir, present.ScenarioFile))
		}},
	{present.FindFile, "find", func(a *app, dir string) (present.Answer, error) { return present.ReadFind(filesOf(dir), a.registry) },
		func(string) string { return "to repeat it, run the command at the top of its YAML file" }},
	{present.MostFile, "find --most", func(_ *app, dir string) (present.Answer, error) { return present.ReadMost(filesOf(dir)) },
		func(string) string {
			return "to repeat it, run the command at the top of best.yaml, if a value met the goal"
		}},
	{present.SpofFile, "spof", func(_ *app, dir string) (present.Answer, error) { return present.ReadSpof(filesOf(dir)) },
		func(dir string) string {
			return "to get a folder with the runs of one failure, use the command shown for it in " + filepath.Join(dir, present.PageFile)
		}},
	{present.FoundFile, "hunt", (*app).readHunt, huntAdvice},
	{present.HuntFile, "hunt", (*app).readHunt, huntAdvice},
}

func huntAdvice(dir string) string {
	return "to get a folder with its run:  " + commandLine("run", filepath.Join(dir, present.FoundFile))
}

// answerKindOf returns the kind of a folder. Its command is empty if the folder holds no answer.
func answerKindOf(dir string) answerKind {
	for _, kind := range answerKinds {
		if _, err := os.Lstat(filepath.Join(dir, kind.file)); err == nil {
			return kind
		}
	}
	return answerKind{}
}

// answered returns the command whose answer a folder holds, such as year or hunt; else it is empty.
func answered(dir string) string { return answerKindOf(dir).command }

// noRuns tells a command that needs runs what such a folder is good for.
func (k answerKind) noRuns(dir string) error {
	return misused("%s holds the results of nines %s, which have no individual runs to compare, replay or trace\nto read it:  %s\nto draw it:  %s\n%s",
		dir, k.command, commandLine("explain", dir+string(filepath.Separator)), commandLine("plot", dir), k.advice(dir))
}

// readAnswer reads a folder that is answered.
func (a *app) readAnswer(dir string) (present.Answer, error) {
	kind := answerKindOf(dir)
	if kind.command == "" {
		return nil, misused("%s has changed while it was read", dir)
	}
	answer, err := kind.read(a, dir)
	if err != nil {
		return nil, misused("%s: %w", dir, err)
	}
	a.printWarnings(answer.Warned()...)
	return answer, nil
}

// readHunt reads what a hunt has found, or runs it again if only the scenario was kept.
func (a *app) readHunt(dir string) (present.Answer, error) {
	w, err := present.ReadHunt(filesOf(dir))
	if err != nil {
		return nil, err
	}
	name := filepath.Join(dir, present.FoundFile)
	text, err := filesOf(dir)(present.FoundFile)
	if w != nil && w.Diagram != nil {
		if strings.ReplaceAll(string(text), "\r\n", "\n") != w.Text {
			a.say("%s was changed or removed after the hunt; this is what the hunt found", name)
		}
		return w, nil
	} else if err != nil {
		return nil, err
	}
	file, err := decode.File(name, text, nil, a.registry)
	if err != nil {
		return nil, err
	}
	a.say("%s holds only a scenario, so nines %s runs it again", dir, version())
	recorded, seen, err := a.recordFound(file)
	if errors.Is(err, sim.ErrInterrupted) {
		return nil, err
	}
	again := present.WitnessOf(text, file.Study.Seed, seen, err)
	again.Record(recorded, seen)
	if w != nil {
		again.Stamp = w.Stamp
	}
	return again, nil
}

// recordFound traces the one run of a scenario that a hunt has left.
func (a *app) recordFound(file *experiments.File) (*trace.Trace, *experiments.Observation, error) {
	stop := a.catchInterrupts()
	defer stop.release()
	return trace.Record(file.Variants[0], trace.Options{Options: sim.Options{Seed: file.Study.Seed, Interrupted: stop.wanted}, Reigns: true})
}

// explainAnswer prints the answer in a folder again.
func (a *app) explainAnswer(dir string, c *choice) error {
	if by := answered(dir); c.replication >= 0 || by != sweepYear && (c.point != 0 || c.variant != "" && !slices.Contains([]string{"year", "spof", "review"}, by)) {
		return misused("%s holds the results of nines %s, which have no individual runs to choose from", dir, answered(dir))
	}
	answer, err := a.readAnswer(dir)
	if err != nil {
		return err
	}
	if y, ok := answer.(*present.AllYears); ok && c.variant != "" {
		i := slices.IndexFunc(y.All(), func(one present.OneYear) bool { return one.Variant == c.variant })
		if i < 0 {
			return misused("%s has no variant %q", dir, c.variant)
		}
		y.Variants = y.All()[i : i+1]
	}
	if w, ok := answer.(*present.Weaknesses); ok && c.variant != "" {
		i := slices.IndexFunc(w.All(), func(r *spof.Result) bool { return r.Variant == c.variant })
		if i < 0 {
			return misused("%s has no variant %q", dir, c.variant)
		}
		w.Take(w.All()[i : i+1])
	}
	p := newPage(a.out)
	if r, ok := answer.(*present.Review); ok {
		if c.variant != "" {
			r = r.OfVariant(c.variant)
		}
		if r == nil {
			return misused("%s has no variant %q", dir, c.variant)
		}
		answer, p = r, a.page()
	}
	if err := showing(dir, func() error {
		if curves, ok := answer.(*present.Curves); ok {
			return explainCurves(p, dir, curves, c)
		}
		answer.Tell(p)
		return nil
	}); err != nil {
		return err
	}
	p.Line("\nmade by  %s\nthis is  nines %s\nfigure   %s", answer.Maker(), version(), commandLine("plot", dir))
	return p.Print()
}

// showing blames a folder for values that cannot be shown. Figures panic on them, such as
// on an interval that ends before it begins, because elsewhere they come from the program.
func showing(dir string, show func() error) (err error) {
	defer func() {
		if thrown := recover(); thrown != nil {
			err = misused("%s is damaged: its values cannot be shown: %.200s", dir, fmt.Sprint(thrown))
		}
	}()
	return show()
}

// plotAnswer draws the figure of the answer in a folder, and prints the names of its files.
func (a *app) plotAnswer(dir string, f *plotFlags) error {
	answer, err := a.readAnswer(dir)
	if err != nil {
		return err
	}
	curves, several := answer.(*present.Curves)
	if l := f.labels; !several && (l.number > 1 || l.title != "" || l.X != "" || l.Y != nil || l.Names != nil) {
		return misused("%s has one figure, and only its caption can be changed (--caption)", dir)
	}
	var files []keptFile
	if err := showing(dir, func() (err error) {
		drawn := []figures.Drawn{answer.Figure()}
		if several {
			drawn = curves.Labelled(f.labels.title, f.labels.Labels)
			a.remarkOnNames(curves, f.labels.Names)
		}
		if n := f.labels.number; n > int64(len(drawn)) {
			return misused("--figure %d: %s has %s", n, dir, words.Count(len(drawn), "figure"))
		} else if n > 0 {
			drawn = drawn[n-1 : n]
		}
		for i := range drawn {
			drawn[i].Figure = figures.Captioned(drawn[i].Figure, f.labels.Labels)
		}
		if remark := figures.Unreadable(drawn, f.formats); remark != "" {
			a.say("%s", remark)
		}
		files, err = drawAll(drawn, f.formats, f.style)
		return err
	}); err != nil {
		return err
	}
	if f.folder != "" {
		return a.keepDrawn(f.folder, files)
	}
	for i := range files {
		files[i].name = path.Join(results.PlotsDir, files[i].name)
	}
	return a.keepDrawn(dir, files)
}

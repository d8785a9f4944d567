package cli

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/figures"
	"nines/experiments/internal/failure/spof"
	"nines/experiments/internal/present"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/present/tidy"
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
	into, within := f.folder, ""
	if into == "" {
		into, within = dir, results.PlotsDir
	}
	var files []keptFile
	if err := showing(dir, func() (err error) {
		if curves, ok := answer.(*present.Curves); ok {
			files, err = a.plotCurves(dir, curves, f, within)
		} else {
			files, err = a.plotOnly(dir, answer.Figure(), f, within)
		}
		return err
	}); err != nil {
		return err
	}
	return a.keepDrawn(into, files)
}

// plotOnly draws the one figure of an answer.
func (a *app) plotOnly(dir string, only figures.Drawn, f *plotFlags, within string) ([]keptFile, error) {
	others := f.figure
	others.asked.Labels.Caption, others.number = "", max(0, others.number-1)
	if others.given() {
		return nil, misused("%s has one figure, and only its caption can be changed (--caption)", dir)
	}
	if a.language == language.Chinese {
		a.say("%s", a.language.Text("this figure stays English: only those of run and of sweep are translated"))
	}
	only.Figure = figures.Captioned(only.Figure, f.figure.asked.Labels)
	if err := a.remarkOn([]figures.Drawn{only}, nil, f); err != nil {
		return nil, err
	}
	return f.draw([]figures.Drawn{only}, within)
}

// plotCurves draws the figures of sweep --year.
func (a *app) plotCurves(dir string, curves *present.Curves, f *plotFlags, within string) ([]keptFile, error) {
	src := present.Source{File: a.storedScenario(dir, curves.Scenario), Language: a.language}
	drawn, missing := curves.Figures(src, f.figure.asked)
	if n := f.figure.number; n > int64(len(drawn)) {
		return nil, misused("--figure %d: %s has %s", n, dir, words.Count(len(drawn), "figure"))
	} else if n > 0 {
		drawn = drawn[n-1 : n]
		missing = slices.DeleteFunc(missing, func(m figures.Missing) bool { return m.IsRefused && int64(m.Number) != n })
	}
	if err := a.remarkOn(drawn, missing, f); err != nil {
		return nil, err
	}
	files, err := f.draw(drawn, within)
	if _, lacks := filesOf(dir)(tidy.File); lacks != nil && src.File != nil && f.wantsPoints() {
		files = append(files, keptFile{tidy.File, curves.Table(src.File.Study.Axes)})
	}
	return files, err
}

// storedScenario returns the scenario of sweep --year for the words of its figures, or nil if this
// program cannot read it. The numbers do not depend on it.
func (a *app) storedScenario(dir, scenario string) *experiments.File {
	const name = "scenario.yaml"
	var file *experiments.File
	text, err := filesOf(dir)(name)
	if err == nil {
		file, err = decode.File(scenario, text, nil, a.registry)
	}
	if err != nil {
		a.say("%s cannot be read, so the axes are labelled with their keys", filepath.Join(dir, name))
		return nil
	}
	return file
}

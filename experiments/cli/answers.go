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
	"nines/experiments/internal/answer"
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
	read          func(a *app, dir string) (answer.Answer, error)
	advice        func(dir string) string // how to get more than the answer
}

// answerKinds are tried in order. A hunt may write into any folder, so what else is there comes first.
var answerKinds = []answerKind{
	{file: "manifest.json"}, {file: "plan.json"}, {file: results.ShardFile}, // these folders hold runs
	{answer.CurvesFile, sweepYear, func(_ *app, dir string) (answer.Answer, error) { return answer.ReadCurves(filesOf(dir)) },
		func(dir string) string {
			return "to compare it, name another folder of sweep --year, or two of its variants: DIR:VARIANT\n" +
				"to repeat it, with the seed and flags in its request.json:  " + commandLine("sweep", filepath.Join(dir, answer.ScenarioFile), "--year")
		}},
	{answer.YearFile, "year", func(_ *app, dir string) (answer.Answer, error) { return answer.ReadYear(filesOf(dir)) },
		func(dir string) string {
			return "to repeat it, with the same flags:  " + commandLine("year", filepath.Join(dir, answer.ScenarioFile))
		}},
	{answer.ReviewFile, "review", func(_ *app, dir string) (answer.Answer, error) { return answer.ReadReview(filesOf(dir)) },
		func(dir string) string {
			return "to repeat it, with the same flags:  " + commandLine("review", filepath.Join(dir, answer.ScenarioFile))
		}},
	{answer.FindFile, "find", func(a *app, dir string) (answer.Answer, error) { return answer.ReadFind(filesOf(dir), a.registry) },
		func(string) string { return "to repeat it, run the command at the top of its YAML file" }},
	{answer.MostFile, "find --most", func(_ *app, dir string) (answer.Answer, error) { return answer.ReadMost(filesOf(dir)) },
		func(string) string {
			return "to repeat it, run the command at the top of best.yaml, if a value met the goal"
		}},
	{answer.SpofFile, "spof", func(_ *app, dir string) (answer.Answer, error) { return answer.ReadSpof(filesOf(dir)) },
		func(dir string) string {
			return "to get a folder with the runs of one failure, use the command shown for it in " + filepath.Join(dir, answer.PageFile)
		}},
	{answer.FoundFile, "hunt", (*app).readHunt, huntAdvice},
	{answer.HuntFile, "hunt", (*app).readHunt, huntAdvice},
}

func huntAdvice(dir string) string {
	return "to get a folder with its run:  " + commandLine("run", filepath.Join(dir, answer.FoundFile))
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
func (a *app) readAnswer(dir string) (answer.Answer, error) {
	kind := answerKindOf(dir)
	if kind.command == "" {
		return nil, misused("%s has changed while it was read", dir)
	}
	found, err := kind.read(a, dir)
	if err != nil {
		return nil, misused("%s: %w", dir, err)
	}
	a.printWarnings(found.Warned()...)
	return found, nil
}

// readHunt reads what a hunt has found, or runs it again if only the scenario was kept.
func (a *app) readHunt(dir string) (answer.Answer, error) {
	w, err := answer.ReadHunt(filesOf(dir))
	if err != nil {
		return nil, err
	}
	name := filepath.Join(dir, answer.FoundFile)
	text, err := filesOf(dir)(answer.FoundFile)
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
	again := answer.WitnessOf(text, file.Study.Seed, seen, err)
	present.Record(again, recorded, seen)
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
	found, err := a.readAnswer(dir)
	if err != nil {
		return err
	}
	var p *present.Page
	if err := showing(dir, func() (err error) {
		p, err = a.tellChosen(dir, found, c)
		return err
	}); err != nil {
		return err
	}
	p.Line("\nmade by  %s\nthis is  nines %s\nfigure   %s", found.Maker(), version(), commandLine("plot", dir))
	return p.Print()
}

// tellChosen begins the text of an answer, or of the variant or configuration that was chosen.
func (a *app) tellChosen(dir string, found answer.Answer, c *choice) (*present.Page, error) {
	curves, hasPoints := found.(*answer.Curves)
	several, hasVariants := found.(answer.OfVariants)
	switch {
	case c.replication >= 0, c.point != 0 && !hasPoints, c.variant != "" && !hasVariants:
		return nil, misused("%s holds the results of nines %s, which have no individual runs to choose from", dir, answered(dir))
	case hasPoints:
		return a.explainCurves(dir, curves, c)
	case c.variant == "":
		return a.told(found), nil
	}
	only := several.Only(c.variant)
	if only == nil {
		return nil, misused("%s has no variant %q", dir, c.variant)
	}
	return a.told(only), nil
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
	found, err := a.readAnswer(dir)
	if err != nil {
		return err
	}
	into, within := f.folder, ""
	if into == "" {
		into, within = dir, results.PlotsDir
	}
	var files []keptFile
	if err := showing(dir, func() (err error) {
		if curves, ok := found.(*answer.Curves); ok {
			files, err = a.plotCurves(dir, curves, f, within)
		} else {
			files, err = a.plotOnly(dir, present.Figure(found), f, within)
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
func (a *app) plotCurves(dir string, curves *answer.Curves, f *plotFlags, within string) ([]keptFile, error) {
	src := present.Source{File: a.storedScenario(dir, curves.Scenario), Language: a.language}
	drawn, missing := present.CurveFigures(curves, src, f.figure.asked)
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
		files = append(files, keptFile{tidy.File, present.PointsTable(curves, src.File.Study.Axes)})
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

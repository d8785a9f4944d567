package cli

import (
	"bytes"
	"errors"
	"io/fs"
	"path"
	"path/filepath"
	"slices"

	"nines/experiments"
	"nines/experiments/figures"
	"nines/experiments/internal/present/language"
	"nines/experiments/report"
	"nines/experiments/results"
	"nines/plots"
	"nines/sim/words"

	"github.com/spf13/cobra"
)

// plotFlags are the flags of the plot command.
type plotFlags struct {
	formats []figures.Format
	style   plots.Style
	labels  labelFlags
	folder  string
}

func (a *app) plotCommand() *cobra.Command {
	f := &plotFlags{formats: figures.Kept}
	command := &cobra.Command{
		Use:   "plot DIR",
		Short: "Redraw the figures and the HTML report of a results folder",
		Long: `Redraw the figures of a results folder from its stored data, and also report.html
if the folder is from run, or from sweep without --year. They
are written to DIR, or to the folder given by -o. Stored files are never
overwritten: if one would change, the new files go to a subfolder called
"redrawn". With --format, or a flag that changes the style or the labels, only
figures are drawn.

SVG figures follow the viewer's light or dark theme. --width column and --width
page size figures for a journal, so that their text is as large as the surrounding
text. --width slide sizes them for a slide, and shows the scenario's labels instead
of the names of variants, workloads and faults. --title, --x-label, --y-label, --name
and --caption replace labels, as the keys of a figure in the scenario do. For the
figure of year, review, find, spof or hunt, only the caption can be replaced.`,
		Example: `  nines plot results/latest --format pdf,png
  nines plot out --format pdf --width column -o paper/figures
  nines plot out --format png --width slide --caption none -o slides`,
		Args:              exactly("a results folder"),
		ValidArgsFunction: completeResults,
		RunE:              func(_ *cobra.Command, args []string) error { return a.plot(args[0], f) },
	}
	flags := command.Flags()
	flags.SortFlags = false
	flags.Var(formatsFlag(&f.formats), "format", "output formats: svg, csv, pdf, png, or several of them")
	flags.Var(widthFlag(&f.style.Width), "width", "screen, slide, or a journal's column (89 mm) or page (183 mm)")
	flags.BoolVar(&f.style.Dark, "dark", false, "use a dark background")
	f.labels.declare(flags)
	flags.VarP(folderFlag(&f.folder), "out", "o", "write the figures to this folder (default: DIR/plots)")
	flags.BoolVarP(&a.quiet, "quiet", "q", false, "no remarks on standard error, only warnings")
	return command
}

// plot draws the figures of a folder and prints the names of their files.
func (a *app) plot(dir string, f *plotFlags) error {
	if f.style != (plots.Style{}) && f.folder == "" {
		return misused("%s keeps its figures in the default style: use -o to write restyled ones to another folder", dir)
	}
	if f.labels.title == experiments.NoCaption {
		f.labels.title = " " // an empty one would let the figure keep its own
	}
	if f.labels.given() && f.folder == "" {
		return misused("%s keeps the figures that its scenario defines: use -o to write changed ones to another folder", dir)
	}
	if dir = results.Followed(dir); answered(dir) != "" {
		if a.language == language.Chinese {
			a.say("%s", a.language.Text("this figure stays English: only those of run and of sweep without --year are translated"))
		}
		return a.plotAnswer(dir, f)
	}
	stored, err := a.stored(dir)
	if err != nil {
		return err
	}
	result := *stored.Result()
	file := *result.File
	if f.labels.number > int64(len(file.Figures)) {
		return misused("--figure %d: %s has %s", f.labels.number, dir, words.Count(len(file.Figures), "figure"))
	}
	result.File, file.Figures = &file, f.labels.apply(file.Figures)
	drawn, missing := figures.DrawIn(a.language, &result)
	pictures := drawn
	if f.style.Width == plots.Slide { // an audience does not know the names in the scenario
		pictures, _ = figures.DrawNamed(a.language, &result, displayNames(a.language, &file))
	}
	for _, remark := range figures.Remarks(missing) {
		a.say("%s", remark)
	}
	if remark := figures.Unreadable(pictures, f.formats); remark != "" {
		a.say("%s", remark)
	}
	into, within := f.folder, ""
	if into == "" {
		into, within = stored.Dir, results.PlotsDir
	}
	files, err := f.draw(a.language, stored, drawn, pictures, within)
	if err != nil {
		return err
	}
	return a.keepDrawn(into, files)
}

// keepDrawn writes files and prints their names. None takes the place of a stored file.
func (a *app) keepDrawn(into string, files []keptFile) error {
	beside := ""
	if replacesStored(realPath(into), files) {
		beside = redrawnDir
		a.say("%s has stored files that are drawn differently now: they stay, and the new ones are in %s", into, filepath.Join(into, beside))
	}
	p := newPage(a.out)
	for _, file := range files {
		name := path.Join(beside, file.name)
		if err := results.Write(into, name, file.text); err != nil {
			return misused("cannot save the figures: %w\nuse -o DIR to save them elsewhere", err)
		}
		p.Line("%s", filepath.Join(into, name))
	}
	return p.Print()
}

// replacesStored tells whether files would change what was stored in a folder, which may be
// that of any result, or its folder of figures. dir is a realPath.
func replacesStored(dir string, files []keptFile) bool {
	if answered(dir) != "" {
		return slices.ContainsFunc(files, func(file keptFile) bool {
			there, err := filesOf(dir)(file.name)
			return path.Dir(file.name) == "." && !errors.Is(err, fs.ErrNotExist) && !bytes.Equal(there, file.text)
		})
	}
	within := ""
	manifest, err := results.ReadManifest(dir)
	if err != nil && filepath.Base(dir) == results.PlotsDir {
		within = results.PlotsDir
		manifest, err = results.ReadManifest(filepath.Dir(dir))
	}
	return err == nil && slices.ContainsFunc(files, func(file keptFile) bool { return manifest.Allows(path.Join(within, file.name), file.text) != nil })
}

// redrawnDir is where a results folder gets figures that would replace stored ones.
const redrawnDir = "redrawn"

// draw returns the files that the flags ask for. The figures are in the folder within.
// CSV files are made from drawn, and the other formats from pictures, which may have display names.
func (f *plotFlags) draw(l report.Language, s *results.Stored, drawn, pictures []figures.Drawn, within string) (files []keptFile, err error) {
	for i := range drawn {
		for _, format := range f.formats {
			d := pictures[i]
			if format == figures.CSV {
				d = drawn[i]
			}
			d.Name = path.Join(within, d.Name)
			some, err := drawFiles(d, []figures.Format{format}, f.style)
			if err != nil {
				return nil, err
			}
			files = append(files, some...)
		}
	}
	if f.style != (plots.Style{}) || f.labels.given() || !slices.Equal(f.formats, figures.Kept) {
		return files, nil
	}
	var b bytes.Buffer
	err = s.WritePageIn(l, &b, drawn, within)
	return append(files, keptFile{results.PageFile, b.Bytes()}), err
}

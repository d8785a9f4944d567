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
	"nines/experiments/internal/present/tidy"
	"nines/experiments/results"
	"nines/plots"
	"nines/sim/words"

	"github.com/spf13/cobra"
)

// plotFlags are the flags of the plot command.
type plotFlags struct {
	formats []figures.Format
	style   plots.Style
	figure  figureFlags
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
text. They have no title and no caption unless --title or --caption gives one.
--width slide sizes them for a slide, with a title. At these widths the title and the
whole caption are written to a text file beside each figure.

The flags from --title to --legend do what the keys of a figure in the scenario do.
Without --figure, scales and ranges apply to the curves and frontiers, if there are
any. For the figure of year, review, find, spof or hunt, only the caption can be
replaced.`,
		Example: `  nines plot results/latest --format pdf,png
  nines plot out --format pdf --width column -o paper/figures
  nines plot out --y-scale nines --y-range 90%,100% --legend right -o zoomed
  nines plot out --format png --width slide -o slides`,
		Args:              exactly("a results folder"),
		ValidArgsFunction: completeResults,
		RunE:              func(_ *cobra.Command, args []string) error { return a.plot(args[0], f) },
	}
	flags := command.Flags()
	flags.SortFlags = false
	flags.Var(formatsFlag(&f.formats), "format", "output formats: svg, csv, pdf, png, or several of them")
	flags.Var(widthFlag(&f.style.Width), "width", "screen, slide, or a journal's column (89 mm) or page (183 mm)")
	flags.BoolVar(&f.style.Dark, "dark", false, "use a dark background")
	f.figure.declare(flags)
	flags.VarP(folderFlag(&f.folder), "out", "o", "write the figures to this folder (default: DIR/plots)")
	flags.BoolVarP(&a.quiet, "quiet", "q", false, "no remarks on standard error, only warnings")
	return command
}

// plot draws the figures of a folder and prints the names of their files.
func (a *app) plot(dir string, f *plotFlags) error {
	if f.style != (plots.Style{}) && f.folder == "" {
		return misused("%s keeps its figures in the default style: use -o to write restyled ones to another folder", dir)
	}
	if f.figure.given() && f.folder == "" {
		return misused("%s keeps the figures that its scenario defines: use -o to write changed ones to another folder", dir)
	}
	f.settleStyle()
	if dir = results.Followed(dir); answered(dir) != "" {
		return a.plotAnswer(dir, f)
	}
	stored, err := a.stored(dir)
	if err != nil {
		return err
	}
	result := *stored.Result()
	file := *result.File
	if f.figure.number > int64(len(file.Figures)) {
		return misused("--figure %d: %s has %s", f.figure.number, dir, words.Count(len(file.Figures), "figure"))
	}
	if file.Figures, err = f.figure.apply(file.Figures); err != nil {
		return err
	}
	result.File = &file
	drawn, missing := figures.DrawIn(a.language, &result)
	if err := a.remarkOn(drawn, missing, f); err != nil {
		return err
	}
	into, within := f.folder, ""
	if into == "" {
		into, within = stored.Dir, results.PlotsDir
	}
	files, err := f.draw(drawn, within)
	if err != nil {
		return err
	}
	if _, hasPoints := stored.Manifest.Files[tidy.File]; result.Study && !hasPoints && f.wantsPoints() {
		files = append(files, keptFile{tidy.File, tidy.OfRuns(&result)})
	}
	if f.style == (plots.Style{}) && !f.figure.given() && slices.Equal(f.formats, figures.Kept) {
		var page bytes.Buffer
		if err := stored.WritePageIn(a.language, &page, drawn, within); err != nil {
			return err
		}
		files = append(files, keptFile{results.PageFile, page.Bytes()})
	}
	return a.keepDrawn(into, files)
}

// settleStyle leaves out the title and the caption where the width has none by default, unless they are given.
func (f *plotFlags) settleStyle() {
	asked := &f.figure.asked
	isPrint := f.style.Width == plots.SingleColumn || f.style.Width == plots.DoubleColumn
	f.style.NoTitle = asked.Title == experiments.NoCaption || isPrint && asked.Title == ""
	f.style.NoCaption = f.style.Width != plots.Screen && asked.Labels.Caption == ""
	if asked.Title == experiments.NoCaption {
		asked.Title = ""
	}
}

// wantsPoints tells whether only the numbers are asked for, so that a folder of an earlier release gets the
// table that it lacks.
func (f *plotFlags) wantsPoints() bool {
	return f.folder != "" && slices.Equal(f.formats, []figures.Format{figures.CSV})
}

// remarkOn says what is missing from some figures. A scale or a range of the flags that is impossible is an error.
func (a *app) remarkOn(drawn []figures.Drawn, missing []figures.Missing, f *plotFlags) error {
	view := f.figure.asked.View
	for _, m := range missing {
		if m.IsRefused && (view.X != experiments.AxisView{} || view.Y != experiments.AxisView{}) {
			hint := ""
			switch {
			case len(drawn) > 1 && f.figure.number == 0:
				hint = "\n--figure N applies the flags to one figure only"
			case len(drawn) > 1:
				hint = "\nthis figure has several files, and the flags apply to all: give each measure its own entry under figures"
			}
			return misused("figure %d (%s): %s%s", m.Number, m.Kind, m.Why, hint)
		}
	}
	for _, remark := range figures.Remarks(missing) {
		a.say("%s", remark)
	}
	if remark := figures.Unreadable(drawn, f.formats); remark != "" {
		a.say("%s", remark)
	}
	return nil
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

// draw returns the files that the flags ask for, in the folder within.
func (f *plotFlags) draw(drawn []figures.Drawn, within string) (files []keptFile, err error) {
	hasPicture := slices.ContainsFunc(f.formats, func(format figures.Format) bool { return format != figures.CSV })
	for _, d := range drawn {
		d.Name = path.Join(within, d.Name)
		some, err := drawFiles(d, f.formats, f.style)
		if err != nil {
			return nil, err
		}
		files = append(files, some...)
		if f.style.NoCaption && hasPicture {
			var caption bytes.Buffer
			if err := plots.WriteCaption(&caption, d.Figure); err != nil {
				return nil, err
			}
			files = append(files, keptFile{d.Name + ".txt", caption.Bytes()})
		}
	}
	return files, nil
}

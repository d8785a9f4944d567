package cli

import (
	"bytes"
	"fmt"
	"os/exec"
	"runtime"
	"strings"
	"time"

	"nines/experiments/internal/present"
	"nines/experiments/report"
	"nines/plots"
	"nines/sim/words"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"
)

// finding is what one examination of this machine came to.
type finding struct {
	Name   string `json:"name"`
	Status string `json:"status"` // ok, warning or failed
	Text   string `json:"text"`
	Cure   string `json:"cure,omitempty"` // of what is not ok
}

const (
	statusOK      = "ok"
	statusWarning = "warning"
	statusFailed  = "failed"
)

func (f finding) ok(format string, args ...any) finding {
	f.Status, f.Text = statusOK, fmt.Sprintf(format, args...)
	return f
}

func (f finding) warning(text, cure string) finding {
	f.Status, f.Text, f.Cure = statusWarning, text, cure
	return f
}

func (f finding) failed(text, cure string) finding {
	f.Status, f.Text, f.Cure = statusFailed, text, cure
	return f
}

func (a *app) doctorCommand() *cobra.Command {
	dir := "results"
	command := &cobra.Command{
		Use:   "doctor",
		Short: "Check that nines works correctly on this machine",
		Long: `Check that this machine reproduces a known run bit for bit, that results can be
saved, what the terminal can display, and that figures can be drawn. Each problem
is printed with a suggested fix. The checks take about a second.

The exit code is 0 if nines can be used, 2 if results cannot be saved here, and 70
if this machine computes different results from other machines, or cannot draw
figures.`,
		Args:              noArgument,
		ValidArgsFunction: nothing,
		RunE: func(*cobra.Command, []string) error {
			findings := []finding{
				repeats(selftestDigest), keeps(dir), a.shows(), draws(), processors(), remembers(), builder(), program(),
			}
			a.code = diagnosis(findings)
			if a.json {
				return a.document(struct {
					Code   int       `json:"code"`
					Checks []finding `json:"checks"`
				}{a.code, findings})
			}
			return a.prescribe(findings)
		},
	}
	command.Flags().VarP(folderFlag(&dir), "out", "o", "the results folder to check")
	command.Flags().BoolVar(&a.json, "json", false, "print one JSON document and nothing else")
	a.completeFlags(command, nil)
	return command
}

// diagnosis is the exit code. Results that cannot be trusted are worse than
// none.
func diagnosis(findings []finding) (code int) {
	for _, f := range findings {
		switch {
		case f.Status != statusFailed:
		case f.Name == "results":
			code = max(code, Misused)
		default:
			code = Internal
		}
	}
	return code
}

// prescribe prints the findings, with a cure below each complaint.
func (a *app) prescribe(findings []finding) error {
	p := newPage(a.out)
	marks := map[string]report.Mark{statusOK: report.Good, statusWarning: report.Doubtful, statusFailed: report.Bad}
	var rows []table.Row
	complaints := 0
	for _, f := range findings {
		rows = append(rows, table.Row{p.Style.Mark(marks[f.Status]) + " " + f.Name, f.Text})
		if f.Cure != "" {
			rows = append(rows, table.Row{"", "fix: " + f.Cure})
			complaints++
		}
	}
	p.Table(nil, rows)
	p.Line("")
	switch complaints {
	case 0:
		p.Line("all is well")
	case 1:
		p.Line("1 problem found; see the fix above")
	default:
		p.Line("%d problems found; see the fixes above", complaints)
	}
	return p.Print()
}

// shows tells what the terminal can show.
func (a *app) shows() finding {
	f := finding{Name: "terminal"}
	style := styleOf(a.out)
	_, live := terminal(a.out)
	shown := []string{"none: plain text goes to a file or a pipe"}
	if live {
		shown[0] = fmt.Sprintf("%d columns", style.Width)
	}
	switch wanted, because := colors(live); {
	case wanted:
		shown = append(shown, "colours")
	case live:
		shown = append(shown, "no colours, because "+because)
	}
	switch {
	case !style.Unicode:
		shown = append(shown, "no UTF-8, so marks and bars are drawn with + x _.:-=+*#")
		return f.warning(strings.Join(shown, ", "), "set a locale with UTF-8, for example LANG=C.UTF-8")
	case live && style.Width < present.ColumnsLeast:
		return f.warning(strings.Join(shown, ", ")+", in which tables do not fit", "make the window wider; 80 columns show everything")
	}
	return f.ok("%s, UTF-8", strings.Join(shown, ", "))
}

// draws draws a figure with the fonts that are built in.
func draws() finding {
	f := finding{Name: "figures"}
	figure := plots.Timeline{
		Title: "Self-test: the quick brown fox, µs ± σ",
		Bands: []plots.Band{{Name: "cut", From: time.Second, To: 2 * time.Second}},
		Panels: []plots.Panel{{Label: "yield, %", High: 100, Series: []plots.Series{
			{Name: "abd", Points: []plots.Point{{Value: 100}, {At: time.Second}, {At: 3 * time.Second, Value: 100}}},
		}}},
	}
	var svg, png bytes.Buffer
	err := plots.WriteSVG(&svg, figure)
	if err == nil {
		err = plots.WritePNG(&png, figure)
	}
	if err != nil {
		return f.failed(err.Error(), "please report this bug: fonts are built in, so nothing should be missing")
	}
	return f.ok("drawn as SVG and PNG with built-in fonts")
}

// processors tells how many runs can be made side by side.
func processors() finding {
	f := finding{Name: "processors"}
	cores, used := runtime.NumCPU(), runtime.GOMAXPROCS(0)
	if used < cores {
		return f.warning(fmt.Sprintf("%d of %d cores %s used", used, cores, words.Agree(used, "is", "are")),
			"unset GOMAXPROCS, or raise the limit of the container; this affects only speed, not results")
	}
	return f.ok("%s, with one parallel run per core", words.Count(cores, "core"))
}

// remembers tells how much memory there is for runs.
func remembers() finding {
	f := finding{Name: "memory"}
	const little = 1e9
	switch limit := memory(); {
	case limit >= endless:
		return f.ok("the operating system does not report the available memory")
	case limit < little:
		return f.warning(inGigabytes(limit)+" for runs; larger ones are stopped", "end other programs, or raise the limit of the container")
	default:
		return f.ok("%s for runs; a run with 1,000,000 operations needs 0.15 GB, or 1 GB with consistency checks", inGigabytes(limit))
	}
}

// builder looks for the go command, which only systems of one's own need.
func builder() finding {
	f := finding{Name: "go"}
	if _, err := exec.LookPath("go"); err != nil {
		return f.warning("no go command, so systems of your own (nines init) cannot be built",
			"install Go from https://go.dev/dl, or add its bin folder to PATH")
	}
	return f.ok("systems of your own can be built (nines init)")
}

// program tells what runs here.
func program() finding {
	f := finding{Name: "nines"}
	text := version() + ", built by " + platform()
	if isGoRun() {
		return f.warning(text+", started by go run, which turns every exit code but 0 into 1",
			"go build -o nines . makes a binary")
	}
	return f.ok("%s", text)
}

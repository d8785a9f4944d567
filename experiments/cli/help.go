package cli

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"nines/experiments/internal/present"
)

// help tells how a command is used, as wide as the terminal is.
func (a *app) help(command *cobra.Command) error {
	p := newPage(a.out)
	p.Paragraphs(cmp.Or(command.Long, command.Short+"."))
	tellPart(p, "usage", usage(command))
	if command.Example != "" {
		tellPart(p, "examples", present.Examples(command.Example))
	}
	tellCommands(p, command)
	tellFlags(p, command)
	if command.HasAvailableSubCommands() {
		p.Line("")
		p.Paragraphs(command.CommandPath() + " COMMAND --help shows the flags and examples of a command.")
	}
	return p.Print()
}

// usage is the shape of a command line.
func usage(command *cobra.Command) string {
	if command.HasAvailableSubCommands() {
		return "  " + command.CommandPath() + " COMMAND"
	}
	return "  " + command.UseLine()
}

// tellPart prints lines under a heading.
func tellPart(p *present.Page, heading, lines string) {
	p.Line("")
	p.Heading(heading)
	p.Verbatim(lines)
}

// tasks groups the commands for help, in the order in which a new user needs them.
var tasks = []struct{ heading, commands string }{
	{"learn", "list explain lab grade"},
	{"describe your system", "init import"},
	{"evaluate a design", "review spof year find"},
	{"run experiments", "run sweep merge"},
	{"find bugs", "hunt check"},
	{"inspect results", "compare plot trace replay"},
	{"set up and verify nines", "doctor validate completion schema help"},
}

func tellCommands(p *present.Page, command *cobra.Command) {
	if !command.HasAvailableSubCommands() {
		return
	}
	summaries, width := map[string]string{}, 0
	for _, sub := range command.Commands() {
		summaries[sub.Name()], width = sub.Short, max(width, len(sub.Name()))
	}
	for _, task := range tasks {
		var rows []table.Row
		for name := range strings.FieldsSeq(task.commands) {
			rows = append(rows, table.Row{fmt.Sprintf("  %-*s", width, name), summaries[name]})
		}
		p.Line("")
		p.Heading(task.heading)
		p.Table(nil, rows)
	}
}

func tellFlags(p *present.Page, command *cobra.Command) {
	command.InitDefaultHelpFlag()
	var rows []table.Row
	command.Flags().VisitAll(func(f *pflag.Flag) {
		if !f.Hidden {
			rows = append(rows, flagRow(f))
		}
	})
	p.Line("")
	p.Heading("flags")
	p.Table(nil, rows)
}

// flagRow is a flag as it is typed, and what it does.
func flagRow(f *pflag.Flag) table.Row {
	value, words := pflag.UnquoteUsage(f)
	if value != strings.ToUpper(value) { // pflag takes any text in backticks for a placeholder such as `N`
		value, _ = pflag.UnquoteUsage(&pflag.Flag{Value: f.Value})
		words = f.Usage
	}
	typed := "      --" + f.Name
	if f.Shorthand != "" {
		typed = "  -" + f.Shorthand + ", --" + f.Name
	}
	if value != "" {
		typed += " " + value
	}
	if f.DefValue != "" && f.DefValue != "false" {
		words += " (default: " + f.DefValue + ")"
	}
	return table.Row{typed, words}
}

package cli

import (
	"slices"
	"strings"

	"nines/experiments/internal/present"
	"nines/experiments/results"
	"nines/sim/words"

	"github.com/spf13/cobra"
)

func (a *app) listCommand() *cobra.Command {
	return &cobra.Command{
		Use:               "list",
		Short:             "List the scenarios, and what scenarios are made of",
		Args:              noArgument,
		ValidArgsFunction: nothing,
		RunE: func(*cobra.Command, []string) error {
			p := a.page()
			p.List(a.catalog())
			return p.Print()
		},
	}
}

func (a *app) explainCommand() *cobra.Command {
	c := new(choice)
	command := &cobra.Command{
		Use:   "explain [NAME]",
		Short: "Explain a scenario, what it is made of, a topic, or what happened",
		Long: `Explain a scenario, what it is made of, or a topic. The NAME of a results folder
prints its stored answer, and the story of what happened: of each variant in the
first run in which a rule was broken, or else in the first one. A run that this
version makes differently has no story. Where a topic has the same name, ./NAME
is the folder.`,
		Example: `  nines explain cap
  nines explain partition
  nines explain lognormal
  nines explain limits
  nines explain results/latest
  nines explain ./out --variant one --replication 3`,
		Args:              atMost("one name; nines list shows them"),
		ValidArgsFunction: a.completeSubject,
		RunE: func(_ *cobra.Command, args []string) error {
			switch {
			case len(args) == 0 && c.isMade():
				return misused("--variant, --point and --replication choose runs of a results folder, and none is named")
			case len(args) == 0:
				p := a.page()
				p.Index(a.catalog())
				return p.Print()
			}
			return a.explain(args[0], c)
		},
	}
	c.add(command)
	command.Flags().BoolVarP(&c.verbose, "verbose", "v", false, "print all numbers and verdicts of a results folder")
	a.completeFlags(command, nil)
	return command
}

func (a *app) catalog() present.Catalog { return present.Catalog{Registry: a.registry} }

// explain prints what there is to say about everything of a name.
func (a *app) explain(name string, c *choice) error {
	found := a.catalog().Called(name)
	// These parts are younger than some files and folders of their names.
	if len(found) == 0 || len(found) == 1 && found[0].Kind == "part" && (name == "question" || name == "challenge") && isThere(name) {
		return a.explainElse(name, c)
	}
	if c.isMade() {
		return misused("--variant, --point and --replication choose runs of a results folder, and %s is %s", name, words.A(found[0].Kind))
	}
	p := a.page()
	p.Explain(a.catalog(), found)
	return p.Print()
}

// explainElse explains a scenario of one's own, or tells what happened in a
// folder.
func (a *app) explainElse(name string, c *choice) error {
	if c.isMade() || isFolder(results.Followed(name)) || !isThere(name) && isFolder(name+".partial") {
		return a.explainFolder(name, c)
	}
	if !isPath(name) && name != stdin {
		if p := a.page(); p.Key(a.catalog(), name) {
			return p.Print()
		}
		names := a.catalog().Names()
		if i := slices.IndexFunc(names, func(n string) bool {
			return strings.EqualFold(strings.ReplaceAll(n, " ", "-"), strings.ReplaceAll(name, " ", "-"))
		}); i >= 0 {
			return a.explain(names[i], c)
		}
		if near := words.Nearest(name, names); near != "" {
			return misused("there is nothing called %q; did you mean %s?", name, near)
		}
		return misused("there is nothing called %q; nines list shows what there is", name)
	}
	f, err := a.load(name, nil)
	if err != nil {
		return err
	}
	p := a.page()
	a.printWarnings(f.DataWarnings...)
	p.Heading(name + ", a scenario")
	p.Line("")
	p.Scenario(f)
	return p.Print()
}

package cli

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"nines/experiments/internal/present"
	"nines/experiments/internal/present/language"
	"nines/experiments/results"
	"nines/sim/words"

	"github.com/spf13/cobra"
)

func (a *app) listCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "list [CATEGORY]",
		Short: "List the built-in scenarios, systems, products and faults",
		Long: "List the built-in scenarios (also called lessons) and the parts from which you can write your own. CATEGORY is " +
			words.List(present.Categories(), "or") + `.

Formulas are analytical results, such as Erlang C, to compare a simulation with.
Topics are short articles that nines explain prints.

Without a CATEGORY, list prints a one-screen overview. If the output goes to a
pipe or a file, the full list follows the overview.`,
		Example: `  nines list
  nines list products
  nines list all`,
		Args:      atMost("one category"),
		ValidArgs: present.Categories(),
		RunE: func(_ *cobra.Command, args []string) error {
			p := a.page()
			p.OneScreen = a.wantsOneScreen()
			if len(args) == 0 {
				p.List(a.catalog())
			} else if !p.ListCategory(a.catalog(), args[0]) {
				return unknown("category", args[0], present.Categories())
			}
			return p.Print()
		},
	}
}

// wantsOneScreen reports whether long output should stop after its introduction, which would
// otherwise scroll out of the terminal. Pipes get everything, for grep and less. So does
// --lang zh, because the translated lessons come after the introduction.
func (a *app) wantsOneScreen() bool {
	_, isTerminal := terminal(a.out)
	return isTerminal && a.language != language.Chinese
}

func (a *app) explainCommand() *cobra.Command {
	c := new(choice)
	command := &cobra.Command{
		Use:   "explain [NAME]",
		Short: "Describe a scenario, kind, key, topic or results folder",
		Long: `Describe a scenario, kind of system, product, fault, measure, key or topic. Any
other words, in English or Chinese, start a search. For a product, and for a kind
when the output is a terminal, explain prints one screen; -v prints the rest.

If NAME is a results folder, explain prints its stored results and a timeline of
one run per variant. It picks the first run that failed an expectation, or else
the first that violated a consistency check, or else the first run. A run that
this version of nines cannot reproduce has no timeline. If a folder has the same
name as a topic, write ./NAME.`,
		Example: `  nines explain cap
  nines explain postgres
  nines explain partition
  nines explain lognormal
  nines explain limits
  nines explain circuit breaker
  nines explain results/latest
  nines explain ./out --variant one --replication 3`,
		Args:              a.nameOrPhrase,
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
			return a.explain(strings.Join(args, " "), c)
		},
	}
	c.add(command)
	command.Flags().BoolVarP(&c.verbose, "verbose", "v", false, "print the full reference of a kind or product, the default values of a scenario, or all results of a folder")
	a.completeFlags(command, nil)
	return command
}

func (a *app) catalog() present.Catalog { return present.Catalog{Registry: a.registry} }

// explain prints what there is to say about everything of a name.
func (a *app) explain(name string, c *choice) error {
	found := a.catalog().Called(name)
	if len(found) == 0 || len(found) == 1 && yieldsToFiles(found[0], name) && isThere(name) {
		return a.explainElse(name, c)
	}
	if c.isMade() {
		return misused("--variant, --point and --replication choose runs of a results folder, and %s is %s", name, words.A(found[0].What()))
	}
	isLesson := func(s present.Subject) bool { return s.What() == "scenario" }
	if i := slices.IndexFunc(found, isLesson); i > 0 && a.language == language.Chinese && found[0].Kind == "topic" {
		found[0], found[i] = found[i], found[0] // lessons are translated, and topics are not
	}
	p := a.page()
	p.Verbose, p.OneScreen = c.verbose, a.wantsOneScreen() && !c.verbose
	p.Explain(a.catalog(), found)
	return p.Print()
}

// youngerNames became subjects when users could already have results folders of these names.
var youngerNames = []string{"modelling", "degraded", "unwritable", "erasure"}

// yieldsToFiles tells whether a subject is younger than some files and folders of its name.
// A project may well have a folder postgres that holds no results.
func yieldsToFiles(s present.Subject, typed string) bool {
	if s.Kind == "product" || s.Kind == "synonym" || slices.Contains(youngerNames, s.Name) {
		return !isFolder(typed) || isThere(filepath.Join(typed, "manifest.json"))
	}
	return s.Kind == "part" && (s.Name == "labels" || s.Name == "question" || s.Name == "tour" || s.Name == "challenge")
}

// explainElse explains a scenario of one's own, or tells what happened in a
// folder.
func (a *app) explainElse(name string, c *choice) error {
	if c.isMade() || isFolder(results.Followed(name)) || !isThere(name) && isFolder(name+".partial") {
		return a.explainFolder(name, c)
	}
	if !isPath(name) && name != stdin {
		return a.explainWords(name, c)
	}
	// The settings of products have dots, as files do.
	if dotted.MatchString(name) && !isThere(name) && !slices.Contains([]string{".yaml", ".yml", ".json"}, filepath.Ext(name)) && a.catalog().Search(name).Literal {
		return a.explainWords(name, c)
	}
	f, err := a.load(name, nil)
	if err != nil {
		return err
	}
	p := a.page()
	p.Verbose = c.verbose
	a.warnOfFiles(f)
	p.Heading(name + ", a scenario")
	p.Line("")
	p.Scenario(f)
	return p.Print()
}

var dotted = regexp.MustCompile(`^[\w-]+(\.[\w%-]+)+$`)

// explainWords explains words that are not exactly the name of a subject.
func (a *app) explainWords(query string, c *choice) error {
	p, found := a.page(), a.catalog().Search(query)
	if p.Key(a.catalog(), query) {
		p.Related(found)
		return p.Print()
	}
	names := a.catalog().Names()
	if i := slices.IndexFunc(names, func(n string) bool {
		return strings.EqualFold(strings.ReplaceAll(n, " ", "-"), strings.ReplaceAll(query, " ", "-"))
	}); i >= 0 {
		return a.explain(names[i], c)
	}
	if near := words.Nearest(query, names); near != "" && (found.Empty() || !found.Literal && strings.HasPrefix(near, query)) {
		return misused("there is nothing called %q; did you mean %s?", query, near)
	}
	if found.Empty() {
		return misused("there is nothing called %q; nines list shows the available names", query)
	}
	p.Matches(found)
	return p.Print()
}

// nameOrPhrase allows several arguments as the words of a search, but not several paths, nor
// several names that have nothing to do with each other.
func (a *app) nameOrPhrase(command *cobra.Command, args []string) error {
	if query := strings.Join(args, " "); len(args) > 1 && !isPath(query) {
		unknown := func(word string) bool { return len(a.catalog().Called(word)) == 0 }
		if slices.ContainsFunc(args, unknown) || !a.catalog().Search(query).Partial {
			return nil
		}
	}
	return atMost("one name, or words to search for")(command, args)
}

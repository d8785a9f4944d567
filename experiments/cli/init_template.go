package cli

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"nines/experiments/document"
	"nines/experiments/internal/lab/sketch"
	"nines/experiments/internal/present"
	"nines/experiments/internal/scenarios/yamledit"
	"nines/sim/words"

	"github.com/spf13/cobra"
)

// templateComments stand above the parts of a template. The designer has forms in their place.
var templateComments = map[string]string{
	"sites": `# Your zones or regions. With 0, each system sets its own number of machines:
# either a total, which is spread over all sites, or a number for each site.`,
	"links": `# The latency between sites. More: nines explain links`,
	"systems": `# The parts of your design. A kind is a product, such as postgres, redis or
# kafka, or service for your own code. In a service, "service" is the CPU time of
# a request, "check" the health check interval, and "calls" its dependencies.
# All keys of a kind: nines explain service -v, nines explain postgres -v`,
	"load": `# Your traffic. "open" is the rate of requests. A response after the deadline
# counts as a failure.`,
	"faults": `# What fails. "life" is the time to failure, and "repair" the time to repair.
# With each(), every machine fails independently. --assume-rates gives typical
# failure rates to the balancers, machines and zones that have none here.
# For a provider with an SLA: {crash: NAME, availability: 99.9%, mttr: 30m}`,
	"measure": `# How long nines run simulates. A review is always about a year.`,
	"expect":  `# Your SLO: the share of requests that complete, including asynchronous work.`,
}

// templates returns the designer's templates without the first, which is empty and cannot be run.
func (a *app) templates() []sketch.Template { return sketch.NewPalette(a.registry).Templates[1:] }

func (a *app) templateNames() (names []string) {
	for _, t := range a.templates() {
		names = append(names, t.Name)
	}
	return names
}

func (a *app) completeTemplate(_ *cobra.Command, _ []string, typed string) ([]string, cobra.ShellCompDirective) {
	names := slices.DeleteFunc(a.templateNames(), func(name string) bool { return !strings.HasPrefix(name, typed) })
	return names, cobra.ShellCompDirectiveNoFileComp
}

// writeTemplate writes a template into the file that the arguments name, or else into NAME.yaml.
func (a *app) writeTemplate(name string, args []string) error {
	i := slices.Index(a.templateNames(), name)
	if i < 0 {
		return misused("there is no template %q; choose %s", name, words.List(a.templateNames(), "or"))
	}
	path := name + ".yaml"
	if len(args) > 0 {
		path = args[0]
	}
	if _, file := filepath.Split(path); file == "" {
		return misused("--template needs the name of a file, such as %s.yaml", name)
	}
	argument := path
	if filepath.Base(path) == path && filepath.Ext(path) == "" { // or it could mean a shipped scenario
		argument = "./" + path
	}
	argument = document.Printable(present.Argument(argument))
	switch err := writeNew(path, commented(a.templates()[i].Text, argument)); {
	case errors.Is(err, fs.ErrExist):
		return misused("%s exists, and nothing is overwritten: name a new file", argument)
	case err != nil:
		return misused("%w", err)
	}
	p := newPage(a.out)
	p.Heading("the design " + name + " in " + argument)
	p.Paragraphs("Its comments say what to change. To see what breaks, and what to improve first:")
	p.Line("\n  nines review %s", argument)
	return p.Print()
}

// commented returns the text of a template with comments for a newcomer.
func commented(template, file string) string {
	var b strings.Builder
	b.WriteString(yamledit.Comment("#", fmt.Sprintf(`Change this design until it looks like yours. Then:
  nines review %[1]s   what breaks, and what to change first
  nines year %[1]s     only the availability
  nines lab %[1]s      edit and watch it in a browser`, file)))
	for line := range strings.Lines(template) {
		if key, _, _ := strings.Cut(line, ":"); templateComments[key] != "" {
			b.WriteString("\n" + templateComments[key] + "\n")
		}
		b.WriteString(line)
	}
	return b.String()
}

// writeNew writes a file that must not exist yet.
func writeNew(path, text string) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		return err
	}
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
	if err != nil {
		return err
	}
	_, err = file.WriteString(text)
	if err = errors.Join(err, file.Close()); err != nil {
		_ = os.Remove(path) // or the next try would find the name taken
	}
	return err
}

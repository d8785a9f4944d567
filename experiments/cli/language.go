package cli

import (
	"slices"

	"nines/experiments/internal/present"
	"nines/experiments/internal/present/language"
	"nines/experiments/report"

	"github.com/spf13/cobra"
)

// translated are the commands that have something to say in another language.
var translated = []string{"list", "explain", "run", "sweep", "plot", "grade", "lab", "year", "review"}

// declareLanguage gives them the flag --lang.
func (a *app) declareLanguage(root *cobra.Command) {
	set := func(tag string) (err error) {
		a.language, err = language.Parse(tag)
		return err
	}
	tags := cobra.FixedCompletions([]string{string(language.English), string(language.Chinese)}, cobra.ShellCompDirectiveNoFileComp)
	for _, command := range root.Commands() {
		if slices.Contains(translated, command.Name()) {
			usage := "the language of the built-in scenarios, and of conclusions and figures"
			switch command.Name() {
			case "year":
				usage = "the language of the HTML report"
			case "review":
				usage = "the language of the output and the HTML report"
			}
			command.Flags().Var(flagValue{"en|zh", string(language.English), set}, "lang", usage)
			_ = command.RegisterFlagCompletionFunc("lang", tags) // fails only for a flag that is not there
		}
	}
}

// style is that of standard output. Whoever asks for Chinese can read it, whatever the
// locale says.
func (a *app) style() report.Style {
	style := styleOf(a.out)
	style.Unicode = style.Unicode || a.language == language.Chinese
	return style
}

// page begins a text for standard output, in the language of --lang.
func (a *app) page() *present.Page {
	p := present.NewPage(a.out, a.style(), invoked())
	p.Language = a.language
	return p
}

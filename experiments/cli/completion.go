package cli

import (
	"cmp"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"nines/experiments"
	"nines/sim/words"

	"github.com/spf13/cobra"
)

// A shell asks the program itself what a word could become: cobra calls the
// functions below for that. They never fail and never say anything.

// completeScenario completes the name of a scenario, or of a file with one.
func (a *app) completeScenario(_ *cobra.Command, args []string, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
	if len(args) > 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	var names []cobra.Completion
	for _, name := range a.registry.Shipped(experiments.Lessons) {
		names = append(names, cobra.CompletionWithDesc(name, a.catalog().Shipped(name).Sentence))
	}
	return withFiles(names, word)
}

// completeSubject completes the name of something that can be explained.
func (a *app) completeSubject(_ *cobra.Command, args []string, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
	if len(args) > 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	kinds := make(map[string][]string)
	for _, s := range a.catalog().Subjects() {
		kinds[s.Name] = words.Once(kinds[s.Name], s.What())
	}
	var names []cobra.Completion
	for name, of := range kinds {
		names = append(names, cobra.CompletionWithDesc(name, strings.Join(of, ", ")))
	}
	slices.Sort(names)
	return withFiles(names, word)
}

// withFiles completes a word with names, and as the path of a scenario's file.
func withFiles(names []cobra.Completion, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
	if strings.HasPrefix(word, "~") {
		return nil, cobra.ShellCompDirectiveDefault // the shell knows what that is
	}
	return withPaths(beginning(names, word), paths(word, func(name string) bool {
		return strings.HasSuffix(name, ".yaml") || strings.HasSuffix(name, ".yml")
	}))
}

// folders completes the name of a folder.
func folders(_ *cobra.Command, _ []string, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
	if strings.HasPrefix(word, "~") {
		return nil, cobra.ShellCompDirectiveFilterDirs
	}
	return withPaths(nil, paths(word, func(string) bool { return false }))
}

// withPaths adds paths to names. Behind a folder no space is put, for it may
// only be the beginning.
func withPaths(names, paths []cobra.Completion) ([]cobra.Completion, cobra.ShellCompDirective) {
	isFile := func(path string) bool { return !strings.HasSuffix(path, "/") }
	if len(names) > 0 || slices.ContainsFunc(paths, isFile) {
		return append(names, paths...), cobra.ShellCompDirectiveNoFileComp
	}
	return paths, cobra.ShellCompDirectiveNoFileComp | cobra.ShellCompDirectiveNoSpace
}

// paths are the files that begin with a word and are wanted, and the folders
// in which more may be.
func paths(word string, wanted func(name string) bool) (found []cobra.Completion) {
	dir, start := filepath.Split(word)
	here := cmp.Or(dir, ".")
	entries, err := os.ReadDir(here)
	if err != nil {
		return nil
	}
	for _, entry := range entries {
		name := entry.Name()
		isHidden := strings.HasPrefix(name, ".") && start == ""
		info, err := os.Stat(filepath.Join(here, name)) // of what a link leads to
		switch {
		case !strings.HasPrefix(name, start), isHidden, err != nil:
		case info.IsDir():
			found = append(found, dir+name+"/")
		case wanted(name):
			found = append(found, dir+name)
		}
	}
	return found
}

// beginning keeps the completions that begin with a word.
func beginning(all []cobra.Completion, word string) (kept []cobra.Completion) {
	for _, completion := range all {
		if strings.HasPrefix(completion, word) {
			kept = append(kept, completion)
		}
	}
	return kept
}

// completeSetting completes key=value for a scenario that was named already:
// first the key, then its value. Earlier settings count, for another kind of
// system has other parameters.
func (a *app) completeSetting(earlier *[]string) cobra.CompletionFunc {
	return func(_ *cobra.Command, args []string, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
		const only = cobra.ShellCompDirectiveNoFileComp | cobra.ShellCompDirectiveNoSpace
		if len(args) == 0 || args[0] == stdin {
			return nil, only
		}
		file, err := a.load(args[0], *earlier)
		if err != nil {
			file, err = a.load(args[0], nil)
		}
		if err != nil {
			return nil, only
		}
		var keys, values []cobra.Completion
		for _, s := range a.settables(file) {
			key, description := s.keyword()
			keys = append(keys, cobra.CompletionWithDesc(key, description))
			for _, value := range s.values() {
				values = append(values, key+value)
			}
		}
		if strings.Contains(word, "=") {
			return beginning(values, word), cobra.ShellCompDirectiveNoFileComp
		}
		return beginning(keys, word), only
	}
}

// completeFlags completes the values of the flags that a command has. The
// settings are those that were given before the word in question.
func (a *app) completeFlags(command *cobra.Command, earlier *[]string) {
	functions := map[string]cobra.CompletionFunc{
		"set": a.completeSetting(earlier), "most": a.completeMost(earlier), "out": folders, "nines": folders, "variant": completeVariant,
	}
	for _, name := range []string{
		"seed", "replications", "workers", "point", "replication", "node", "kind", "from", "to", "operation", "cause", "watch", "soak", "ledger", "port",
	} {
		functions[name] = nothing
	}
	for name, function := range functions {
		if command.Flags().Lookup(name) == nil {
			continue
		}
		if err := command.RegisterFlagCompletionFunc(name, function); err != nil {
			panic(err) // the flag is there, and nobody else completes it
		}
	}
}

// nothing completes what cannot be guessed.
func nothing(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
	return nil, cobra.ShellCompDirectiveNoFileComp
}

// shells are those that completion is written for.
var shells = []string{"bash", "zsh", "fish", "powershell"}

func (a *app) completionCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "completion SHELL",
		Short: "Print a completion script for bash, zsh, fish or powershell",
		Long: `Print a script that lets a shell complete commands, scenarios, names to explain,
flags, and for --set the keys of the scenario and their values:

  nines run cap --set sys<TAB>

To enable it, add the line for your shell to its startup file:

  ~/.bashrc                   source <(nines completion bash)
  ~/.zshrc                    source <(nines completion zsh), below compinit
  ~/.config/fish/config.fish  nines completion fish | source
  $PROFILE                    nines completion powershell | Out-String | Invoke-Expression`,
		Example:           `  source <(nines completion bash)`,
		Args:              exactly("the name of a shell: bash, zsh, fish or powershell"),
		ValidArgsFunction: cobra.FixedCompletions(shells, cobra.ShellCompDirectiveNoFileComp),
		RunE: func(command *cobra.Command, args []string) error {
			if !slices.Contains(shells, args[0]) {
				return unknown("shell", args[0], shells)
			}
			return script(command.Root(), args[0], a.out)
		},
	}
}

// script writes what a shell has to read.
func script(root *cobra.Command, shell string, out io.Writer) error {
	switch shell {
	case "bash":
		if err := root.GenBashCompletionV2(out, true); err != nil {
			return err
		}
		_, err := io.WriteString(out, bareBash)
		return err
	case "zsh":
		return root.GenZshCompletion(out)
	case "fish":
		return root.GenFishCompletion(out, true)
	}
	return root.GenPowerShellCompletionWithDesc(out)
}

// bareBash stands in for the package bash-completion where it is missing. The
// words are joined again before they are used, so that parting a quoted one at
// its spaces does no harm.
const bareBash = `
if ! declare -F _get_comp_words_by_ref >/dev/null; then
    __nines_init_completion()
    {
        COMPREPLY=()
        local line=${COMP_LINE:0:COMP_POINT}
        read -ra words <<<"$line"
        [[ $line == *[[:space:]] ]] && words+=('')
        cword=$((${#words[@]} - 1))
        cur=${words[cword]}
        prev=${words[cword-1]}
    }
fi
`

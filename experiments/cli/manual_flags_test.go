package cli

import (
	"cmp"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"nines/experiments/internal/vocabulary/intro"
	"nines/experiments/systems"
	"nines/sim/golden"
)

// TestManualHasAllFlags keeps the commands of the reference as their help has them.
func TestManualHasAllFlags(t *testing.T) {
	const page, start, end = "../../docs/reference/commands.md", "<!-- help: each command -->\n", "<!-- end -->\n"
	raw, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	before, rest, _ := strings.Cut(string(raw), start)
	_, after, found := strings.Cut(rest, end)
	if !found {
		t.Fatalf("%s has no region from %s to %s", page, start, end)
	}
	list, sections := "\n| command | what it does |\n|---|---|\n", ""
	for _, command := range (&app{registry: systems.Builtin()}).rootCommand().Commands() {
		if command.IsAvailableCommand() {
			list += fmt.Sprintf("| [%s](#%[1]s) | %s |\n", command.Name(), asMarkdown(command.Short))
			sections += commandSection(command)
		}
	}
	golden.Equal(t, page, before+start+list+sections+"\n"+end+after)
}

var pageOfManual = regexp.MustCompile("`?(docs/([a-z/-]+\\.md))`?")

// asMarkdown returns plain text as one line, in which the pages of the manual are links.
func asMarkdown(text string) string {
	return pageOfManual.ReplaceAllString(intro.MarkdownCell(text), "[$1](../$2)")
}

func commandSection(command *cobra.Command) string {
	text := fmt.Sprintf("\n## %s\n\n`%s`\n", command.Name(), strings.TrimSuffix(command.UseLine(), " [flags]"))
	for paragraph := range strings.SplitSeq(strings.Trim(cmp.Or(command.Long, command.Short+"."), "\n"), "\n\n") {
		if strings.HasPrefix(paragraph, " ") || strings.Contains(paragraph, "\n ") {
			text += "\n```\n" + paragraph + "\n```\n"
		} else {
			text += "\n" + asMarkdown(paragraph) + "\n"
		}
	}
	flags := ""
	command.Flags().VisitAll(func(f *pflag.Flag) {
		if row := flagRow(f); !f.Hidden {
			typed := strings.ReplaceAll(strings.TrimSpace(fmt.Sprint(row[0])), "|", `\|`)
			flags += fmt.Sprintf("| `%s` | %s |\n", typed, asMarkdown(fmt.Sprint(row[1])))
		}
	})
	if flags != "" {
		text += "\n| flag | meaning |\n|---|---|\n" + flags
	}
	return text
}

package cli_test

import (
	"encoding/json"
	"errors"
	"html"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/systems"
	"nines/sim/tier"
)

// doubtful has an unreached system, a guess, a key without effect, and a fault that is too rare for a run.
const doubtful = `
systems:
  web: {kind: service, machines: 2, balancer: caller, service: guess(20ms), choices: 3}
  ledger: {kind: register, replicas: 1}
load: {users: {calls: web, open: 5/s}}
faults: {wear: {crash: each(web), life: exponential(90d), repair: exponential(1h)}}
measure: {to: 5s}
study: {axes: {systems.web.machines: [2, 3]}, replications: 2}
`

var markup = regexp.MustCompile(`<[^>]*>`)

// visibleText returns the words of a page or a figure, on one line.
func visibleText(t *testing.T, pattern string) string {
	t.Helper()
	paths, _ := filepath.Glob(pattern)
	if paths == nil {
		t.Fatalf("there is no %s", pattern)
	}
	raw, err := os.ReadFile(paths[0])
	if err != nil {
		t.Fatal(err)
	}
	return oneLine(html.UnescapeString(markup.ReplaceAllString(string(raw), " ")))
}

func TestEveryOutputHasTheSameCaveats(t *testing.T) {
	tier.Middle(t)
	for _, c := range []struct{ command, document, page, figure string }{
		{"run", "", "report.html", ""},
		{"sweep", "", "report.html", ""},
		{"spof --replications 1", "spof.json", "report.html", "losses.svg"},
		{"year --goal 99% --budget 300ms", "year.json", "", "risks.svg"},
		{"sweep --year --goal 99% --budget 600ms", "curves.json", "", "*nines*.svg"},
		{"find --goal 99% --vary systems.web.machines=2,3 --budget 600ms", "find.json", "", "frontier.svg"},
		{"find --goal 99% --most load.users.open --budget 200ms", "most.json", "", "capacity.svg"},
	} {
		t.Run(c.command, func(t *testing.T) {
			scenario, dir := filepath.Join(t.TempDir(), "s.yaml"), filepath.Join(t.TempDir(), "out")
			write(t, scenario, doubtful)
			_, terminal, said := call(systems.Builtin(), append(strings.Fields(c.command), scenario, "-q", "-o", dir)...)
			var stored struct{ RankedCaveats caveat.List }
			raw, err := os.ReadFile(filepath.Join(dir, c.document))
			if c.document == "" { // the folder of runs does not keep what --json prints
				_, printed, _ := call(systems.Builtin(), c.command, scenario, "--json", "-o", dir+"-json")
				raw, err = []byte(printed), nil
			}
			if err := errors.Join(err, json.Unmarshal(raw, &stored)); err != nil {
				t.Fatal(err, said)
			}
			all := stored.RankedCaveats
			if len(all.Only(caveat.Guessed, caveat.GuessedCapacity, caveat.NoEffect)) != 2 || !slices.Equal(all[0].Parts, []string{"ledger"}) {
				t.Fatalf("the caveats are %q", all)
			}
			if isYearly := strings.Contains(c.command, "--goal"); isYearly != (all.Premises() != nil) {
				t.Errorf("the premises are %q", all.Premises())
			}
			outputs := map[string]string{"terminal": terminal}
			if c.document == "" || c.document == "curves.json" {
				_, outputs["compare"], _ = call(systems.Builtin(), "compare", dir, dir)
			}
			_, outputs["explain"], _ = call(systems.Builtin(), "explain", dir)
			if c.page != "" {
				outputs["page"] = visibleText(t, filepath.Join(dir, c.page))
			}
			firstParagraph, _, _ := strings.Cut(terminal, "\n\n")
			for rank, one := range all {
				leads := rank < 2 || one.Code == caveat.IndependentReplicas
				if strings.Contains(oneLine(firstParagraph), one.Statement()) != leads {
					t.Errorf("%s has rank %d, and the first paragraph is:\n%s", one.Code, rank+1, firstParagraph)
				}
				for name, text := range outputs {
					if !strings.Contains(oneLine(text), one.Statement()) {
						t.Errorf("%s lacks %q", name, one.Statement())
					}
				}
			}
			if c.figure != "" && !strings.Contains(visibleText(t, filepath.Join(dir, c.figure)), all[0].Statement()) {
				t.Errorf("the figure lacks %q", all[0].Statement())
			}
		})
	}
}

func TestAVariantThatBypassesASystemIsNamed(t *testing.T) {
	tier.Middle(t)
	scenario := filepath.Join(t.TempDir(), "s.yaml")
	write(t, scenario, `
systems: {web: {kind: service}, db: {kind: raft, replicas: 3}}
load: {users: {calls: web, open: 5/s}}
measure: {to: 5s}
study: {variants: {wired: {systems.web.calls.db: {}}, bare: {}}}
`)
	for _, command := range []string{"run --replications 1", "hunt --worlds 4"} {
		_, out, said := call(systems.Builtin(), append(strings.Fields(command), scenario, "-o", filepath.Join(t.TempDir(), "out"))...)
		if !strings.Contains(oneLine(out), `For "bare": No workload reaches "db"`) {
			t.Errorf("%s says:\n%s%s", command, out, said)
		}
	}
}

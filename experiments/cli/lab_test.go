//go:build unix

package cli_test

import (
	"bytes"
	"encoding/json"
	"io"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"nines/experiments"
	"nines/experiments/cli"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/lab/bundle"
	"nines/experiments/systems"
	"nines/sim/tier"
)

const labScenario = `# my comment
links: {default: 'empirical("rtt.csv")'}
systems: {store: {kind: register}}
load: {users: {calls: store, open: 10/s}}
measure: {to: 1s}
`

// labDesk moves to an empty folder, and gives the program a source and a go command that
// builds it in no time. It fails at the program that $BROKEN names, and stays half way through $STUCK.
func labDesk(t *testing.T) {
	root := t.TempDir()
	const script = `#!/bin/sh
if [ "$1" = env ]; then printf '%s\n' "${0%/*}" off; exit; fi
if [ "$1" = list ]; then echo first second third; exit; fi
while [ "$1" != -o ]; do shift; done
echo first >&2
case ${2##*/} in
"$BROKEN") echo 'no space left' >&2; exit 1 ;;
"$STUCK") while :; do :; done ;;
esac
: >"$2"`
	if err := os.CopyFS(root, fstest.MapFS{"go": {Data: []byte(script), Mode: 0o777}, "lib/wasm/wasm_exec.js": {}}); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"PATH", "HOME", "XDG_CACHE_HOME"} {
		t.Setenv(name, root)
	}
	t.Chdir(t.TempDir())
	write(t, "rtt.csv", "rtt (ms)\r\n1.5\r\n2.5\r\n")
	before := cli.Source
	cli.Source = fstest.MapFS{"go.mod": {}}
	t.Cleanup(func() { cli.Source = before })
}

// runLab runs nines lab, and returns its exit code and standard error.
func runLab(registry *experiments.Registry, args ...string) (int, string) {
	var said bytes.Buffer
	return cli.Run(registry, append([]string{"lab"}, args...), nil, io.Discard, &said), said.String()
}

// writtenLab writes a lab, and returns what it starts with and standard error.
func writtenLab(t *testing.T, args ...string) (start bundle.Start, said string) {
	t.Helper()
	code, said := runLab(systems.Builtin(), append(args, "-o", "out")...)
	raw, _ := os.ReadFile(filepath.Join("out", "lab.json"))
	if err := json.Unmarshal(raw, &start); code != 0 || err != nil {
		t.Fatalf("exit code %d, %v: %s", code, err, said)
	}
	return start, said
}

func TestLabStart(t *testing.T) {
	labDesk(t)
	if start, said := writtenLab(t); start != (bundle.Start{}) || !strings.Contains(said, "building") {
		t.Errorf("the first lab: %+v\n%s", start, said)
	}
	start, said := writtenLab(t, "cap", "--lang", "zh")
	if start.Language != "zh" || *start.Scenario != (bundle.Scenario{Name: "cap"}) || strings.Contains(said, "building") || strings.Contains(said, "own") {
		t.Errorf("a lesson: %q, %+v\n%s", start.Language, start.Scenario, said)
	}
}

func TestLabScenarioNeedsNoFiles(t *testing.T) {
	tier.Middle(t)
	labDesk(t)
	const inline = "files:\n    rtt.csv: |\n      rtt (ms)\n      7\n"
	for name, c := range map[string]struct {
		text, keeps string
		adds        bool
	}{
		"plain":      {labScenario, labScenario, true},
		"windows":    {"\ufeff" + strings.ReplaceAll(strings.TrimSpace(labScenario), "\n", "\r\n"), labScenario, true},
		"marks":      {"---\n" + labScenario + "...\n", labScenario, true},
		"some files": {strings.ReplaceAll(inline, "rtt.csv", "other.csv") + labScenario, labScenario, true},
		"all files":  {inline + labScenario, inline + labScenario, false},
		"flow":       {"{ " + strings.ReplaceAll(labScenario, "}\n", "},\n") + "}", "kind: register", true},
	} {
		write(t, "mine.yaml", c.text)
		start, said := writtenLab(t, "./mine.yaml")
		got := start.Scenario
		if got.Name != "mine.yaml" || !strings.Contains(got.Text, c.keeps) || strings.Contains(said, "includes the data of") != c.adds ||
			strings.Contains(said, "without its comments") != (name == "flow") {
			t.Errorf("%s: %+v\n%s", name, got, said)
		}
		want, err := decode.FileIn(os.DirFS("."), "mine.yaml", []byte(c.text), nil, systems.Builtin())
		if err != nil {
			t.Fatal(err)
		}
		alone, err := decode.File(got.Name, []byte(got.Text), nil, systems.Builtin())
		if err != nil || len(document.Differences(want.Tree, alone.Tree)) > 0 {
			t.Errorf("%s is another scenario in the lab: %v\n%s", name, err, got.Text)
		}
	}
}

func TestLabRefusesBeforeItBuilds(t *testing.T) {
	labDesk(t)
	write(t, "wrong.yaml", strings.Replace(labScenario, "register", "registre", 1))
	write(t, "own.yaml", strings.Replace(labScenario, "register", "mine", 1))
	write(t, "index.html", "mine")
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer taken.Close()
	_, port, _ := net.SplitHostPort(taken.Addr().String())
	registry := systems.Builtin()
	own := *registry.System("register")
	own.Kind = "mine"
	registry.Systems = append(registry.Systems, &own)
	refused := func(args, want string) {
		code, said := runLab(registry, strings.Fields(args)...)
		if code != cli.Misused || !strings.Contains(said, want) || strings.Contains(said, "building") {
			t.Errorf("%s: exit code %d, want %q in\n%s", args, code, want, said)
		}
	}
	refused("wrong.yaml -o out", "wrong.yaml:3:25")
	refused("own.yaml -q -o out", "not this program's own kind mine")
	refused("-o .", "index.html")
	refused("-o rtt.csv", "not a directory")
	refused("-o out --port 8080", "only one of them")
	refused("--port "+port, "name another port")
	t.Setenv("PATH", t.TempDir())
	refused("-o out", "install Go")
	refused("cap", "install Go")
	cli.Source = nil
	refused("-o out", "does not carry the source")
	if _, err := os.Stat("out"); err == nil {
		t.Error("a folder was left")
	}
}

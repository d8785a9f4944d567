package cli_test

import (
	"bytes"
	"encoding/json"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"nines/experiments/cli"
	"nines/sim/tier"
)

// TestInitSystem adds a kind of system to a copy of what it needs to know, lays
// that over the source, and does what it prints.
func TestInitSystem(t *testing.T) {
	tier.Middle(t)
	if _, err := exec.LookPath("go"); err != nil || testing.Short() {
		t.Skip("no go command, or no time for it")
	}
	t.Parallel()
	source, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	copied := t.TempDir()
	for _, name := range []string{"go.mod", "experiments/systems/systems.go", "experiments/cli/doc.go"} {
		raw, err := os.ReadFile(filepath.Join(source, name))
		if err == nil {
			err = os.MkdirAll(filepath.Join(copied, filepath.Dir(name)), 0o777)
		}
		if err != nil {
			t.Fatal(err)
		}
		write(t, filepath.Join(copied, name), string(raw))
	}
	var out, said bytes.Buffer
	if code := cli.Main([]string{"init", "--system", "coordination/lock", "--nines", copied}, nil, &out, &said); code != cli.Met {
		t.Fatalf("code %d: %s", code, said.String())
	}
	overlay := map[string]map[string]string{"Replace": {}}
	err = filepath.WalkDir(copied, func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			overlay["Replace"][source+strings.TrimPrefix(name, copied)] = name
		}
		return err
	})
	raw, failure := json.Marshal(overlay)
	if err != nil || failure != nil {
		t.Fatal(err, failure)
	}
	laid := filepath.Join(copied, "overlay.json")
	write(t, laid, string(raw))
	packages := []string{"./nodes/coordination/lock", "./experiments/systems/lock"}
	if next := "\n  go test " + strings.Join(packages, " "); !strings.Contains(out.String(), next) {
		t.Errorf("it does not tell how to test:\n%s", out.String())
	}
	if list := textOf(t, copied, "experiments/systems/systems.go"); !strings.Contains(list, "\tlock.Kind(),\n\t\t},") {
		t.Errorf("the kind is not the last one, so the laws may take it as the helper of others:\n%s", list)
	}
	// A lesson called lock is shipped.
	if _, err := os.Stat(filepath.Join(copied, "experiments/systems/lock/lessons/my-lock.yaml")); err != nil || !strings.Contains(out.String(), "run my-lock") {
		t.Errorf("the lesson has no name of its own: %v\n%s", err, out.String())
	}
	for _, folder := range packages { // which exist for the compiler only
		inModule(t, source, "go test -c -vet=off -overlay "+laid+" -o "+copied+"/tests "+folder)
		inModule(t, copied, "./tests")
	}
	if badly := inModule(t, copied, "gofmt -l ."); badly != "" {
		t.Errorf("gofmt would change %s", badly)
	}
}

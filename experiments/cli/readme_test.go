package cli_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"nines/sim/golden"
)

// blocks returns the fenced code blocks of README.md in one language.
func blocks(t *testing.T, language string) []string {
	t.Helper()
	readme, err := os.ReadFile("../../README.md")
	if err != nil {
		t.Fatal(err)
	}
	var found []string
	fence := regexp.MustCompile("(?s)```" + language + "\n(.*?)```")
	for _, match := range fence.FindAllStringSubmatch(string(readme), -1) {
		found = append(found, match[1])
	}
	return found
}

func write(t *testing.T, path, text string) {
	t.Helper()
	if err := os.WriteFile(path, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
}

// TestReadme compiles the program that has the protocol of README.md, and sweeps the
// scenario there with it: the answer and the curve that it shows must come out.
func TestReadme(t *testing.T) {
	if _, err := exec.LookPath("go"); err != nil {
		t.Skip("no go command to compile README's program with")
	}
	programs, scenarios := blocks(t, "go"), blocks(t, "yaml")
	if len(programs) != 1 || len(scenarios) != 1 {
		t.Fatalf("README.md has %d protocols and %d scenarios, want 1 of each", len(programs), len(scenarios))
	}
	starter, err := os.ReadFile("starter/main.go.txt")
	if err != nil || !strings.Contains(string(starter), programs[0]) {
		t.Errorf("nines init writes another protocol than README.md shows (%v)", err)
	}
	if lines := strings.Count(string(starter), "\n"); lines >= 60 {
		t.Errorf("the student's program takes %d lines, want under 60", lines)
	}
	dir := t.TempDir()
	main := filepath.Join(dir, "main.go")
	write(t, main, string(starter))
	binary := filepath.Join(dir, "student")
	if out, err := exec.Command("go", "build", "-o", binary, main).CombinedOutput(); err != nil {
		t.Fatalf("README's program does not compile: %v\n%s", err, out)
	}
	write(t, filepath.Join(dir, "shop.yaml"), scenarios[0])
	sweep := exec.Command(binary, "sweep", "shop.yaml", "-o", "out")
	sweep.Dir = dir
	out, _ := sweep.Output() // two points miss the goal
	if said, _, _ := strings.Cut(string(out), "\n"); !slices.Contains(blocks(t, "text"), said+"\n") || !strings.Contains(string(out), "1 of 2 expectations met") {
		t.Errorf("README's scenario:\n%s", out)
	}
	curve, err := os.ReadFile(filepath.Join(dir, "out", "plots", "1-curve-yield.svg"))
	if err != nil {
		t.Fatal(err)
	}
	golden.Equal(t, "../../plots/testdata/shop.svg", curve)
}

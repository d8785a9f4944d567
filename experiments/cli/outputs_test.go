package cli_test

import (
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"nines/experiments/cli"
	"nines/experiments/systems"
)

const measuredScenario = `systems: {web: {kind: service, service: 'empirical("data.csv", "latency", ms)'}}
load: {users: {calls: web, open: 2/s}}
faults: {wear: {crash: web, life: exponential(30d), repair: 1h}}
measure: {to: 2s}
study: {replications: 2}
`

const composedShop = "services:\n  web: {image: shop, ports: ['80:80'], env_file: web.env, volumes: ['.:/app']}\n"

// workingFolder goes to a new folder with a measured scenario, and some more files.
func workingFolder(t *testing.T, more map[string]string) {
	t.Helper()
	t.Chdir(t.TempDir())
	files := map[string]string{"s.yaml": measuredScenario, "data.csv": "latency\n4\n5\n"}
	maps.Copy(files, more)
	for name, text := range files {
		putFile(t, name, text)
	}
}

func putFile(t *testing.T, name, text string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(name), 0o777); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
}

// filesBelow returns the text of each regular file in a folder or below it.
func filesBelow(t *testing.T, dir string) map[string]string {
	t.Helper()
	files := map[string]string{}
	if err := filepath.WalkDir(dir, func(name string, e fs.DirEntry, err error) error {
		if err == nil && e.Type().IsRegular() {
			files[name] = textOf(t, name)
		}
		return err
	}); err != nil {
		t.Fatal(err)
	}
	return files
}

// typing runs a command line without quotes, and returns its standard error.
func typing(t *testing.T, code int, line string) string {
	t.Helper()
	_, said := endsWith(t, code, systems.Builtin(), strings.Fields(line)...)
	return said
}

func TestNoCommandOverwritesAnInput(t *testing.T) {
	workingFolder(t, map[string]string{
		"exam.yaml":     measuredScenario + "challenge: {task: Serve all., may: [systems.web.machines], goal: ['yield(users) > 1%'], replications: 8}\n",
		"in/ann/a.yaml": measuredScenario, "in/ann/notes.txt": "my notes", "patch.yaml": "{}",
		"app/compose.yaml": composedShop, "app/web.env": "A=1\n",
		"known.yaml": `systems.web.service: 'empirical("data.csv", "latency", ms)'` + "\n",
	})
	typing(t, cli.Met, "run s.yaml -o stored")
	typing(t, cli.Met, "sweep s.yaml --shard 1/1 -o part")
	for _, err := range []error{
		os.Symlink("s.yaml", "soft.xml"), os.Link("s.yaml", "hard.xml"), os.Symlink("in/ann/a.yaml", "soft.csv"),
		os.Symlink("stored/plots", "figures"), os.Link("part/runs.csv", "part.xml"),
	} {
		if err != nil {
			t.Skip(err)
		}
	}
	before := filesBelow(t, ".")
	for _, line := range []string{
		"run s.yaml --junit s.yaml", "sweep s.yaml --junit ./s.yaml", "year s.yaml --junit soft.xml", "spof s.yaml --junit hard.xml",
		"review s.yaml --junit data.csv", "sweep s.yaml --year --junit data.csv", "run ./soft.xml --junit s.yaml",
		"run s.yaml -o new --junit new/../s.yaml",
		"run s.yaml -o stored --resume --junit stored/runs.csv",
		"sweep s.yaml --on kubernetes --shards 1 --image i --volume v --patch patch.yaml --dry-run -o new --junit patch.yaml",
		"merge part -o new --junit part.xml",
		"trace stored --diagram stored/runs.csv", "trace stored --diagram figures/1-timeline-yield.svg",
		"grade exam.yaml in -o data.csv", "grade exam.yaml in -o in/ann/notes.txt", "grade exam.yaml in -o soft.csv",
		"import app --force -o app/compose.yaml", "import app --force -o app/web.env",
		"import app --with known.yaml --force -o known.yaml", "import app --with known.yaml --force -o data.csv",
	} {
		if said := typing(t, cli.Misused, line); !strings.Contains(said, "is an input too") {
			t.Errorf("%s: %s", line, said)
		}
		if !maps.Equal(before, filesBelow(t, ".")) {
			t.Fatalf("%s has written something", line)
		}
	}
	scenario, err := os.Open("s.yaml")
	if err != nil {
		t.Fatal(err)
	}
	defer scenario.Close()
	var said strings.Builder
	if code := cli.Main([]string{"run", "-", "--junit", "s.yaml"}, scenario, &said, &said); code != cli.Misused || !strings.Contains(said.String(), "standard input") {
		t.Errorf("exit code %d: %s", code, &said)
	}
	typing(t, cli.Met, "plot stored --dark -o figures")
	for name, text := range before {
		if textOf(t, name) != text {
			t.Errorf("%s has changed", name)
		}
	}
	// An earlier output may be replaced, even among the inputs.
	for range 2 {
		typing(t, cli.Met, "run s.yaml -o stored --resume --junit stored/junit.xml")
		typing(t, cli.Met, "trace stored --diagram stored/diagram.svg")
		typing(t, cli.Failed, "grade exam.yaml in -o in/grades.csv")
		typing(t, cli.Met, "import app --force -o app/shop.yaml")
	}
}

func TestAnAdoptedScenarioWarnsOfNewMeasurements(t *testing.T) {
	workingFolder(t, nil)
	typing(t, cli.Met, "run s.yaml -o stored")
	putFile(t, "adopted.yaml", textOf(t, "stored/scenario.yaml"))
	putFile(t, "data.csv", "latency\n400\n500\n")
	for _, line := range []string{"run adopted.yaml -q -o again", "explain ./adopted.yaml"} {
		if said := typing(t, cli.Met, line); !strings.Contains(said, "data.csv is not used") {
			t.Errorf("%s: %q", line, said)
		}
	}
	if said := typing(t, cli.Met, "replay stored") + typing(t, cli.Met, "plot again"); strings.Contains(said, "data.csv") || strings.Contains(said, "redrawn") {
		t.Errorf("a stored folder does not stand by itself: %s", said)
	}
}

func TestArgumentsOfSeveralLinesStayInComments(t *testing.T) {
	workingFolder(t, map[string]string{"w.yaml": "systems: {web: {kind: service}}\nload: {users: {calls: web, open: 5/s}}\nmeasure: {to: 10s}\n"})
	endsWith(t, cli.Met, systems.Builtin(), "find", "w.yaml", "--goal", "latency(users, p50) < 1s", "--vary", "systems.web.machines=1,2",
		"--cost", "systems.web.machines\n  * 20", "-o", "out")
	typing(t, cli.Met, "explain out/best.yaml")
	if os.WriteFile("a\nb", nil, 0o666) != nil {
		t.Skip("a file name cannot have two lines here")
	}
	endsWith(t, cli.Met, systems.Builtin(), "init", "--template", "web-shop", "a\nb\rc.yaml")
	endsWith(t, cli.Met, systems.Builtin(), "explain", "./a\nb\rc.yaml")
}

// The stored tables keep the layout of their format, because programs and earlier releases read them.
func TestNamesInFiguresAreNoFormulas(t *testing.T) {
	workingFolder(t, map[string]string{"=a.txt": "one\n", "+1 b.txt": "two\n", "w.yaml": `sites: {a: 3}
systems: {fs: {kind: hdfs, text: "=a.txt"}}
load: {users: {calls: fs, open: 1/s}}
measure: {to: 2s}
study: {replications: 1, axes: {systems.fs.text: ["=a.txt", "+1 b.txt"]}}
figures: [{kind: timeline, y: yield, by: load, names: {users: "=SUM(1)"}}]
`})
	typing(t, cli.Met, "sweep w.yaml -o out")
	typing(t, cli.Met, "run w.yaml -o one")
	for name, want := range map[string]string{"out/runs.csv": ",+1 b.txt,", "one/plots/1-timeline-yield.csv": ",'=SUM(1),"} {
		if text := textOf(t, name); !strings.Contains(text, want) {
			t.Errorf("%s lacks %s:\n%s", name, want, text)
		}
	}
	typing(t, cli.Met, "replay out")
	if said := typing(t, cli.Met, "plot out"); strings.Contains(said, "redrawn") {
		t.Error(said)
	}
}

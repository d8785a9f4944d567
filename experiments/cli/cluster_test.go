//go:build unix

package cli_test

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"nines/experiments/cli"
	"nines/sim/tier"

	"go.yaml.in/yaml/v4"
)

// awkward means something to sh, to Slurm's file names and #SBATCH lines, to YAML and to a pod's command.
const awkward = "a b'c\"d %j %% $HOME $(JOB_COMPLETION_INDEX) $$ `id` {image}\n#SBATCH --hold é"

// clusterScenario reads a file, and has an expectation that fails.
const clusterScenario = `
sites: {A: 1}
systems: {web: {kind: service, machines: 1, service: 'empirical("times.csv")'}}
load: {users: {calls: web, open: 200/s, deadline: 4ms}}
measure: {to: 200ms}
study: {variants: {low: {}, high: {load.users.open: 400/s}}, replications: 3, primary: yield(users)}
expect: [yield(users) <= 1%]
`

// lab is a folder with a scenario, from which sweeps are submitted.
type lab struct {
	*testing.T
	dir   string
	env   []string
	sweep []string // the arguments that all its sweeps begin with
}

func newLab(t *testing.T, more ...string) *lab {
	l := &lab{T: t, dir: t.TempDir()}
	name := "my '$x' 5%.yaml"
	l.write(name, clusterScenario)
	l.write("times.csv", "ms\n1\n2\n3\n5\n")
	title, _ := json.Marshal(strings.ReplaceAll(awkward, "\n", " "))
	l.sweep = append([]string{"sweep", name, "--seed", "7", "--set", "title=" + string(title)}, more...)
	l.env = append(os.Environ(), "LAB="+l.dir, "PATH="+l.path("bin")+":"+os.Getenv("PATH"))
	return l
}

func (l *lab) path(name string) string { return filepath.Join(l.dir, name) }

func (l *lab) write(name, text string) {
	l.Helper()
	l.must(os.MkdirAll(filepath.Dir(l.path(name)), 0o777))
	l.must(os.WriteFile(l.path(name), []byte(text), 0o666))
}

// mock puts a script on the PATH. Another process writes it, because a file that a parallel
// test has inherited open cannot be executed.
func (l *lab) mock(program, script string) {
	l.Helper()
	l.write("bin/script", "#!/bin/sh\n"+script)
	l.must(exec.Command("install", l.path("bin/script"), l.path("bin/"+program)).Run())
}

func (l *lab) read(name string) string {
	raw, _ := os.ReadFile(l.path(name)) // a file that is not there is empty
	return string(raw)
}

func (l *lab) must(err error) {
	l.Helper()
	if err != nil {
		l.Fatal(err)
	}
}

// submitted is a sweep that was started.
type submitted struct {
	*lab
	command   *exec.Cmd
	out, said bytes.Buffer
}

func (l *lab) start(args ...string) *submitted {
	l.Helper()
	s := &submitted{lab: l, command: exec.CommandContext(l.Context(), "nines", slices.Concat(l.sweep, args)...)}
	s.command.Dir, s.command.Env, s.command.Stdout, s.command.Stderr = l.dir, l.env, &s.out, &s.said
	l.must(s.command.Start())
	return s
}

// ends demands an exit code, and some words on standard error. It returns standard output.
func (s *submitted) ends(code int, said ...string) string {
	s.Helper()
	_ = s.command.Wait() // the code tells
	if got := s.command.ProcessState.ExitCode(); got != code {
		s.Fatalf("%q ends with %d, want %d:\n%s%s", s.command.Args, got, code, &s.out, &s.said)
	}
	for _, words := range said {
		if !strings.Contains(s.said.String(), words) {
			s.Errorf("%q does not say %q:\n%s", s.command.Args, words, &s.said)
		}
	}
	return s.out.String()
}

// unsharded makes the sweep on this machine. It returns what holds a folder and an output against it.
func (l *lab) unsharded(dir string) (demand func(output string)) {
	l.Helper()
	want := l.start("-o", dir).ends(cli.Failed)
	files := contentsOf(l.T, l.path(dir))
	l.must(os.RemoveAll(l.path(dir)))
	return func(output string) {
		l.Helper()
		if output != want {
			l.Errorf("it prints\n%s\nwant\n%s", output, want)
		}
		got := contentsOf(l.T, l.path(dir))
		if len(got) != len(files) || len(files["runs.csv"])+len(files["curves.json"]) == 0 {
			l.Errorf("%d files, want %d", len(got), len(files))
		}
		for name := range files {
			if name != "manifest.json" && !bytes.Equal(got[name], files[name]) {
				l.Errorf("%s is another one", name)
			}
		}
	}
}

// mockSbatch runs the tasks of a script at once, from another folder, except the one in $LAB/skip.
const mockSbatch = `cd / && cat >"$LAB/script" && printf '%s\n' "$@" >>"$LAB/arguments"
array=$(sed -n 's/^#SBATCH --array=//p' "$LAB/script" | grep -vx 0)
echo "${array:-merge}" >>"$LAB/submitted"
echo 'nonsense' >"$LAB/times.csv"
[ -n "$array" ] || { sh "$LAB/script"; echo "merge $?" >>"$LAB/submitted"; exit; }
for i in $(seq "${array%-*}" "${array#*-}"); do
	grep -qsx "$i" "$LAB/skip" || SLURM_ARRAY_TASK_ID=$i sh "$LAB/script"
done`

func TestOnSlurm(t *testing.T) {
	tier.Middle(t)
	t.Parallel()
	l, out := newLab(t), awkward+"/out"
	demand, times := l.unsharded(out), l.read("times.csv")
	l.mock("sbatch", mockSbatch)
	l.mock("squeue", "")
	on := []string{"--on", "slurm", "--shards", "2", "-o", out, "--option", "--comment=" + awkward, "--program", "nines"}

	l.write("skip", "2\n")
	l.start(on...).ends(cli.Internal, "1 of 2 shards is not complete: 2", "it was cancelled", "--resume", "scancel --name=nines-")
	if got := l.read("arguments"); !strings.HasPrefix(got, "--comment="+awkward+"\n--output="+strings.ReplaceAll(l.path(out), "%", "%%")+".shards/logs/%a.log\n") {
		t.Errorf("sbatch gets:\n%s", got)
	}
	on = append(on, "--resume")
	l.write("times.csv", times+"8\n")
	l.start(on...).ends(cli.Misused, "holds another sweep", "the scenario as it was submitted")

	l.write("times.csv", times)
	l.write("skip", "")
	demand(l.start(on...).ends(cli.Failed, "1 complete and 0 under way"))
	l.write("times.csv", times)
	demand(l.start(on...).ends(cli.Failed))
	if got, want := l.read("submitted"), "1-2\nmerge\nmerge 2\n2\nmerge\nmerge 0\n"; got != want {
		t.Errorf("submitted:\n%swant:\n%s", got, want)
	}
}

func TestOnSaysWhatTheMergeSaid(t *testing.T) {
	tier.Middle(t)
	t.Parallel()
	l := newLab(t)
	l.mock("sbatch", mockSbatch)
	l.mock("squeue", "")
	text := strings.Replace(clusterScenario, `'empirical("times.csv")'`, "5ms", 1)
	l.write("-s.yaml", text+"figures: [{kind: distribution, y: 'latency(users, p50)'}]\n")
	l.sweep = []string{"sweep", "--on", "slurm", "--shards", "2", "-o", "out", "--program", "nines", "--junit", "j.xml", "--resume", "--", "-s.yaml"}

	l.must(os.Symlink("nothing", l.path("out")))
	l.start().ends(cli.Misused, "out is a broken symbolic link")
	l.must(os.Remove(l.path("out")))

	l.write("skip", "2\n")
	l.start().ends(cli.Internal, "nines sweep ./-s.yaml ", " --junit j.xml ")
	const first = "out.shards/1/shard.json"
	l.write(first, strings.Replace(l.read(first), `"program": "`, `"program": "0`, 1))
	l.write("skip", "")
	l.start().ends(cli.Met, "2 different builds", "figure 1 (distribution): not drawn")
}

var variable = regexp.MustCompile(`\$\$|\$\(\w+\)`)

// expanded is the command of a pod as a kubelet starts it.
func expanded(command []string, index string) (words []string) {
	for _, word := range command {
		words = append(words, variable.ReplaceAllStringFunc(word, func(found string) string {
			return strings.NewReplacer("$$", "$", "$(JOB_COMPLETION_INDEX)", index).Replace(found)
		}))
	}
	return words
}

// podSpec is what the tests read of a pod.
type podSpec struct{ Containers []struct{ Command []string } }

func TestOnKubernetes(t *testing.T) {
	tier.Middle(t)
	t.Parallel()
	onKubernetes(t, newLab(t))
}

func onKubernetes(t *testing.T, l *lab) {
	out := "volume/" + awkward
	demand := l.unsharded(out)
	on := []string{"--on", "kubernetes", "--shards", "2", "-o", out, "--image", "lab/nines", "--volume", "data", "--mounted-at", "volume"}
	manifests := strings.Split(l.start(append(on, "--dry-run")...).ends(cli.Met), "\n---\n")
	if entries, _ := os.ReadDir(l.path("volume")); len(entries) > 0 || len(manifests) != 2 {
		t.Fatalf("a dry run prints %d manifests, and leaves %v", len(manifests), entries)
	}
	// The mock takes the Job, and then knows nothing of it, as if it was deleted.
	l.mock("kubectl", `case $1 in get) echo '{"items": []}' ;; create) cat >"$LAB/created" ;; esac`)
	l.start(on...).ends(cli.Internal, "2 of 2 shards are not complete", "kubectl delete jobs --selector=nines/sweep=nines-")
	if got := l.read("created"); got != manifests[0]+"\n" {
		t.Errorf("it creates\n%s\nand the dry run prints\n%s", got, manifests[0])
	}
	for i, indices := range [][]string{{"1", "0"}, {"0"}} {
		var job struct {
			Spec struct{ Template struct{ Spec podSpec } }
		}
		l.must(yaml.Unmarshal([]byte(manifests[i]), &job))
		for _, index := range indices {
			words := expanded(job.Spec.Template.Spec.Containers[0].Command, index)
			pod := exec.Command(words[0], words[1:]...)
			pod.Dir = l.path("volume")
			if said, err := pod.CombinedOutput(); err != nil {
				t.Fatalf("%q: %v\n%s", words, err, said)
			}
		}
	}
	demand(l.start(append(on, "--resume")...).ends(cli.Failed))
}

// Nothing is written or submitted. The PATH is empty, so no real scheduler can be reached.
func TestOnRefuses(t *testing.T) {
	scenario, err := filepath.Abs("testdata/tiny.yaml")
	if err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", "")
	t.Chdir(t.TempDir())
	const slurm, kubernetes = "--on slurm --shards 2 -o out ", "--on kubernetes --shards 2 -o out --image i --volume v "
	for _, c := range [][2]string{
		{slurm, "needs sbatch, which is not on the PATH"},
		{kubernetes, "needs kubectl, which is not on the PATH"},
		{"--on slrum", "did you mean slurm?"},
		{"--shards 2", "--shard I/N"},
		{"--image i", "--image needs a cluster"},
		{"--on slurm -o out", "--shards N"},
		{"--on slurm --shards 2", "-o DIR"},
		{"--on kubernetes --shards 2 -o out", "--image NAME --volume CLAIM"},
		{slurm + "-o .", "cannot be replaced"},
		{slurm + "--shards 5", "only 4 runs"},
		{slurm + "--shard 1/2", "choose one"},
		{slurm + "--volume v", "are for --on kubernetes"},
		{slurm + "--option debug", "in one word"},
		{slurm + "--option --job=x", "--job-name cannot be passed"},
		{slurm + "--set study.precision.half-width=1% --set study.precision.at-most=4", "precision cannot be split into shards"},
		{kubernetes + "--mounted-at . -o ../out", "the pods cannot see it"},
		{kubernetes + "--patch none.yaml", "none.yaml"},
		{kubernetes + "--dry-run --patch " + os.DevNull, "--patch needs kubectl"},
	} {
		var said bytes.Buffer
		code := cli.Main(append([]string{"sweep", scenario}, strings.Fields(c[0])...), nil, &said, &said)
		if left, _ := os.ReadDir("."); code != cli.Misused || !strings.Contains(said.String(), c[1]) || len(left) > 0 {
			t.Errorf("%s ends with %d and leaves %v; want %q in:\n%s", c[0], code, left, c[1], &said)
		}
	}
}

package cli

import (
	"bytes"
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"nines/experiments/systems"
	"nines/sim/tier"

	"github.com/rogpeppe/go-internal/txtar"
)

// amongInputs goes to a new folder with the files of testdata/interrupt.txtar, and the results of some commands.
func amongInputs(t *testing.T) {
	t.Helper()
	archive, err := txtar.ParseFile("testdata/interrupt.txtar")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	if err := txtar.Write(archive, "."); err != nil {
		t.Fatal(err)
	}
	for _, command := range []string{"run web.yaml -o kept", "sweep web.yaml --shard 1/1 -o shard"} {
		if got := interruptedAt(0, command); got.code != Met {
			t.Fatalf("%s: %+v", command, got)
		}
	}
}

func testApp(command string, out, err io.Writer) *app {
	return &app{registry: systems.Builtin(), args: strings.Fields(command), out: out, err: err, interrupt: newInterruption()}
}

// ending is how a command has ended.
type ending struct {
	code     int
	out, err string
	polls    int64
}

// interruptedAt interrupts a command when it asks for the n-th time; never if n is 0. Nothing
// abandons it, so it must stop by itself.
func interruptedAt(n int64, command string) ending {
	var out, err bytes.Buffer
	var polls atomic.Int64
	a := testApp(command, &out, &err)
	a.interrupt.polled = func() {
		if polls.Add(1) == n {
			a.interrupt.raise()
		}
	}
	code := a.invoke(a.registry)
	return ending{code, out.String(), err.String(), polls.Load()}
}

var allClear = regexp.MustCompile(`(?m)is met|  met\b|expectations? met|: "met"|"met": true|that meets|✓|"status": "none"|No single point|No invariant was violated|runs agree|: "?passed`)

func TestLongCommandsStopAtAnyPoint(t *testing.T) {
	tier.Middle(t)
	amongInputs(t)
	for _, c := range []struct {
		command string
		knows   string // is printed after some of the interruptions
		apart   bool   // what it has finished has a verdict of its own
	}{
		{command: "run web.yaml -q -j 1 -o out", knows: "--resume"},
		{command: "sweep web.yaml -q -j 1 -o out", knows: "--resume"},
		{command: "merge shard -q -o out", knows: "--resume"},
		{command: "replay kept -q -j 1", knows: "interrupted after"},
		{command: "trace kept", knows: "interrupted"},
		{command: "year risks.yaml --goal 90% --budget 200ms --format csv -q -j 1 -o out", knows: "a year"},
		{command: "sweep risks.yaml --year --goal 90% --budget 200ms -q -j 1 -o out", knows: "Downtime, min a year"},
		{command: "find risks.yaml --goal 90% --budget 200ms --format csv -q -j 1 -o out", knows: "Interrupted"},
		{command: "find web.yaml --goal 90% --budget 100ms --format csv -q -j 1 -o out", knows: "Interrupted"},
		{command: "find web.yaml --most load.users.open --goal 90% --budget 200ms --format csv -q -j 1 -o out", knows: "may meet"},
		{command: "spof safe.yaml --replications 2 --format csv -q -j 1 -o out", knows: "Interrupted"},
		{command: "hunt safe.yaml --worlds 8 -q -j 1 -o out", knows: "the hunt was interrupted"},
		{command: "hunt safe.yaml --set systems.store.protocol=lww -q -j 1 -o out", knows: "found.yaml"},
		{command: "import traces.json", knows: "systems:"},
		{command: "grade exam.yaml exam.yaml -j 1", knows: "undecided"},
		{command: "check history.txt history.txt history.txt", knows: "is linearizable", apart: true},
		{command: "validate messages/one-phase-of3 messages/one-phase-of5 -q -j 1", knows: "one-phase-of3", apart: true},
	} {
		t.Run(c.command, func(t *testing.T) {
			whole, told := afresh(t, 0, c.command), ""
			if !slices.Contains([]int{Met, Failed, Undecided}, whole.code) || whole.polls == 0 {
				t.Fatalf("without an interruption: %+v", whole)
			}
			for i, percent := range []int64{0, 5, 20, 45, 70, 99} {
				n, command := 1+whole.polls*percent/100, c.command+[]string{"", " --json"}[i%2]
				got := afresh(t, n, command)
				if got.polls < n { // parallel.Unless asks more often on a busy machine
					continue
				}
				told += got.out + got.err
				checkInterrupted(t, got, i%2 == 1)
				if said := allClear.FindString(got.out); said != "" && !c.apart {
					t.Errorf("at poll %d of %d it says %q:\n%s", n, whole.polls, said, got.out)
				}
			}
			if !strings.Contains(told, c.knows) {
				t.Errorf("it never prints %q:\n%s", c.knows, told)
			}
		})
	}
}

// afresh is interruptedAt without the folder of an earlier command.
func afresh(t *testing.T, n int64, command string) ending {
	t.Helper()
	old, _ := filepath.Glob("out*") // the pattern is well formed
	for _, dir := range old {
		if err := os.RemoveAll(dir); err != nil {
			t.Fatal(err)
		}
	}
	return interruptedAt(n, command)
}

// checkInterrupted demands the exit code, one document, and that an answer which was kept opens and is no all-clear.
func checkInterrupted(t *testing.T, got ending, asJSON bool) {
	t.Helper()
	if got.code != Interrupted || asJSON && !json.Valid([]byte(got.out)) {
		t.Errorf("it ends with %+v", got)
	}
	if isThere("out") {
		if again := interruptedAt(0, "explain ./out"); again.code != Met || allClear.MatchString(again.out) {
			t.Errorf("its folder opens with %+v", again)
		}
	}
}

// stuckWriter interrupts a command at its first output, and keeps it there until the program ends.
type stuckWriter struct {
	interrupt *interruption
	ended     chan struct{}
}

func (w stuckWriter) Write(text []byte) (int, error) {
	w.interrupt.raise()
	<-w.ended
	return len(text), nil
}

func TestACommandThatNeverAsksIsAbandoned(t *testing.T) {
	tier.Middle(t)
	amongInputs(t)
	for command, want := range map[string]string{
		"compare kept kept":      "nines: interrupted\n",
		"plot kept -o plots":     "nines: interrupted\n",
		"explain ./kept":         "nines: interrupted\n",
		"doctor":                 "nines: interrupted\n",
		"run web.yaml -q -o out": "nines: interrupted after 4 of 4 runs\nthe results are in out\n",
	} {
		var err bytes.Buffer
		var waited time.Duration
		a, ended, code := testApp(command, nil, &err), make(chan struct{}), 0
		a.out = stuckWriter{a.interrupt, ended}
		a.interrupt.exit = func(with int) { code = with; close(ended) }
		a.interrupt.after = func(d time.Duration) <-chan time.Time {
			over := make(chan time.Time)
			if waited += d; d >= grace { // the message gets all the time that it needs
				close(over)
			}
			return over
		}
		release := a.watchSignals()
		a.invoke(a.registry)
		release()
		if code != Interrupted || !strings.Contains(err.String(), want) || waited >= 2*time.Second {
			t.Errorf("%s exits with %d after %v, and says %q", command, code, waited, &err)
		}
	}
}

//go:build unix

package cli_test

import (
	"bufio"
	"encoding/json"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"nines/experiments/cli"
	"nines/experiments/internal/lab/bundle"
	"nines/experiments/systems"
	"nines/sim/tier"
)

// labManifest is lab.json as the page reads it.
type labManifest struct {
	bundle.Start
	Engine, Reporter struct {
		File     string
		Building struct {
			Share  float64
			Failed bool
		}
	}
}

func fetchFromLab(t *testing.T, address string) []byte {
	response, err := http.Get(address)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err != nil || response.StatusCode != http.StatusOK {
		t.Fatalf("%s: %s, %v", address, response.Status, err)
	}
	return body
}

// interruptLab serves cap quietly until its manifest meets a condition. It returns the exit code and standard error.
func interruptLab(t *testing.T, when func(labManifest) bool) (int, string) {
	stderr, err := os.Create(filepath.Join(t.TempDir(), "stderr"))
	if err != nil {
		t.Fatal(err)
	}
	defer stderr.Close()
	printed, out := io.Pipe()
	ended := make(chan int, 1)
	go func() {
		ended <- cli.Main([]string{"lab", "cap", "-q"}, nil, out, stderr)
		out.Close()
	}()
	address, _ := bufio.NewReader(printed).ReadString('\n')
	if address = strings.TrimSpace(address); !strings.HasPrefix(address, "http://127.0.0.1:") {
		t.Fatalf("the address is %q", address)
	}
	var m labManifest
	for ; !when(m); time.Sleep(5 * time.Millisecond) {
		m = labManifest{}
		if err := json.Unmarshal(fetchFromLab(t, address+"lab.json"), &m); err != nil || m.Scenario == nil || m.Scenario.Name != "cap" {
			t.Fatalf("served: %+v, %v", m, err)
		}
	}
	for _, file := range []string{"index.html", m.Engine.File, m.Reporter.File} {
		fetchFromLab(t, address+file)
	}
	if err := syscall.Kill(os.Getpid(), syscall.SIGINT); err != nil {
		t.Fatal(err)
	}
	code := <-ended
	said, _ := os.ReadFile(stderr.Name())
	return code, string(said)
}

func TestLabServesUntilInterrupted(t *testing.T) {
	tier.Middle(t)
	const halfWay = 0.4
	for name, c := range map[string]struct {
		stuck, broken string
		when          func(labManifest) bool
		code          int
		says          string
		left          int // programs that the next start builds
	}{
		"all is built": {when: func(m labManifest) bool { return m.Reporter.File != "" }},
		"during the engine": {
			stuck: "engine", code: cli.Interrupted, says: "before the lab was ready", left: 2,
			when: func(m labManifest) bool { return m.Engine.Building.Share > halfWay },
		},
		"during the reporter": {
			stuck: "reporter", left: 1,
			when: func(m labManifest) bool { return m.Engine.File != "" && m.Reporter.Building.Share > halfWay },
		},
		"the reporter has failed": {
			broken: "reporter", code: cli.Misused, says: "no space left", left: 1,
			when: func(m labManifest) bool { return m.Engine.File != "" && m.Reporter.Building.Failed },
		},
	} {
		t.Run(name, func(t *testing.T) {
			labDesk(t)
			t.Setenv("STUCK", c.stuck)
			t.Setenv("BROKEN", c.broken)
			if code, said := interruptLab(t, c.when); code != c.code || !strings.Contains(said, c.says) || (said == "") != (c.says == "") {
				t.Errorf("exit code %d: %s", code, said)
			}
			t.Setenv("STUCK", "")
			t.Setenv("BROKEN", "")
			if _, said := writtenLab(t); strings.Count(said, "building") != c.left {
				t.Errorf("the next start says:\n%s", said)
			}
		})
	}
}

func TestLabEndsAfterAFailedBuild(t *testing.T) {
	labDesk(t)
	for _, c := range []struct{ broken, args string }{{"engine", "cap"}, {"engine", "-o out"}, {"reporter", "-o out"}} {
		t.Setenv("BROKEN", c.broken)
		if code, said := runLab(systems.Builtin(), strings.Fields(c.args)...); code != cli.Misused || !strings.Contains(said, "no space left") {
			t.Errorf("%+v: exit code %d: %s", c, code, said)
		}
	}
	if _, err := os.Stat("out"); err == nil {
		t.Error("a folder was left")
	}
}

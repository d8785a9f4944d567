//go:build !js && !wasip1

package site_test

import (
	"bufio"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"

	"nines/experiments/internal/lab/site"
)

// The manual has a command that serves the lab to a class. Here it listens only on loopback.
func TestClassroomServerSetsTheTypes(t *testing.T) {
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("no python3")
	}
	page, err := os.ReadFile("../../../../docs/start/lab.md")
	if err != nil {
		t.Fatal(err)
	}
	script := regexp.MustCompile(`(?m)^python3 -c "(.*)" -d site$`).FindSubmatch(page)
	if script == nil {
		t.Fatal("the page has no such command")
	}
	// Python's own types are made wrong first, as the registry of Windows may have them.
	const registry = "import mimetypes; mimetypes.add_type('text/plain', '.js'); mimetypes.add_type('text/plain', '.css'); "
	server := exec.Command("python3", "-u", "-c", registry+string(script[1]), "-d", "site", "--bind", "127.0.0.1", "0")
	server.Dir = t.TempDir()
	if err := os.CopyFS(filepath.Join(server.Dir, "site"), site.Files); err != nil {
		t.Fatal(err)
	}
	said, err := server.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := server.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = server.Process.Kill() // it may have ended
		_ = server.Wait()         // reports the kill
	})
	line, err := bufio.NewReader(said).ReadString('\n')
	address := regexp.MustCompile(`http://127\.0\.0\.1:\d+/`).FindString(line)
	if address == "" {
		t.Fatalf("no address in %q: %v", line, err)
	}
	for name, want := range map[string]string{"lab.js": "text/javascript", "lab.css": "text/css"} {
		answer, err := http.Head(address + name)
		if err != nil {
			t.Fatal(err)
		}
		answer.Body.Close()
		if got := answer.Header.Get("Content-Type"); got != want {
			t.Errorf("%s has the type %q, want %q", name, got, want)
		}
	}
}

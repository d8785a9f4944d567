//go:build !js && !wasip1

package site_test

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"
)

// firefox is a headless Firefox, driven by its own protocol Marionette: a message is its length,
// a colon and a JSON array.
type firefox struct {
	*testing.T
	connection net.Conn
	replies    *bufio.Reader
}

func newFirefox(t *testing.T) *firefox {
	path := os.Getenv("NINES_FIREFOX")
	if path == "" {
		t.Skip("run .ci/long lab")
	}
	profile := t.TempDir()
	// Port 0 lets Firefox choose one. The proxy keeps its own background requests on this machine.
	const settings = `user_pref("marionette.port", 0); user_pref("network.proxy.type", 1); user_pref("network.proxy.socks", "127.0.0.1"); user_pref("network.proxy.socks_port", %d);
user_pref("network.proxy.failover_direct", false); user_pref("network.proxy.allow_bypass", false); user_pref("intl.accept_languages", "en");`
	nowhere, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { nowhere.Close() })
	command := exec.CommandContext(t.Context(), path, "--headless", "--marionette", "--no-remote", "--profile", profile, "--window-size", "1366,768")
	command.Cancel, command.WaitDelay = func() error { return command.Process.Signal(os.Interrupt) }, 10*time.Second
	if os.WriteFile(filepath.Join(profile, "user.js"), fmt.Appendf(nil, settings, nowhere.Addr().(*net.TCPAddr).Port), 0o666) != nil || command.Start() != nil {
		t.Fatal("Firefox does not start")
	}
	t.Cleanup(func() { _ = command.Wait() }) // it has been interrupted
	f := &firefox{T: t}
	f.until("Marionette", func() bool {
		if port, _ := os.ReadFile(filepath.Join(profile, "MarionetteActivePort")); len(port) > 0 { // it is not there at first
			f.connection, _ = net.Dial("tcp", "127.0.0.1:"+strings.TrimSpace(string(port)))
		}
		return f.connection != nil
	})
	f.replies = bufio.NewReader(f.connection)
	f.receive() // its greeting
	f.call("WebDriver:NewSession", `{}`)
	return f
}

func (f *firefox) until(what string, is func() bool) {
	f.Helper()
	for start := time.Now(); !is(); time.Sleep(100 * time.Millisecond) {
		if time.Since(start) > patience {
			f.Fatal("it never came to ", what)
		}
	}
}

func (f *firefox) receive() []byte {
	prefix, err := f.replies.ReadString(':')
	length, _ := strconv.Atoi(strings.TrimSuffix(prefix, ":")) // of a wrong one, the message is not understood
	message := make([]byte, length)
	if _, other := io.ReadFull(f.replies, message); err != nil || other != nil {
		f.Fatal("Firefox has hung up: ", err, other)
	}
	return message
}

// call returns the value of the result.
func (f *firefox) call(command, parameters string) json.RawMessage {
	f.Helper()
	message := fmt.Sprintf(`[0,1,%q,%s]`, command, parameters)
	fmt.Fprintf(f.connection, "%d:%s", len(message), message)
	var reply [4]json.RawMessage
	var result struct{ Value json.RawMessage }
	if raw := f.receive(); json.Unmarshal(raw, &reply) != nil || string(reply[2]) != "null" || json.Unmarshal(reply[3], &result) != nil {
		f.Fatalf("%s %s: %s", command, parameters, raw)
	}
	return result.Value
}

func (f *firefox) ask(expression string) string {
	f.Helper()
	script, _ := json.Marshal(prelude + "return String(" + expression + ")") // a text
	var answer string
	if err := json.Unmarshal(f.call("WebDriver:ExecuteScript", fmt.Sprintf(`{"script":%s,"args":[]}`, script)), &answer); err != nil {
		f.Fatal(err)
	}
	return answer
}

func (f *firefox) wait(condition string) {
	f.Helper()
	f.until(condition, func() bool { return f.ask("Boolean("+condition+")") == "true" })
}

func (f *firefox) click(selector string) {
	f.Helper()
	f.wait(fmt.Sprintf(`$(%q) && %s`, selector, idle))
	var element map[string]string // with one key, which the standard fixes
	if err := json.Unmarshal(f.call("WebDriver:FindElement", fmt.Sprintf(`{"using":"css selector","value":%q}`, selector)), &element); err != nil {
		f.Fatal(err)
	}
	for _, id := range element {
		f.call("WebDriver:ElementClick", fmt.Sprintf(`{"id":%q}`, id))
	}
}

// The steps are those of docs/start/lab.md.
func TestFirstExperimentInFirefox(t *testing.T) {
	f := newFirefox(t)
	f.call("WebDriver:Navigate", fmt.Sprintf(`{"url":%q}`, serve(t)))
	f.wait(`$(".unit")`)
	f.click(".unit a[href$=cap]")
	f.wait(`$(".machine")`)
	for i, step := range [][]string{{"#write"}, {".link", "#client-site [value=B]", "#write"}, {"#client-site [value=A]", "#read"}} {
		for _, selector := range step {
			f.click(selector)
		}
		f.wait(fmt.Sprintf(`$("%s.by-hand").children.length === %d`, oneRecord, i+1))
	}
	f.wait(`text("` + one + `.latest").includes("✗ stale") && text("` + abd + `.latest").includes("refused") && $("` + oneRecord + `.violation") && $(".cell.bad") && $(".plot .line")`)
	if found := f.ask("[..." + overlaps + ", ..." + misplaced + "]"); found != "" {
		t.Error(found)
	}
	f.wait(`text("#digest")`)
	file := filepath.Join(t.TempDir(), "cap.yaml")
	if err := os.WriteFile(file, []byte(f.ask(`$("#text").value`)), 0o666); err != nil {
		t.Fatal(err)
	}
	if shown := f.ask(`text("#digest") + text("#notice-text")`); shown != digestOf(t, file) {
		t.Errorf("Firefox shows %s, and nines run %s", shown, digestOf(t, file))
	}
}

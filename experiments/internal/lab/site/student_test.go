//go:build !js && !wasip1

package site_test

import (
	"bytes"
	"compress/zlib"
	"encoding/base64"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

const (
	abd = ".pane:nth-child(1) "
	one = ".pane:nth-child(2) "

	abdRecord = ".record:nth-child(1) "
	oneRecord = ".record:nth-child(2) "
)

// breakCap cuts the sites of cap, writes at B and reads at A.
func (b *tab) breakCap() {
	operations := func(n int) { b.wait(fmt.Sprintf(`$("%s.by-hand").children.length === %d`, oneRecord, n)) }
	b.press("#write")
	operations(1)
	b.press("#time", kb.PageUp)
	b.wait(`parseFloat(text("#clock")) > 5`)
	b.press(".link")
	b.wait(`$(".link.troubled")`)
	b.press("#client-site", kb.ArrowDown)
	b.press("#write")
	operations(2)
	b.press("#client-site", kb.ArrowUp)
	b.press("#read")
	operations(3)
}

// downloadAlarm is in bytes. It catches a large library that gets into the engine by accident.
const downloadAlarm = 12e6

func TestCutWriteReadAndTakeAlong(t *testing.T) {
	address := serve(t, "cap")
	b := newBrowser(t, address)
	b.open(address)
	if loaded := b.loaded(); loaded > downloadAlarm {
		t.Errorf("%d bytes are loaded before the first run", loaded)
	}
	if os.Getenv("NINES_LONG") == "" { // all runs of cap are made three times
		b.edit("replications: 6", "replications: 1")
	}
	b.breakCap()
	old := ask[string](b, `text("`+one+`.site:not(.wide) .value").split("\n")[0]`)
	b.waitFor(one+".latest", "→ "+old+" ✗ stale")
	b.waitFor(oneRecord+"[role=status] .violation", "→ "+old)
	b.waitFor(one, "The replicas of key 42 differ")
	if got := ask[string](b, `text("`+abdRecord+`.by-hand li:last-child") + text("`+abdRecord+`.violation")`); !strings.Contains(got, "→ refused") || strings.Contains(got, "Violated") {
		t.Errorf("abd says %q", got)
	}
	b.unfold("#settings")
	b.press("#seed", kb.Backspace, kb.Delete, "5", kb.Enter)
	b.waitFor("#written", "seed: 5")

	shown := b.digest()
	b.press("#save")
	if file, text := b.downloaded("cap.yaml"); digestOf(t, file) != shown || !strings.Contains(text, "cut-1: {partition: [A, B], at: ") {
		t.Errorf("the page shows the digest %s, and nines run %s for\n%s", shown, digestOf(t, file), text)
	}
	b.press("#share")
	b.wait(`$("#link").value`)
	other := b.newTab()
	if other.open(ask[string](b, `$("#link").value`)); other.digest() != shown {
		t.Errorf("the link gives the digest %s, not %s", other.digest(), shown)
	}
}

// loaded returns the size of what the page has asked for, as it is served.
func (b *tab) loaded() (size int64) {
	b.mutex.Lock()
	requests := append(slices.Clone(b.requests), b.origin+"worker.js", b.origin+"wasm_exec.js")
	b.mutex.Unlock()
	slices.Sort(requests)
	for _, address := range slices.Compact(requests) {
		if !strings.HasPrefix(address, b.origin) {
			continue
		}
		response, err := http.Get(address)
		if err != nil {
			b.Fatal(err)
		}
		n, _ := io.Copy(io.Discard, response.Body)
		size += n
		response.Body.Close()
	}
	b.Logf("%d bytes are loaded", size)
	return size
}

func TestEveryLessonStarts(t *testing.T) {
	address := serve(t)
	b := newBrowser(t, address)
	b.do(chromedp.Navigate(address))
	b.wait(`$(".unit a")`)
	names := ask[[]string](b, `[...document.querySelectorAll(".unit a")].map((a) => a.hash.replace("#lesson=", ""))`)
	if files, _ := filepath.Glob("../../../systems/*/lessons/*.yaml"); len(names) != len(files) {
		t.Errorf("the page offers %d of %d lessons", len(names), len(files))
	}
	for _, name := range names {
		b.do(chromedp.Navigate(address + "#lesson=" + name))
		b.wait(fmt.Sprintf(`$("#lessons").value === %q && $("#stage").ariaBusy === "false" && $(".machine, .system") && !/[1-9]/.test(text("#clock"))`, name))
		b.press("#play")
		b.wait(`/[1-9]/.test(text("#clock")) && $(".chart") && !$("#charts .hint") || $("#progress").hidden || text("#notice-text")`)
		if complaint := ask[string](b, `text("#notice-text") + text("#problems li:not(.warning)")`); complaint != "" {
			t.Errorf("%s: %s", name, complaint)
		}
	}
}

func TestMachinesSlidersAndErrors(t *testing.T) {
	address := serve(t, "cap")
	b := newBrowser(t, address)
	b.open(address)
	for _, c := range []struct{ action, written, state string }{{"crash", "crash: store.A1", "down"}, {"restart", "for: ", ""}, {"pause", "pause: store.A1", "paused"}} {
		b.press("#step")
		b.press(".machine")
		b.press("#menu [value=" + c.action + "]")
		b.waitFor("#written", c.written)
		b.wait(fmt.Sprintf(`text("%s.machine .trouble").slice(2) === %q`, abd, c.state))
	}
	b.press("#undo")
	b.wait(`!$(".machine .trouble") && !$("#text").value.includes("pause: store.A1")`)
	b.unfold("#settings")
	b.press("#sliders input", kb.ArrowRight)
	b.wait(`text("#written").includes($("#sliders b").innerText) && document.activeElement === $("#sliders input") && ` + idle)

	b.press("#seed", strings.Repeat("9", 25), kb.Enter)
	b.wait(`text("#notice-text").includes("is not a seed") && $("#seed").value === "1"`)

	b.edit("kind: register", "kind: registr")
	b.waitFor("#problems", "did you mean")
	b.press("#problems button")
	if at := ask[string](b, `$("#text").value.slice($("#text").selectionStart).slice(0, 8)`); at != "registr," {
		t.Errorf("the error points at %q", at)
	}
	b.press("#write")
	b.waitFor("#notice", "Correct them first")
	b.press("#reset")
	b.wait(`!text("#problems") && !$("#text").value.includes("crash-1")`)
}

func TestLongRunIsStopped(t *testing.T) {
	address := serve(t, "cap")
	b := newBrowser(t, address)
	b.open(address)
	b.edit("to: 60s", "to: 40m")
	b.waitFor("#clock", "min")
	b.press("#time", kb.End)
	b.waitFor("#clock", "computing")
	b.press("#language")
	b.waitFor("#play", "播放")
	b.wait(chineseTitle + ` && /计算/.test(text("#clock"))`) // with the catalog, the move begins again
	b.press("#stop")
	b.waitFor("#runs", "已停止")
	b.wait(`parseFloat(text("#clock")) < 39`)
}

// ownChallenge is failed as it is, and would be passed without its fault.
const ownChallenge = `systems: {db: {kind: register}}
load: {users: {calls: db, open: 20/s}}
faults: {death: {crash: db, at: 2s}}
measure: {to: 5s}
challenge: {task: Serve, may: {systems.db.protocol: any}, goal: ["yield(users) >= 90%"]}
`

func TestOwnChallengeKeepsItsOriginal(t *testing.T) {
	file := filepath.Join(t.TempDir(), "cap.yaml") // the name of a lesson
	if err := os.WriteFile(file, []byte(ownChallenge), 0o666); err != nil {
		t.Fatal(err)
	}
	address := serve(t, file)
	b := newBrowser(t, address)
	for _, link := range []string{"", linkTo("mine", ownChallenge)} {
		b.open(address + link)
		b.edit("at: 2s", "at: 4.9s")
		b.wait(`history.state?.text.includes("4.9s")`)
		b.do(chromedp.Reload())
		b.press("#challenge summary")
		b.press("#check")
		b.waitFor("#mark", "faults.death.at may not be changed")
		b.press("#reset")
		b.wait(fmt.Sprintf(`$("#text").value === %q && !text("#mark")`, ownChallenge))
	}
}

// The page writes its own address, and hears of a new one only a moment after it has changed.
func TestANewAddressWins(t *testing.T) {
	address := serve(t, "raft")
	b := newBrowser(t, address)
	b.open(address + linkTo("mine", ownChallenge))
	shows := func(name string) {
		b.Helper()
		b.wait(fmt.Sprintf(`$("#lessons").value === %q && $("#stage").ariaBusy === "false" && location.hash.includes("=" + %[1]q)`, name))
	}
	const slowLink = `location.hash = %q, await new Promise((heard) => addEventListener("hashchange", heard, { once: true }))`
	for _, c := range []struct{ steps, want string }{
		{`$("#language").click(), location.hash = "#lesson=lock"`, "lock"},
		{`$("#language").click(), location.hash = "#lesson=paxos"`, "paxos"},
		{`$("#language").click(), history.back()`, "lock"},
		{fmt.Sprintf(slowLink, linkTo("large", strings.Repeat("#", 2<<20))) + `, location.hash = "#lesson=paxos"`, "paxos"},
	} {
		ask[bool](b, "("+c.steps+", true)")
		shows(c.want)
		if b.digest(); ask[string](b, `$("#lessons").value + text("#notice-text")`) != c.want {
			t.Errorf("after %.80s the page has left %s, or complains", c.steps, c.want)
		}
	}
}

func TestNothingStaysOfAnEarlierText(t *testing.T) {
	address := serve(t)
	b := newBrowser(t, address)
	b.open(address + linkTo("mine", ownChallenge))
	b.digest()
	b.press("#time", kb.End)
	b.wait(`$(".plot .line[d^=M]") && $(".band[d^=M]")`)
	// The new runs take so long that they have no curves yet.
	const typing = `($("#text").value = $("#text").value.replace("20/s", "20000/s").replace("5s", "200s"), $("#text").oninput(), text("#digest"))`
	if digest := ask[string](b, typing); digest != "" {
		t.Errorf("the digest %s stands beside another text", digest)
	}
	b.waitFor("#clock", "computing")
	b.press("#stop")
	b.wait(`text("#runs") === "Stopped." && $("#stage").ariaBusy === "false"`)
	if ask[bool](b, `Boolean($(".plot .line[d^=M]"))`) {
		t.Error("the curves of the earlier text are shown")
	}
}

func TestARunWithoutTimeIsLeft(t *testing.T) {
	const endless = "links: {default: 0ms}\nsystems: {db: {kind: service, service: 0ms}}\nload: {users: {calls: db, closed: {clients: 1}}}\nmeasure: {to: 3s}\n"
	address := serve(t)
	b := newBrowser(t, address)
	b.do(chromedp.Navigate(address + linkTo("endless", endless)))
	b.wait(`$("#stop").checkVisibility() && text("#stop") === "Stop"`)
	b.edit("closed: {clients: 1}", "open: 5/s")
	if b.digest(); ask[string](b, `text("#notice-text")`) != "" {
		t.Error(ask[string](b, `text("#notice-text")`))
	}
}

func TestPredictRunExplainAndReport(t *testing.T) {
	address := serve(t, "raft", "--lang", "zh")
	b := newBrowser(t, address)
	b.open(address)
	digest := b.digest()
	if early := ask[string](b, `text("#conclusion") + text(".answer")`); early != "" {
		t.Errorf("before the prediction the page says %q", early)
	}
	b.press("#choices input", " ")
	b.press("#time", kb.End)
	b.waitFor("#feedback", "你的预测")
	b.wait(`/\p{Script=Han}/u.test(text("#conclusion")) && $(".answer") && $(".chart")`)
	b.press("#save-figures")
	b.wait(`$("#figures img")?.naturalWidth > 0`)
	b.press("#save-report")
	if _, page := b.downloaded("raft.html"); !strings.Contains(page, digest) || !strings.Contains(page, `lang="zh`) {
		t.Errorf("the report lacks the digest %s, or is not Chinese", digest)
	}
}

func linkTo(name, text string) string {
	var packed bytes.Buffer
	w := zlib.NewWriter(&packed)
	_, _ = io.WriteString(w, text) // to memory
	_ = w.Close()
	return "#name=" + url.QueryEscape(name) + "&s=" + base64.RawURLEncoding.EncodeToString(packed.Bytes())
}

func TestLinksAndFilesAreOnlyText(t *testing.T) {
	const markup = `<img src=x onerror=alert(1)>`
	scenario := strings.ReplaceAll(`title: M
lesson: M
conclusion: M
question: {ask: M, choices: [M, b], answer: 1, because: M}
systems: {db: {kind: register}}
load: {users: {calls: db, open: 5/s}}
measure: {to: 1s}
`, "M", markup)
	address, link := serve(t), linkTo(markup, scenario)
	b := newBrowser(t, address)
	b.open(address + link)
	b.press("#reveal")
	for _, place := range []string{"#title", "#conclusion", "#ask", "#choices", "#feedback"} {
		b.waitFor(place, markup)
	}
	file := filepath.Join(t.TempDir(), "<b>mine.yaml")
	if err := os.WriteFile(file, []byte("\ufeff"+scenario+markup+": 1\r\n"), 0o666); err != nil {
		t.Fatal(err)
	}
	b.do(chromedp.SetUploadFiles("#file", []string{file}))
	b.waitFor("#problems", markup)
	if b.waitFor("#title", "<b>mine"); ask[bool](b, `Boolean($("img, #title b"))`) {
		t.Error("a text has become an element")
	}
	if err := os.WriteFile(file, []byte(strings.ReplaceAll(scenario, markup, "\xd1\xa7\xc9\xfa")), 0o666); err != nil {
		t.Fatal(err)
	}
	b.do(chromedp.SetUploadFiles("#file", []string{file}))
	b.waitFor("#title", "学生")
	b.waitFor("#notice", "read as GBK")
	for _, c := range []struct{ link, where, want string }{
		{link[:len(link)-9], "#notice", "damaged"},
		{linkTo("large", strings.Repeat("#", 50<<20)), "#notice", "too large"},
		{"#name=cap&s=%%%", "#notice", "damaged"},
		{"#s=" + strings.Repeat("A", 200_000), "#notice", "too large"},
		{"#lesson=../../go.mod", "#notice", "no lesson"},
		{linkTo("files", scenario+`links: {default: 'empirical("lab.json", 1, ms)'}`), "#problems", "lab.json"},
	} {
		b.do(chromedp.Navigate(address + c.link))
		b.waitFor(c.where, c.want)
	}
}

func TestWrongContentTypeIsNamed(t *testing.T) {
	dir := t.TempDir()
	if said, err := exec.Command(program(t), "lab", "-o", dir).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, said)
	}
	var corrected atomic.Bool
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, ".js") && !corrected.Load() {
			w.Header().Set("Content-Type", "text/plain")
		}
		http.FileServer(http.Dir(dir)).ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	b := newBrowser(t, server.URL)
	b.do(chromedp.Navigate(server.URL))
	b.waitFor("body", "with the wrong Content-Type")

	// The browser's cache still has the wrong type, so the page loads twice.
	corrected.Store(true)
	b.do(chromedp.Navigate("about:blank"), chromedp.Navigate(server.URL))
	b.until("a request for lab.json", func() bool {
		b.mutex.Lock()
		defer b.mutex.Unlock()
		b.faults = slices.DeleteFunc(b.faults, func(fault string) bool { return strings.Contains(fault, `MIME type of "text/plain"`) })
		return slices.Contains(b.requests, server.URL+"/lab.json")
	})
	b.wait(`$(".unit") && $("#mislabelled").hidden`)
}

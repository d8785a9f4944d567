//go:build !js && !wasip1

package site_test

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	protocol "github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// designer is a tab in which the actions of a user are counted.
type designer struct {
	*tab
	byMouse bool
	actions int
}

func newDesigner(t testing.TB, hash string) *designer {
	address := serve(t)
	d := &designer{tab: newBrowser(t, address)}
	d.do(chromedp.Navigate(address + hash))
	return d
}

func (d *designer) settle() { d.wait(`$("#stage").ariaBusy === "false"`) }

// placeOf scrolls to an element, and returns a point in it.
func (d *designer) placeOf(selector string) [2]float64 {
	return ask[[2]float64](d.tab, fmt.Sprintf(`((e) => (e.scrollIntoView({block: "nearest"}), [e.getBoundingClientRect().x + 9, e.getBoundingClientRect().y + 9]))($(%q))`, selector))
}

// use presses a button. The keyboard gets there by Tab alone.
func (d *designer) use(selector string) {
	d.Helper()
	d.wait(fmt.Sprintf(`$(%q)?.checkVisibility()`, selector))
	if d.actions++; d.byMouse {
		at := d.placeOf(selector)
		d.do(chromedp.MouseClickXY(at[0], at[1]))
		return
	}
	for tabs := 0; !ask[bool](d.tab, fmt.Sprintf(`document.activeElement === $(%q)`, selector)); tabs++ {
		if d.do(chromedp.KeyEvent(kb.Tab)); tabs > 150 {
			d.Fatal("Tab does not lead to ", selector)
		}
	}
	d.do(chromedp.KeyEvent(kb.Enter))
}

func (d *designer) begin(template string) {
	d.use("#new")
	d.use("#template-list [value=" + template + "]")
	d.wait(`$("#palette button") && location.hash.includes("design=")`)
}

func (d *designer) text() string { return ask[string](d.tab, `$("#text").value`) }

// sketchShop builds users → web → PostgreSQL.
func (d *designer) sketchShop() {
	d.begin("empty")
	d.use("#palette [value=users]")
	d.use("#palette [value=postgres]")
	d.wait(`$("#board [data-name=db]")`)
}

// replicate keeps the design, and spreads its database.
func (d *designer) replicate() {
	d.use("#compare")
	d.use(".group.places > button")
	d.wait(`$("#text").value.includes("design-1: {systems.db.replicas: 1}")`)
	d.settle()
}

// checkCommand runs the command of the answer that is open on a file. It must print the numbers of the page.
func (d *designer) checkCommand(sort, file string) {
	d.Helper()
	shown := ask[[2]string](d.tab, fmt.Sprintf(`[$(".%s .command").textContent, [...document.querySelectorAll(".%[1]s .findings li")].map((e) => e.textContent).join()]`, sort))
	args := strings.Fields(shown[0])[1:]
	if sort == "review" { // its screen has only the largest of the year's failure modes
		args[0] = "year"
	}
	folder := filepath.Join(d.TempDir(), "out")
	command := exec.Command(program(d), append(args, "-q", "-o", folder)...)
	command.Dir = filepath.Dir(file)
	out, _ := command.Output() // a finding is an exit code
	if sort == "review" {      // the impact of each failure mode is only in the report
		report, err := os.ReadFile(filepath.Join(folder, "report.html"))
		if err != nil {
			d.Fatal(err)
		}
		for _, impact := range regexp.MustCompile(`"Impact each time"><div>([^<]*)`).FindAllSubmatch(report, -1) {
			out = append(append(out, '\n'), impact[1]...)
		}
	}
	numbers := regexp.MustCompile(`\d+(\.\d+)?`)
	if onPage := numbers.FindAllString(shown[1], -1); len(onPage) < 2 || slices.ContainsFunc(onPage, func(n string) bool { return !slices.Contains(numbers.FindAllString(string(out), -1), n) }) {
		d.Errorf("the page says %q, and %s prints\n%s", shown[1], shown[0], out)
	}
}

// follow waits for a condition as long as the progress bar of a question moves. A verdict can take minutes on
// a busy machine, so only a bar that stands still counts as a hang.
func (d *designer) follow(sort, condition string) {
	d.Helper()
	bar := fmt.Sprintf(`$(".%s progress").value`, sort)
	for !ask[bool](d.tab, "Boolean("+condition+")") {
		d.wait(fmt.Sprintf("(%s) || %s !== %v", condition, bar, ask[float64](d.tab, bar)))
	}
}

// finish waits for the whole answer.
func (d *designer) finish(sort string) {
	d.Helper()
	d.settle()
	d.follow(sort, fmt.Sprintf(`!$(".%s .partial")`, sort))
}

// compareShops is the whole way from an empty page to the nines of two designs.
func (d *designer) compareShops(whole bool) (file string) {
	d.sketchShop()
	if slices.ContainsFunc(d.requested(), func(address string) bool { return strings.Contains(address, "reporter") }) {
		d.Error("the larger program is loaded before any question")
	}
	d.use(".ask[value=spof]")
	d.wait(`$("#board [data-name=db] .sign.stops") && text(".spof .gists .bad").includes("db.a1")`)
	d.replicate()
	if ask[bool](d.tab, `Boolean($(".sign, .gists li"))`) {
		d.Error("an answer stays beside a design that has changed")
	}
	d.use(".ask[value=spof]")
	d.wait(`$(".spof li:first-child .good") && $(".spof li:last-child .bad") && !$(".spof .partial") && !$(".sign")`)
	d.use("#save")
	file, text := d.downloaded("design.yaml")
	if d.checkCommand("spof", file); strings.Count(text, "\n") > 25 {
		d.Errorf("the file is long:\n%s", text)
	}
	d.use(".ask[value=review]")
	if d.wait(`$(".review .gists li:first-child b") && text(".review .gists li:last-child b").includes("3.3")`); whole {
		d.follow("review", `text(".review .gists li:first-child .good").startsWith("5.")`)
		d.use(".review .stop")
		d.checkCommand("review", file)
	} else {
		d.use(".review .stop")
		d.wait(`$(".review .stop").hidden && $(".review .gists li:first-child .partial")`)
		d.use("#save-report")
		if _, page := d.downloaded("design-current.html"); !strings.Contains(page, "故障模式") || !strings.Contains(page, "db-fails") {
			d.Errorf("the report after a stop is\n%s", page)
		}
	}
	if d.actions > 20 {
		d.Errorf("that took %d actions", d.actions)
	}
	return file
}

func (b *tab) requested() []string {
	b.mutex.Lock()
	defer b.mutex.Unlock()
	return slices.Clone(b.requests)
}

func TestSketchByKeyboardInChinese(t *testing.T) {
	d := newDesigner(t, "#course&lang=zh")
	d.compareShops(false)
	d.findEnglish("the review")
	text := d.text()
	d.use(".ask[value=spof]")
	d.findEnglish("the losses")
	d.use(".spof .findings li:nth-child(3) button")
	d.wait(`$("#stage .edge.failing") && $("#text").value.includes("crash: db.leader")`)
	d.use("#to-origin")
	d.wait(`$(".spof .good")?.checkVisibility() && $("#undo").ariaDisabled === "false" && document.activeElement.innerText.includes("db.leader") && text("#form-title").startsWith("db")`)
	d.use("#share")
	d.wait(`$("#link").value`)
	link := ask[string](d.tab, `$("#link").value`)
	d.do(chromedp.Reload())
	other := d.newTab()
	other.open(link)
	for _, b := range []*tab{d.tab, other} {
		if b.wait(`$("#board [data-name=db]")?.checkVisibility()`); ask[string](b, `$("#text").value`) != text {
			t.Error("the design does not come back")
		}
	}
}

func TestSketchByMouseToTheEnd(t *testing.T) {
	d := newDesigner(t, "")
	d.byMouse = true
	file := d.compareShops(true)
	d.use(".ask[value=most]")
	d.wait(`$("#board [data-name=web] .sign.bottleneck")`)
	d.use(".most .stop")
	kept := ask[string](d.tab, `text(".most .gists b")`)
	if d.use(".ask[value=most]"); !strings.Contains(kept, "Between") {
		t.Errorf("a stop has kept %q", kept)
	}
	d.finish("most")
	d.checkCommand("most", file)
	d.lookEverywhere("design")
}

// drop drops a list of files, written in JavaScript, on the page.
func (d *designer) drop(files string) {
	d.wait(`!$("#new").hidden`)
	ask[bool](d.tab, `((data) => ((`+files+`).forEach((file) => data.items.add(file)), dispatchEvent(new DragEvent("drop", {dataTransfer: data}))))(new DataTransfer())`)
}

func TestTracesAreDroppedAndBoutiqueIsRead(t *testing.T) {
	const traces = "../../../../docs/shop-traces.jsonl.gz"
	raw, err := os.ReadFile(traces)
	want, other := exec.Command(program(t), "import", traces).Output()
	if err != nil || other != nil {
		t.Fatal(err, other)
	}
	d := newDesigner(t, "#lesson=boutique&design=")
	d.wait(`$("#board [data-name=redis]")`)
	d.lookEverywhere("boutique-design")
	d.drop(`[new File(['{"traceId": 1}', ...Array(257).fill(new Blob([new Uint8Array(1 << 20)]))], "large.json")]`)
	d.waitFor("#notice", "up to 256 MB")
	d.drop(`[new File(["PK\x03\x04"], "<b>.zip")]`)
	d.waitFor("#notice", "<b>.zip: this file is a zip archive")
	packed, _ := json.Marshal(raw)
	d.drop(`[new File([Uint8Array.from(atob(` + string(packed) + `), (c) => c.charCodeAt(0))], "shop.gz")]`)
	if d.waitFor("#imported", "it fits the 600 traces"); d.text() != string(want) {
		t.Errorf("the page imports\n%s", d.text())
	}
	d.wait(`$("#board [data-name=orders]")`)
	d.lookEverywhere("imported")
	d.drag("recs", "stock")
	d.wait(`$("#text").value.includes("calls: {stock: {do: level}}") && !text("#imported").includes("fits")`)
}

// dropFolder goes through the browser, because a script cannot make the entry of a folder.
func (d *designer) dropFolder(path string) {
	data := &input.DragData{Items: []*input.DragDataItem{}, Files: []string{path}, DragOperationsMask: 1}
	for _, event := range []input.DispatchDragEventType{"dragEnter", "dragOver", "drop"} {
		d.do(chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
			_, err := protocol.Call(ctx, target, input.DispatchDragEvent, input.DispatchDragEventParams{Type: event, X: 100, Y: 100, Data: data})
			return err
		}))
	}
}

func TestComposeIsDropped(t *testing.T) {
	const project = "services:\n  web: {image: shop, ports: ['80:80'], depends_on: [db], scale: '${N:-1}'}\n  db: {image: postgres}\n"
	d := newDesigner(t, "")
	file := fmt.Sprintf(`new File([%q], "stack.yml")`, project)
	d.drop("[" + file + "]")
	d.wait(`$("#board [data-name=db]")`)
	d.drop("[" + file + `, new File(["N=7"], ".env")]`)
	d.wait(`$("#text").value.includes("machines: 7")`)

	folder := filepath.Join(t.TempDir(), "shop")
	err := os.CopyFS(folder, fstest.MapFS{
		"compose.yaml":     {Data: []byte(project)},
		"compose.dev.yaml": {Data: []byte("services: {web: {scale: 1}}")},
		".env":             {Data: []byte("N=3")},
		"README.md":        {Data: []byte("A shop.")},
	})
	command := exec.Command(program(t), "import", "shop") // the origins have the path as it is given
	command.Dir = filepath.Dir(folder)
	want, other := command.Output()
	if err != nil || other != nil {
		t.Fatal(err, other)
	}
	d.dropFolder(folder)
	if d.waitFor("#imported", "Read the Compose project in shop/compose.yaml."); d.text() != string(want) {
		t.Errorf("the page imports\n%s", d.text())
	}
	d.lookEverywhere("imported-compose")
}

// randomAction presses a button of the designer, or types into a field, as two numbers choose.
const randomAction = `((a, b) => {
	const sorts = ["#palette button", "#board button, #whole", "#form input, #form select", "#form input", "#form button, #compare"];
	const all = [...document.querySelectorAll(sorts[a %% sorts.length])].filter((e) => !e.closest("[hidden]")), e = all[b %% all.length];
	const values = ["2", "5ms", "30d", "商店", "<img src=x onerror=alert(1)>", "", "a, b", "50%%", "{", "x: y"];
	if (e?.matches("button")) e.click();
	else if (e) e.value = e.options?.[a %% e.options.length].value ?? values[(a >> 4) %% values.length], e.dispatchEvent(new Event("change"));
	return true;
})(%d, %d)`

func TestUndoingAllActionsGivesTheFirstBytes(t *testing.T) {
	d := newDesigner(t, "")
	random, templates := rand.New(rand.NewPCG(1, 2)), []string{"empty"}
	if os.Getenv("NINES_LONG") != "" {
		templates = append(templates, "web-shop", "pipeline", "two-regions", "replicated-store")
	}
	for _, template := range templates {
		d.begin(template)
		d.settle()
		texts := []string{d.text()}
		for range 30 {
			ask[bool](d.tab, fmt.Sprintf(randomAction, random.IntN(1000), random.IntN(1000)))
			if d.settle(); ask[bool](d.tab, `Boolean($("#problems li, #lab img") || !$("#notice").hidden)`) {
				t.Fatalf("the page says %s", ask[string](d.tab, `text("body")`))
			}
			texts = slices.Compact(append(texts, d.text()))
		}
		if len(texts) < 5 {
			t.Errorf("only %d actions have changed %s", len(texts)-1, template)
		}
		for _, want := range slices.Backward(texts[:len(texts)-1]) {
			d.use("#undo")
			if d.settle(); d.text() != want {
				t.Fatalf("undo gives\n%s\nwant\n%s", d.text(), want)
			}
		}
	}
}

// BenchmarkFirstAnswers times each question of a new page, from the click on. The longest frame shows whether the page stays responsive.
func BenchmarkFirstAnswers(b *testing.B) {
	for _, sort := range []string{"review", "spof", "most"} {
		b.Run(sort, func(b *testing.B) {
			for range b.N {
				d := newDesigner(b, "")
				d.sketchShop()
				d.replicate()
				times := ask[[2]float64](d.tab, fmt.Sprintf(`await new Promise((come) => {
					let [start, last, longest] = [performance.now(), performance.now(), 0];
					$(".ask[value=%s]").click();
					setInterval(() => {
						[longest, last] = [Math.max(longest, performance.now() - last), performance.now()];
						if ($(".gists li:first-child b")) come([(last - start) / 1000, longest]);
					}, 20);
				})`, sort))
				b.ReportMetric(times[0], "s/first")
				b.ReportMetric(times[1], "ms/frame")
			}
		})
	}
}

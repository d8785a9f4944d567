//go:build !js && !wasip1

package site_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	protocol "github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/systeminfo"
	"github.com/chromedp/chromedp"
)

// checkReport demands that the designer's report and its last remedy are those of the terminal.
func (d *designer) checkReport(file, page, improved string) {
	folder := filepath.Join(d.TempDir(), "out")
	out, _ := exec.Command(program(d), "review", file, "-q", "-o", folder).CombinedOutput() // a missed goal is an exit code
	for name, got := range map[string]string{"report.html": page, "improved.yaml": improved} {
		raw, err := os.ReadFile(filepath.Join(folder, name))
		if err != nil {
			d.Fatalf("%v: %s", err, out)
		}
		for line := range strings.Lines(string(raw)) {
			isOfTheTerminal := strings.HasPrefix(line, "<footer") || strings.Contains(line, "improved.yaml")
			if !isOfTheTerminal && !strings.Contains(got, line) {
				d.Errorf("the designer's %s lacks %s", name, line)
			}
		}
	}
}

func TestARemedyIsAppliedAndUndone(t *testing.T) {
	d := newDesigner(t, "")
	d.sketchShop()
	d.switchLanguage() // and back, so that the catalog is there and no later switch repeats the review
	d.switchLanguage()
	d.use(".ask[value=review]")
	d.follow("review", `$(".raise")?.checkVisibility()`)
	d.use(".raise")
	d.wait(`text(".review .headline").includes("misses its goal of 99.99%") && $("#board [data-name=db] .sign.stops")`)
	whole := os.Getenv("NINES_LONG") != "" // the capacity takes most of a minute
	if whole {
		d.finish("review")
	} else {
		d.wait(`$(".apply")`)
		d.use(".review .stop")
	}
	d.wait(`/db[^]*Saves 2\d\d[^]*Adds \d machine/.test(text(".remedies li"))`)
	d.lookEverywhere("review")
	d.use("#save")
	file, reviewed := d.downloaded("design.yaml")
	d.use(".review .download")
	_, page := d.downloaded("design.html")

	d.use(".remedies li:last-child .apply")
	d.wait(`text("#remark").startsWith("✓") && !$(".apply, .sign")`)
	if !strings.Contains(page, "Replicate &#34;db&#34;") || strings.Contains(d.text(), "replicas: 1}") {
		t.Errorf("the remedy is not in\n%s\nor not in\n%s", page, d.text())
	} else if whole {
		d.checkReport(file, page, d.text())
	}
	d.use("#undo")
	if d.wait(`$(".apply")`); d.text() != reviewed {
		t.Errorf("undo gives\n%s", d.text())
	}

	// The second click comes before the page shows the change of the first.
	ask[bool](d.tab, `[$("#palette [value=redis]"), $(".apply")].map((button) => button.click()).length > 0`)
	if d.waitFor("#notice", "has changed since its review"); !strings.Contains(d.text(), "kind: redis") {
		t.Errorf("a stale remedy gives\n%s", d.text())
	}

	if err := os.Remove(filepath.Join(d.downloads, "design.html")); err != nil {
		t.Fatal(err)
	}
	d.use("#save-report")
	d.wait(`$(".review .gists b")`)
	d.use(".review .stop")
	if _, page = d.downloaded("design.html"); !strings.Contains(page, "redis-fails") || !strings.Contains(page, "not finished") {
		t.Errorf("the report of a review that was stopped is\n%s", page)
	}
}

// BenchmarkReviewOfTheExample measures both reviews of docs/start/designing.md, in all processes of the browser.
// Its unit is the CPU time of nines run three-tier -j 1.
func BenchmarkReviewOfTheExample(b *testing.B) {
	command := exec.Command(program(b), "run", "three-tier", "-j", "1", "-o", filepath.Join(b.TempDir(), "out"))
	if out, err := command.CombinedOutput(); err != nil {
		b.Fatalf("%v: %s", err, out)
	}
	unit := (command.ProcessState.UserTime() + command.ProcessState.SystemTime()).Seconds()
	for b.Loop() {
		d := newDesigner(b, "")
		d.sketchShop()
		for _, step := range [][2]string{{".ask[value=review]", "units/first"}, {".raise", "units/raised"}} {
			before := d.cpuSeconds()
			d.use(step[0])
			d.wait(`$(".review .stop")?.checkVisibility()`)
			d.finish("review")
			b.ReportMetric((d.cpuSeconds()-before)/unit, step[1])
		}
	}
}

func (b *tab) cpuSeconds() (seconds float64) {
	all, err := chromedp.CallBrowser(b.ctx, systeminfo.GetProcessInfo, protocol.Empty{})
	if err != nil {
		b.Fatal(err)
	}
	for _, process := range all.ProcessInfo {
		seconds += process.CPUTime
	}
	return seconds
}

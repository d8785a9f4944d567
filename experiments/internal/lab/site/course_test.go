//go:build !js && !wasip1

package site_test

import (
	"context"
	"fmt"
	"os"
	"strings"
	"testing"

	protocol "github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"nines/experiments/internal/course"
)

const idle = `$("#stage").ariaBusy === "false"`

// atMoment waits until the tour stands at a moment, and returns how many it has.
func (b *tab) atMoment(number int) int {
	b.Helper()
	b.wait(fmt.Sprintf(`text("#caption b").startsWith("%d/") && !$("#charts .hint, #year:not([hidden]) .hint") && %s`, number, idle))
	return ask[int](b, `Number(text("#caption b").split("/")[1])`)
}

func TestTours(t *testing.T) {
	names := []string{"cap", "base"}
	if os.Getenv("NINES_LONG") != "" {
		names = course.Lessons
	}
	address := serve(t)
	for _, name := range names {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			newBrowser(t, address).takeTour(name)
		})
	}
}

// takeTour looks at a lesson as it opens, at each of its stops, and at its challenge.
func (b *tab) takeTour(name string) {
	b.open(b.origin + "#lesson=" + name)
	b.press("#reveal")
	if ask[string](b, `text(".answer")`) == "" {
		b.Error("the answer does not come at once")
	}
	b.wait(`$("#estimates dd")`)
	b.look(name + "-start")
	for number, count := 1, 1; number <= count; number++ {
		b.press("#next")
		count = b.atMoment(number)
		if !ask[bool](b, `[...document.querySelectorAll(".pointed, .outcome, .writes li")].some((e) => e.checkVisibility()) && !text("#caption").includes("Not in the picture")`) {
			b.Errorf("moment %d points at what is not there", number)
		}
		b.lookEverywhere(fmt.Sprintf("%s-%d", name, number))
	}
	b.wait(`$("#next-lesson").checkVisibility()`)
	b.press("#next")
	b.wait(`$("#check").checkVisibility() && !$("[data-dimmed]") && !$(".pane + .pane") && ` + idle)
	b.lookEverywhere(name + "-end")
}

func TestPlayingPausesUntilTheLessonIsChanged(t *testing.T) {
	address := serve(t, "raft")
	b := newBrowser(t, address)
	b.open(address)
	for number := range 3 { // the first time before the moments are known
		b.press("#play")
		b.atMoment(number + 1)
	}
	b.press("#previous", kb.Enter, kb.Enter)
	b.atMoment(1)
	b.wait(`($("#next").click(), $("#time").value = 900, $("#time").dispatchEvent(new Event("input")))`)
	b.wait(`parseFloat(text("#clock")) > 8`)
	b.press("#time", kb.Home)
	b.press("#leave-tour")
	b.press(".link")
	b.waitFor("#caption", "without your changes")
	b.press("#reveal")
	b.wait(`text(".answer") && text("#feedback").includes("before your changes") && !$(".pointed")`)
	b.press("#next")
	b.wait(`text("#next") === "Start the tour" && !$("#text").value.includes("cut-1")`)
	b.press("#to-home")
	b.wait(`$(".unit")?.checkVisibility() && !$("#lab").checkVisibility()`)
	ask[bool](b, `(history.back(), true)`)
	b.wait(`$("#lab").checkVisibility() && text("#title").includes("A leader is cut off")`)
}

func TestOwnTourGoesOnAfterAChange(t *testing.T) {
	address := serve(t)
	b := newBrowser(t, address)
	b.open(address + linkTo("mine", ownChallenge+"tour: [{at: death, after: 1s, point: [db.1, moon], say: Dead.}]\n"))
	b.edit("at: 2s", "at: 3s")
	b.press("#next")
	b.atMoment(1)
	b.wait(`text("#clock") === "4.000 s" && text("#caption").endsWith("Dead. (Written before your changes.) (Not in the picture: moon.)")`)
}

func TestTheLastStopMarksThePrediction(t *testing.T) {
	address := serve(t)
	b := newBrowser(t, address)
	for answer, want := range map[string]string{"1": "was right", "2": "was wrong"} {
		lesson := "tour: [{at: death, say: Dead.}]\nquestion: {ask: Served, choices: [Some, All], answer: " + answer + "}\n"
		b.open(address + linkTo("mine-"+answer, ownChallenge+lesson))
		b.press("#choices input", " ")
		b.press("#next")
		b.waitFor("#caption", want)
	}
}

func TestAnAnswerIsTakenBackIfTheRunsContradictIt(t *testing.T) {
	address := serve(t)
	b := newBrowser(t, address)
	b.open(address + linkTo("mine", ownChallenge+"expect: [yield(users) = 100%]\nquestion: {ask: Served, choices: [All, Some], answer: 1}\n"))
	b.press("#reveal")
	b.wait(`text("#feedback").includes("may not hold") && !$(".answer")`)
}

func TestTablesOfALessonKeepTheirLines(t *testing.T) {
	address := serve(t)
	b := newBrowser(t, address)
	for name, want := range map[string]string{"raid": "raid-5     5/6", "raft": "\n", "heartbeat": "\n", "raid&lang=zh": "raid-5     5/6"} {
		b.open(address + "#lesson=" + name)
		b.press("#reveal")
		b.unfold("#explanation")
		b.waitFor("#lesson-text pre", want)
	}
}

// tap touches the middle of an element.
func (b *tab) tap(selector string) {
	b.Helper()
	b.wait(fmt.Sprintf(`$(%q)?.checkVisibility() && %s`, selector, idle))
	at := ask[[]float64](b, fmt.Sprintf(`($(%q).scrollIntoView({block: "center"}), ((r) => [r.x + r.width / 2, r.y + r.height / 2])($(%[1]q).getBoundingClientRect()))`, selector))
	b.do(chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		_, err := protocol.Call(ctx, target, input.DispatchTouchEvent, input.DispatchTouchEventParams{Type: "touchStart", TouchPoints: []*input.TouchPoint{{X: at[0], Y: at[1]}}})
		if err == nil {
			_, err = protocol.Call(ctx, target, input.DispatchTouchEvent, input.DispatchTouchEventParams{Type: "touchEnd", TouchPoints: []*input.TouchPoint{}})
		}
		return err
	}))
}

func TestSystemsAndDisksAreTouched(t *testing.T) {
	address := serve(t)
	b := newBrowser(t, address)
	b.do(chromedp.EmulateViewport(390, 844), chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		_, err := protocol.Call(ctx, target, emulation.SetTouchEmulationEnabled, emulation.SetTouchEmulationEnabledParams{Enabled: true})
		return err
	}))
	b.open(address + "#lesson=raid")
	b.tap(".pane .columns button:nth-child(4)")
	b.waitFor("#written", "fail: array.disk4")
	b.waitFor(".pane", "Rebuild of disk4")
	b.open(address + "#lesson=three-tier")
	b.tap(".system[data-name=db]")
	b.tap(".machine[data-name='db.b1']")
	b.tap("#menu [value=crash]")
	b.waitFor("#written", "crash: db.b1")
	b.tap(".back")
	b.wait(`text(".system[data-name=db] .trouble").includes("✕")`)
}

func TestAChallengeIsSolvedAfterClicks(t *testing.T) {
	address := serve(t, "cap")
	b := newBrowser(t, address)
	b.open(address)
	b.breakCap()
	b.unfold("#challenge")
	b.wait(`($("#may input").focus(), $("#may input").select(), true)`)
	b.press("#may input", "{A: 3, B: 2}", kb.Enter)
	b.waitFor("#written", "A: 3, B: 2")
	b.press("#check")
	b.waitFor("#mark", "Refused")
	b.press("#keep")
	b.waitFor("#mark", "hand it in")
	if text := ask[string](b, `$("#text").value`); strings.Contains(text, "by-hand") || strings.Contains(text, "cut-1") {
		t.Errorf("the clicks have stayed in\n%s", text)
	}
}

// BenchmarkFirstNumbers is the time from opening a lesson to its picture, to the first numbers of its
// answer, and to those of both variants. It also works with the program of an earlier release, whose
// first numbers are the conclusion. Run it with -benchtime 1x.
func BenchmarkFirstNumbers(b *testing.B) {
	address := serve(b)
	for _, name := range []string{"cap", "hdfs"} {
		b.Run(name, func(b *testing.B) {
			for range b.N {
				page := newBrowser(b, address)
				page.do(chromedp.Navigate(address + "#lesson=" + name))
				// The page's own clock began with its request. Asking from outside would take one of two cores.
				const when = `await new Promise((come) => setInterval(() => (%s) && come(performance.now() / 1000), 20))`
				picture := ask[float64](page, fmt.Sprintf(when, `$(".machine")?.checkVisibility()`))
				ask[bool](page, `($("#reveal").click(), true)`)
				first := ask[float64](page, fmt.Sprintf(when, `$("#estimates dd") || $("#conclusion").textContent`))
				both := ask[float64](page, fmt.Sprintf(when, `document.querySelectorAll("#estimates dd").length >= 3 || $("#conclusion").textContent`))
				b.ReportMetric(picture, "s/picture")
				b.ReportMetric(first, "s/first")
				b.ReportMetric(both, "s/both")
			}
		})
	}
}

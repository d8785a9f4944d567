//go:build !js && !wasip1

package site_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// screenSays has the variants on screen, and what is visible of a watched key.
const screenSays = `[
	...[...document.querySelectorAll(".choosers select")].filter((e) => e.checkVisibility()).map((e) => e.value),
	...[...document.querySelectorAll(".kept-hint, .watching .former, .writes .holders")].filter((e) => e.checkVisibility()).map((e) => e.textContent),
].join("; ")`

const gone = "✗ gone: no replica has it"

// baseScreens are those of the stops of base, from the first.
var baseScreens = []string{
	"hints",
	"hints",
	"hints",
	"hints; hint for B1 1091; hint for A3 1098; hint for A1 1098; on A1, A3; on B1",
	"hints; was 1091; hint for B1 1091; hint for A3 1098; hint for A1 1098; on A3; on A1, B1",
	"hints; was 1091; " + gone + "; on A1, A3, B1",
	"hints; siblings; " + gone + "; on A1, A3, B1; on A1, A2, A3, B1, B2, B3; on A1, A2, A3, B1, B2, B3",
	"read-repair; hints",
	"read-repair; hints",
	"read-repair; anti-entropy; on A1, A3; on B1; on A1, A3; on B1",
	"read-repair; anti-entropy; on A1, A3; on B1; was 1091; on A3; on A1, B1",
	"read-repair; anti-entropy",
}

func (b *tab) atStopOfBase(number int) {
	b.Helper()
	b.atStop(number)
	if got, want := ask[string](b, screenSays), baseScreens[number-1]; got != want {
		b.Errorf("stop %d shows %q, want %q", number, got, want)
	}
}

func TestAStopShowsTheSameFromEverySide(t *testing.T) {
	address := serve(t)
	b := newBrowser(t, address)
	b.do(prefer("prefers-reduced-motion", "reduce"))
	b.open(address + "#lesson=base")
	b.send(strings.Repeat(kb.ArrowRight, len(baseScreens))) // faster than the variants can follow
	for number := len(baseScreens); number > 0; number-- {
		b.atStopOfBase(number)
		b.send(kb.ArrowLeft)
	}
	for _, number := range []int{5, 11, 7} {
		b.open(fmt.Sprintf("%s#lesson=base&stop=%d", address, number))
		b.atStopOfBase(number)
	}
	b.do(chromedp.Reload()) // the address now names a variant of the tour
	b.atStopOfBase(7)
	b.send(kb.ArrowRight, kb.ArrowLeft, kb.ArrowLeft)
	b.atStopOfBase(6)
	b.send(kb.ArrowRight, kb.ArrowLeft) // back before the second variant has come
	b.atStopOfBase(6)

	b.press("#leave-tour")
	b.wait(`!$(".watching") && $(".panel").checkVisibility() && $("#charts").checkVisibility()`)
}

func TestPlayingDoesNotEnterATourInItsMiddle(t *testing.T) {
	address := serve(t)
	b := newBrowser(t, address)
	const tour = "tour: [{at: death, show: late, define: {late: {faults.death.at: 3s}}, say: Later.}, {at: start, after: 1s, say: Calm.}]\n"
	b.open(address + linkTo("mine", ownChallenge+tour))
	b.wait(surveyed)
	b.press("#play")
	b.wait(`parseFloat(text("#clock")) > 1`)
	b.press("#next")
	b.atStop(1)
	b.wait(`text("#clock") === "3.000 s"`)
	b.press(".machine")
	b.press("#menu [value=crash]")
	b.waitFor("#notice", "exists only for the tour")
	b.press("#next")
	b.atStop(2)
	b.wait(`text("#clock") === "1.000 s"`)

	b.edit("faults.death.at", "faults.deth.at")
	b.waitFor("#caption", `"deth"`)
}

func TestAValueOnADiskThatIsOffIsNotCalledGone(t *testing.T) {
	address := serve(t)
	b := newBrowser(t, address)
	b.open(address + linkTo("mine", `sites: {A: 1, B: 1}
systems: {store: {kind: multi}}
load:
  others: {calls: store, open: 20/s}
  users: {calls: store, script: [{at: 1s, site: A, write: 9}, {at: 2s, site: B, write: 9}]}
faults: {cut: {partition: [A, B], at: 0s, for: 5s}, off: {crash: store.A1, at: 3s, for: 1s}}
measure: {to: 9s}
tour: [{at: off, after: 500ms, key: 9, say: Off.}, {at: end, key: 9, say: Over.}]
`))
	for i, want := range []int{0, 1} {
		b.press("#next")
		b.atStop(i + 1)
		b.wait(fmt.Sprintf(`document.querySelectorAll(".writes li").length === 2 && document.querySelectorAll(".gone").length === %d`, want))
	}
}

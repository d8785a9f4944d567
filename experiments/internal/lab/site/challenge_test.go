//go:build !js && !wasip1

package site_test

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

func TestGoalsAndMarksAreInWords(t *testing.T) {
	address := serve(t)
	b := newBrowser(t, address)
	b.open(address + "#lesson=cap")
	b.unfold("#challenge")
	const goal = "Availability (users at A, during partition): at least 99%"
	b.waitFor("#goal", "Trial 1 (cut)\n\nOperations are linearizable\n"+goal)
	b.press("#check")
	b.waitFor("#mark", "✗ "+goal+" → 0%")
	b.waitFor("#mark", "✓ Machines, without load balancers: at most 5")
	if said := ask[string](b, `text("#challenge")`); strings.Contains(said, "yield(") || strings.Contains(said, ">=") {
		t.Errorf("the challenge has code:\n%s", said)
	}
	b.lookEverywhere("marked")
}

// onScreen is the variants in the panes.
const onScreen = `[...document.querySelectorAll(".pane select")].map((e) => e.value).filter((name) => name).join()`

func TestAChallengeShowsWhatItGrades(t *testing.T) {
	address := serve(t)
	b := newBrowser(t, address)
	b.open(address + "#lesson=base")
	b.unfold("#challenge")
	b.wait(onScreen + ` === "nothing" && text("#goal").includes("No repair") && ` + idle)
	b.lookEverywhere("graded")
	b.press("#challenge summary", kb.ArrowRight)
	b.atStop(1)

	// The challenge of pacelc grades none of its variants. Its picture follows the fields.
	b.open(address + "#lesson=pacelc&stop=4")
	b.atStop(4)
	b.send(kb.PageDown)
	b.waitFor("#caption", "This is what the challenge grades: “Your solution”.")
	b.wait(`$("#next-lesson").checkVisibility()`)
	b.send(kb.ArrowLeft)
	b.atStop(4)
	b.send(kb.PageDown)
	b.wait(onScreen + ` === "_bare" && ` + idle)
	b.wait(`($("#may input").focus(), $("#may input").select(), true)`)
	b.press("#may input", "3", kb.Enter)
	b.waitFor("#written", "read: 3")
	b.wait(`location.hash.includes("&s=")`)
	b.do(chromedp.Reload())
	b.wait(onScreen + ` === "_bare" && ` + idle)
	b.press("#view-design")
	b.wait(`$("#board .system")?.checkVisibility() && $("#notice").hidden && !text("#problems")`)

	// What the challenge of erasure grades is computed.
	b.open(address + "#lesson=erasure")
	b.unfold("#challenge")
	b.waitFor(".pane", "there is no run to watch")
	b.wait(idle)
	b.look("computed")
}

// A caption must not come before its curves. The observer sees the page whenever the caption changes.
func TestAStopWaitsForItsCurves(t *testing.T) {
	address := serve(t)
	b := newBrowser(t, address)
	b.do(prefer("prefers-reduced-motion", "reduce"))
	const lasting = "tour: [{at: death, point: yield(users), say: Look.}]\nmeasure: {to: 10m}"
	b.open(address + linkTo("mine", strings.NewReplacer("measure: {to: 5s}", lasting, "at: 2s", "at: 1m").Replace(ownChallenge)))
	ask[bool](b, `(window.states = [], new MutationObserver(() => states.push(text("#caption") + "|" + text("#charts .hint"))).observe($("#caption"), {childList: true}), true)`)
	b.send(kb.ArrowRight)
	b.atStop(1)
	for _, state := range ask[[]string](b, `states`) {
		if strings.Contains(state, "Look.") && !strings.HasSuffix(state, "|") {
			t.Errorf("the stop is shown while its curve says %q", state)
		}
	}
	b.wait(`$(".chart.pointed .plot .line[d^=M]")`)
}

// The observer sees every state of the card, however soon the next one follows.
func TestTheYearIsNeverAnEmptyPanel(t *testing.T) {
	address := serve(t)
	b := newBrowser(t, address)
	b.open(address + "#lesson=cap-year")
	ask[bool](b, `(window.states = [], new MutationObserver(() => states.push($("#year").textContent)).observe($("#year"), {childList: true}), true)`)
	b.wait(`$("#year").textContent.includes("26 h") && !$("#year progress")`)
	if ask[bool](b, touring) {
		t.Error("the tour has begun")
	}
	var isHalfKnown bool
	for _, state := range ask[[]string](b, `states`) {
		if !strings.Contains(state, "What it costs in a year") {
			t.Errorf("the card says only %q", state)
		}
		isHalfKnown = isHalfKnown || strings.Contains(state, "26 h") && strings.Contains(state, "…") && strings.Contains(state, "computing 50%")
	}
	if !isHalfKnown {
		t.Error("the first variant is not shown while the second one is measured")
	}

	// A link to the stop leaves no time to compute ahead.
	b.open(address + "#lesson=cap-year&stop=4")
	if !ask[bool](b, `await new Promise((tell) => setInterval(() => $("#year").checkVisibility() && tell(Boolean($("#year table"))), 10))`) {
		t.Error("the card is shown without its table")
	}
}

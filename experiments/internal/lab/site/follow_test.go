//go:build !js && !wasip1

package site_test

import (
	"slices"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"nines/experiments/internal/course"
)

// stepsSeen presses a button, and returns how many steps were in sight from frame to frame until the answer.
func (b *tab) stepsSeen(button string) []int {
	b.Helper()
	return slices.Compact(ask[[]int](b, `await new Promise((done) => {
		const seen = [];
		new MutationObserver(() => {
			seen.push($(".request").querySelectorAll("li:not(.coming)").length);
			if ($(".request .served")) done([...seen]);
		}).observe($(".request"), {childList: true});
		$("`+button+`").click();
	})`))
}

func TestARequestUnfoldsUnlessMotionIsReduced(t *testing.T) {
	address := serve(t, "cap")
	b := newBrowser(t, address)
	b.open(address)
	for _, button := range []string{"#next", "#replay"} {
		if seen := b.stepsSeen(button); seen[0] != 0 || seen[len(seen)-1] != 6 || !slices.IsSorted(seen) {
			t.Errorf("after %s the steps appear as %v", button, seen)
		}
		b.atMoment(1)
	}
	b.wait(`$(".pane:last-child[data-dimmed]") && !$(".request").closest("[data-dimmed]") && text(".asking") === "test client"`)

	b.do(prefer("prefers-reduced-motion", "reduce"))
	b.open(address)
	if seen := b.stepsSeen("#next"); !slices.Equal(seen, []int{6}) {
		t.Errorf("with reduced motion the steps appear as %v", seen)
	}
	b.press("#leave-tour")
	b.wait(`$("#guide").checkVisibility() && $("#write").checkVisibility() && !$("[data-dimmed], .following")`)
	b.press("#view-design")
	b.wait(`$("#board .system")?.checkVisibility()`)
	b.press("#view-run")
	b.wait(`$("#stage").checkVisibility() && text("#next") === "Start the tour"`)
}

func TestThePathLeadsFromCapToItsYear(t *testing.T) {
	address := serve(t, "cap")
	b := newBrowser(t, address)
	b.do(prefer("prefers-reduced-motion", "reduce"))
	b.open(address)
	for _, next := range course.Path[1:] {
		for number, count := 1, 1; number <= count; number++ {
			b.press("#next")
			count = b.atMoment(number)
		}
		b.press("#next-lesson")
		b.wait(`$("#lessons").value === "` + next + `" && text("#next") === "Start the tour" && ` + idle)
	}
	b.unfold("#challenge")
	b.press("#may [title='load.west.read-level'] input", kb.ArrowRight)
	b.waitFor("#written", "read-level: one")
	b.press("#check")
	b.wait(`text("#mark").includes("Passed") && $("#mark").getBoundingClientRect().top < innerHeight - 20`)
}

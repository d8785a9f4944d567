//go:build !js && !wasip1

package site_test

import (
	"strings"
	"testing"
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
}

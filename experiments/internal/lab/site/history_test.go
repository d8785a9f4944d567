//go:build !js && !wasip1

package site_test

import "testing"

// touching lists the labels of a history that overlap another, or that leave their lane.
const touching = `[...document.querySelectorAll(".history .words")].filter((e, i, all) => {
	const a = e.getBoundingClientRect(), lane = e.closest("ol").getBoundingClientRect();
	const meets = (b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
	return a.left < lane.left - 1 || a.right > lane.right + 1 || all.slice(0, i).some((other) => meets(other.getBoundingClientRect()));
}).map((e) => e.textContent)`

func TestAHistoryIsShownWhileItIsDiscussed(t *testing.T) {
	const scenario = `systems: {db: {kind: register}}
load:
  story:
    calls: db
    script: [{at: 1s, user: 1, write: 1}, {at: 1020ms, user: 1, read: 1}, {at: 1490ms, user: 1, read: 2}, {at: 1500ms, user: 1, read: 1}]
  crowd: {calls: db, open: 5/s, keys: uniform(1)}
faults: {late: {crash: db.1, at: 15s}}
measure: {to: 20s}
figures: [{kind: history, y: linearizable(story)}]
tour:
  - {at: start, after: 1200ms, point: history, say: Half way.}
  - {at: start, after: 10s, point: history, say: Long after.}
  - {at: late, say: Something else.}
`
	const labels = `[...document.querySelectorAll(".history :is(.words, figcaption)")].filter((e) => e.checkVisibility({visibilityProperty: true})).map((e) => e.textContent).join("; ")`
	address := serve(t)
	b := newBrowser(t, address)
	b.open(address + linkTo("mine", scenario))
	for i, want := range []string{
		"write key 1 = 1; read key 1: 1",
		"linearizable: yes; write key 1 = 1; read key 1: 1; read key 2: nothing; read key 1: 1",
		"",
	} {
		b.press("#next")
		b.atMoment(i + 1)
		if got := ask[string](b, labels); got != want {
			t.Errorf("stop %d shows %q, want %q", i+1, got, want)
		}
		for _, s := range screens {
			b.emulate(s)
			b.wait(touching + ".length === 0")
		}
	}
}

//go:build !js && !wasip1

package site_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

const (
	touring    = `$("#lab").classList.contains("touring")`
	stopInHash = `new URLSearchParams(location.hash.slice(1)).get("stop")`
	threeStops = "tour: [{at: death, before: 1s, say: Alive.}, {at: death, say: Dying.}, {at: death, after: 1s, say: Dead.}]\n"
	surveyed   = `!$("#charts .hint")`
)

// send presses keys without a pause, wherever the focus is.
func (b *tab) send(keys ...string) {
	b.Helper()
	b.do(chromedp.KeyEvent(strings.Join(keys, "")))
}

// atStop waits until both the tour and the address are at a stop, and returns how many there are.
func (b *tab) atStop(number int) int {
	b.Helper()
	count := b.atMoment(number)
	b.wait(fmt.Sprintf(`%s === "%d"`, stopInHash, number))
	return count
}

func TestARemoteDrivesTheTour(t *testing.T) {
	address := serve(t)
	b := newBrowser(t, address)
	b.open(address + "#lesson=cap")
	b.waitFor("#keys", "Page Down")
	entries := ask[int](b, `history.length`)
	b.press("#choices input", " ", kb.PageDown, kb.ArrowRight, kb.PageDown) // before the stops are known
	count := b.atStop(3)
	if !ask[bool](b, `$("#choices input").checked`) {
		t.Error("the arrow has changed the prediction")
	}
	b.send(kb.PageUp)
	b.atStop(2)
	b.send(kb.ArrowLeft, kb.ArrowLeft, kb.ArrowLeft)
	b.atStop(1)
	b.send(strings.Repeat(kb.ArrowRight, count-1))
	b.atStop(count)

	b.send(kb.PageDown)
	b.wait(`$("#check").checkVisibility() && ` + stopInHash + ` === null && ` + idle)
	b.send(kb.ArrowRight)
	if ask[bool](b, touring) {
		t.Error("a press too many begins the tour again")
	}
	b.send(kb.ArrowLeft)
	b.atStop(count)
	if after := ask[int](b, `history.length`); after != entries {
		t.Errorf("the history has grown from %d to %d entries", entries, after)
	}
}

func TestTheTourStealsNoKeys(t *testing.T) {
	address := serve(t)
	b := newBrowser(t, address)
	b.open(address + linkTo("mine", ownChallenge+threeStops))
	b.wait(surveyed)
	staysOut := func(where string) {
		t.Helper()
		if ask[bool](b, touring) {
			t.Fatalf("a key %s starts the tour", where)
		}
	}
	for _, modifier := range []kb.Modifier{kb.ModifierShift, kb.ModifierCtrl, kb.ModifierAlt, kb.ModifierMeta} {
		b.do(chromedp.KeyEvent(kb.ArrowRight, chromedp.KeyModifiers(modifier)))
		staysOut("with a modifier")
	}
	for _, field := range []string{"#text", "#key", "#speed", "#time"} {
		b.press(field, kb.ArrowRight)
		staysOut("in " + field)
	}
	b.press(".machine")
	b.press("#menu [value=crash]", kb.ArrowRight, kb.Escape)
	staysOut("in a dialog")

	b.open(address + "#lesson=cap&stop=2")
	b.atStop(2)
	b.press("#leave-tour")
	b.wait(stopInHash + ` === null`)
	b.send(kb.PageDown)
	b.wait(`scrollY > 0`)
	staysOut("that scrolls")

	b.press(".link")
	b.waitFor("#caption", "without your changes")
	b.press("#play", kb.ArrowRight, kb.ArrowLeft)
	b.wait(idle)
	if !ask[bool](b, `$("#text").value.includes("cut-1")`) {
		t.Error("a key has removed the viewer's changes")
	}
}

func TestTheAddressLeadsToItsStop(t *testing.T) {
	address := serve(t)
	b := newBrowser(t, address)
	b.open(address + "#lesson=cap&stop=3&lang=zh")
	b.atStop(3)
	b.waitFor("#next", "下一")

	b.open(address + linkTo("mine", ownChallenge+threeStops) + "&stop=2")
	b.atStop(2)
	b.send(kb.ArrowRight)
	b.atStop(3)
	b.do(chromedp.Reload())
	b.atStop(3)
	b.press("#share")
	b.wait(`$("#link").value`)
	b.open(ask[string](b, `$("#link").value`))
	b.atStop(3)

	for _, wrong := range []string{"0", "4", "-1", "1.5", "x", "1e99"} {
		b.open(address + linkTo("mine", ownChallenge+threeStops) + "&stop=" + wrong)
		b.wait(surveyed + ` && ` + stopInHash + ` === null`)
		if ask[bool](b, touring+` || !$("#notice").hidden`) {
			t.Errorf("stop=%s does not open the scenario at its beginning", wrong)
		}
	}
}

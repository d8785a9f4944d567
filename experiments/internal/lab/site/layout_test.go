//go:build !js && !wasip1

package site_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	protocol "github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
)

// overlaps lists controls and texts that lie on one another, or beyond the edge of their pane or the screen.
// On a telephone, the controls of time float above the rest.
const overlaps = `(() => {
	const all = [...document.querySelectorAll("button, select, input, h1, h3, .client, .panel, .chart, .violation, #clock, #board .labels li > :not(.spoken)")].filter((e) => e.checkVisibility());
	const found = document.documentElement.scrollWidth > innerWidth ? ["the page"] : [];
	const name = (e) => e.outerHTML.slice(0, 120);
	all.forEach((e, i) => {
		const a = e.getBoundingClientRect(), around = (e.closest(".site, .pane") ?? document.body).getBoundingClientRect();
		if ((a.right > around.right + 1 || a.left < around.left - 1) && !e.closest("#board")) found.push(name(e));
		for (const other of all.slice(0, i).filter((other) => !other.contains(e) && !(innerWidth < 600 && e.closest("#transport") && !other.closest("#transport")))) {
			const b = other.getBoundingClientRect();
			if (Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1) found.push(name(e) + name(other));
		}
	});
	return found;
})()`

// misplaced lists what is wrong with the places of pictures, curves and controls. On a screen all
// are in the window. On a telephone nothing lies between the variants, and together they are little higher than the window.
// Of the designer, the whole graph is in the window of a screen, and of the opening page the doors.
const misplaced = `(() => {
	if (!$("#home").hidden) return innerWidth > 600 && $("#doors").getBoundingClientRect().bottom > innerHeight ? ["the doors do not fit"] : [];
	if ($(".designing")) return innerWidth > 600 && ($("#desk").getBoundingClientRect().bottom > innerHeight + 1 || $("#board").scrollWidth > $("#board").clientWidth) ? ["the graph does not fit"] : [];
	const [first, last, charts, controls] = [".pane", ".pane:last-child", "#charts", "#controls"].map((s) => $(s).getBoundingClientRect());
	if (innerWidth < 600) return last.top - first.bottom > 20 || last.bottom - first.top > 1000 ? ["the variants take " + (last.bottom - first.top)] : [];
	return charts.bottom > controls.top + 1 || controls.bottom > innerHeight + 1 ? ["the curves end at " + charts.bottom] : [];
})()`

// clipped lists the defaults that are wider than their empty fields.
const clipped = `[...document.querySelectorAll(".field input, .field select")].filter((e) => e.checkVisibility() && !e.value).flatMap((e) => {
	const style = getComputedStyle(e), pen = Object.assign(document.createElement("canvas").getContext("2d"), {font: style.font});
	const [words, arrow] = e.options ? [e.options[0].text, 16] : [e.placeholder, 0];
	return pen.measureText(words).width > e.clientWidth - 2 * parseFloat(style.paddingLeft) - arrow ? [words] : [];
})`

// look checks layout and accessibility.
func (b *tab) look(name string) {
	b.Helper()
	b.checkLayout(name)
	b.audit(name)
}

// checkLayout also keeps a picture in the folder that NINES_PICTURES names.
func (b *tab) checkLayout(name string) {
	b.Helper()
	if found := ask[[]string](b, "(scrollTo(0, 0), $('#guide').scrollTo(0, 0), [..."+overlaps+", ..."+misplaced+", ..."+clipped+"])"); len(found) > 0 {
		b.Errorf("%s: %q", name, found)
	}
	if folder := os.Getenv("NINES_PICTURES"); folder != "" {
		picture, err := chromedp.Run(b.ctx, chromedp.FullScreenshot(100))
		if err != nil || os.WriteFile(filepath.Join(folder, name+".png"), picture, 0o666) != nil {
			b.Fatal("no picture: ", err)
		}
	}
}

type screen struct {
	width, height int64
	scheme        string
}

func (s screen) String() string { return fmt.Sprintf("%d-%s", s.width, s.scheme) }

// screens end with the one that a tab begins with.
var screens = []screen{{390, 844, "light"}, {390, 844, "dark"}, {1366, 768, "dark"}, {1366, 768, "light"}}

func (b *tab) emulate(s screen) {
	b.do(chromedp.EmulateViewport(s.width, s.height), prefer("prefers-color-scheme", s.scheme))
	ask[bool](b, `await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(() => drawn(true))))`)
	// Colours that are still fading have neither the old contrast nor the new one.
	b.wait(`!document.getAnimations().some((a) => a instanceof CSSTransition)`)
}

// alwaysAudited has each language, width and scheme once. An audit is slow, so the other six need NINES_LONG.
var alwaysAudited = []string{"en-1366-light", "zh-390-dark"}

// lookEverywhere looks in both languages, on a screen and a telephone, light and dark.
func (b *tab) lookEverywhere(name string) {
	b.Helper()
	for _, language := range []string{"en", "zh"} {
		for _, s := range screens {
			b.emulate(s)
			view := language + "-" + s.String()
			if os.Getenv("NINES_LONG") != "" || slices.Contains(alwaysAudited, view) {
				b.look(name + "-" + view)
			} else {
				b.checkLayout(name + "-" + view)
			}
		}
		if language == "zh" {
			b.findEnglish(name)
		}
		b.switchLanguage()
	}
}

// working is true while the page has runs or questions to finish. A tour puts #stop out of sight, so its word counts.
const working = `(["Stop", "停止"].includes($("#stop").textContent) || [...document.querySelectorAll("#asked .stop")].some((e) => e.checkVisibility()))`

// switchLanguage waits until the texts have followed. The first switch to Chinese repeats runs and questions.
func (b *tab) switchLanguage() {
	b.Helper()
	b.press("#language")
	b.wait(`$("#language").ariaBusy !== "true" && $("#stage").ariaBusy !== "true"`)
	b.wait(`document.documentElement.lang === "en" || !` + working + ` || ` + english + `.length === 0`)
}

// english lists the words on the page that are not in the data of the scenario, nor names of its machines or units,
// nor flags, keys and commands that a caveat tells the reader to type.
const english = `(() => {
	const names = [...document.querySelectorAll("[data-name], #lessons")].filter((e) => !e.matches(".panel, #charts, .latest")).map((e) => e.dataset.name ?? e.value);
	if ($(".designing")) names.push(text("#palette, .says, #form code, #form option"), "WAL CPU balancer leader yield");
	const data = $("#text").value.replace(/^(title|conclusion|lesson|question|tour):.*\n(( .*)?\n)*/gm, "").replace(/^  task:.*\n(    .*\n)*|title: .*/gm, "");
	const keys = $("#text").value.match(/(?<=[{,]\s*)[a-z-]+(?=:)/g) ?? []; // a task may quote them
	const acronym = $("#lessons").value === "base" ? "BASE Basically Available Soft state Eventually consistent" : ""; // its letters are English
	const settings = [...document.querySelectorAll("#may input")].map((e) => e.value); // a task may quote a default, which the scenario leaves out
	const typed = /--soak|hits 或 records|nines explain risks/g;
	const known = new Set([data, ...keys, ...names, ...settings, acronym, "nines English YAML RAID DNS Web NameNode DataNode Raft CAP Map sweep review disk min fencing PgUp PgDn"].join(" ").match(/[A-Za-z]{3,}/g));
	return [...new Set([...document.querySelectorAll("header > :not(select), #stage, #guide > :not(section), #asked, #desk")].filter((e) => e.checkVisibility()).map((e) => e.innerText).join(" ").replace(typed, "").match(/[A-Za-z]{3,}/g))].filter((word) => !known.has(word));
})()`

func (b *tab) findEnglish(name string) {
	b.Helper()
	if found := ask[[]string](b, english); len(found) > 0 {
		b.Errorf("%s: the Chinese page says %q", name, found)
	}
}

func prefer(feature, value string) chromedp.Action[chromedp.Void] {
	return chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		features := []*emulation.MediaFeature{{Name: feature, Value: value}}
		_, err := protocol.Call(ctx, target, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: features})
		return err
	})
}

func TestNothingOverlaps(t *testing.T) {
	address := serve(t, "cap")
	b := newBrowser(t, address)
	b.open(address)
	b.breakCap()
	b.wait(`$(".plot .line[d^=M]")`)
	b.lookEverywhere("by-hand")
}

//go:build !js && !wasip1

package site_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"nines/experiments/internal/course"
)

const (
	atHome  = `$("#doors").checkVisibility() && $("#loading").checkVisibility() && !$("#loading.awaited")`
	waiting = `$("#loading.awaited")?.checkVisibility()`
)

// withoutEngine opens the lab behind a proxy that holds all WebAssembly back until it is released.
func withoutEngine(t *testing.T) (b *tab, release func()) {
	address, err := url.Parse(serve(t))
	if err != nil {
		t.Fatal(err)
	}
	released := make(chan struct{})
	proxy := &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(address) }}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.Contains(r.URL.Path, ".wasm") {
			select {
			case <-released:
			case <-r.Context().Done():
				return
			}
		}
		proxy.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	b = newBrowser(t, server.URL)
	b.do(chromedp.Navigate(server.URL))
	return b, func() { close(released) }
}

func TestOpeningPageNeedsNoEngine(t *testing.T) {
	b, release := withoutEngine(t)
	b.wait(atHome)
	if pictures := ask[int](b, `document.querySelectorAll(".topic svg").length`); pictures != len(course.Units) {
		t.Errorf("%d of %d units have a picture", pictures, len(course.Units))
	}
	var firsts []string
	for _, unit := range course.Units {
		firsts = append(firsts, unit.Lessons[0])
	}
	for links, want := range map[string][]string{"#path a": course.Path, ".topic a": firsts} {
		got := ask[[]string](b, fmt.Sprintf(`[...document.querySelectorAll(%q)].map((a) => a.hash.replace("#lesson=", ""))`, links))
		if !slices.Equal(got, want) {
			t.Errorf("%s leads to %q, want %q", links, got, want)
		}
	}
	b.lookEverywhere("home")

	b.press("#begin") // the next click takes its place
	b.wait(waiting)
	b.press("#path li:nth-child(2) a")
	b.wait(waiting + ` && $("#home").hidden && text("#title")`)
	ask[bool](b, `(history.back(), true)`)
	b.wait(atHome)
	b.press("#learn")
	b.wait(waiting)
	b.press("#language")
	release()
	b.wait(`$(".machine") && $("#loading").hidden && /lesson=cap&.*lang=zh/.test(location.hash) && ` + idle)
	if ask[bool](b, `$("#templates").open`) {
		t.Error("a door that was left opens")
	}
}

func TestDoorsWaitForTheEngine(t *testing.T) {
	file := filepath.Join(t.TempDir(), "mine.yaml")
	if err := os.WriteFile(file, []byte(ownChallenge), 0o666); err != nil {
		t.Fatal(err)
	}
	opened := fmt.Sprintf(`$(".machine, .system") && $("#text").value === %q`, ownChallenge)
	for _, c := range []struct {
		name string
		act  func(b *tab)
		want string
	}{
		{"design", func(b *tab) { b.press("#begin") }, `$("#templates").open`},
		{"chosen", func(b *tab) { b.do(chromedp.SetUploadFiles("#file", []string{file})) }, opened},
		{"dropped", func(b *tab) { (&designer{tab: b}).drop(fmt.Sprintf(`[new File([%q], "mine.yaml")]`, ownChallenge)) }, opened},
	} {
		t.Run(c.name, func(t *testing.T) {
			b, release := withoutEngine(t)
			b.wait(atHome)
			c.act(b)
			b.press("#cancel")
			b.wait(atHome)
			c.act(b)
			b.wait(waiting)
			release()
			b.wait(c.want)
			b.audit(c.name)
		})
	}
}

//go:build !js && !wasip1

package site_test

import (
	"compress/zlib"
	"encoding/base64"
	"fmt"
	"io"
	"net/url"
	"os"
	"slices"
	"strings"
	"testing"

	"nines/experiments/internal/lab"
	"nines/experiments/internal/lab/sketch"
	"nines/experiments/systems"
)

// The releases whose labs shared the frozen links.
const (
	playedIn   = "aaf01aa3" // after a cut, a write and a read by hand
	designedIn = "084d6dbe" // from the designer, which compared one PostgreSQL with three
	importedIn = "1e4bf8d7" // from the designer in Chinese, after a Compose file was dropped on it
)

// frozenLink returns a link, and the digest that its scenario had in that release. The file is
// never recorded again.
func frozenLink(t *testing.T, release string) (digest, link string) {
	raw, err := os.ReadFile("testdata/_frozen/" + release + ".txt")
	if err != nil {
		t.Fatal(err)
	}
	digest, link, _ = strings.Cut(strings.TrimSpace(string(raw)), " ")
	return digest, link
}

func TestFrozenLinksOpen(t *testing.T) {
	want, link := frozenLink(t, playedIn)
	address := serve(t)
	b := newBrowser(t, address)
	if b.open(address + link); b.digest() != want {
		t.Errorf("the link gives the digest %s, and gave %s", b.digest(), want)
	}
	for _, release := range []string{designedIn, importedIn} {
		_, link = frozenLink(t, release)
		b.open(address + link)
		b.wait(`$("#board [data-name=db]")?.checkVisibility()`)
		if got, want := ask[string](b, `$("#text").value`), sourceIn(t, link).Text; got != want {
			t.Errorf("the designer has\n%s\nand the link has\n%s", got, want)
		}
	}
	b.wait(`document.documentElement.lang.startsWith("zh")`) // as the last link asks
}

func sourceIn(t *testing.T, link string) sketch.Source {
	parts, err := url.ParseQuery(link[1:])
	if err != nil {
		t.Fatal(err)
	}
	unpacked, err := zlib.NewReader(base64.NewDecoder(base64.RawURLEncoding, strings.NewReader(parts.Get("s"))))
	if err != nil {
		t.Fatal(err)
	}
	text, err := io.ReadAll(unpacked)
	if err != nil {
		t.Fatal(err)
	}
	return sketch.Source{Name: parts.Get("name"), Text: string(text), Variant: parts.Get("design")}
}

func TestScenarioOfAFrozenLinkKeepsItsDigest(t *testing.T) {
	for _, release := range []string{playedIn, designedIn, importedIn} {
		want, link := frozenLink(t, release)
		source := sourceIn(t, link)
		result, err := lab.Execute(lab.Source{Name: source.Name, Text: source.Text}, systems.Builtin(), func(lab.Progress) {})
		if err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprintf("%016x", result.Digest); got != want {
			t.Errorf("the scenario of %s has the digest %s, and had %s", release, got, want)
		}
	}
}

func TestDesignOfAFrozenLinkIsShownWhole(t *testing.T) {
	for release, want := range map[string]struct {
		parts    []string
		variants int
	}{
		designedIn: {[]string{"users", "web", "db"}, 2},
		importedIn: {[]string{"users", "host", "proxy", "web", "cache", "jobs", "worker", "db"}, 1},
	} {
		_, link := frozenLink(t, release)
		view, err := sketch.Look(sourceIn(t, link), systems.Builtin())
		if err != nil {
			t.Fatal(err)
		}
		var parts []string
		for _, part := range view.Parts {
			parts = append(parts, part.Name)
		}
		if !slices.Equal(parts, want.parts) || len(view.Variants) != want.variants || len(view.Unshown) > 0 {
			t.Errorf("the design of %s has the parts %v and the variants %v, and no form for %v", release, parts, view.Variants, view.Unshown)
		}
	}
}

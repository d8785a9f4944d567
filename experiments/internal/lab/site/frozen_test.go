//go:build !js && !wasip1

package site_test

import (
	"compress/zlib"
	"encoding/base64"
	"fmt"
	"io"
	"net/url"
	"os"
	"strings"
	"testing"

	"nines/experiments/internal/lab"
	"nines/experiments/systems"
)

// frozenLink returns a link that the lab of aaf01aa3 shared after a cut, a write and a read by
// hand, and the digest that its page showed. The file is never recorded again.
func frozenLink(t *testing.T) (digest, link string) {
	raw, err := os.ReadFile("testdata/_frozen/aaf01aa3.txt")
	if err != nil {
		t.Fatal(err)
	}
	digest, link, _ = strings.Cut(strings.TrimSpace(string(raw)), " ")
	return digest, link
}

func TestFrozenLinksOpen(t *testing.T) {
	want, link := frozenLink(t)
	address := serve(t)
	b := newBrowser(t, address)
	if b.open(address + link); b.digest() != want {
		t.Errorf("the link gives the digest %s, and gave %s", b.digest(), want)
	}
}

func TestScenarioOfAFrozenLinkKeepsItsDigest(t *testing.T) {
	want, link := frozenLink(t)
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
	result, err := lab.Execute(lab.Source{Name: parts.Get("name"), Text: string(text)}, systems.Builtin(), func(lab.Progress) {})
	if err != nil {
		t.Fatal(err)
	}
	if got := fmt.Sprintf("%016x", result.Digest); got != want {
		t.Errorf("the scenario has the digest %s, and had %s", got, want)
	}
}

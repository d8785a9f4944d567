package yamledit

import (
	"strings"
	"testing"

	"nines/experiments/document"
)

func TestRewriteWithNoBreakSpaces(t *testing.T) {
	text := strings.ReplaceAll("a:\n  b: {c: 1, d: 2} # note\n  e:\n    - 3\nf: 4\n", " ", "\u00a0")
	doc, err := document.Parse("", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	for _, path := range []string{"a.b.d", "a.b.x", "a.e", "a.x", "f", "x.y"} {
		want := With(doc.Root, strings.Split(path, "."), document.NewText("9"))
		if changed, _, err := Rewrite(text, want); err != nil || !strings.Contains(changed, "note") {
			t.Errorf("%s: %q, %v", path, changed, err)
		}
	}
}

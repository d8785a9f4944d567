package yamledit

import (
	"strings"
	"testing"

	"nines/experiments/document"
)

func TestEachLineOfACommentIsOne(t *testing.T) {
	got := Comment("#", "a\nb\r\nc\rd\u0085e\u2028f\u2029g\x1b\xff")
	if want := "# a\n# b\n# c\n# d\n# e\n# f\n# g??\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestNoCharacterBreaksAComment(t *testing.T) {
	var text strings.Builder
	for r := range rune(0x10100) {
		text.WriteString(string(r) + "b: ")
	}
	doc, err := document.Parse("", []byte(Comment("#", text.String())+"a: 1\n"))
	if err != nil {
		t.Fatal(err)
	}
	if got := doc.Root.String(); got != "{a: 1}" || doc.Warning != "" {
		t.Errorf("read as %.80s, with the warning %q", got, doc.Warning)
	}
}

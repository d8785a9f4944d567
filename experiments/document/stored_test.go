package document

import (
	"strings"
	"testing"
)

func TestStoredCopyMayBeLargerThanItsInput(t *testing.T) {
	const rows = BytesMax / 12
	raw := []byte("files:\n  a.csv: |\n" + strings.Repeat("    123456789\n", rows))
	if _, err := Parse("", raw); err == nil {
		t.Error("Parse takes more than BytesMax, where its callers cut their input")
	}
	doc, err := ParseStored("", raw)
	if err != nil {
		t.Fatal(err)
	}
	if doc.Root.Get("files").Get("a.csv").Text != strings.Repeat("123456789\n", rows) {
		t.Error("the file is not whole")
	}
}

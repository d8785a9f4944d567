package golden

import (
	"fmt"
	"strings"
	"testing"
)

// told is a test that prints what is wrong with it.
type told struct{ testing.TB }

func (told) Helper()                           {}
func (told) Errorf(format string, args ...any) { fmt.Printf(format+"\n", args...) }

func Example() {
	t := told{}
	Equal(t, "testdata/lines.txt", "Two lines\nthat were recorded.\n")
	Panics(t, "out of range", func() { _ = []int{1, 2}[len("abc")] })
	Panics(t, "out of range", func() { panic("never mind") })
	Panics(t, "out of range", func() {})
	// Output:
	// panic never mind, want "out of range"
	// panic <nil>, want "out of range"
}

func TestTheFirstDifferenceIsTold(t *testing.T) {
	for _, c := range []struct{ want, got, told string }{
		{"a\nb\nc", "a\nB\nC", "line 2 is\nB\nand was recorded as\nb"},
		{strings.Repeat("a", 120) + "b", strings.Repeat("a", 120) + strings.Repeat("c", 500),
			"line 1 is\n…" + strings.Repeat("a", 70) + strings.Repeat("c", 129) + "\nand was recorded as\n…" + strings.Repeat("a", 70) + "b"},
		{"a\nb", "a\nb\n", "there are 3 lines, and 2 were recorded"},
	} {
		if told := difference(c.want, c.got); told != c.told {
			t.Errorf("%q, want %q", told, c.told)
		}
	}
}

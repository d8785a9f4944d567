package document_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"nines/experiments/document"
	"nines/sim/tier"
)

const (
	room = 256<<10 - 4096 // how large these documents are
	wide = 2000           // how long the lines of fill are
)

// fill repeats a piece up to that size, in long lines.
func fill(piece string) string {
	line := strings.Repeat(piece, wide/len(piece)) + "\n"
	return strings.Repeat(line, room/len(line))
}

// rows repeats a piece that has its own line ends.
func rows(piece string) string { return strings.Repeat(piece, room/len(piece)) }

// noise returns bytes in which every value of an alphabet is as likely.
func noise(alphabet string) string {
	random := rand.New(rand.NewPCG(1, 2))
	text := make([]byte, room)
	for i := range text {
		text[i] = alphabet[random.IntN(len(alphabet))]
	}
	return string(text)
}

// staircase returns n keys, each below and to the right of the one before.
func staircase(n int) string {
	var b strings.Builder
	for i := range n {
		b.WriteString(strings.Repeat(" ", i) + "a:\n")
	}
	return b.String()
}

// TestHostile sends documents that are made to hurt. Each is refused, in a time
// that its size bounds and with a text that can be read.
func TestHostile(t *testing.T) {
	tier.Middle(t)
	allBytes := make([]byte, 256)
	for i := range allBytes {
		allBytes[i] = byte(i)
	}
	aliasBomb := "a: &a [x, x, x, x]\n"
	for name := 'b'; name <= 'z'; name++ {
		aliasBomb += fmt.Sprintf("%c: &%[1]c [ *%c, *%[2]c, *%[2]c, *%[2]c]\n", name, name-1)
	}
	for _, test := range []struct{ name, text, want string }{
		{"250,000 brackets", strings.Repeat("[", 250000), "hostile.yaml:1:10001: exceeded max depth of 10000"},
		{"60,000 brackets in lines", strings.Repeat(strings.Repeat("[", wide)+"\n", 30), "hostile.yaml:6:1: exceeded max depth of 10000"},
		{"braces", fill("{a: "), "hostile.yaml:21:1: exceeded max depth of 10000"},
		{"dashes", fill("- "), "hostile.yaml:1:67: nested more than 32 levels deep"},
		{"deep indentation", staircase(300), "hostile.yaml:34:34: nested more than 32 levels deep"},
		{"5 MB of maps", strings.Repeat("a: 1\n", 1<<20), "hostile.yaml: the scenario is too large: the limit is 4 MiB, or 8.25 MiB including its files"},
		{"256 KiB of maps", rows("a: 1\n"), `hostile.yaml:2:1: duplicate key "a": the first is on line 1`},
		{"256 KiB of keys", rows("a:\n"), `hostile.yaml:2:1: duplicate key "a": the first is on line 1`},
		{"too many items", strings.Repeat("-\n", 1<<18), "hostile.yaml:262143:2: the document is too large: more than 262144 keys and values"},
		{"too many commas", "[" + strings.Repeat(fill("a,"), 3) + "]", "hostile.yaml:263:285: the document is too large: more than 262144 keys and values"},
		{"200,000 quotes", strings.Repeat(`"`, 200000), "hostile.yaml:1:3: this does not belong here: check the indentation, and quotes and commas before it"},
		{"quotes in lines", fill(`"`), "hostile.yaml:1:3: this does not belong here: check the indentation, and quotes and commas before it"},
		{"unterminated", `a: "` + fill("x"), `hostile.yaml:1:4: this " is not closed`},
		{"unterminated in flow", "[" + rows("'a\n"), "hostile.yaml:2:2: expected \",\" or \"]\" here"},
		{"open calls", "[" + fill("f(a,") + "]", `hostile.yaml:1:2: this "(" is not closed on its line: close it, or quote the text`},
		{"tabs in quotes", `a: "` + fill("\t"), `hostile.yaml:1:4: this " is not closed`},
		{"alias bomb", aliasBomb, "hostile.yaml:9:13: the document is too large: more than 262144 keys and values, once this alias is expanded"},
		{"merge keys", rows("<<: \n"), "hostile.yaml:1:4: a merge key takes maps: write <<: *name, or <<: [*first, *second]"},
		{"documents", rows("---\n"), "hostile.yaml:2:1: a second YAML document begins here: a file may contain only one"},
		{"comments", rows("#\n"), "hostile.yaml: the file is empty apart from comments: write key: value"},
		{"long keys", rows(strings.Repeat("k", 1000) + ":\n"), `hostile.yaml:2:1: duplicate key "kkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkk"…: the first is on line 1`},
		{"bytes", noise(string(allBytes)), "hostile.yaml:1:1: character U+0010 is not allowed in a document"},
		{"NULs", strings.Repeat("\x00", 2000), "hostile.yaml:1:1: character U+0000 is not allowed in a document"},
	} {
		t.Run(test.name, func(t *testing.T) {
			_, err := document.Parse("hostile.yaml", []byte(test.text))
			if err == nil {
				t.Fatal("the document was accepted")
			}
			if got, _, _ := strings.Cut(err.Error(), "\n"); got != test.want {
				t.Errorf("got  %s\nwant %s", got, test.want)
			}
			if length := len(err.Error()); length > 5000 { // twenty errors
				t.Errorf("an error text of %d bytes", length)
			}
		})
	}
}

// TestLargest sends documents that touch the limits from inside; they are
// read, in a time that the limits bound.
func TestLargest(t *testing.T) {
	tier.Middle(t)
	var keys strings.Builder
	for i := range 5461 {
		fmt.Fprintf(&keys, "k%d: v\n", i)
	}
	nested := strings.Repeat("- "+strings.Repeat("[", 31)+strings.Repeat("]", 31)+"\n", 256)
	for _, test := range []struct{ name, text string }{
		{"keys", keys.String()},
		{"nested lists", nested},
		{"rows of <", fill("<")},
		{"a long plain text", "a: x\n" + rows("  y\n")},
		{"a long block text", "a: |\n" + fill(" x")},
		{"one line", "a: " + strings.Repeat("x", room)},
		{"blank lines", "a: |\n  x\n" + rows("\n")},
		{"lines of blanks", "a: >\n  x\n" + rows("  \n")},
		{"a block text with gaps", "a: |\n" + rows("  x"+strings.Repeat("\n", 31))},
		{"a long quoted text", `a: "` + fill(`\n`) + `"`},
	} {
		t.Run(test.name, func(t *testing.T) {
			if _, err := document.Parse("large.yaml", []byte(test.text)); err != nil {
				t.Error(err)
			}
		})
	}
}

// TestNoise sends noise in the alphabet of YAML: it is refused or read, and
// never more than that.
func TestNoise(t *testing.T) {
	text := noise("{}[],:-?|>'\"#&*!%@` \n\n\n  ab1()~\\<")
	for from := 0; from+200 < len(text); from += 200 {
		parsed, err := document.Parse("noise.yaml", []byte(text[from:from+200]))
		if err == nil {
			document.Print(parsed.Root)
		} else if err.Error() == "" {
			t.Errorf("an error without a text for %q", text[from:from+200])
		}
	}
}

// TestAmplification lets small documents ask for large ones.
func TestAmplification(t *testing.T) {
	var keys, groups strings.Builder
	for i := range 2000 {
		fmt.Fprintf(&keys, "k%d: 1, ", i)
	}
	for i := range 1000 {
		fmt.Fprintf(&groups, "g%d: {like: base}\n", i)
	}
	lines := strings.ReplaceAll(keys.String(), ", ", ",\n ")
	parsed, err := document.Parse("bomb.yaml", []byte("base: {"+lines+"}\n"+groups.String()))
	if err != nil {
		t.Fatal(err)
	}
	var r document.Reader
	r.Inherit(parsed.Root, "like")
	if err := r.Err(); err == nil || !strings.Contains(err.Error(), "too much is inherited: more than 65536 entries") {
		t.Errorf("a thousand copies of two thousand keys: %v", err)
	}
}

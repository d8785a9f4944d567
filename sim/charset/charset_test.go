package charset

import (
	"bufio"
	"fmt"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
)

func ExampleDecode() {
	text, warning := Decode("title: \xd1\xa7\xc9\xfa\r\n")
	fmt.Print(text, warning)
	// Output:
	// title: 学生
	// line 1 is not UTF-8, so the file is read as GBK; if that is wrong, save it as UTF-8
}

func ExampleStream() {
	s := NewStream(bufio.NewReader(strings.NewReader("\xec\xe8\xf0,7\nмир,8\n")), []string{"мир"})
	for lines := bufio.NewScanner(s); lines.Scan(); {
		fmt.Println(s.Line(lines.Text()))
	}
	fmt.Println(s.Warning)
	// Output:
	// мир,7
	// мир,8
	// "мир" seems to be written in two encodings, and both spellings are matched; if that is wrong, save the file as UTF-8
}

func TestDecode(t *testing.T) {
	long := []string{"#" + strings.Repeat("学 é 😀\n", 2000)}
	for _, c := range []struct {
		encoding encoding.Encoding
		guess    string
		texts    []string
	}{
		{unicode.UTF8BOM, "", long},
		{unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), "", long},
		{unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM), "", long},
		{utf32.UTF32(utf32.LittleEndian, utf32.IgnoreBOM), "", long},
		{utf32.UTF32(utf32.BigEndian, utf32.UseBOM), "", long},
		// The GBK of 状态 and 一 is valid UTF-8, and that of 誠 ends in a backslash.
		{simplifiedchinese.GB18030, "GBK", []string{"状态\nv一\n学生", `"誠"`, "王堃", "好😀", strings.Repeat("a\n", 1<<17) + "新"}},
		{charmap.Windows1252, "Windows-1252", []string{"Größe", "été", "5µs", "a:\u00a0{b: 1}", "“it’s”", "5 €", "1\u00a0234"}},
		{charmap.CodePage850, "850", []string{"Müller", "Jörg Weiß", "René"}},
	} {
		for _, want := range c.texts {
			raw, err := c.encoding.NewEncoder().String(strings.ReplaceAll(want, "\n", "\r\n"))
			if text, warning := Decode(raw); err != nil || text != want || !strings.Contains(warning, c.guess) || (warning == "") != (c.guess == "") {
				t.Errorf("%.20q in %v: %.20q, %q, %v", want, c.encoding, text, warning, err)
			}
		}
	}
}

func TestMixedTextKeepsItsBytes(t *testing.T) {
	for _, raw := range []string{"学生\n\xd1\xa7\xc9\xfa", "é\n\xe9", "5µs\n\xd1\xa7\xc9\xfa", "\n学 生\xe5\xad"} {
		if text, warning := Decode(raw); text != raw || !strings.HasPrefix(warning, "line 2 is damaged") {
			t.Errorf("%q: %q, %q", raw, text, warning)
		}
	}
}

func TestDifferentBytesStayDifferent(t *testing.T) {
	for _, c := range []struct{ start, end, warning string }{
		{"\xff\xfe", "\n\x00", "damaged"}, {"", strings.Repeat("\xd0\xc2", 4) + "\n", "GBK"}, {"", "\xe9 \xe9\n", "1252"},
	} {
		raw := []byte(c.start)
		for unit := 0x8020; unit <= 0xffff; unit++ {
			if byte(unit) >= ' ' {
				raw = append(append(raw, byte(unit), byte(unit>>8)), c.end...)
			}
		}
		text, warning := Decode(string(raw))
		seen := map[string]bool{}
		for line := range strings.Lines(text) {
			seen[line] = true
		}
		if len(seen) != 128*224 || !strings.Contains(warning, c.warning) {
			t.Errorf("%s: %d different lines, %q", c.warning, len(seen), warning)
		}
	}
}

package charset

import (
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/simplifiedchinese"
)

// guess returns the likeliest encoding of a text that is not UTF-8.
func guess(text string) (e encoding.Encoding, name string) {
	switch {
	case looksChinese(text):
		return simplifiedchinese.GB18030, "GBK"
	case looksLikeDOS(text):
		return charmap.CodePage850, "code page 850"
	}
	return charmap.Windows1252, "Windows-1252"
}

// looksChinese tells GBK from Western encodings. The common Chinese characters are pairs of
// high bytes. Accented letters stand alone, or within a word.
func looksChinese(text string) bool {
	votes := 0
	for i := 0; i < len(text); i++ {
		if text[i] < utf8.RuneSelf {
			continue
		}
		size := chineseSize(text[i:])
		switch {
		case size == 1 && text[i] != 0x80: // GBK has this only where it is cut off; 0x80 is its euro sign
			votes -= 8
		case size == 2 && min(text[i], text[i+1]) > 0xa0 && !(isLetter(text, i-1) && isLetter(text, i+2)):
			votes++
		case size == 1, isLetter(text, i-1), isLetter(text, i+1), text[i] == 0xa0:
			votes--
		}
		i += size - 1
	}
	return votes >= 0
}

// chineseSize returns how many bytes the first character has in GB 18030; 1 if it is none.
func chineseSize(text string) int {
	within := func(i int, low, high byte) bool { return i < len(text) && low <= text[i] && text[i] <= high }
	switch {
	case !within(0, 0x81, 0xfe):
	case within(1, 0x40, 0x7e), within(1, 0x80, 0xfe):
		return 2
	case within(0, 0x81, 0x9a) && within(1, '0', '9') && within(2, 0x81, 0xfe) && within(3, '0', '9'):
		return 4
	}
	return 1
}

// looksLikeDOS finds ü, é, ä, ç or ö of code page 850 in most words that go beyond ASCII. Windows
// writes names in zip files so. In Windows-1252 these bytes are signs that do not stand there.
func looksLikeDOS(text string) bool {
	votes := 0
	for i := range len(text) {
		switch c := text[i]; {
		case c < utf8.RuneSelf:
		case isLetter(text, i-1) && (strings.IndexByte("\x81\x82\x84\x87", c) >= 0 || c == 0x94 && isLetter(text, i+1)):
			votes += 2
		default:
			votes--
		}
	}
	return votes > 0
}

// isPartlyUTF8 tells whether more runs of high bytes are UTF-8 than chance explains. A short word
// of GBK often is, but seldom one that makes sense: long, with a character of three bytes, or
// with an accented letter beside a plain one.
func isPartlyUTF8(text string, otherwise encoding.Encoding) bool {
	valid, invalid := 0, 0
	for end := 0; end < len(text); end++ {
		start := end
		for end < len(text) && text[end] >= utf8.RuneSelf {
			end++
		}
		switch run := text[start:end]; {
		case run == "":
		case !utf8.ValidString(run):
			invalid++
		case otherwise != simplifiedchinese.GB18030, len(run) >= 8, len(run) > 2*utf8.RuneCountInString(run),
			run[0] <= 0xc5 && (isLetter(text, start-1) || isLetter(text, end)):
			valid++
		}
	}
	return 100*valid > invalid
}

func isLetter(text string, i int) bool {
	return i >= 0 && i < len(text) && 'a' <= text[i]|0x20 && text[i]|0x20 <= 'z'
}

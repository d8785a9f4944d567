package forbidden

import "unicode/utf8"

// Rune reports control characters, line ends that only some programs
// see, marks that reorder what a reader sees, characters that Unicode reserves
// for use within programs, and the mark of undecodable text. A line feed and a
// tab are none of them.
func Rune(r rune) bool {
	switch {
	case r == '\n' || r == '\t':
		return false
	case r < 0x20 || 0x7f <= r && r <= 0x9f: // C0, DEL and C1, NEL among them
		return true
	case r == 0x2028 || r == 0x2029: // line and paragraph separators
		return true
	case 0x202a <= r && r <= 0x202e || 0x2066 <= r && r <= 0x2069: // bidirectional overrides
		return true
	case 0xfdd0 <= r && r <= 0xfdef: // noncharacters, which package document uses to hide calls
		return true
	}
	return r == 0xfeff || r == utf8.RuneError
}

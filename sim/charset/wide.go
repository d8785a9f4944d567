package charset

import (
	"encoding/binary"
	"unicode/utf16"
	"unicode/utf8"

	"golang.org/x/text/transform"
)

// wide decodes UTF-16 or UTF-32. The decoders of x/text turn every wrong unit into U+FFFD.
type wide struct {
	transform.NopResetter
	size  int // bytes of a unit; 0 for any other encoding
	order binary.ByteOrder
}

// wideOf expects a text to begin with a byte order mark or with ASCII (YAML 1.2.2, section 5.2).
func wideOf(start string) wide {
	switch {
	case len(start) < 4:
	case start[:4] == "\xff\xfe\x00\x00", start[0] != 0 && start[1:4] == "\x00\x00\x00":
		return wide{size: 4, order: binary.LittleEndian}
	case start[:4] == "\x00\x00\xfe\xff", start[3] != 0 && start[:3] == "\x00\x00\x00":
		return wide{size: 4, order: binary.BigEndian}
	case start[:2] == "\xff\xfe", start[0] != 0 && start[1] == 0:
		return wide{size: 2, order: binary.LittleEndian}
	case start[:2] == "\xfe\xff", start[0] == 0 && start[1] != 0:
		return wide{size: 2, order: binary.BigEndian}
	}
	return wide{}
}

// Transform implements transform.Transformer.
func (w wide) Transform(dst, src []byte, atEOF bool) (written, read int, err error) {
	for read < len(src) {
		switch {
		case len(src)-read < 4 && !atEOF:
			return written, read, transform.ErrShortSrc
		case len(dst)-written < 8:
			return written, read, transform.ErrShortDst
		}
		c, size := w.first(src[read:])
		if utf8.ValidRune(c) {
			written += utf8.EncodeRune(dst[written:], c)
		} else {
			// A wrong unit may hold the byte of a quote. Bytes from 0xf0 alone mean nothing in UTF-8.
			for _, b := range src[read : read+size] {
				written += copy(dst[written:], []byte{0xf0 | b>>4, 0xf0 | b})
			}
		}
		read += size
	}
	return written, read, nil
}

// first returns the first character, which may not be valid, and the number of its bytes.
func (w wide) first(src []byte) (rune, int) {
	switch {
	case len(src) < w.size:
		return -1, len(src)
	case w.size == 4:
		return rune(w.order.Uint32(src)), 4
	case len(src) >= 4:
		if pair := utf16.DecodeRune(rune(w.order.Uint16(src)), rune(w.order.Uint16(src[2:]))); pair != utf8.RuneError {
			return pair, 4
		}
	}
	return rune(w.order.Uint16(src)), 2
}

package plots

import (
	"image/color"
	"regexp"
	"strings"
	"sync"

	"golang.org/x/image/font"
	plotfont "gonum.org/v1/plot/font"
	"gonum.org/v1/plot/font/liberation"
)

// textStyle is how words are set.
type textStyle struct {
	size   float64
	bold   bool
	colour color.NRGBA
}

// fonts are read when the first words are measured: most programs that link
// this package draw nothing.
var fonts = sync.OnceValue(func() *plotfont.Cache { return plotfont.NewCache(liberation.Collection()) })

// builtIn is the family of the font that this package brings.
const builtIn = "Liberation"

// face returns the font, which is built in and has the widths of Arial.
func (t textStyle) face() plotfont.Face {
	f := plotfont.Font{Typeface: builtIn, Variant: "Sans"}
	if t.bold {
		f.Weight = font.WeightBold
	}
	return fonts().Lookup(f, plotfont.Length(t.size))
}

// raised returns the style of an exponent.
func (t textStyle) raised() textStyle {
	t.size = float64(0.75 * t.size)
	return t
}

// width returns the width of words, in points.
func (t textStyle) width(words string) float64 {
	if base, exponent, ok := strings.Cut(words, raise); ok {
		return t.width(base) + t.raised().width(exponent)
	}
	others := 0.0 // what the font lacks, as a part of its size
	own := strings.Map(func(r rune) rune {
		if !lacks(r) {
			return r
		}
		others += ems(r)
		return -1
	}, words)
	face := t.face()
	return face.Width(own).Points() + float64(others*t.size)
}

// room returns the width that words may take with any font: a viewer without
// this one or Arial takes another, and DejaVu Sans is wider by a sixth.
func (t textStyle) room(words string) float64 { return float64(t.width(words) * 1.2) }

// line returns the distance between two baselines.
func (t textStyle) line() float64 { return float64(t.size * 1.3) }

// ascent returns how far a baseline is below the top of its line.
func (t textStyle) ascent() float64 { return float64(t.size * 1.05) }

// shorten returns the words, or as many of their letters as the width has room for
// and an ellipsis.
func (t textStyle) shorten(words string, width float64) string {
	if t.room(words) <= width {
		return words
	}
	letters := []rune(words)
	for len(letters) > 0 {
		letters = letters[:len(letters)-1]
		if short := strings.TrimRight(string(letters), " ") + "…"; t.room(short) <= width {
			return short
		}
	}
	return "…"
}

// balanced is wrap with lines of about equal length, so that no unit stands alone.
func (t textStyle) balanced(words string, width float64) []string {
	lines := t.wrap(words, width)
	for len(lines) > 1 {
		width -= t.size
		narrower := t.wrap(words, width)
		if len(narrower) > len(lines) || strings.Contains(strings.Join(narrower, ""), "…") {
			break
		}
		lines = narrower
	}
	return lines
}

// unbroken stands for a space at which no line ends. It is not one of Unicode's,
// for those are spaces too.
const unbroken = "\x00"

var beforeUnit = regexp.MustCompile(`(\d) (%|[nµm]?s\b|min\b|h\b)`)

// wrap breaks words into lines of at most a width, though not between a number
// and its unit. A single word that is wider is shortened.
func (t textStyle) wrap(words string, width float64) []string {
	var lines []string
	line := ""
	for _, word := range strings.Fields(beforeUnit.ReplaceAllString(words, "${1}"+unbroken+"${2}")) {
		blank := " "
		for _, part := range parted(strings.ReplaceAll(word, unbroken, " ")) {
			longer := strings.TrimSpace(line + blank + part)
			if line != "" && t.room(longer) > width {
				lines = append(lines, line)
				longer = part
			}
			line, blank = t.shorten(longer, width), ""
		}
	}
	if line != "" {
		lines = append(lines, line)
	}
	return lines
}

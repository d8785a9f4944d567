package architecture

import (
	"fmt"
	"html"
	"strings"
	"unicode"
)

// This file draws the parts of the diagram. A box is a workload or a system. The marks of a box are lines
// of annotation; those of a site are the symbols of its machines and load balancers. A symbol is "hit" if a
// fault targeted its machine.

// Lengths are whole pixels, so that a picture has the same bytes everywhere.
const (
	padding    = 7
	lineHeight = 17
	nameSize   = 15 // names are 14px bold, which is about as wide as 15px
	textSize   = 12
	markWidth  = 12 // of a machine, with the space after it
	marksMax   = 3  // more machines than this are drawn as one symbol with a count
	headLength = 6  // of an arrow
)

const style = `<style>
.architecture text{fill:var(--ink,#1b1b1b);font-size:12px}
.architecture .name{font-size:14px;font-weight:600}
.architecture .quiet{fill:var(--quiet,#5c5c5c)}
.architecture .box{fill:var(--soft,#f5f5f3);stroke:var(--quiet,#5c5c5c)}
.architecture .load{fill:var(--page,#fff)}
.architecture .mark{fill:var(--link,#0b5c95)}
.architecture .hit{fill:none;stroke:var(--failed,#a83200);stroke-width:1.5}
.architecture .call{fill:none;stroke:currentColor;color:var(--quiet,#5c5c5c)}
.architecture .lost{color:var(--failed,#a83200);stroke-width:2}
.architecture .head{fill:currentColor;stroke:none}
.architecture .loss{fill:var(--failed,#a83200)}
.architecture text.weak{fill:var(--failed,#a83200)}
.architecture text.doubtful{fill:var(--undecided,#7a5c00)}
.architecture .box.weak{stroke:var(--failed,#a83200);stroke-width:2}
.architecture .box.doubtful{stroke:var(--undecided,#7a5c00);stroke-dasharray:4 3}
</style>`

// picture is the content of an SVG.
type picture struct{ strings.Builder }

func (p *picture) add(format string, args ...any) { fmt.Fprintf(p, format, args...) }

// framed wraps the content in an svg element. It may shrink to four fifths of its width, which keeps the
// text legible; a narrower screen scrolls.
func (p *picture) framed(width, height int) string {
	return fmt.Sprintf(`<svg xmlns="http://www.w3.org/2000/svg" class="architecture" viewBox="-1 -1 %d %d" style="max-width:%[1]dpx;min-width:%[3]dpx">%s%s</svg>`,
		width+2, height+2, width*4/5, style, p.String())
}

func (p *picture) text(x, line int, class, text string) {
	p.add(`<text x="%d" y="%d" class="%s">%s</text>`, x, padding+line*lineHeight+textSize, class, html.EscapeString(text))
}

// arrow draws a call along a path, and its head.
func (p *picture) arrow(c *call, path, head string) {
	class, title := "call", c.from.name+" → "+c.to.name
	if c.failed > 0 {
		class, title = "call lost", fmt.Sprintf("%s: %d of %d calls failed", title, c.failed, c.made)
	}
	p.add(`<g class="%s"><title>%s</title><path d="%s"/><path class="head" d="%s"/></g>`, class, html.EscapeString(title), path, head)
}

// widthOf estimates the width of a text in pixels, from rough glyph widths in hundredths of the font size.
// It errs on the wide side, because the reader's font is unknown.
func widthOf(text string, size int) int {
	const firstWideRune = 0x1100 // Hangul Jamo, the first East Asian block
	hundredths := 0
	for _, r := range text {
		switch {
		case unicode.Is(unicode.Mn, r):
		case r >= firstWideRune || strings.ContainsRune("mwMW%", r): // East Asian scripts and symbols are square
			hundredths += 100
		case unicode.IsUpper(r):
			hundredths += 75
		case strings.ContainsRune(" .:-fijlrt", r):
			hundredths += 42
		default:
			hundredths += 65
		}
	}
	return (hundredths*size + 99) / 100
}

// shorten leaves out the middle of a name that is too wide, because names often differ at their ends.
func shorten(name string, size, width int) string {
	letters := []rune(name)
	for keep := len(letters) - 1; keep > 0 && widthOf(name, size) > width; keep-- {
		name = string(letters[:keep-keep/2]) + "…" + string(letters[len(letters)-keep/2:])
	}
	return name
}

// card is a box as it is drawn, from its top left corner.
type card struct {
	*box
	content             picture
	x, y, width, height int
}

// card lays out a box no wider than most: its name and kind, its machines by site, its failed calls, and
// its marks.
func (g *Graph) card(b *box, most int) *card {
	c, room := &card{box: b}, most-2*padding
	write := func(x, line int, class, text string, size int) {
		c.content.text(padding+x, line, class, text)
		c.width = max(c.width, x+widthOf(text, size))
	}
	name, line := shorten(b.name, nameSize, room), 0
	write(0, line, "name", name, nameSize)
	x := widthOf(name, nameSize) + padding
	if x+widthOf(b.kind, textSize) > room {
		x, line = 0, line+1
	}
	write(x, line, "quiet", shorten(b.kind, textSize, room), textSize)
	const labelGap = 3 // between the name of a site and its machines
	x = room           // forces the first site onto a new line
	for _, s := range b.sites {
		marks := s.marks(new(picture), 0, 0) // only to measure the width
		label := shorten(s.name, textSize, room-marks-labelGap)
		indent := widthOf(label, textSize) + min(labelGap, labelGap*len(label))
		if x+indent+marks > room {
			x, line = 0, line+1
		}
		write(x, line, "", label, textSize)
		s.marks(&c.content, padding+x+indent, line)
		x += indent + marks
		c.width, x = max(c.width, x), x+padding
	}
	for _, call := range g.calls {
		if call.from == b && call.failed > 0 {
			loss := ": " + call.loss() // such as "12% failed"
			line++
			write(0, line, "loss", shorten(call.to.name, textSize, room-widthOf(loss, textSize))+loss, textSize)
		}
	}
	for _, m := range b.marks {
		line++
		write(0, line, m.severity.class(), shorten(m.text, textSize, room), textSize)
	}
	c.width, c.height = c.width+2*padding, (line+1)*lineHeight+2*padding
	return c
}

// marks draws the machines of a site, and returns their width.
func (s site) marks(p *picture, x, line int) (width int) {
	for sort, count := range s.counts {
		class, shape, drawn := "mark", "h9v9h-9z", count
		if sort == hitBalancer || sort == hitMachine {
			class = "hit"
		}
		if sort < machine {
			shape = "m4.5 -1l5.5 5.5l-5.5 5.5l-5.5 -5.5z"
		}
		if count > marksMax {
			drawn = 1
		}
		for range drawn {
			p.add(`<path class="%s" d="M%d %d%s"/>`, class, x+width, padding+line*lineHeight+3, shape)
			width += markWidth
		}
		if drawn < count {
			number := fmt.Sprint("×", count)
			p.text(x+width, line, "", number)
			width += widthOf(number, textSize) + 2
		}
	}
	return width
}

// card draws a positioned card with its frame.
func (p *picture) card(c *card) {
	class, radius := "box", 2
	if c.load {
		class, radius = "box load", 12
	} else if c.severity > Plain {
		class += " " + c.severity.class()
	}
	p.add(`<g transform="translate(%d %d)"><title>%s</title><rect class="%s" width="%d" height="%d" rx="%d"/>%s</g>`,
		c.x, c.y, html.EscapeString(c.name), class, c.width, c.height, radius, c.content.String())
}

package plots

import (
	"image/color"
	"math"
	"strings"

	"gonum.org/v1/plot/vg"
)

// sheet is a figure laid out: marks in the order in which they are painted.
// All lengths are in points (1/72 inch), from the upper left corner.
type sheet struct {
	name          string // what the figure is called, for those who cannot see it
	width, height float64
	marks         []mark
	head, body    extent  // of the title, and of all but the caption
	top           float64 // what is above has been cut off
	caption       caption
}

// extent is how far a sheet is filled.
type extent struct {
	marks  int
	height float64
}

// mark is something on a sheet.
type mark interface {
	paint(c vg.Canvas, height float64, p palette)
}

// point is a place on a sheet.
type point struct{ x, y float64 }

// path is a line through points, or the area that they enclose.
type path struct {
	points []point
	fill   color.NRGBA // an area, unless it is transparent
	stroke color.NRGBA // a line, unless width is 0
	width  float64
	dashes []vg.Length
}

// text is one line of words.
type text struct {
	x, baseline float64 // left end
	words       string
	style       textStyle
	exponent    string // stands raised after the words
	isUpright   bool   // it runs upwards from x and baseline, with its feet to the right
}

// raise stands between words and their exponent.
const raise = "\x01"

func (s *sheet) add(m ...mark) { s.marks = append(s.marks, m...) }

// write adds words whose left end, middle or right end is at x: align is 0,
// 0.5 or 1.
func (s *sheet) write(style textStyle, words string, x, baseline, align float64) {
	x -= float64(align * style.width(words))
	words, exponent, _ := strings.Cut(words, raise)
	s.add(text{x: x, baseline: baseline, words: words, style: style, exponent: exponent})
}

// paint draws all marks on the ground, larger or smaller, in the colours of a
// palette.
func (s *sheet) paint(c vg.Canvas, scale float64, p palette) {
	if scale != 1 {
		c.Push()
		defer c.Pop()
		c.Scale(scale, scale)
	}
	ground := path{points: rectangle(0, s.top, s.width, s.height), fill: white}
	ground.paint(c, s.height, p)
	for _, m := range s.marks {
		m.paint(c, s.height, p)
	}
}

// rectangle returns the corners of an area.
func rectangle(left, top, right, bottom float64) []point {
	return []point{{left, top}, {right, top}, {right, bottom}, {left, bottom}}
}

// snap rounds to a hundredth of a point, so that the last bits of a result do
// not show in the file, and says so in gonum's type.
func snap(x float64) vg.Length { return vg.Length(math.Round(x*100) / 100) }

// place converts to gonum's coordinates, which start in the lower left corner.
func (p point) place(height float64) vg.Point {
	return vg.Point{X: snap(p.x), Y: snap(height - p.y)}
}

func (p path) paint(c vg.Canvas, height float64, colours palette) {
	var outline vg.Path
	for i, at := range p.points {
		if i == 0 {
			outline.Move(at.place(height))
		} else {
			outline.Line(at.place(height))
		}
	}
	if p.fill.A > 0 {
		outline.Close()
		c.SetColor(colours.of(p.fill))
		c.Fill(outline)
	}
	if p.width > 0 {
		c.SetColor(colours.of(p.stroke))
		c.SetLineWidth(vg.Length(p.width))
		c.SetLineDash(p.dashes, 0)
		c.Stroke(outline)
	}
}

func (t text) paint(c vg.Canvas, height float64, p palette) {
	c.SetColor(p.of(t.style.colour))
	at := point{t.x, t.baseline}.place(height)
	if t.isUpright {
		c.Push()
		defer c.Pop()
		c.Translate(at)
		c.Rotate(math.Pi / 2)
		at = vg.Point{}
	}
	c.FillString(t.style.face(), at, t.words)
	if t.exponent != "" {
		raised := point{t.x + t.style.width(t.words), t.baseline - float64(0.35*t.style.size)}
		c.FillString(t.style.raised().face(), raised.place(height), t.exponent)
	}
}

// page is a sheet that is filled from top to bottom.
type page struct {
	*sheet
	y      float64 // what is above is done
	beside point   // the lower right corner of the last name beside a frame
}

// newPage begins a sheet with the figure's title.
func newPage(title string, origin Provenance, width float64) *page {
	p := &page{sheet: &sheet{name: title, width: width}, y: margin}
	p.paragraph(titled, title)
	p.y += 3
	p.head = extent{len(p.marks), p.y}
	if origin.Subset != "" {
		p.name = strings.TrimPrefix(title+": "+origin.Subset, ": ")
		p.paragraph(named, origin.Subset)
		p.y += 3
	}
	return p
}

// behead cuts the title off. Places count from the upper left corner as before, and the canvas
// counts from the lower one, so nothing has to move.
func (s *sheet) behead() {
	const air = 4
	s.marks, s.body.marks, s.top = s.marks[s.head.marks:], s.body.marks-s.head.marks, s.head.height-air
	s.head.marks = 0
}

// right is where a page's margin begins.
func (p *page) right() float64 { return p.width - margin }

// paragraph writes wrapped words over the whole width.
func (p *page) paragraph(style textStyle, words string) {
	for _, line := range style.wrap(words, p.width-2*margin) {
		p.write(style, line, margin, p.y+style.ascent(), 0)
		p.y += style.line()
	}
}

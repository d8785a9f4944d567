package present

import (
	"encoding/xml"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"gonum.org/v1/plot/font"
	"gonum.org/v1/plot/font/liberation"
)

// This file reads a curve from its SVG, as a reader with a ruler would. It shares no code with package plots.

// spot is a place on a sheet. y grows upwards.
type spot struct{ x, y float64 }

// caption is a text with the box that it covers.
type caption struct {
	words                    string
	left, bottom, right, top float64
	isUpright                bool
}

// marker is a closed shape in the colour of a line.
type marker struct {
	spot
	line   int
	isOpen bool
}

// mark is a named place on an axis.
type mark struct {
	at    float64
	label string
}

// picture is what a sheet shows.
type picture struct {
	width, height            float64
	left, bottom, right, top float64 // of the frame
	texts                    []caption
	markers                  []marker // in the frame
	across, upward           []mark
}

var (
	lineColours = []string{"#0072B2", "#D55E00", "#010101", "#009E73", "#CC79A7", "#E69F00", "#56B4E9"}
	svgNumber   = regexp.MustCompile(`-?[\d.]+(e[-+]?\d+)?`)
	fontSize    = regexp.MustCompile(`font-size:([\d.]+)px`)
	testFonts   = font.NewCache(liberation.Collection())
)

func svgNumbers(text string) (all []float64) {
	for _, digits := range svgNumber.FindAllString(text, -1) {
		v, _ := strconv.ParseFloat(digits, 64)
		all = append(all, v)
	}
	return all
}

// svgNode is an element with those inside it.
type svgNode struct {
	XMLName   xml.Name
	Transform string    `xml:"transform,attr"`
	Style     string    `xml:"style,attr"`
	D         string    `xml:"d,attr"`
	X         float64   `xml:"x,attr"`
	Y         float64   `xml:"y,attr"`
	Text      string    `xml:",chardata"`
	Nodes     []svgNode `xml:",any"`
}

// stroke is a path with its style.
type stroke struct {
	points []spot
	style  string
}

// walk collects the paths and the texts. origin is where a text that is turned upright begins.
func (n svgNode) walk(origin *spot, strokes *[]stroke, texts *[]caption) {
	switch at := svgNumbers(n.Transform); {
	case strings.HasPrefix(n.Transform, "translate("):
		origin = &spot{at[0], at[1]}
	case n.XMLName.Local == "path":
		s, numbers := stroke{style: n.Style}, svgNumbers(n.D)
		for i := 0; i < len(numbers); i += 2 {
			s.points = append(s.points, spot{numbers[i], numbers[i+1]})
		}
		*strokes = append(*strokes, s)
	case n.XMLName.Local == "text":
		*texts = append(*texts, n.caption(origin))
	}
	for _, inner := range n.Nodes {
		inner.walk(origin, strokes, texts)
	}
}

func (n svgNode) caption(origin *spot) caption {
	size := svgNumbers(fontSize.FindString(n.Style)[len("font-size"):])[0]
	typeface := font.Font{Typeface: "Liberation", Variant: "Sans"}
	if strings.Contains(n.Style, "bold") {
		typeface.Weight = 3
	}
	face, width := testFonts.Lookup(typeface, font.Length(size)), 0.0
	for _, r := range n.Text {
		if r >= '⺀' { // Chinese characters are square
			width += size
		} else {
			width += face.Width(string(r)).Points()
		}
	}
	if origin != nil {
		return caption{n.Text, origin.x - 0.75*size, origin.y, origin.x + 0.2*size, origin.y + width, true}
	}
	return caption{n.Text, n.X, -n.Y - 0.2*size, n.X + width, -n.Y + 0.75*size, false}
}

// readPicture reads an SVG of a curve whose x values stand side by side.
func readPicture(svg []byte) (p picture, err error) {
	var root svgNode
	if err := xml.Unmarshal(svg, &root); err != nil {
		return p, err
	}
	var strokes []stroke
	root.walk(nil, &strokes, &p.texts)
	p.width, p.height = strokes[0].points[1].x, strokes[0].points[1].y // the ground
	p.joinExponents()
	for _, s := range strokes {
		if strings.Contains(s.style, "stroke:#787878") && len(s.points) == 3 {
			p.left, p.top, p.right, p.bottom = s.points[0].x, s.points[0].y, s.points[2].x, s.points[2].y
		}
	}
	for _, s := range strokes {
		first, isStraight := s.points[0], len(s.points) == 2
		switch {
		case isStraight && strings.Contains(s.style, "stroke:#CDCDCD") && first.x == p.left:
			p.upward = append(p.upward, mark{first.y, p.textNear(spot{p.left - 6, first.y})})
		case isStraight && strings.Contains(s.style, "stroke:#787878") && first.y == p.bottom && first.x == s.points[1].x:
			p.across = append(p.across, mark{first.x, p.textNear(spot{first.x, p.bottom - 11})})
		default:
			p.addMarker(s)
		}
	}
	return p, nil
}

// joinExponents makes one text of a power of ten and its exponent.
func (p *picture) joinExponents() {
	for i := len(p.texts) - 1; i > 0; i-- {
		base, raised := &p.texts[i-1], p.texts[i]
		if strings.HasSuffix(base.words, "10") && math.Abs(raised.left-base.right) < 0.1 && raised.top > base.top {
			base.words, base.right = base.words+"^"+raised.words, raised.right
			p.texts = slices.Delete(p.texts, i, i+1)
		}
	}
}

func (p picture) textNear(at spot) string {
	for _, t := range p.texts {
		if t.left <= at.x && at.x <= t.right && t.bottom <= at.y && at.y <= t.top {
			return t.words
		}
	}
	return ""
}

// addMarker notes a shape if it is a marker in the frame.
func (p *picture) addMarker(s stroke) {
	const sizeMax = 25
	for line, colour := range lineColours {
		isFilled, isOpen := s.style == "fill:"+colour, s.style == "fill:none;stroke:"+colour+";stroke-width:1.1"
		low, high := s.points[0], s.points[0]
		for _, at := range s.points {
			low, high = spot{min(low.x, at.x), min(low.y, at.y)}, spot{max(high.x, at.x), max(high.y, at.y)}
		}
		if !isFilled && !isOpen || high.x-low.x > sizeMax {
			continue
		}
		middle := spot{(low.x + high.x) / 2, (low.y + high.y) / 2}
		if isTriangle := len(s.points) == 4; isTriangle { // whose middle is nearer to its base
			middle.y = 0.4*s.points[0].y + 0.6*s.points[1].y
		}
		if middle.y < p.top && middle.y > p.bottom && middle.x < p.right {
			p.markers = append(p.markers, marker{middle, line, isOpen})
		}
	}
}

// title returns the name of the upright axis, or that of the lower one.
func (p picture) title(isUpright bool) string {
	var lines []string
	for _, t := range p.texts {
		isBelow := t.top < p.bottom-16 && t.top > p.bottom-25
		if isUpright && t.isUpright && t.right < p.left || !isUpright && !t.isUpright && isBelow && t.top-t.bottom > 9.6 {
			lines = append(lines, t.words)
		}
	}
	return strings.Join(lines, " ")
}

// labelUnits are the units that an axis may have, in nanoseconds or in parts of one.
var labelUnits = map[string]float64{
	"%": 0.01, "ns": 1, "µs": 1e3, "ms": 1e6, "s": 1e9, "min": 60e9, "h": 3600e9, "days": 864e11, "years": 365 * 864e11, "天": 864e11, "年": 365 * 864e11,
}

var unitOfTitle = regexp.MustCompile(`[(（，]([^()（），]+)[)）]$`)

// ruler finds the place of a value on an axis from its ticks and its title alone.
type ruler struct {
	transform     func(float64) float64
	slope, offset float64
	below, above  float64 // the places of the edges, or NaN
}

// tolerance is how far a marker may be from its place, in points. A file has hundredths.
const tolerance = 0.15

// rulersOf returns the rulers that fit some ticks. Two ticks fit several.
func rulersOf(ticks []mark, title string) (all []ruler) {
	unit := ""
	if found := unitOfTitle.FindStringSubmatch(title); found != nil {
		unit = found[1]
	}
	var values []float64
	for _, t := range ticks {
		label := strings.NewReplacer("−", "-", "×10^", "e", "10^", "1e", "∞", "Inf").Replace(t.label)
		v, err := strconv.ParseFloat(label, 64)
		if err != nil {
			return nil
		}
		if factor, ok := labelUnits[unit]; ok {
			v *= factor
		} else if unit == "nines" || unit == "9 的个数" {
			v = 1 - math.Pow(10, -v)
		}
		values = append(values, v)
	}
	nines := func(v float64) float64 { return -math.Log10(1 - v) }
	for _, transform := range []func(float64) float64{func(v float64) float64 { return v }, math.Log10, nines} {
		if r, ok := fitted(ticks, values, transform); ok {
			all = append(all, r)
		}
	}
	return all
}

func fitted(ticks []mark, values []float64, transform func(float64) float64) (r ruler, ok bool) {
	r = ruler{transform: transform, below: math.NaN(), above: math.NaN()}
	var places, coordinates []float64
	for i, v := range values {
		switch c := transform(v); {
		case math.IsInf(c, 1):
			r.above = ticks[i].at
		case math.IsInf(c, -1):
			r.below = ticks[i].at
		default:
			places, coordinates = append(places, ticks[i].at), append(coordinates, c)
		}
	}
	last := len(places) - 1
	if last < 1 {
		return r, false
	}
	r.slope = (places[last] - places[0]) / (coordinates[last] - coordinates[0])
	r.offset = places[0] - r.slope*coordinates[0]
	for i, v := range values {
		if !(math.Abs(r.place(v)-ticks[i].at) < tolerance) {
			return r, false
		}
	}
	return r, r.slope > 0
}

func (r ruler) place(v float64) float64 {
	switch c := r.transform(v); {
	case math.IsInf(c, 1):
		return r.above
	case math.IsInf(c, -1):
		return r.below
	default:
		return r.offset + r.slope*c
	}
}

// datum is a value that a figure must show. Shares are parts of one, and times nanoseconds.
type datum struct {
	line int
	x, y float64
}

var keyPath = regexp.MustCompile(`[a-z]{2}\.[a-z]|=|\w\(`)

// textFaults returns all that is unreadable in a picture.
func (p picture) textFaults() (faults []string) {
	for i, t := range p.texts {
		if t.left < 0 || t.bottom < 0 || t.right > p.width || t.top > p.height || strings.Contains(t.words, "…") {
			faults = append(faults, fmt.Sprintf("%q is cut", t.words))
		}
		if isCaption := t.top < p.bottom && t.top-t.bottom < 9; !isCaption && keyPath.MatchString(t.words) {
			faults = append(faults, fmt.Sprintf("%q is no words", t.words))
		}
		for _, u := range p.texts[:i] {
			if t.left < u.right && u.left < t.right && t.bottom < u.top && u.bottom < t.top {
				faults = append(faults, fmt.Sprintf("%q overlaps %q", t.words, u.words))
			}
		}
	}
	if share := (p.right - p.left) / p.width; share < 0.7-1e-3 {
		faults = append(faults, fmt.Sprintf("the data have %.0f%% of the width", 100*share))
	}
	if len(p.across) < 2 || len(p.upward) < 2 {
		faults = append(faults, fmt.Sprintf("an axis has too few ticks: %v, %v", p.across, p.upward))
	}
	return faults
}

// faults returns all that is untrue or unreadable in a picture of some data.
func (p picture) faults(data []datum) []string {
	fewest := []string{fmt.Sprintf("the ticks are on no scale: %v (%s), %v (%s)", p.across, p.title(false), p.upward, p.title(true))}
	for i, x := range rulersOf(p.across, p.title(false)) {
		for k, y := range rulersOf(p.upward, p.title(true)) {
			if found := p.misplaced(data, x, y); i+k == 0 || len(found) < len(fewest) {
				fewest = found
			}
		}
	}
	return append(p.textFaults(), fewest...)
}

// misplaced compares the markers with the data. A marker may be left out only where its neighbour has no room for it.
func (p picture) misplaced(data []datum, x, y ruler) (faults []string) {
	const crowded = 7
	var shown []datum
	var at []marker
	for _, m := range p.markers {
		i := slices.IndexFunc(data, func(d datum) bool { return d.line == m.line && math.Abs(x.place(d.x)-m.x) < tolerance })
		if i < 0 {
			faults = append(faults, fmt.Sprintf("the marker %+v stands beside every value of x, on the axis %v (%s)", m, p.across, p.title(false)))
			continue
		}
		if d := data[i]; !(math.Abs(y.place(d.y)-m.y) < tolerance) || m.isOpen != math.IsInf(y.transform(d.y), 0) {
			faults = append(faults, fmt.Sprintf("the marker of %+v is not at its value: %+v, want %v", d, m, y.place(d.y)))
		}
		shown, at = append(shown, data[i]), append(at, m)
	}
	for i, d := range shown {
		for k, other := range shown {
			if d.y > other.y && at[i].y < at[k].y-tolerance {
				faults = append(faults, fmt.Sprintf("%v is drawn below %v", d.y, other.y))
			}
		}
	}
	for _, d := range data {
		isNear := func(m marker) bool { return m.line == d.line && math.Abs(x.place(d.x)-m.x) < crowded }
		if !slices.ContainsFunc(p.markers, isNear) {
			faults = append(faults, fmt.Sprintf("%+v has no marker", d))
		}
	}
	return faults
}

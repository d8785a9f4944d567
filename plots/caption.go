package plots

import (
	"io"
	"regexp"
	"slices"
	"strings"
)

// captionLinesMax is how many lines a caption has on a screen.
const captionLinesMax = 3

// caption is the text below a figure, in its parts.
type caption struct {
	caveat        string   // what could overturn the title
	notes         []string // of some sentences each
	origin, brief string   // the provenance, and a short form of it
	isVerbatim    bool     // no sentence may be left out
}

// whole returns all of the caption.
func (c caption) whole() string { return c.with(c.notes, c.origin) }

// with returns the caveat, followed by some notes and a provenance.
func (c caption) with(notes []string, origin string) string {
	text := strings.Join(strings.Fields(strings.Join(slices.Concat([]string{c.caveat}, notes, []string{origin}), " ")), " ")
	return strings.ReplaceAll(text, "。 ", "。") // Chinese has no blank after a full stop
}

// short returns the sentences that a screen has room for. The caveat always stays. The others
// are taken in the order of their worth: a short provenance, the notes, the full provenance.
func (c caption) short() string {
	fits := func(text string) bool {
		return len(noted.wrap(text, formats[Screen].layout-2*margin)) <= captionLinesMax
	}
	if c.isVerbatim || fits(c.whole()) {
		return c.whole()
	}
	origin := ""
	if fits(c.with(nil, c.brief)) {
		origin = c.brief
	}
	var kept []string
	for _, sentence := range sentences(strings.Join(c.notes, " ")) {
		if !fits(c.with(append(kept, sentence), origin)) {
			break // a later sentence may refer to this one
		}
		kept = append(kept, sentence)
	}
	if fits(c.with(kept, c.origin)) {
		origin = c.origin
	}
	return c.with(kept, origin)
}

var sentence = regexp.MustCompile(`(?s)\S.*?(\.\s|。|$)`)

// sentences divides a text after its full stops.
func sentences(text string) []string { return sentence.FindAllString(text, -1) }

// close ends the sheet with a caption of some notes; empty ones are none.
func (p *page) close(origin Provenance, notes ...string) *sheet {
	p.body = extent{len(p.marks), p.y}
	p.recaption(caption{caveat: origin.Caveat, notes: notes, origin: origin.String(), brief: origin.brief()})
	return p.sheet
}

// recaption replaces the caption of a sheet that has been closed.
func (s *sheet) recaption(c caption) {
	s.caption = c
	s.writeBelow(c.short())
}

// writeBelow replaces the text below the body of a sheet.
func (s *sheet) writeBelow(words string) {
	s.marks = s.marks[:s.body.marks]
	p := &page{sheet: s, y: s.body.height}
	if words != "" {
		p.y += 8
		p.paragraph(noted, words)
	}
	s.height = p.y + margin
}

// WriteCaption writes the title and the whole caption of a figure, as one paragraph of plain text.
func WriteCaption(w io.Writer, f Figure) error {
	s := f.compose(formats[Screen].layout)
	title := strings.TrimSpace(s.name)
	if title != "" && !endsSentence.MatchString(title) {
		title += "."
	}
	_, err := io.WriteString(w, strings.TrimSpace(title+" "+s.caption.whole())+"\n")
	return err
}

var endsSentence = regexp.MustCompile(`[.?!。？！]$`)

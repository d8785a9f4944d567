package layout

// Document is a whole page.
type Document struct {
	Language string // a tag such as "en"
	Kind     string // stands above the title: "Design review"
	Title    string
	Sections []Section
	Footer   string
}

// Section is a part of a document. Without blocks it is left out.
type Section struct {
	ID     string // for links; may be empty
	Title  string // may be empty
	Blocks []Block
}

// Add appends blocks.
func (s *Section) Add(blocks ...Block) { s.Blocks = append(s.Blocks, blocks...) }

// Block is a full-width part of a section, such as a Paragraph or a Table, that can render itself
// in both formats.
type Block interface {
	html(*writer)
	markdown(*writer)
}

// Tone colours a text. The zero value is neutral.
type Tone string

// The tones.
const (
	Good Tone = "good"
	Bad  Tone = "bad"
	Open Tone = "open" // undecided
)

// Verdict is the banner that states the main result, with its key numbers.
type Verdict struct {
	Tone     Tone
	Subject  string // stands above the headline; may be empty
	Headline string
	Text     string
	Numbers  []Number
}

// Number is a value that stands out.
type Number struct{ Label, Value, Detail string }

// Paragraph is running text.
type Paragraph string

// Note is a paragraph in small print.
type Note string

// Heading divides a section.
type Heading string

// List has a bullet for each text.
type List []string

// Terms is a definition list.
type Terms []Term

// Term is an entry of Terms. It is omitted if Text is empty. HTML preserves its line breaks.
type Term struct{ Label, Text string }

// Table has a cell for each column in each row. The first cell names its row. A column whose cells
// are all empty is left out.
type Table struct {
	Columns []string
	Rows    [][]Cell
}

// Cell is a text, perhaps with a detail and a bar below it.
type Cell struct {
	Text, Detail string
	Tone         Tone
	Strong       bool
	Link         string // the ID of a section
	Bar          *Bar
}

// Bar draws a value with its confidence interval. All three are fractions of the bar's full length.
type Bar struct{ Value, Low, High float64 }

// Picture is SVG that is embedded without escaping, so it must be trusted. Markdown omits it.
type Picture struct {
	Wide, Narrow string // Narrow is for telephones, and may be empty
	Alt, Caption string
}

// Card groups blocks in a titled frame.
type Card struct {
	Title  string
	Blocks []Block
}

// Diff shows removed and added lines.
type Diff []Change

// Change replaces a line. One of the two may be empty.
type Change struct{ Old, New string }

// Code is preformatted text.
type Code string

// Filled returns the indexes of the columns that have at least one non-empty cell.
func (t Table) Filled() (columns []int) {
	for i := range t.Columns {
		for _, row := range t.Rows {
			if row[i] != (Cell{}) {
				columns = append(columns, i)
				break
			}
		}
	}
	return columns
}

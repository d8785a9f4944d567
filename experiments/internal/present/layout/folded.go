package layout

// Folded is a collapsible group of blocks. Clicking its title or following a link to its ID expands
// it. In print and in Markdown it is always expanded.
type Folded struct {
	ID     string // may be empty
	Title  string
	Open   bool // expanded initially
	Blocks []Block
}

func (f Folded) html(w *writer) {
	w.add("<details")
	if f.Open {
		w.add(" open")
	}
	w.add("><summary>%s</summary>\n<div", f.Title)
	w.optional(` id="%s"`, f.ID) // a link expands <details> only if its target is inside the hidden part
	w.add(">\n")
	for _, b := range f.Blocks {
		b.html(w)
	}
	w.add("</div></details>\n")
}

func (f Folded) markdown(w *writer) { Card{Title: f.Title, Blocks: f.Blocks}.markdown(w) }

package layout

import (
	"regexp"
	"strings"
)

// Markdown returns the document in the dialect of GitHub.
func (d Document) Markdown() []byte {
	w := &writer{escape: markdownText}
	w.add("## %s: %s\n", d.Kind, d.Title)
	for _, s := range d.Sections {
		if len(s.Blocks) > 0 {
			w.optional("\n### %s\n", s.Title)
		}
		for _, b := range s.Blocks {
			b.markdown(w)
		}
	}
	Note(d.Footer).markdown(w)
	return w.Bytes()
}

var (
	inlineMarkup = regexp.MustCompile("[\\\\`*_\\[\\]<>|~$&#]")
	listMarker   = regexp.MustCompile(`^(\d*)([-+=]|[.)](?: |$))`)

	// GitHub turns URLs, @mentions and #numbers into links even if they are escaped. An invisible
	// word joiner (U+2060) prevents that.
	unlinked = strings.NewReplacer("@", "@&#8288;", "#", "#&#8288;", "://", ":&#8288;//", "www.", "www&#8288;.")
)

// markdownText escapes text as one line, so that it renders literally in a paragraph, list or
// table.
func markdownText(text string) string {
	text = inlineMarkup.ReplaceAllString(strings.Join(strings.Fields(text), " "), `\$0`)
	return unlinked.Replace(listMarker.ReplaceAllString(text, `$1\$2`))
}

func (p Paragraph) markdown(w *writer) { w.optional("\n%s\n", string(p)) }
func (n Note) markdown(w *writer)      { Paragraph(n).markdown(w) }
func (h Heading) markdown(w *writer)   { w.optional("\n#### %s\n", string(h)) }
func (c Code) markdown(w *writer)      { w.fenced("", string(c)) }
func (Picture) markdown(*writer)       {}

func (v Verdict) markdown(w *writer) {
	w.optional("\n## %s\n", v.Subject)
	w.add("\n**%s**", v.Headline)
	w.optional(" %s", v.Text)
	w.add("\n")
	numbers := Table{Rows: make([][]Cell, 1)}
	for _, n := range v.Numbers {
		numbers.Columns = append(numbers.Columns, n.Label)
		numbers.Rows[0] = append(numbers.Rows[0], Cell{Text: n.Value, Detail: n.Detail, Strong: true})
	}
	numbers.markdown(w)
}

func (l List) markdown(w *writer) {
	if len(l) > 0 {
		w.add("\n")
	}
	for _, text := range l {
		w.optional("- %s\n", text)
	}
}

func (all Terms) markdown(w *writer) {
	w.add("\n")
	for _, t := range all {
		if t.Text != "" {
			w.add("- **%s**: %s\n", t.Label, t.Text)
		}
	}
}

func (t Table) markdown(w *writer) {
	columns := t.Filled()
	if columns == nil {
		return
	}
	w.add("\n|")
	for _, i := range columns {
		w.add(" %s |", t.Columns[i])
	}
	w.WriteString("\n|" + strings.Repeat("---|", len(columns)))
	for _, row := range t.Rows {
		w.add("\n|")
		for _, i := range columns {
			if row[i].Strong {
				w.optional(" **%s**", row[i].Text)
			} else {
				w.optional(" %s", row[i].Text)
			}
			w.optional(" (%s)", row[i].Detail)
			w.add(" |")
		}
	}
	w.add("\n")
}

func (c Card) markdown(w *writer) {
	Heading(c.Title).markdown(w)
	for _, b := range c.Blocks {
		b.markdown(w)
	}
}

func (d Diff) markdown(w *writer) {
	lines := &writer{escape: strings.TrimSpace}
	for _, c := range d {
		lines.optional("- %s\n", c.Old)
		lines.optional("+ %s\n", c.New)
	}
	w.fenced("diff", lines.String())
}

// fenced adds a code block. Its fence is longer than any run of backticks in the code, which
// therefore cannot end the block.
func (w *writer) fenced(syntax, code string) {
	if code == "" {
		return
	}
	fence := "```"
	for strings.Contains(code, fence) {
		fence += fence
	}
	w.WriteString("\n" + fence + syntax + "\n" + strings.TrimRight(code, "\n") + "\n" + fence + "\n")
}

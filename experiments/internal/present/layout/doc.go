// Package layout writes a document for a terminal, as an HTML page, as Markdown, or for the lab.
//
//	Document ──▶ Sections ──▶ Blocks: a verdict, paragraphs, tables, pictures, cards
//
// The writers decide nothing about the content. The document gives each part a [Priority], and a writer
// shows all parts down to its own:
//
//	Essential … Screen   Text, which leaves out the least important of them if the screen is too small
//	Summary              Markdown and Brief too
//	Detail               only HTML
//
// So whatever a shorter output says, a longer one says too. The exception is a stand-in for a part that is
// left out ([Optional.Otherwise], [Table.More]), which must state nothing that the part does not.
//
// Every string is plain text in the reader's language, and is escaped here. The only exception is
// the SVG of a Picture. A page has no script, loads nothing, and adapts to phones, dark
// screens and paper. A block without content renders nothing, so callers need not test for that.
//
// # The smallest program
//
//	page := layout.Document{Title: "shop"}.HTML()
//
// # Glossary
//
//   - block: a part of a section that takes its whole width
//   - cut: the lowest priority that a writer shows
//   - tone: whether something is good, bad or undecided; the words must say so too
package layout

// Package layout renders a document as one self-contained HTML page, or as Markdown.
//
//	Document ──▶ Sections ──▶ Blocks: a verdict, paragraphs, tables, pictures, cards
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
//   - tone: whether something is good, bad or undecided; the words must say so too
package layout

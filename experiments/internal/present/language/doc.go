// Package language translates the output of nines from English.
//
// A catalog is keyed by the English text, as those of gettext are. So a scenario holds
// no translations, a copy of a lesson is translated like the original, and a text that
// has been changed stays English until the catalog follows. The Chinese catalog is the
// folder zh. A model made it; zh/glossary.txt has its terms.
//
// An entry is some lines of English and some lines of the translation. White space in
// the English does not count. A longer text is looked up paragraph by paragraph.
//
//	< Calls that failed
//	> 失败的调用
//
// A line such as [format] begins a section. The same English may have another translation in each.
//
// # Templates
//
// A sentence with values is translated first, and filled afterwards. [Language.Format] uses the section
// [format], in which {1}, {2} and so on stand for its values. In an author's conclusion they stand for the
// measures that it quotes.
//
// The section [caveat] has the templates of package caveat, letter for letter. Some values of a caveat
// are English, because its JSON has them so. The translation then names the section that translates the
// value, or "name" for a name that the English quotes. It may omit a placeholder such as {is|are}.
//
//	< No {1} reaches {names}.
//	> 没有任何{1:reaching}到达 {names}。
//
// # Patterns
//
// A pattern parses English that is already filled. Patterns remain for the texts that exist only so:
// those that pass through the public report.Language, errors and warnings, and what results folders
// store. Add none. testdata/patterns.txt has their number for each file, which may only fall, and a test in
// testsupport/promises refuses code that passes a composed text to Text, Lookup, Part or Both.
//
// Outside [caveat], a word in braces makes an entry a pattern. A digit distinguishes two placeholders of
// one type, as in {name2}.
//
//	{number}   a number, with its unit if it has one: 12, 99.9%, 1.5 ms
//	{name}     a word that stays as it is, quoted or not: "left", store.A1, db.replicas=3
//	{names}    a list of such words: a, b and c
//	{code}     a measure or an expectation: yield(left, during cut) >= 99%
//	{any}      anything, such as a value from a file; it stays as it is
//	{text}     a part that has a translation of its own
//
// Any other word names a section, whose entries translate only the text that matches this placeholder.
// So a short word is never mistaken for a name, or for a text of the user's. Part looks in one section
// directly.
//
// A pattern must match a whole sentence, and the one with the most literal text is tried
// first. If none matches, the sentence stays English.
//
// # Browsers
//
// A program for a browser (GOOS=js) lacks the catalog, so that a reader of English does not download it.
// Its texts stay English until it passes the text of [Source] to Supply.
//
// The package draws nothing, so that a browser can load it early. Figures and the page of
// a result are translated by their own packages:
//
//	drawn, missing := figures.DrawIn(language.Chinese, result)
//	p, err := page.From(page.Source{Result: result, Figures: drawn, Language: language.Chinese})
//	err = page.Write(w, p)
package language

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
// In a conclusion, {1}, {2} and so on stand for the measures that it quotes. Other braces
// make an entry a pattern. A digit distinguishes two placeholders of one type, as in {name2}.
//
//	{number}   a number, with its unit if it has one: 12, 99.9%, 1.5 ms
//	{name}     a word that stays as it is, quoted or not: "left", store.A1, db.replicas=3
//	{names}    a list of such words: a, b and c
//	{code}     a measure or an expectation: yield(left, during cut) >= 99%
//	{any}      anything, such as a value from a file; it stays as it is
//	{text}     a part that has a translation of its own
//
// A line such as [when] begins a section. Its entries translate only the text that matches the
// placeholder {when} of a pattern. So a short word is never mistaken for a name, or for a text
// of the user's. Part looks in one section directly. Format uses the section [format], in which
// {1}, {2} and so on stand for its values.
//
// A pattern must match a whole sentence, and the one with the most literal text is tried
// first. If none matches, the sentence stays English.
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

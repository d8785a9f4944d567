// Package charset turns text, as people save it, into UTF-8. Every reader of users' files uses it.
//
// UTF-16 and UTF-32 are known by their first bytes. Any other text that is not UTF-8 is
// guessed to be in GBK (with the rest of GB 18030), Windows-1252 or code page 850.
//
// Nothing becomes U+FFFD, because a checker would then take different values for the same.
// Bytes that cannot be decoded stay as they are, so the result may not be valid UTF-8.
//
// Readers warn of a guess, unless it concerns only the comments of a scenario. If a text is UTF-8
// in part, or damaged, a history or a plain text keeps its bytes, with a warning. A scenario is
// refused, unless the bytes are in a comment. A history is refused if the end of a string may
// depend on the encoding.
package charset

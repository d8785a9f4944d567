// Package search finds words in the texts of nines explain.
//
// An entry is found if it has all words of a query, in any of their forms. Entries are ranked
// by BM25; a word in a name or a summary counts more than one in the text, and so do words that
// stand side by side. Chinese has no blanks, so each pair of characters is a word.
//
// The file terms.txt has the terms of the field for which nines has other words.
package search

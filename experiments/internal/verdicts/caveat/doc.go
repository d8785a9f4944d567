// Package caveat holds whatever qualifies an answer, as values: a system that no load reaches, a
// guessed input, a difference from a real product.
//
// Whoever knows of a doubt makes a [Caveat] with a stable [Code] and the parts concerned. A command
// collects them in one [List], on which its text, JSON, page and figures all draw:
//
//	decode, run, year, find, spof ──▶ List.Ranked ──▶ Split ─┬─▶ the first paragraph: at most two
//	                                                         └─▶ below the table: the rest
//
// Sentences are made last, from the catalog, and no code reads them. To add a caveat, give it a
// code, a row in the catalog, and a translation in present/language/zh.
package caveat

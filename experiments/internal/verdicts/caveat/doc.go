// Package caveat represents the reasons why a result may be wrong or incomplete: a system that no
// workload reaches, a guessed input, a difference from a real product.
//
// Code that detects one creates a [Caveat] with a stable [Code] and the parts concerned. A command
// collects them in one [List], on which its text, JSON, page and figures all draw:
//
//	decode, run, year, find, spof ──▶ List.Ranked ──▶ Split ─┬─▶ the first paragraph: at most two, and the premises of a "met"
//	                                                         └─▶ below the table: the rest
//
// Sentences are made last, from the catalog's templates. A language of nines translates the template
// and then fills it, through its [Grammar]. Another program's report.Language gets the finished English.
// So does every language for a warning, which File.Warnings holds as text, and for a sentence that a
// results folder has stored in other words than today's.
//
// To add a caveat, give it a code, a row in the catalog, and an entry in present/language/zh/caveats.txt.
// Its values should be names and numbers, because a value that is English needs a translation of its own.
package caveat

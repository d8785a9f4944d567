// Package caveat represents the reasons why a result may be wrong or incomplete: a system that no
// workload reaches, a guessed input, a difference from a real product.
//
// Code that detects one creates a [Caveat] with a stable [Code] and the parts concerned. A command
// collects them in one [List], on which its text, JSON, page and figures all draw:
//
//	decode, run, year, find, spof ──▶ List.Ranked ──▶ Split ─┬─▶ the first paragraph: at most two
//	                                                         └─▶ below the table: the rest
//
// Sentences are made last, from the catalog, and no code reads them. To add a caveat, give it a
// code, a row in the catalog, and a translation in present/language/zh.
package caveat

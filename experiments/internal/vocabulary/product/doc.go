// Package product turns the name of a real product, such as postgres, into the keys of a kind of
// system. A product is data and adds no protocol: it is one file in the folder "products" of a kind.
//
//	settings ──▶ keys, cases ──▶ keys of the kind, under the scenario's own
//	    └──────▶ differences ──▶ conditions on a run ──▶ Met
//
// docs/extending/kinds.md describes the file and its expressions. A stored scenario holds the files of its
// products, so that a later correction changes no old result.
package product

// Package product turns the name of a real product, such as postgres, into the keys of a kind of
// system. A product is data and adds no protocol: it is one file in the folder "products" of a kind.
//
//	settings ──▶ keys, cases ──▶ keys of the kind, under the scenario's own
//	    └──────▶ differences ──▶ conditions on a run ──▶ Met
//
// docs/reference/definitions.md describes the definition and its expressions. A stored scenario holds the definitions
// of its products, so that a later correction changes no old result.
//
// The file also has all else that nines knows of the product: its other names, and what explain, the designer and
// the importer need. See [File], and docs/reference/definitions.md.
package product

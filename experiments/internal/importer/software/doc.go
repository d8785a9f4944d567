// Package software is what the importer knows of databases, caches and message brokers: the signs by which it
// recognizes them in containers, settings and spans, and the traits on which its guesses depend.
//
// A product of nines declares these in the section importer of its own file, which docs/reference/definitions.md
// describes. Software without a product stands in one table here, and is imported as a generic kind.
package software

// Package method records how a confidence interval was found, and how far it can be trusted.
//
// A [Method] is built up as an estimate passes through packages stats and run. Tables and figures
// go by its fields. Its text is made last, and is read again only by [FromText], for results that
// have stored nothing else.
package method

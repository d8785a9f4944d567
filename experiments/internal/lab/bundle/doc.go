// Package bundle puts the files of the lab together, serves them and writes them
// to a folder.
//
//	index.html, *.css, *.js    the page
//	wasm_exec.js               Go's loader, of the Go that built the programs
//	engine-HASH.wasm.gz        runs scenarios
//	reporter-HASH.wasm.gz      draws figures and the report
//	lessons-HASH.json.gz       the shipped scenarios
//	zh-HASH.txt.gz             the Chinese catalog, which only a page in Chinese fetches
//	lab.json                   names these four, the units, and what the page starts with
//
// The page unpacks the programs itself, so a web server that does not compress
// still delivers the small size. All paths are relative.
//
// A release has the [Programs] inside ([Carried]). A program built from source
// makes them once ([Build]) and keeps them in a [Cache]. Meanwhile [Live] serves
// the page, and lab.json says how far the build is:
//
//	the opening page works ── engine ──▶ lessons run ── reporter ──▶ all works
package bundle

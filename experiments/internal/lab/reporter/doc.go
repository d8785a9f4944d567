//go:build js

// Command reporter is the WebAssembly that draws the figures and the report of a scenario, answers
// the designer's questions, and imports. It is much larger than the engine, so the lab loads it only on demand.
package main

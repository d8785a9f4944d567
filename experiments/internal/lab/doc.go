// Package lab is the side of the laboratory in a browser that runs scenarios. The page,
// in package site, only draws what it is told.
//
//	page ── open, seek, step, act ──▶ Session  the one or two runs on screen, at one instant
//	     ── survey ─────────────────▶ Survey   the same runs to their end: curves, verdicts, and the moments of a tour
//	     ── conclude ───────────────▶ Conclude all runs, as nines run makes them, with estimates on the way
//
// Each of the three has a worker of its own, so that none waits for another. They agree
// because a run depends only on its scenario and seed.
//
// The text of the scenario is the only state. A click changes the text (package steer), and
// the run is made again up to the same instant. A fault that was injected into a running
// world would give another digest than the same fault in a file. Going back also makes
// the run again.
//
// The designer's calls, design and change, need no session (package sketch). Its questions and the
// import run in the larger program, reporter (package inquiry).
//
// Scenarios are decoded without a folder, so they cannot name files.
//
// Times are microseconds, because JavaScript's numbers hold 285 years of these exactly.
package lab

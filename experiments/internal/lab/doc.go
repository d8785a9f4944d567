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
//
// # What the page is told
//
//   - Messages: below the speed 0.1×, their places are estimated from the last delay between the
//     two sites.
//   - Copies: what is on the disk of a machine that is down is not shown. A copy is stale by the
//     store's own order of versions.
//   - Edges of the call graph have the calls of the last step of the curves. A call that a fallback
//     stood in for has failed. One that the caller's breaker or bulkhead refused is "not sent". A
//     run of more than 2,000,000 operations has no such numbers.
//   - Curves have about 60 steps, and the numbers above one are those of its last whole step.
//     Counts that add up are shown from the beginning of the run. The candidates are the measures
//     of the conclusion, the primary one, those of timeline figures and those of measure.report,
//     each over the whole run. Then comes yield, and without a conclusion also latency and stale.
//     Of the first seven, those that are flat are left out, and those that are the same in both
//     variants, or that one lacks, come last.
//   - A title names the measure, and then its load, system or fault where the scenario has several.
//     A variant loses its label when an edit changes a setting in which the variants differ.
//   - The line below a picture has the faults in force, events that go on, the user's last
//     operation or else the last one of a violation, and at the end the measures that only a whole
//     run has.
//   - The numbers of a lesson are the measures of its conclusion and the primary one, with 95%
//     intervals. The conclusion and the digest need all runs. Nothing is stored, so figures and the
//     report make all runs again.
//   - The answer to a lesson's question comes at once. It is taken back if the runs of the
//     unchanged scenario do not meet its expectations.
//   - A tour goes on from the variants that the lab shows first, and from those of any of its stops.
//     The survey then also runs the others that it shows, so its stops are the same for all of these.
//     Play pauses at the stops of the variants on screen, but does not enter a tour that begins
//     with others. The tour of a shipped lesson rests while its runs are changed. That of the user's
//     own scenario goes on, with a remark.
//   - A variant that a tour defines has one run, with the seed of the study, and is in no number
//     or digest. Clicks cannot change it. If one is wrong, the stops that show any of them are
//     skipped, and the page says why.
//   - A key that a stop watches has its last three acknowledged writes. One is called gone if no
//     replica and no hint has its value, and every copy is in the picture.
//   - A request that a stop follows has the messages of its cause, and the replies to its calls.
//     What a timer or a batch sends for it later is not among them. Each pane ends at its own
//     answer, and the clock shows the later one.
//   - The year of a tour is arithmetic on three runs of each variant, each four times as long as
//     the scenario's, with one episode of its fault. It is refused if the harm in them is not steady.
//   - Reads and writes by hand are steps in the script of the load by-hand. Their key is 42 unless
//     the user has chosen one. Systems without the operations read and write cannot be asked.
//   - A challenge whose name is that of no lesson goes by the file or link as it was opened.
package lab

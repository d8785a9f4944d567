// Package results keeps what came out of a scenario in a folder that anybody
// can check, read and run again.
//
//	results/cap/20260102T150405Z-4ed0054c/
//	  manifest.json   what was run, digests, SHA-256 of the files, the host
//	  scenario.yaml   resolved: settings applied, defaults written out
//	  runs.csv        a row a run, the same bytes on every machine
//	  recoveries.csv  how long each recovery of a run took, a row a recovery
//	  digests.csv     a trail a run, to name the first event of another that differs
//	  witnesses.csv   why judgements are violated, a row an operation
//	  gaps.csv        unknown values, waiting work and faults that did not strike, if any
//	  courses.csv     how each load was served over time, if runs have collapsed
//	  series.csv      measures over time and distributions, for figures
//	  summary.json    intervals and their methods, verdicts, theory, expectations
//	  points.csv      of a sweep: the same intervals, a row for each point and measure
//	  plots/          the figures as SVG, with their numbers as CSV
//	  report.html     all of it on one page
//	results/latest -> cap/20260102T150405Z-4ed0054c
//
// The smallest program:
//
//	options := run.Options{Seed: 1}
//	folder, err := results.Create(results.Options{Dir: "out", Plan: run.NewPlan(file, options)})
//	if err != nil {
//		return err // before anything has run
//	}
//	options.Finished = keep(folder) // calls folder.Append
//	result, err := run.Execute(file, options)
//	if err != nil {
//		return errors.Join(err, folder.Close())
//	}
//	return folder.Finish(result)
//
// # All or nothing
//
// While runs are under way the folder is called DIR.partial, and each run is
// added to its files as it ends, runs.csv last:
//
//	Create ──▶ DIR.partial ──Append──▶ DIR.partial ──Finish──▶ DIR
//	               │          ▲             │
//	               │        Resume ─────────┤
//	               └── Ctrl-C, SIGKILL, full disk: it stays, as it is
//
// Finish puts the rows in order, writes every file under another name, syncs
// and renames it, the manifest last, and then renames the folder. So DIR is
// complete if it is there, at whatever moment the power fails; and nothing is
// ever overwritten, for Create refuses a folder that is not empty.
//
// Resume goes on with what is there: runs that are wholly in runs.csv are kept,
// and what is torn, or of a run that had not got so far, is left out. What it
// comes to are the bytes that there would have been, whatever number of workers
// and interruptions there was. It refuses what was asked for differently, and where
// files can be locked a folder in which another process is at work. The runs of
// another build are made again, and the folder changes only if all are the same.
//
// # Shards
//
// With Options.Shard a folder holds a part of the runs. FinishShard gives it the
// tables and shard.json, and no summary. ReadShards checks the folders of all parts,
// and Fill appends their runs to a new folder, which is then finished like any other.
//
// # Exact
//
// A row holds integers: of a share its numerator and denominator, of a span its
// nanoseconds. Read gives back the runs as they were, so that everything else,
// a comparison, a figure, a report, can be computed from the folder alone.
//
// # A folder is a document
//
// Read opens the folders of every release; format.go names their layouts. Measures
// are those of the folder, columns are found by name, and Stored.Result has the
// intervals and verdicts of summary.json. The hash covers the stored scenario. So a
// new default, usual measure or estimator changes nothing that is shown of a folder.
//
// # Folders from strangers
//
// A teacher opens thirty of them. Whatever links a folder holds, nothing outside
// of it is read or written, and only regular files of a sane size are read. What
// they say is printed, and holds nothing that a terminal would act upon.
//
// # What is not kept
//
// Traces, also of runs in which a rule was broken: the trace of one run of cap
// takes 50 MB, a hundred times the room of all else but the trails, and the run
// is there again within a second, from its seed, while its digest tells that it
// is the same one. Trails themselves have some 64 MiB in all (see
// run.Plan.Trail).
//
// # Glossary
//
//   - trail: 16 bits of the running digest after every event; see sim.Trail
//   - tidy: a row an observation, a column a variable (H. Wickham, Tidy Data,
//     Journal of Statistical Software 59(10), 2014)
//   - resolved: with nothing left to a default, so that the next version of the
//     program runs the same
//   - ledger: a file that grows by a block of rows a run, and is put in order in
//     the end
//   - request: the scenario, seed and size that were asked for
//   - host: facts of time and place, outside of every hash
//
// The format of the tables is RFC 4180, with line feeds as line ends.
package results

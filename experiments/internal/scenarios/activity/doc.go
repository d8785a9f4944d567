// Package activity records the data of one run for the figures "tasks", "routes" and "history".
// It reduces the run to what a figure has room for, and encodes that as the
// samples of a series, which a results folder stores like any other.
//
//	Measure.Tasks ──▶ TaskSeries ──┐                 ┌──▶ Record.Tasks
//	                               ├─ samples ─ Read ┤
//	Measure.Hauls ──▶ HaulSeries ──┘                 └──▶ Record.Hauls
//
// The smallest program:
//
//	record := activity.Read(activity.TaskSeries(makespan).Evaluate(observation))
//
// # The samples
//
// They are read in order, and never pooled. The denominator is a tag that gives the
// type of a sample. Results folders store these numbers, so their meaning must not change.
//
//	Den          X            Num
//	1            machines     tasks, or sites: how many there were in all
//	2            0            0: a place begins, and the next samples belong to it
//	3            0            up to seven more bytes of its name, as a big-endian number
//	4            0            the same, of the name of its site
//	5 + reach    a place      bytes that went to the place of that number, from 0
//	9 + flags    beginning    length of a task; flags is 4 × phase + 2 if backup + 1 if wasted
//
// Names are stored because they are known only once a simulation is set up, and
// nines plot draws a folder without simulating.
//
// A HistorySeries, which ReadHistory decodes, has tags of its own. Texts are packed like names.
//
//	Den          X            Num
//	1            verdict      operations in all; the verdict is 0 undecided, 1 holds, 2 violated, 3 untested
//	2            0            the number of a user: the next samples belong to that user
//	3            0            more of the name of the user's workload
//	4 to 8       0            more of the last operation's verb, keys, argument, result and machine
//	8 + flags    beginning    length of an operation; flags is 2 × (0 ok, 1 refused, 2 unknown) + 1 if in the witness
//
// # Glossary
//
//   - machine: a host with all nodes that run on it; it has the host's name
//   - haul: a bulk transfer of bytes between two machines
//   - place: a machine, or the machines of some sites that are drawn as one
//   - reach: how far bytes went: within a machine, within a site, or to another site
package activity

// Package activity keeps what the figures "tasks" and "routes" show of one run.
// It cuts the run down to what a figure has room for, and writes that as the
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
// They are read in order, and never pooled. The denominator says what a sample
// is. Folders hold these numbers, so their meaning must not change.
//
//	Den          X            Num
//	1            machines     tasks, or sites: how many there were in all
//	2            0            0: a place begins, and the next samples belong to it
//	3            0            up to seven more bytes of its name, as a big-endian number
//	4            0            the same, of the name of its site
//	5 + reach    a place      bytes that went to the place of that number, from 0
//	8 + sort     beginning    length of a task; sort is 4 × phase + 2 if backup + 1 if wasted
//
// Names are stored because they are known only in a world that was built, and a
// folder is drawn without building one.
//
// # Glossary
//
//   - machine: a host with all nodes that run on it; it has the host's name
//   - place: a machine, or the machines of some sites that are drawn as one
//   - reach: how far bytes went: not off their machine, within their site, or to another
package activity

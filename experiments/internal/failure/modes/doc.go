// Package modes lists the ways in which a system fails, and says how often and for how long. It
// touches no world: the caller describes the targets of each [Risk].
//
//	risk            sort                  class             times a year  length
//	machines  ──┬── alone             ──┬── db, leader               2.0     1 h
//	            │                       └── db, follower             4.1     1 h
//	            ├── common cause                                    0.12  30 min
//	            └── two at once                                   0.0028  30 min
//
// The frequency of a single incident is arithmetic. Those of meetings come from a calendar of many
// thousand years, which finds the rare ones by importance sampling.
//
// The smallest program is
//
//	table := modes.New(modes.Options{Drawer: modes.Drawer{Scenario: scenario}, Risks: risks})
//	table.Extend(10_000)
//	perYear := table.Modes[1].Frequency().PerYear
//
// # Nothing counts twice
//
// The downtime of a year is the sum of what each incident adds to those before it. An incident f
// that meets the earlier ones E adds x(E, f) − x(E), where x is the downtime of a run. Of this,
// x(f) − x() belongs to the mode of f, and the rest to that of the meeting. E may be any number of
// incidents, so the sum is right even if the system is never without a fault.
//
// # Glossary
//
//   - risk: a fault that has a rate.
//   - source: one schedule of a risk. With each(), every target has its own.
//   - incident: one strike of a risk, with the faults that it brings along.
//   - shock: a risk with the key hits. Its incidents are divided into patterns; see shock.go.
//   - meeting: an incident that begins before the system has forgotten others.
//   - band: a range of lengths, or of the sizes of meetings.
//   - class: the targets that have one role and rank in one system.
package modes

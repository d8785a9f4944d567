// Package remedy finds the changes to a design that save most downtime, by simulating them.
//
// It has no estimator of its own. Package year says where the downtime comes from, and judges
// each changed design under the same faults and seed:
//
//	failure modes ──▶ causes ──catalog──▶ options ──screening──▶ the best ──a whole year──▶ remedy
//	      ▲                                                                                   │
//	      └──────────────────────── until the goal is met ◀───────────────────────────────────┘
//
// The catalog only proposes. Its conditions save work, and no number of an Advice comes from it.
// docs/reference/review.md explains the search, and docs/reference/definitions.md the catalog.
//
// # The smallest program
//
//	advice, err := remedy.Search(file, scenario, study, remedy.Options{Registry: registry, Work: work})
//
// # Glossary
//
//   - cause: the failure modes that one remedy may remove, such as the crashes of a system, or all outages of zones.
//   - entry: a sort of change in the catalog, such as a health check.
//   - option: an entry, applied to one system.
//   - screening: a rough year with only the faults of one cause.
//   - remedy: one option, or several that help only together.
//   - batch: remedies for different systems, which share one whole year.
package remedy

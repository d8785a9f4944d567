// Package year estimates the availability of a year, by its failure modes.
//
// A year has too many requests to simulate. But it has few faults, and most of the time nothing
// changes. So year does what a reliability engineer does: it lists the ways in which the system
// fails, and multiplies how often, how long and how badly. Only the third factor is simulated.
//
// This package is the front of those in experiments/internal/failure. The main four pass plain values:
//
//	modes ──incident──→ trial ──response──→ estimate ──doubts──→ plan
//	  ↑                   ↑                                        │
//	  └─ a longer calendar┴──────────── the next trials ───────────┘
//
// docs/evidence/year-method.md explains the method, what "met" assumes, and how it is tested.
//
// The smallest program is
//
//	study, err := year.New(scenario, year.Options{Goal: 0.9995})
//	err = study.Conclude(nil)
//	result := study.Result(0.95)
//
// In a [Sweep], points that differ only in rates and repair times share their trials. With another
// repair time, that is so for single faults that reach a steady state. They share nothing if their
// rates leave the leaders at other sites, or let plans meet otherwise. Each interval holds for its
// own point.
//
// # The budget
//
// No trial begins when the budget is used up, and no run takes more than a third of it. A first
// estimate may take [WorkMin] whatever the budget. If the budget cannot buy two short trials of
// each risk, New refuses at once and says what it needs. The soaks that precede "met" come on top.
//
// # Glossary
//
//   - risk: a fault that has a rate.
//   - mode: a risk on one class of machines, or faults that meet.
//   - trial, or episode: the simulation of one incident, until the system is quiet again.
//   - soak: a long trial that holds one state at the real load.
//   - bad minute: a minute of downtime. All requests fail in it, or half of them in two.
//   - budget: of a result, the downtime that the goal allows. Of a study, simulated events.
//   - collapse: an overload that outlasts its cause.
package year

// Package laws holds a kind of system to what every user takes for granted: the seven
// values of experiments.Law. Tests reach it through scenariotest.Laws.
//
// It knows a few kinds by name: service makes the calls that keys of connections need, and
// node-pool has the nodes that keys of the scheduler need.
// All else is made of what the registry says:
//
//	parameters ──▶ keys, and values to try ──┐
//	whom the kind can call ──▶ setups ───────┼──▶ small runs ──▶ cases, kept or broken
//	the examples of faults ──▶ blows ────────┘
//
// In each scenario the system is called store, and the system that it calls is called
// helper. A broken case prints its scenario, which nines run accepts.
//
// # Glossary
//
//   - setup: the settings that make a kind valid, with or without a helper.
//   - blow: one fault at one target.
//   - weather: sites, loads and faults under which keys get a chance to act.
//   - witness: a scenario whose run changes when one key is set.
//   - tuning: a key whose default is a quantity above zero. It switches nothing on or off.
package laws

// Package glance tells what each machine of a world is and holds in the middle of a run,
// in the same form for all kinds of systems.
//
// It knows no kind. It starts from what the scenario declares, and then asks the system and the
// protocol, if they implement [nines/nodes/view.Shower] or [nines/nodes/view.Drawer].
// Looking does not change a run.
package glance

// Package faultkind holds what a kind of fault says about itself: what it does to processes, disks
// and links, and how a story tells it. Each fault declares these Traits beside its definition, and
// other packages ask for a trait, never for a name. So a new fault needs no edit elsewhere.
//
// The package is below the scenario model, because experiments.FaultKind has the Traits as a field.
package faultkind

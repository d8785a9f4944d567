// Package contract holds what kinds report of themselves to the judge and to the commands, beyond the
// public interfaces of the package experiments. The package fates does the same for asynchronous work,
// and the package traits for the facts that follow from a system's settings.
//
// A kind declares its guarantees separately from the measures that it displays: see [Promises]. A
// kind that stores data guarantees traits.NoLoss, and most count their losses by implementing
// [Keeper].
//
// A command that simulates a reduced load, or skips time, asks a running system what that would
// change: see [Autoscaled], [Ejecting], [Prefetching] and [Replicating].
package contract

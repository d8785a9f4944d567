// Package curve makes the tables of rates that open loads follow.
//
//	Day, Even, Timed ──▶ Table ──▶ Table.Curve ──▶ workloads.Curve
//	a shape, a list,     rates in    compressed, and
//	or a recording       real time   begun at some time of day
//
// A rate holds from its time to the next one, and the table repeats for ever.
// A Source makes a Recording of the rows of a file. Of a large file only its Summary is stored.
package curve

// Package steer turns what somebody does to a running scenario into lines of
// its text. Whoever replays the new text sees the same past, and then the
// action:
//
//	crash A1             crash-1: {crash: store.A1, at: 3.2s}
//	restart A1           crash-1: {crash: store.A1, at: 3.2s, for: 1.5s}
//	fail disk 2          fail-1: {fail: array.disk2, at: 4s}
//	cut A from B         cut-1: {partition: [A, B], at: 5s}
//	write key 7 at B     - {at: 5.01s, site: B, write: 7}
//
// Actions happen on ticks: round times, 1,000 to 10,000 of which make a usual
// run. An action takes the first tick after the present one on which nothing
// else is scheduled, so actions at one instant keep their order. A read or a
// write also waits for the answer to one that was sent just before it.
//
// The values that clients write are numbered over all loads. So the first read
// or write, which adds a load, changes the numbers of earlier values. It also
// changes the past of a system that acts on these numbers.
package steer

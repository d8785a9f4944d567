// Package outages reads a log of the outages of a fleet of machines, as people save it.
//
//	file ─▶ cells ─▶ layout ─▶ rows ─▶ entries ─▶ Log
//	        dist     columns   both    one meaning   clipped to the period,
//	                 by name   readings              sorted and merged
//
// Package dist finds the table, whatever its separator, encoding and titles are, and package curve
// reads its dates.
//
// A cell such as 01/02/2024 or 1,234 has two readings. Both are kept until the end of the file, because any
// later row may show which one is meant. If none does, the log is refused. Whether plain numbers are Unix
// times is also decided at the end, by the size of all of them.
//
// Everything that is assumed, merged or left out is told in a remark, with a line. A log does not depend on
// the order of its rows. Times are kept to the microsecond. A file has at most [RowsMax] outages, and spans
// at most 100 years.
package outages

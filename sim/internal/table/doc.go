// Package table reads one column of measurements from a table, as people, load
// generators and spreadsheets save it.
//
// A file passes these steps as a stream:
//
//	bytes ─▶ lines ─▶ layout ─▶ rows ─▶ totals ─▶ numbers ─▶ disks ─▶ values
//	         UTF-8    separator, filters  and      point or   one record
//	                  heading             footers  comma      for each
//
// Rows with counts or percentiles are held until the end, and become values with weights.
// The reports of some tools, such as wrk2, are read line by line and join at the numbers.
//
// The layout is not guessed from statistics. The caller names columns, and the
// heading is the row that has them. Cells are split by encoding/csv (RFC 4180).
//
// Whatever is left out or assumed is counted in the Result or told in one of its
// remarks. A doubt is something that can be read but is probably not meant, such
// as several metrics in one column. It is an error unless the Query is lenient.
// A warning is a remark that the file may mean something else than what was read.
package table

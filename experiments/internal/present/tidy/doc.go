// Package tidy writes points.csv, the table of a sweep for other programs. Both kinds of sweep have
// the same columns, so one script can plot either.
//
//	configuration  variant  faults.cut.for  faults.cut.for_text  measure      value  low   high  unit      n   reference  note
//	1              abd      0.5             500ms                yield(left)  0.98   0.97  0.99  fraction  30
//
// There is a row for each configuration and measure. Times are seconds, and shares are fractions. A
// cell is empty where there is no finite number, because every reader of CSV takes that for missing.
//
// The name is from H. Wickham, Tidy Data, Journal of Statistical Software 59(10), 2014.
package tidy

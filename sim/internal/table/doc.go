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
// Cells takes the same steps up to the rows, for a caller that needs several columns.
//
// The layout is not guessed from statistics. The caller names columns, and the
// heading is the row that has them. Cells are split by encoding/csv (RFC 4180).
//
// Whatever is left out or assumed is counted in the Result or told in one of its
// remarks. A doubt is something that can be read but is probably not meant, such
// as several metrics in one column. It is an error unless the Query is lenient.
// A warning is a remark that the file may mean something else than what was read.
//
// # What is read
//
//   - Separators: comma, semicolon, tab, |, or what a first line "sep=;" names; blanks, if every
//     row has all its cells.
//   - Encodings: UTF-8, UTF-16, UTF-32, GBK, Windows-1250 to 1252, Mac Roman and code page 850, with
//     any line ends. Each line is decoded by itself, and the names of the columns and filters show
//     the encoding. If a name occurs in two encodings, both count, with a warning.
//   - The heading is within the first 100 rows. "rtt" also finds "RTT [ms]".
//   - Numbers: 1234.5, 1,234.5, 1.234,5, 1 234,5 and 1.2e3. The other values of a column decide
//     whether 1,234 has thousands or decimals. A point in a comma-separated file is a decimal
//     point, without a remark.
//   - Units stand in a cell (12.5 ms, 0:01:30, 2 days 00:01:30). For bare numbers they stand in the
//     scenario, the heading (rtt (ms), rtt_ms, rttMs, rtt/ms), a row below it, or else a column "unit".
//   - Failed or not: 1/0, 1.0/0.0, true/false and yes/no, also in German, French and Chinese.
//   - Rows with the same model and serial number (serial_number, S/N, Seriennummer, 序列号) are one
//     disk. It counts at its first failure, or else at its highest age.
//   - Gatling's log gives the end minus the start of each request, and has the columns status and name.
//
// # What is left out or refused
//
// A remark tells of titles above the heading, repeated headings, totals and footers below the table,
// rows without a value (lost, #N/A), and rows that a filter does not select. So it does of lines
// that begin with #, unless all rows do; a quoted first cell keeps such a row.
//
// Reading stops at a cell that cannot be read, a negative lifetime, a row "Total" between
// measurements, k6's metrics without a filter, and a unit in brackets that contradicts the scenario.
// A row that only may be a total, such as "North Average", or that is cut short, gets a warning.
//
// # Histograms and percentiles
//
// Weights are found by their heading, such as count, samples, share or 请求数, or a pivot table's
// "Count of id" or "Sum of count". The output of uniq -c is known by its padding. If only the shape of a
// table suggests them, each row counts once, with a warning. A value may be a range (<10, 10-20,
// [20, 40), 40+), and a row may be a percentile (99%, p99, 0.99, min, max). Lifetimes take whole counts.
//
// Values are spread evenly within a bucket or range. Between percentiles above the median, they are
// spread on a logarithmic scale. What lies beyond the first or last percentile, or in +Inf, gets the
// nearest known value. Series of Prometheus are added up, and must have the same bounds. Its text
// needs no name if it has one histogram in _seconds. The uncorrected latencies of wrk2 are left out.
// The reports of vegeta may be of the types hdrplot, hist and text. Time-outs and failures that a
// report counts beside its latencies get a warning.
//
// Memory grows only with the serial numbers, and with the rows of a histogram (at most 1,048,576).
package table

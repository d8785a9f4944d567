// Package curve makes the tables of rates that open loads follow.
//
//	Day, Even, Timed ──▶ Table ──▶ Table.Curve ──▶ workloads.Curve
//	a shape, a list,     rates in    compressed, and
//	or a recording       real time   begun at some time of day
//
// A rate holds from its time to the next one, and the table repeats for ever.
// A Source makes a Recording of the rows of a file. Of a large file only its Summary is stored.
// A Calendar reads the same dates for other tables.
//
// # Recordings
//
// Rates are written as 80, 80/s, 1.25K req/s, 1.20 K, 1.2万 or 300次/分钟. Their unit is that of the cells,
// or else of the heading (per minute, req/s, QPS, 每分钟, rate(…)), or else the key per. A per that
// differs gets a warning, also beside a heading that gives no unit, such as requests_min.
//
// Times are written as 2026-03-01 13:00, 2026030113, 2026/3/1 下午 1:00, 03-01 13:00, 13:00, 90s, or as
// Unix times. With full dates the rows may be in any order. Times that pass midnight without a date,
// or New Year without a year, must be oldest or newest first. Local times that repeat when clocks
// are put back are refused.
//
// With counter, the increase up to the next row is the rate, and after a reset the total counts
// from 0. Without it, numbers that keep rising get a warning, unless the file calls them rates.
// They are read as a total only under a name such as requests_total, and with at least three rises.
//
// Of a file above 1 MiB, only times and rates are kept. Beyond 100,000 rows, neighbours are replaced
// by their mean, which keeps the number of requests. The key peak still refers to the highest row,
// and a warning says if the means stay 10 % below it.
package curve

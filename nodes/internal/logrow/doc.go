// Package logrow draws a replicated log as a row of a picture.
//
// Entries of one term that follow each other are one cell, so a row is short however long
// the log is. The commit index divides a cell:
//
//	entries  1 1 1 2 2 | 2 2
//	cells    3×1   2×2 | 2×2, tentative
package logrow

// Package schedule reads transactions in the notation of textbooks.
//
//	r1(x) r2(x) w1(x=11) w2(x=read+1) c1 a2
//
// r reads, l reads and locks, w writes, c commits and a rolls back. The number is that of the
// transaction. x=x+1 adds in the store, and x=read+1 in the application, to what it saw last.
// A transaction by itself has no numbers, and a step may say when it is due: w(x=11)@2s.
//
// The notation is that of Berenson et al., "A Critique of ANSI SQL Isolation Levels" (1995).
package schedule

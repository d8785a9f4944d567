// Package longwork tells when rare, long jobs may take all cores or connections of a machine.
//
// A report that runs for 20 minutes keeps its connection long after its client has given up. After
// a change, such jobs add up for as long as they take, and short requests succeed until none is left.
package longwork

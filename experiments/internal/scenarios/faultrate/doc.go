// Package faultrate tells the faults that recur at a rate, of which a year is made, from those that
// a scenario stages for one run.
package faultrate

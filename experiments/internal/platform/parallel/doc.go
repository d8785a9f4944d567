// Package parallel does numbered jobs on several cores, so that the number of cores changes
// no result and no error.
package parallel

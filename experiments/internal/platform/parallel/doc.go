// Package parallel does numbered jobs on several cores, so that the number of cores changes
// no result and no error. It also lets a caller stop waiting for a job that cannot be interrupted.
package parallel

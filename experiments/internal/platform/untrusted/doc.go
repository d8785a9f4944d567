// Package untrusted reads the files of a folder that may be a stranger's: only regular
// files that are not sparse, and no text that a terminal would act upon.
package untrusted

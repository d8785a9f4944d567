// Package atomicfile writes a file under another name and then renames it, so that a full disk
// or a killed process leaves the earlier file whole.
package atomicfile

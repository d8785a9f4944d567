// Package host asks the operating system for what each one does in its own way: the lock of a
// folder, and how much memory is free. It imports nothing of nines and needs no cgo, so it is
// cheap to compile for all systems.
//
//	           lock                        free memory
//	Linux      flock on the folder         /proc/meminfo, control groups, ulimit -v
//	macOS      flock on the folder         hw.memsize and kern.memorystatus_level
//	BSD        flock on the folder         unknown
//	Windows    an open file beside it      GlobalMemoryStatusEx
//	others     none                        unknown
package host

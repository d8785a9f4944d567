package host

import "golang.org/x/sys/unix"

// freeMemory goes by the free percentage that memory_pressure(1) prints. The count of free pages
// would be far too low, because macOS fills them with caches.
func freeMemory() int64 {
	total, err := unix.SysctlUint64("hw.memsize")
	if err != nil {
		return Unlimited
	}
	percent, err := unix.SysctlUint32("kern.memorystatus_level")
	if err != nil || percent == 0 || percent > 100 {
		return int64(total)
	}
	return int64(total / 100 * uint64(percent))
}

package host

import (
	"os"
	"strconv"
	"strings"
)

// AddressSpace returns how many more bytes ulimit -v lets the program map now. Only Linux tells.
func AddressSpace() int64 {
	limit, taken := field("/proc/self/limits", "Max address space"), field("/proc/self/status", "VmSize:")
	if limit >= Unlimited || taken >= Unlimited {
		return Unlimited
	}
	return max(0, limit-taken<<10)
}

// field returns the amount after a label in a file of the system.
func field(file, label string) int64 {
	_, rest, _ := strings.Cut(read(file), label)
	return amount(append(strings.Fields(rest), "")[0])
}

// read returns what a file of the system says; nothing if there is none.
func read(name string) string {
	text, _ := os.ReadFile(name)
	return string(text)
}

// amount reads a number of bytes; "max" and what is no number are no limit.
func amount(text string) int64 {
	n, err := strconv.ParseInt(text, 10, 64)
	if err != nil || n > Unlimited {
		return Unlimited
	}
	return n
}

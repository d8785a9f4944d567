//go:build !darwin && !windows

package host

import (
	"path"
	"strings"
)

// freeMemory is what Linux has available, or less in a container.
func freeMemory() int64 {
	limit := min(Unlimited, field("/proc/meminfo", "MemAvailable:")<<10)
	for line := range strings.Lines(read("/proc/self/cgroup")) {
		_, group, _ := strings.Cut(strings.TrimSpace(line), ":")
		controllers, group, _ := strings.Cut(group, ":")
		root, file := "/sys/fs/cgroup", "memory.max"
		if controllers == "memory" { // the first version of control groups
			root, file = "/sys/fs/cgroup/memory", "memory.limit_in_bytes"
		} else if controllers != "" {
			continue
		}
		// In a container the group may not be where its name says, but the root is.
		for ; ; group = path.Dir(group) {
			limit = min(limit, amount(strings.TrimSpace(read(path.Join(root, group, file)))))
			if group == "/" || group == "." {
				break
			}
		}
	}
	return limit
}

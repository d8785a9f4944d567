//go:build cgo

package cli

import (
	"os"
	"syscall"

	"nines/experiments/internal/platform/host"
)

// A plain go build links the C library, whose malloc reserves 64 MiB of addresses for each thread.
// Nothing uses them, but under a tight ulimit -v they leave the heap no room, and how much they
// take differs from run to run. The library reads its settings only when a program starts. So the
// program replaces itself, before it has done anything.
func init() {
	const setting, tight = "MALLOC_ARENA_MAX", 1 << 30
	var limit syscall.Rlimit
	_, isSet := os.LookupEnv(setting)
	if isSet || syscall.Getrlimit(syscall.RLIMIT_AS, &limit) != nil || limit.Cur >= host.Unlimited || host.AddressSpace() > tight {
		return
	}
	if program, err := os.Executable(); err == nil {
		_ = syscall.Exec(program, os.Args, append(os.Environ(), setting+"=1")) // if it fails, there is just less room
	}
}

//go:build linux || darwin

package input

import "syscall"

func init() {
	unreadables["it is a pipe, a socket or a device"] = func(path string) error { return syscall.Mkfifo(path, 0o666) }
}

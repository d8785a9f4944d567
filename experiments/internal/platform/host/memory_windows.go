package host

import (
	"unsafe"

	"golang.org/x/sys/windows"
)

// memoryStatus is MEMORYSTATUSEX of sysinfoapi.h.
type memoryStatus struct {
	length, _                 uint32
	physical, commit, virtual struct{ _, available uint64 }
	_                         uint64
}

// freeMemory also heeds what can still be committed, because Windows does not overcommit.
func freeMemory() int64 {
	status := memoryStatus{length: uint32(unsafe.Sizeof(memoryStatus{}))}
	query := windows.NewLazySystemDLL("kernel32.dll").NewProc("GlobalMemoryStatusEx")
	if ok, _, _ := query.Call(uintptr(unsafe.Pointer(&status))); ok == 0 {
		return Unlimited
	}
	return int64(min(status.physical.available, status.commit.available, status.virtual.available, Unlimited))
}

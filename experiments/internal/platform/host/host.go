package host

import (
	"errors"
	"fmt"
	"math"
	"os"
)

// Unlimited is the amount of memory where the system names no limit.
const Unlimited = math.MaxInt64 >> 10

// FreeMemory returns how many bytes the program can take without being killed or swapped out.
func FreeMemory() int64 { return freeMemory() }

// ErrBusy says that another process has locked a folder.
var ErrBusy = errors.New("another process is working")

// Lock opens a folder, and keeps other processes from locking it until release is called or this
// process ends in any way. The lock stays while the folder is closed and renamed. On a file
// system that cannot lock, the folder is only opened.
func Lock(dir string) (folder *os.Root, release func(), err error) {
	if info, err := os.Stat(dir); err == nil && !info.IsDir() { // to open a pipe may take for ever
		return nil, nil, fmt.Errorf("%s is not a folder", dir)
	}
	folder, unlock, err := lock(dir)
	if err != nil {
		return nil, nil, err
	}
	return folder, func() { folder.Close(); unlock() }, nil
}

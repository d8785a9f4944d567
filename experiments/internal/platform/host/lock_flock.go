//go:build darwin || dragonfly || freebsd || linux || netbsd || openbsd

package host

import (
	"errors"
	"fmt"
	"os"
	"syscall"
)

// lock locks the folder itself. All releases do that, so they exclude each other.
func lock(dir string) (*os.Root, func(), error) {
	folder, err := os.OpenRoot(dir)
	if err != nil {
		return nil, nil, err
	}
	file, err := folder.Open(".")
	if err == nil && errors.Is(syscall.Flock(int(file.Fd()), syscall.LOCK_EX|syscall.LOCK_NB), syscall.EWOULDBLOCK) {
		file.Close()
		err = fmt.Errorf("%w in %s", ErrBusy, dir)
	}
	if err != nil {
		folder.Close()
		return nil, nil, err
	}
	return folder, func() { file.Close() }, nil
}

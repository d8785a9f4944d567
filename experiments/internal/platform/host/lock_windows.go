package host

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"golang.org/x/sys/windows"
)

// lock holds a file that nobody else may open, and that Windows deletes with its last handle.
// A folder cannot be renamed while it or a file in it is open. So the file lies beside the
// folder, and only the holder of the lock opens the folder.
func lock(dir string) (*os.Root, func(), error) {
	name := filepath.Clean(dir) + ".nines-lock"
	wide, err := windows.UTF16PtrFromString(name)
	if err != nil {
		return nil, nil, err
	}
	const unshared = 0
	handle, err := windows.CreateFile(wide, windows.GENERIC_WRITE|windows.DELETE, unshared, nil,
		windows.OPEN_ALWAYS, windows.FILE_ATTRIBUTE_HIDDEN|windows.FILE_FLAG_DELETE_ON_CLOSE, 0)
	unlock := func() {}
	switch {
	case err == nil:
		file := os.NewFile(uintptr(handle), name) // unlike a handle, it may be closed twice
		unlock = func() { file.Close() }
	case errors.Is(err, windows.ERROR_SHARING_VIOLATION):
		return nil, nil, fmt.Errorf("%w in %s", ErrBusy, dir)
	case errors.Is(err, windows.ERROR_ACCESS_DENIED): // also while the last holder's file is being deleted
		return nil, nil, fmt.Errorf("%w in %s, or %s cannot be written", ErrBusy, dir, name)
	}
	folder, err := os.OpenRoot(dir)
	if err != nil {
		unlock()
	}
	return folder, unlock, err
}

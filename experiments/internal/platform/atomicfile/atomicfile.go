package atomicfile

import (
	"bufio"
	"cmp"
	"crypto/rand"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
)

// File is a temporary file that is open for writing.
type File interface {
	io.WriteCloser
	Sync() error
}

// Commit fills and closes a temporary file of a folder, and renames it. After an error it is gone.
func Commit(folder *os.Root, file File, temporary, name string, content func(io.Writer) error) error {
	buffered := bufio.NewWriter(file)
	err := content(buffered)
	if err == nil {
		err = buffered.Flush()
	}
	if err == nil {
		err = file.Sync()
	}
	if err = cmp.Or(err, file.Close()); err == nil {
		err = folder.Rename(temporary, name)
	}
	if err != nil {
		_ = folder.Remove(temporary) // the first error says more
	}
	return err
}

// Write is os.WriteFile for a file that a user has named: it follows links, and keeps the mode.
// What cannot be replaced is written in place: a pipe, a device, a file that is mounted by
// itself, or one in a read-only folder.
func Write(name string, data []byte) error {
	if target := replaceable(name); target != "" {
		err := Replace(target, data, 0o666)
		if !errors.Is(err, fs.ErrPermission) && !errors.Is(err, syscall.EBUSY) && !errors.Is(err, syscall.EROFS) {
			return err
		}
	}
	return os.WriteFile(name, data, 0o666)
}

// replaceable returns the path that a name leads to, if a writable regular file or nothing is there.
func replaceable(name string) string {
	const linksMax = 40
	for range linksMax {
		dir, base := filepath.Split(name)
		dir, err := filepath.EvalSymlinks(cmp.Or(dir, "."))
		if err != nil || dir == "/dev/fd" || strings.HasPrefix(dir, "/proc/") { // the shell holds such a file open
			return ""
		}
		name = filepath.Join(dir, base)
		info, err := os.Lstat(name)
		if errors.Is(err, fs.ErrNotExist) || err == nil && info.Mode().IsRegular() && isWritable(name) {
			return name
		}
		if name, err = os.Readlink(name); err != nil {
			return ""
		}
		if !filepath.IsAbs(name) {
			name = dir + string(filepath.Separator) + name // Join would resolve .. before the links
		}
	}
	return ""
}

func isWritable(name string) bool {
	file, err := os.OpenFile(name, os.O_WRONLY, 0)
	return err == nil && file.Close() == nil
}

// Replace puts a file in the place of a file or a link. The mode is that of a new one. It also
// removes what a killed writer of that file has left.
func Replace(name string, data []byte, mode fs.FileMode) error {
	folder, err := os.OpenRoot(filepath.Dir(name))
	if err != nil {
		return err
	}
	defer folder.Close()
	base := filepath.Base(name)
	stem := strings.ToValidUTF8(base[:min(len(base), 200)], "") // a name may have 255 bytes
	// A writer that ends first removes the temporary files of the others, which begin again.
	const triesMax = 100
	for range triesMax {
		if err = replace(folder, stem+"."+rand.Text()[:26]+".tmp", base, data, mode); !errors.Is(err, fs.ErrNotExist) {
			break
		}
	}
	if err != nil {
		return &fs.PathError{Op: "write", Path: name, Err: cmp.Or(errors.Unwrap(err), err)}
	}
	RemoveLeftovers(folder.Name(), func(of string) bool { return of == stem })
	return nil
}

func replace(folder *os.Root, temporary, name string, data []byte, mode fs.FileMode) error {
	file, err := folder.OpenFile(temporary, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
	if err != nil {
		return err
	}
	if earlier, err := folder.Lstat(name); err == nil && earlier.Mode().IsRegular() {
		_ = file.Chmod(earlier.Mode().Perm()) // some file systems have no modes
	}
	return Commit(folder, file, temporary, name, func(w io.Writer) error {
		_, err := w.Write(data)
		return err
	})
}

var leftover = regexp.MustCompile(`^(.*)\.[A-Z2-7]{26}\.tmp$`)

// RemoveLeftovers removes the temporary files that Replace has made in a folder for some names.
func RemoveLeftovers(dir string, isOurs func(name string) bool) {
	entries, _ := os.ReadDir(dir) // they do no harm if they stay
	for _, entry := range entries {
		if parts := leftover.FindStringSubmatch(entry.Name()); parts != nil && isOurs(parts[1]) {
			_ = os.Remove(filepath.Join(dir, entry.Name()))
		}
	}
}

package results

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"

	"nines/experiments/internal/platform/atomicfile"
	"nines/experiments/internal/platform/untrusted"
)

// fileBytesMax is up to which size a file is read without a look at whether it is text.
const fileBytesMax = 1 << 30

// open opens a file of a folder for reading.
func open(folder *os.Root, name string) (*os.File, error) {
	if err := untrusted.Readable(folder, name, fileBytesMax); err != nil {
		return nil, err
	}
	return folder.Open(name)
}

// read returns what a file of a folder holds.
func read(folder *os.Root, name string) ([]byte, error) {
	if err := untrusted.Readable(folder, name, fileBytesMax); err != nil {
		return nil, err
	}
	return folder.ReadFile(name)
}

// parse reads a JSON document of a folder. What folders say of themselves is
// printed, so that it must hold nothing that a terminal would act upon.
func parse(folder *os.Root, name string, into any) error {
	raw, err := read(folder, name)
	if err != nil {
		return err
	}
	if err := json.Unmarshal(untrusted.PrintableJSON(raw), into); err != nil {
		return fmt.Errorf("%s: %w", filepath.Join(folder.Name(), name), err)
	}
	return nil
}

// Write writes a file into a folder, and makes the folder if there is none.
func Write(dir, name string, text []byte) error {
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return err
	}
	folder, err := openFolder(dir)
	if err != nil {
		return err
	}
	defer folder.Close()
	return replace(folder, create, name, content(text))
}

// openFolder opens a folder, so that no link in it leads out of it. It looks
// first, because it may be a pipe.
func openFolder(dir string) (*os.Root, error) {
	if info, err := os.Stat(dir); err == nil && !info.IsDir() {
		return nil, fmt.Errorf("%s is not a folder", dir)
	}
	return os.OpenRoot(dir)
}

// create opens a file of a folder for writing.
func create(folder *os.Root, name string, flag int) (File, error) {
	return folder.OpenFile(name, flag, 0o666)
}

// content is what replace writes where it is known.
func content(text []byte) func(io.Writer) error {
	return func(w io.Writer) error {
		_, err := w.Write(text)
		return err
	}
}

// replace writes a file under another name and renames it. So a full disk leaves
// what was there before, and a link is replaced, not followed.
func replace(folder *os.Root, open Opener, name string, content func(io.Writer) error) error {
	dir, temporary := path.Dir(name), name+".new"
	if info, err := folder.Lstat(dir); err == nil && !info.IsDir() {
		return fmt.Errorf("%s is a link or a file, not a folder: nothing is written there", filepath.Join(folder.Name(), dir))
	}
	if err := errors.Join(folder.MkdirAll(dir, 0o777), folder.RemoveAll(temporary)); err != nil {
		return err
	}
	file, err := open(folder, temporary, os.O_WRONLY|os.O_CREATE|os.O_EXCL)
	if err != nil {
		return err
	}
	return atomicfile.Commit(folder, file, temporary, name, content)
}

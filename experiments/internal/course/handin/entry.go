package handin

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"nines/experiments/document"
)

// entry is a file or a folder, on the disk or in a zip file.
type entry struct {
	name    string
	info    fs.FileInfo
	err     error                         // why it cannot be read
	open    func() (io.ReadCloser, error) // of a file
	entries func() ([]*entry, error)      // of a folder
	budgets []*budget                     // of the zip files around it
	known   kind
}

type kind int

const (
	folder   kind = iota + 1
	zipped        // a zip file
	archive       // of another format
	scenario      // by its name or its text; it may have mistakes
	text          // any other
	binary
	broken // see entry.err
)

// A link from a student's archive may lead to any file of the teacher, such as the solution.
var errIrregular = errors.New("this is a link, a pipe or a device: only regular files are read")

func onDisk(name string) *entry {
	e := &entry{name: filepath.Base(name), open: func() (io.ReadCloser, error) { return os.Open(name) }}
	switch e.info, e.err = os.Lstat(name); {
	case e.err != nil:
		e.err = unreadable(e.err)
	case e.info.IsDir():
		e.entries = func() (all []*entry, err error) {
			listed, err := os.ReadDir(name)
			for _, one := range listed {
				all = append(all, onDisk(filepath.Join(name, one.Name())))
			}
			return all, err
		}
	case !e.info.Mode().IsRegular():
		e.err = errIrregular
	}
	return e
}

func unreadable(err error) error {
	if failed, ok := errors.AsType[*fs.PathError](err); ok {
		err = failed.Err
	}
	switch {
	case err == nil, err == errTooLarge:
		return err
	case errors.Is(err, fs.ErrNotExist):
		return errors.New("there is no such file")
	}
	return fmt.Errorf("it cannot be read: %w", err)
}

// read returns the first bytes of a file, or sets e.err.
func (e *entry) read(bytesMax int64) (raw []byte) {
	if e.err != nil || e.entries != nil {
		return nil
	}
	file, err := e.open()
	if err == nil {
		defer file.Close()
		raw, err = io.ReadAll(io.LimitReader(file, bytesMax))
	}
	e.err = unreadable(err)
	return raw
}

var (
	hasSystems   = regexp.MustCompile(`(?m)(^|[{,])\s*"?systems"?\s*:`)
	otherArchive = regexp.MustCompile(`(?i)\.(rar|7z|tar|t?gz|bz2|xz|zst)$`)
	zipName      = regexp.MustCompile(`(?i)\.zip\b|^[^.]*$`) // documents of Word are zip files too
)

// isYAML takes mine.yaml.txt too: Windows adds the ending and hides it.
func isYAML(name string) bool {
	name = strings.TrimSuffix(strings.ToLower(name), ".txt")
	return slices.Contains([]string{".yaml", ".yml"}, filepath.Ext(name))
}

func (e *entry) kind() kind {
	if e.known == 0 {
		e.known = e.sniff()
	}
	return e.known
}

func (e *entry) sniff() kind {
	start := document.PlainText(e.read(64 << 10))
	isBinary := strings.Contains(start, "\x00") || strings.HasPrefix(start, "%PDF-")
	switch {
	case e.entries != nil:
		return folder
	case e.err != nil:
		return broken
	case isBinary && strings.HasPrefix(start, "PK") && (zipName.MatchString(e.name) || isYAML(e.name)):
		return zipped
	case isBinary && otherArchive.MatchString(e.name):
		return archive
	case isYAML(e.name) && !strings.HasPrefix(e.name, "."), !isBinary && hasSystems.MatchString(start):
		return scenario
	case isBinary:
		return binary
	}
	return text
}

// file reads no more than a scenario may have; document.Parse refuses more.
func (e *entry) file(name string) File {
	switch e.kind() {
	case archive:
		return File{Name: name, Err: errors.New("only zip files are opened: unpack this archive")}
	case binary:
		return File{Name: name, Err: errors.New("this is not plain text: save the scenario as a .yaml file")}
	}
	raw := e.read(document.BytesMax + 1)
	return File{Name: name, Raw: raw, Err: e.err}
}

// list calls use with what a folder or a zip file holds. It can be read until use returns.
func (e *entry) list(use func([]*entry)) error {
	if e.kind() == zipped {
		return e.unzip(use)
	}
	entries, err := e.entries()
	use(entries)
	return err
}

package untrusted

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"nines/experiments/internal/platform/forbidden"
)

// Readable demands a regular file. Ask before a file is opened, because to open a pipe may take
// forever. Results may have any size, but beyond usualBytes a file must hold text: a sparse one
// costs its sender nothing, and would fill the memory.
func Readable(folder *os.Root, name string, usualBytes int64) error {
	full := filepath.Join(folder.Name(), name)
	info, err := folder.Lstat(name)
	switch {
	case err != nil:
		return &fs.PathError{Op: "open", Path: full, Err: errors.Unwrap(err)}
	case !info.Mode().IsRegular():
		return fmt.Errorf("%s is a link, a folder, a pipe or a device: only regular files are read", full)
	case info.Size() > usualBytes && hasHoles(folder, name, info.Size()):
		return fmt.Errorf("%s has %d bytes and is not text: it is damaged, or is not a results file", full, info.Size())
	}
	return nil
}

// hasHoles looks for a zero byte at short distances throughout a file.
func hasHoles(folder *os.Root, name string, size int64) bool {
	file, err := folder.Open(name)
	if err != nil {
		return false // the caller gets the same error
	}
	defer file.Close()
	var sample [1]byte
	for at := size - 1; at >= 0; at -= 16 << 10 {
		if _, err := file.ReadAt(sample[:], at); err != nil || sample[0] == 0 {
			return true
		}
	}
	return false
}

// characters are those of JSON that are escaped or not of ASCII.
var characters = regexp.MustCompile(`\\(u[0-9a-fA-F]{4}|.)|[^\x00-\x7e]`)

// PrintableJSON replaces the characters of a document that a terminal would act upon.
func PrintableJSON(raw []byte) []byte {
	return characters.ReplaceAllFunc(raw, func(character []byte) []byte {
		var text string
		if json.Unmarshal(slices.Concat([]byte{'"'}, character, []byte{'"'}), &text) == nil && strings.ContainsFunc(text, forbidden.Rune) {
			return []byte("\ufffd")
		}
		return character
	})
}

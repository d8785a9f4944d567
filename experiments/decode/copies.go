package decode

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"

	"nines/sim/words"
)

// A scenario that nines writes, such as improved.yaml, has copies of its data files. Whoever
// adopts it and measures again must learn that the new file is not used.

// compareWhole warns if the copy of a whole file differs from that file.
func (s *recorded) compareWhole(name string) {
	s.compare(name, name, func(size int64) (string, error) {
		// A copy has lost at most its byte order mark, and half of each line end.
		const slack = 1 << 10 // for that mark, and for blank lines at the end
		if size > 2*int64(len(s.texts[name]))+slack {
			return "", errors.New("too large to be the same")
		}
		return s.fetch(name)
	})
}

// compareSummary warns if the summary under a key is not that of the file.
func (s *recorded) compareSummary(key, name string, summarize func(io.Reader) (string, error)) {
	s.compare(key, name, func(int64) (string, error) {
		file, err := s.outside.Open(name)
		if err != nil {
			return "", err
		}
		defer file.Close()
		return summarize(file)
	})
}

// compare warns, once, if the scenario came with a text under a key, and its folder has a file
// of which copyOf makes another. A file that cannot be read is not known to be the same.
func (s *recorded) compare(key, name string, copyOf func(size int64) (string, error)) {
	if s.outside == nil || s.compared[key] || slices.Contains(s.read, key) || !isPlainPath(name) {
		return
	}
	s.compared[key] = true
	if _, err := fs.Stat(s.outside, name); errors.Is(err, fs.ErrNotExist) {
		return
	}
	size, err := s.size(name)
	text := ""
	if err == nil {
		text, err = copyOf(size)
	}
	if err != nil || strings.TrimRight(text, "\n") != strings.TrimRight(s.texts[key], "\n") {
		const warning = "%s is not used: the scenario has a different copy of it under `files`; remove that copy to use the file"
		s.outdated = words.Once(s.outdated, fmt.Sprintf(warning, name))
	}
}

// isPlainPath tells whether a name means a file in a folder, or below it, on every system.
func isPlainPath(name string) bool { return fs.ValidPath(name) && !strings.ContainsAny(name, `\:`) }

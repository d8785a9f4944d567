package language

import (
	"io/fs"
	"slices"
	"strings"
)

// The sections with the labels of lessons and with short titles. Each has a test of its own for unused entries.
const (
	Aliases = aliases
	Briefs  = briefs
)

// Entry is one of the Chinese catalog.
type Entry struct {
	File, Section, English, Translation string
	Words                               []string // of the English, between its places
}

// Entries returns the Chinese catalog.
func Entries() (all []Entry) {
	for _, e := range entries() {
		all = append(all, Entry{e.file, e.section, e.english, e.translation, placeholder.Split(e.english, -1)})
	}
	return all
}

// Without returns Chinese.Text of a paragraph as it would be without one of Entries, or
// with all if i is negative. A text that begins with [section] is a Part.
func Without(i int) func(english string) string {
	c := chinese()
	if i >= 0 {
		c = newCatalog(slices.Delete(entries(), i, i+1))
	}
	return func(english string) string {
		if section, part, ok := strings.Cut(english, "]"); ok && strings.HasPrefix(section, "[") {
			said, _ := c.part(section[1:], part)
			return said
		}
		if text, ok := c.translate(english); ok {
			return text
		}
		return english
	}
}

// readFolder reads the files of a catalog one by one, so that entries and errors name their file.
func readFolder(files fs.FS, folder string) (all []entry, err error) {
	names, err := fs.Glob(files, folder+"/*.txt")
	if err != nil {
		return nil, err
	}
	for _, name := range names {
		text, err := fs.ReadFile(files, name)
		if err != nil {
			return nil, err
		}
		entries, err := read(name, string(text))
		if err != nil {
			return nil, err
		}
		all = append(all, entries...)
	}
	return all, nil
}

func entries() []entry {
	all, _ := readFolder(files, "zh") // TestCatalog fails if they cannot be read
	return all
}

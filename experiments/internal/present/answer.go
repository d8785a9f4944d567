package present

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strconv"
	"strings"

	"nines/experiments/document"
	"nines/experiments/figures"
	"nines/experiments/internal/platform/tool"
	"nines/experiments/internal/platform/untrusted"
)

// Format numbers the layout of the folders of year, find, spof and hunt. Format 1 recorded no number.
// Format 3 has ranked caveats, and the losses of regions.
const Format = 3

// The files of these folders.
const (
	YearFile     = "year.json"
	FindFile     = "find.json"
	HuntFile     = "hunt.json"
	ScenarioFile = "scenario.yaml"
	FoundFile    = "found.yaml"
)

// Stamp says what wrote a document, and what it doubted in the files of the scenario.
type Stamp struct {
	Format   int64    `json:"format"`
	Tool     string   `json:"tool"`
	Warnings []string `json:"warnings,omitempty"`
}

// Warned returns the warnings.
func (s Stamp) Warned() []string { return s.Warnings }

// Maker names the program that wrote the document.
func (s Stamp) Maker() string { return tool.Describe(s.Tool) }

// Answer is what year, find, spof or hunt has left in a folder.
type Answer interface {
	Maker() string
	Warned() []string
	Tell(*Page)
	Figure() figures.Drawn
}

// Folder returns a file of a folder by its name.
type Folder func(name string) ([]byte, error)

// parse reads a document that must have some keys. It may be a stranger's, so it loses all
// that a terminal would act upon.
func parse[T any](folder Folder, name string, keys ...string) (*T, error) {
	raw, err := folder(name)
	if err != nil {
		return nil, err
	}
	raw = untrusted.PrintableJSON([]byte(printable(raw)))
	var stamp Stamp
	var has map[string]json.RawMessage
	into := new(T)
	err = cmp.Or(json.Unmarshal(raw, &stamp), json.Unmarshal(raw, &has), json.Unmarshal(raw, into))
	switch {
	case stamp.Format > Format:
		return nil, fmt.Errorf("%s has format %d, written by %s, and this version reads formats up to %d: use a newer nines", name, stamp.Format, stamp.Maker(), Format)
	case err != nil:
		return nil, damaged(name, err.Error())
	}
	for _, key := range keys {
		if value := has[key]; value == nil || string(value) == "null" {
			return nil, damaged(name, "it lacks "+strconv.Quote(key))
		}
	}
	return into, nil
}

// printable also undoes what an editor or git does to a file on Windows.
func printable(raw []byte) string {
	return document.Printable(strings.ReplaceAll(strings.TrimPrefix(string(raw), "\ufeff"), "\r\n", "\n"))
}

func damaged(name, why string) error { return fmt.Errorf("%s is damaged: %s", name, why) }

// interruptedNote stands in the answer of a command that did not come to its end.
const interruptedNote = "Interrupted: this is what was known so far."

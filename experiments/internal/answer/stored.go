package answer

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/platform/tool"
	"nines/experiments/internal/platform/untrusted"
)

// Format is the version of the results folders of all answers. Version 1 did not record its number.
// Version 3 added ranked caveats and region failures.
const Format = 3

// The files of these folders. The JSON file marks a folder as that of its command.
const (
	YearFile   = "year.json"
	ReviewFile = "review.json"
	SpofFile   = "spof.json"
	FindFile   = "find.json"
	MostFile   = "most.json"
	HuntFile   = "hunt.json"
	CurvesFile = "curves.json"

	PageFile     = "report.html"
	ScenarioFile = "scenario.yaml"
	ImprovedFile = "improved.yaml" // of review, with all remedies
	FoundFile    = "found.yaml"    // of hunt, the counterexample
	BestFile     = "best.yaml"     // of find
	nearestFile  = "nearest.yaml"  // of find, if no design meets the goals
)

// Stamp is the header of a stored result: its format, the program that wrote it, and the warnings about
// the scenario.
type Stamp struct {
	Format   int64    `json:"format"`
	Tool     string   `json:"tool"`
	Warnings []string `json:"warnings,omitempty"`
}

// Warned returns the warnings.
func (s Stamp) Warned() []string { return s.Warnings }

// Maker names the program that wrote the document.
func (s Stamp) Maker() string { return tool.Describe(s.Tool) }

// Folder reads a file of a results folder by name.
type Folder func(name string) ([]byte, error)

// parse decodes a JSON file of a results folder and checks that it has the required keys. The file may be
// untrusted, so terminal control characters are removed. A newer format is reported in preference to the
// decoding errors that it causes.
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

// printable makes the text of a file safe for a terminal. It also removes the byte order mark and CRLF
// line endings that Windows tools may add.
func printable(raw []byte) string {
	return document.Printable(strings.ReplaceAll(strings.TrimPrefix(string(raw), "\ufeff"), "\r\n", "\n"))
}

func damaged(name, why string) error { return fmt.Errorf("%s is damaged: %s", name, why) }

// StampOf returns the header of an answer that this program gives for a file.
func StampOf(file *experiments.File, program string) Stamp {
	return Stamp{Format: Format, Tool: program, Warnings: file.DataWarnings}
}

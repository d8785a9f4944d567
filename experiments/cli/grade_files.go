package cli

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"nines/experiments/internal/atomicfile"
	"nines/experiments/internal/grade"
)

// handIn is a file that a student has handed in.
type handIn struct {
	name string
	err  error // why it could not even be listed
}

// handIns returns the files that arguments name. Hidden ones in a folder are left out:
// archives from macOS have one beside each file.
func handIns(args []string) (all []handIn) {
	for _, arg := range args {
		if info, err := os.Lstat(arg); err != nil || !info.IsDir() {
			all = append(all, handIn{name: arg})
			continue
		}
		before := len(all)
		_ = filepath.WalkDir(arg, func(name string, entry fs.DirEntry, err error) error { // which returns no error
			hidden := name != arg && strings.HasPrefix(filepath.Base(name), ".")
			switch {
			case hidden && entry.IsDir():
				return fs.SkipDir
			case err != nil || !hidden && !entry.IsDir() && isYAML(name):
				all = append(all, handIn{name, err})
			}
			return nil
		})
		if len(all) == before {
			all = append(all, handIn{arg, errors.New("the folder has no .yaml or .yml file")})
		}
	}
	return all
}

// printed returns the name, in quotes and with escapes if it has bytes that are no text, so
// that names in another encoding can still be told apart.
func (h handIn) printed() string {
	if utf8.ValidString(h.name) && !strings.ContainsFunc(h.name, func(c rune) bool { return !unicode.IsGraphic(c) }) {
		return h.name
	}
	return strconv.QuoteToGraphic(h.name)
}

// isYAML takes mine.yaml.txt too: Windows adds the ending and hides it, and its student would
// be missing from the grades.
func isYAML(name string) bool {
	name = strings.TrimSuffix(strings.ToLower(name), ".txt")
	return slices.Contains([]string{".yaml", ".yml"}, filepath.Ext(name))
}

// read follows no link, because one from a student's archive may lead to any file of the
// teacher, such as the solution.
func (h handIn) read() ([]byte, error) {
	info, err := os.Lstat(h.name)
	switch err = cmp.Or(h.err, err); {
	case errors.Is(err, fs.ErrNotExist):
		return nil, errors.New("there is no such file")
	case err != nil:
		return nil, err
	case !info.Mode().IsRegular():
		return nil, errors.New("this is a link, a pipe or a device: only regular files are read")
	}
	file, err := os.Open(h.name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return readScenario(h.name, file)
}

// writeGrades writes a row for each file, with a column for each goal. The byte order mark
// tells Excel that the file is in UTF-8.
func writeGrades(name string, seed uint64, all []graded) error {
	header := []string{"file", "status", "goals_met", "reasons", "changes", "seed", "digest"}
	fixed := len(header)
	if i := slices.IndexFunc(all, func(one graded) bool { return one.Goals != nil }); i >= 0 {
		for _, goal := range all[i].Goals {
			header = append(header, goal.Name())
		}
	}
	rows := [][]string{header}
	for _, one := range all {
		row := make([]string, len(header))
		copy(row, []string{one.File, one.Status, "", strings.Join(one.Reasons, " | "), strings.Join(one.Changes, " | "), strconv.FormatUint(seed, 10)})
		if one.Goals != nil {
			unmet := func(goal grade.Goal) bool { return goal.Status != "met" }
			// Without 0x, a spreadsheet would take 12e4… for a number.
			row[2], row[6] = strconv.Itoa(len(slices.DeleteFunc(slices.Clone(one.Goals), unmet))), "0x"+one.Digest.String()
		}
		for i, goal := range one.Goals {
			row[fixed+i] = goal.Status + ": " + goal.Found
		}
		rows = append(rows, row)
	}
	text := bytes.NewBufferString("\ufeff")
	for _, row := range rows {
		for i := range row {
			row[i] = inert(row[i])
		}
	}
	if err := csv.NewWriter(text).WriteAll(rows); err != nil {
		return err
	}
	return atomicfile.Write(name, text.Bytes())
}

// formulaStart finds where a spreadsheet would begin a formula: at the start of a cell, or
// after a semicolon, at which it parts the cells in some countries.
var formulaStart = regexp.MustCompile(`(^|;)([\s"]*[=+\-@＝＋－＠])`)

// inert returns a cell that stays text, by the apostrophe that OWASP ASVS 1.2.10 asks for.
func inert(cell string) string { return formulaStart.ReplaceAllString(cell, "$1'$2") }

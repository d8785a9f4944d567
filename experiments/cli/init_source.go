package cli

import (
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"strings"
)

// modulePath is the module that nines is.
const modulePath = "nines"

// Source is the source of nines, which a program may carry for those who have nothing
// else: a protocol of one's own builds on it.
var Source fs.FS

// findSource returns the folder with the source of nines, absolute. Where it
// is not told, it is at or above the first of some folders that lies in one.
func findSource(told string, starts ...string) (string, error) {
	if told != "" {
		path, err := filepath.Abs(told)
		if err != nil || !isSource(path) {
			return "", misused("--nines %s: there is no go.mod of the module %s in it", told, modulePath)
		}
		return path, nil
	}
	for _, start := range starts {
		dir, _ := filepath.Abs(start)
		for below := ""; dir != below; dir, below = filepath.Dir(dir), dir {
			if isSource(dir) {
				return dir, nil
			}
		}
	}
	return "", misused("the source of nines was not found\nclone it, and go there or say where it is: nines init --nines FOLDER")
}

// startingPoints are folders that may lie in the source: where the user stands, where this
// program was compiled from, and where it is. What the system does not tell is left out.
func startingPoints() []string {
	dirs := []string{"."}
	if _, file, _, ok := runtime.Caller(0); ok && filepath.IsAbs(file) {
		dirs = append(dirs, filepath.Dir(file))
	}
	if program, err := os.Executable(); err == nil {
		dirs = append(dirs, filepath.Dir(program))
	}
	return dirs
}

// isSource tells whether a folder is the root of the module.
func isSource(dir string) bool {
	raw, err := os.ReadFile(filepath.Join(dir, "go.mod"))
	first, _, _ := strings.Cut(string(raw), "\n")
	if err != nil || strings.TrimSpace(first) != "module "+modulePath {
		return false
	}
	return isThere(filepath.Join(dir, "experiments", "cli"))
}

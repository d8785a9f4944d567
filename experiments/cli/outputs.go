package cli

import (
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"nines/experiments/internal/platform/untrusted"
	"nines/experiments/results"
)

// No command overwrites one of its inputs. Every flag that names a file to write is an outputFlag,
// and whatever reads an input passes it to spare, before the work begins.
//
// A folder of results needs no such check, because it must be empty. The commands that write into
// a folder with other files replace only their own: see hunting.keep, keepDrawn and bundle.Files.Write.

// outputFlag takes the name of a file that the command writes.
func (a *app) outputFlag(to *string) flagValue {
	a.outputs = append(a.outputs, to)
	return fileFlag(to)
}

// spare refuses the command if an output is one of some input files, by whatever name or link.
func (a *app) spare(inputs ...string) error {
	for _, output := range a.outputs {
		there := existingFile(*output)
		if there == nil {
			continue
		}
		for _, input := range inputs {
			if info, err := os.Stat(input); err == nil && os.SameFile(there, info) {
				return overwrites(*output, input)
			}
		}
	}
	return nil
}

// spareStdin is spare for the file that a shell has made the standard input.
func (a *app) spareStdin() error {
	in, isFile := a.in.(*os.File)
	if !isFile {
		return nil
	}
	info, err := in.Stat()
	for _, output := range a.outputs {
		if err == nil && os.SameFile(existingFile(*output), info) {
			return overwrites(*output, "standard input")
		}
	}
	return nil
}

func overwrites(output, input string) error {
	name := untrusted.Path(output)
	if output != input {
		name += " (" + untrusted.Path(input) + ")"
	}
	return misused("%s is an input too, and inputs are never changed: name another file to write", name)
}

// existingFile returns the regular file that a write to a name would replace, or nil. A terminal
// or a pipe may be both read and written.
func existingFile(name string) fs.FileInfo {
	if name == "" {
		return nil
	}
	info, err := os.Stat(name)
	if err != nil { // out/../a leads to a as soon as the command has made out
		info, err = os.Stat(realPath(name))
	}
	if err != nil || !info.Mode().IsRegular() {
		return nil
	}
	return info
}

// realPath returns the absolute path, without links, that a name leads to once its folders are made.
func realPath(name string) string {
	path := filepath.VolumeName(name)
	rest := name[len(path):]
	if rest != "" && os.IsPathSeparator(rest[0]) {
		path += string(filepath.Separator)
	} else {
		path, _ = filepath.Abs(path + ".") // without a working folder, nothing can be written either
	}
	// One step at a time, because .. leads to the parent of a link's target.
	for step := range strings.SplitSeq("./"+filepath.ToSlash(rest), "/") {
		path = filepath.Join(path, step)
		if target, err := filepath.EvalSymlinks(path); err == nil {
			path = target
		}
	}
	return path
}

// beginningOf returns enough of an existing output to tell whether the command wrote it earlier.
func beginningOf(name string) []byte {
	if existingFile(name) == nil {
		return nil
	}
	file, err := os.Open(name)
	if err != nil {
		return nil
	}
	defer file.Close()
	const bytesMax = 256
	beginning, _ := io.ReadAll(io.LimitReader(file, bytesMax)) // what cannot be read is not ours
	return beginning
}

// spareBelow is spare for files, and for all files in folders.
func (a *app) spareBelow(paths ...string) error {
	return a.spareAmong(paths, func(string) bool { return true })
}

// storedEndings are those of the files that nines keeps in a results folder.
var storedEndings = []string{".json", ".yaml", ".csv", ".html", ".svg"}

// spareResults is spare for the stored files of a results folder. Other files in it, such as
// a diagram that was drawn later, may be replaced.
func (a *app) spareResults(dir string) error {
	manifest, err := results.ReadManifest(dir)
	return a.spareAmong([]string{dir}, func(name string) bool {
		if err != nil { // nothing lists the files of an unfinished folder, or of sweep --year
			return slices.Contains(storedEndings, path.Ext(name))
		}
		_, listed := manifest.Files[name]
		return listed || name == "manifest.json"
	})
}

// spareAmong is spare for files, and for those files in folders whose path within them isInput.
func (a *app) spareAmong(paths []string, isInput func(name string) bool) error {
	replacesFile := func(output *string) bool { return existingFile(*output) != nil }
	if !slices.ContainsFunc(a.outputs, replacesFile) {
		return nil // a folder may be large
	}
	inputs := slices.Clone(paths)
	for _, dir := range paths {
		if !isFolder(dir) {
			continue
		}
		// What cannot be listed is reported by whoever reads it.
		_ = fs.WalkDir(os.DirFS(dir), ".", func(name string, _ fs.DirEntry, _ error) error {
			if isInput(name) {
				inputs = append(inputs, dir+string(filepath.Separator)+filepath.FromSlash(name))
			}
			return nil
		})
	}
	return a.spare(inputs...)
}

// dataFolder is the folder of a scenario. It notes the data files that are opened, for spare.
type dataFolder struct {
	root   *os.Root
	opened []string
}

// Open implements [fs.FS].
func (d *dataFolder) Open(name string) (fs.File, error) {
	d.opened = append(d.opened, filepath.Join(d.root.Name(), name))
	return d.root.FS().Open(name)
}

// Stat implements [fs.StatFS]. Without it, a pipe would be opened to learn what it is.
func (d *dataFolder) Stat(name string) (fs.FileInfo, error) { return fs.Stat(d.root.FS(), name) }

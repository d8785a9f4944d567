package results

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"slices"

	"nines/experiments/report"
)

// RequestFile is what a complete folder with Options.Year has in place of manifest.json.
const RequestFile = "request.json"

// groupsDir has a file for each finished group of points, until the whole study is finished.
const groupsDir = "groups"

// groupName names a file by its hash, so that damage shows before there is a manifest.
func groupName(text []byte) string {
	return fmt.Sprintf("%s/%.12x.json", groupsDir, sha256.Sum256(text))
}

// AppendGroup is Append for a folder with Options.Year. It keeps the estimates of a group of points.
func (f *Folder) AppendGroup(text []byte) error {
	if err := f.Present(); err != nil {
		return err
	}
	return f.write(groupName(text), content(text))
}

// FinishYears is Finish for a folder with Options.Year. The files take the place of the groups.
func (f *Folder) FinishYears(files map[string][]byte) error {
	defer f.release()
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if err := f.write(name, content(files[name])); err != nil {
			return err
		}
	}
	if err := f.folder.RemoveAll(groupsDir); err != nil {
		return err
	}
	return f.seal(RequestFile, report.Encode(f.request()))
}

// completeYears is the error of going on where the years of a whole study lie, or nil if there are none.
func (f *Folder) completeYears(folder *os.Root) error {
	var there intent
	if err := parse(folder, RequestFile, &there); errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil || there.Year == "" {
		return err
	}
	return f.complete(there)
}

// keepGroups goes on with the groups that are intact. Those of another build are made again.
func (f *Folder) keepGroups(there intent) error {
	if name := there.Scenario.Name; name != "" && name != f.Plan.File.BaseName() {
		f.Plan.File.Name = name // the figures print it, and what came from standard input is now read from its copy
	}
	names, _ := fs.Glob(f.folder.FS(), groupsDir+"/*") // the pattern is right
	for _, name := range names {
		if text, _ := read(f.folder, name); name == groupName(text) && f.sameProgram(there) {
			f.Groups, f.files[name] = append(f.Groups, text), fmt.Sprintf("%x", sha256.Sum256(text))
		} else if err := f.folder.RemoveAll(name); err != nil {
			return err
		}
	}
	return errors.Join(f.begin(), f.sweep())
}

// readGroups adds the groups of a shard whose files were verified.
func (s *Shards) readGroups(folder *os.Root, m *ShardManifest) error {
	for _, name := range slices.Sorted(maps.Keys(m.Files)) {
		if path.Dir(name) == groupsDir {
			text, err := read(folder, name)
			if err != nil {
				return err
			}
			s.Groups = append(s.Groups, text)
		}
	}
	return nil
}

// command tells a sweep of years, with its flags, from one of runs.
func (r Request) command() string {
	if r.Year == "" {
		return "without --year"
	}
	return "with " + r.Year
}

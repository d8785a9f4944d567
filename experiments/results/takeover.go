package results

import (
	"errors"
	"fmt"
	"io/fs"

	"nines/experiments/internal/platform/tool"
	"nines/experiments/report"
	"nines/experiments/run"
)

// ErrOtherRuns says that this program makes a run differently from the program that
// began a folder. The folder was not changed.
var ErrOtherRuns = errors.New("runs from builds that behave differently cannot be combined")

// takeover continues a folder that another build has begun. A correction may change only
// one run in a thousand, or only a measure. So every finished run is made again, and
// nothing is written until all have their stored digests.
type takeover struct {
	tool    string                // that began the folder
	pending map[key]report.Digest // stored runs that were not yet made again
	made    []run.Run
}

// BegunBy names the other build that began the folder, and says how many of its runs must
// still be made again before the folder is changed. That is 0 if there is no other build.
func (f *Folder) BegunBy() (program string, runs int) {
	if f.takeover == nil {
		return "", 0
	}
	return tool.Describe(f.takeover.tool), len(f.takeover.pending)
}

// takeOver notes the digests of the finished runs. All formats have these columns.
func (f *Folder) takeOver(there Request) error {
	t := &takeover{tool: there.Tool, pending: make(map[key]report.Digest)}
	digests := newLedger(f.runs.name, append(f.columns.identity(), "digest"))
	digests.byName = true
	err := digests.scan(f.folder, f.columns.which, func(k key, row []string) bool {
		var digest report.Digest
		if digest.UnmarshalText([]byte(row[len(row)-1])) != nil {
			return false
		}
		t.pending[k] = digest
		return true
	})
	if f.takeover = t; err != nil || len(t.pending) > 0 {
		return err
	}
	return f.adopt()
}

// confirm holds a run against the stored one, and adopts the folder after the last.
func (f *Folder) confirm(r run.Run) error {
	t := f.takeover
	if stored, ok := t.pending[keyOf(r)]; ok && stored != report.Digest(r.Digest) {
		return fmt.Errorf("%s has the digest %v here, and %v in %s: %w\n%s\nnothing was changed: continue with the version and build that started it, or choose another folder",
			runName(f.Plan, r), report.Digest(r.Digest), stored, f.Partial(), ErrOtherRuns, tool.Both(t.tool))
	}
	delete(t.pending, keyOf(r))
	if t.made = append(t.made, r); len(t.pending) > 0 {
		return nil
	}
	return f.adopt()
}

// adopt writes the folder anew, with the runs of this program.
func (f *Folder) adopt() error {
	made := f.takeover.made
	// The old rows go first, so that no crash leaves them under the new plan.
	if err := f.folder.Remove(f.runs.name); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if err := errors.Join(f.begin(), f.sweep()); err != nil {
		return err
	}
	f.takeover = nil
	for _, r := range made {
		if err := f.Append(r); err != nil {
			return err
		}
	}
	return nil
}

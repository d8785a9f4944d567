package results

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"nines/experiments/document"
	"nines/experiments/internal/platform/tool"
	"nines/experiments/internal/present/tidy"
	"nines/experiments/run"
)

// ErrComplete says that there is nothing left to do in a folder.
var ErrComplete = errors.New("complete")

// Resume goes on with what an interrupted process has left of Options.Dir: the
// runs that it finished are in Folder.Kept. If there is nothing it begins
// afresh, and if all is there the error is ErrComplete. What was left must have
// been asked for in the same way. If another build has left it, no run is kept:
// Append holds each against the stored one, and returns ErrOtherRuns if one differs.
func Resume(o Options) (*Folder, error) {
	if o.Dir == "" {
		return Create(o) // under a name that nobody has had yet
	}
	f := newFolder(o)
	if err := f.locate(); err != nil {
		return nil, err
	}
	switch there, err := ReadManifest(f.dir); {
	case err == nil:
		return nil, f.complete(intent{Request: there.Request})
	case !errors.Is(err, fs.ErrNotExist):
		return nil, err
	}
	if folder, err := openFolder(f.dir); err == nil { // what is wrong with the place is found when it is taken
		err = cmp.Or(f.completeShard(folder), f.completeYears(folder))
		if folder.Close(); err != nil {
			return nil, err
		}
	}
	if _, err := os.Lstat(f.Partial()); errors.Is(err, fs.ErrNotExist) {
		return Create(o)
	}
	err := errors.Join(vacant(f.dir), replaceable(f.dir))
	if err == nil {
		err = f.lock()
	}
	if err != nil {
		return nil, err
	}
	if err := f.goOn(); err != nil {
		f.release()
		return nil, err
	}
	return f, nil
}

// complete is the error about a folder that was finished.
func (f *Folder) complete(there intent) error {
	if err := f.differs(there, f.dir); err != nil {
		return err
	}
	return fmt.Errorf("%s is %w", f.dir, ErrComplete)
}

// goOn reads what is there, leaves out what is torn, and opens the ledgers for
// more.
func (f *Folder) goOn() error {
	there, err := readIntent(f.folder)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		err = f.barren()
	case err == nil:
		err = f.differs(there, f.Partial())
	}
	if err != nil {
		return err
	}
	if f.Year != "" {
		return f.keepGroups(there)
	}
	if there.Format != 0 && !f.sameProgram(there) {
		return f.takeOver(there.Request)
	}
	f.Program = cmp.Or(f.Program, there.Program) // what is known stays known
	if f.Kept, err = f.read(); err != nil {
		return err
	}
	if err := f.keepTrailed(); err != nil {
		return err
	}
	if err := f.begin(); err != nil {
		return err
	}
	return f.sweep()
}

// barren demands that a folder without a plan holds nothing but the beginning
// of one: that it was left in the instant after it was made.
func (f *Folder) barren() error {
	entries, err := os.ReadDir(f.Partial())
	if err != nil {
		return err
	}
	for _, entry := range entries {
		if entry.Name() != planFile+".new" {
			return fmt.Errorf("%s has no %s to tell what was run: remove it or choose another folder", f.Partial(), planFile)
		}
	}
	return nil
}

// sweep removes what Finish makes anew, so that nothing of that name is in its
// way when all runs are over.
func (f *Folder) sweep() (err error) {
	for _, name := range []string{"summary.json", tidy.File, PlotsDir, PageFile, "manifest.json", ShardFile} {
		err = errors.Join(err, f.folder.RemoveAll(name))
	}
	return err
}

// intent is what plan.json says: what was asked for, and of which program. The
// program is no part of what is asked for, since another one may well make the
// same runs, as replay finds out.
type intent struct {
	Request
	Program string    `json:"program,omitempty"` // checksum of its file
	Shard   run.Shard `json:"shard,omitzero"`
}

// readIntent reads plan.json, or the manifest of a folder that was about to be renamed.
func readIntent(folder *os.Root) (there intent, err error) {
	for _, name := range []string{planFile, "manifest.json", RequestFile} {
		if err := parse(folder, name, &there); !errors.Is(err, fs.ErrNotExist) {
			return there, err
		}
	}
	m, err := readShard(folder)
	if err != nil {
		return there, err
	}
	return intent{m.Sweep, m.Program, m.Shard}, nil
}

// sameProgram tells whether the program is the one that has begun, as far as that
// is known. Programs that are being worked on all have the same version, and
// what differs between them may be what the runs show.
func (f *Folder) sameProgram(there intent) bool {
	return there.Format == format && there.Tool == f.Tool && (there.Program == "" || f.Program == "" || there.Program == f.Program)
}

// onlyNewDefaults tells whether the scenario of a folder, which has a hash, lacks nothing
// but defaults that this version writes out.
func (f *Folder) onlyNewDefaults(dir, hash string) bool {
	folder, err := openFolder(dir)
	if err != nil {
		return false
	}
	defer folder.Close()
	stored, err := readTree(folder)
	if err != nil || document.Hash(stored) != hash {
		return false
	}
	return !slices.ContainsFunc(document.Differences(stored, f.Plan.File.Tree), func(c document.Change) bool {
		written := f.Plan.File.Written
		for step := range strings.SplitSeq(c.Path, ".") {
			written = written.Get(step)
		}
		return c.Before != nil || written != nil || c.After.Pos != document.Position{}
	})
}

// differs tells in what the request of a folder differs from this one.
func (f *Folder) differs(there intent, dir string) error {
	if err := there.checkFormat(dir); err != nil {
		return err
	}
	r := f.request()
	if there.Scenario.Hash != r.Scenario.Hash && f.onlyNewDefaults(dir, there.Scenario.Hash) {
		there.Scenario.Hash = r.Scenario.Hash
	}
	var what []string
	differ := func(name string, there, here any) {
		if there != here {
			what = append(what, fmt.Sprintf("%s is %v in the folder and %v in this command", name, there, here))
		}
	}
	differ("the hash of the scenario", there.Scenario.Hash, r.Scenario.Hash)
	differ("the seed", uint64(there.Seed), uint64(r.Seed))
	differ("a sweep over the whole study", there.Study, r.Study)
	if differ("the sweep", there.command(), r.command()); there.Year == r.Year {
		differ("the number of runs", there.Replications, r.Replications)
		differ("the maximum number of runs", there.AtMost, r.AtMost)
	}
	differ("the shard", shardName(there.Shard), shardName(f.Shard))
	if there.Tool == r.Tool && f.isReordered(dir) { // another version may write its defaults in another order
		what = append(what, otherOrder+": see "+filepath.Join(dir, "scenario.yaml"))
	}
	if len(what) == 0 && (r.Year == "" || there.Tool == r.Tool) { // only runs have digests that vouch for another version
		return nil
	}
	if there.Tool != r.Tool {
		differ("the version", tool.Describe(there.Tool), r.Tool)
		if there.Scenario.Hash != r.Scenario.Hash {
			what = append(what, "the hash covers the defaults, so it can differ between versions although your file is the same")
		}
	}
	return fmt.Errorf("%s holds other runs:\n  %s", dir, strings.Join(what, "\n  "))
}

func shardName(s run.Shard) string {
	if s.Count == 0 {
		return "none"
	}
	return s.String()
}

// read returns the runs that are wholly in the folder, in order.
func (f *Folder) read() ([]run.Run, error) {
	found := make(map[key]*run.Run)
	take := func(k key, row []string) bool {
		r, err := f.columns.run(k, row)
		if err != nil {
			return false
		}
		if found[k] = &r; k.replication < f.Plan.Followed {
			r.Series = f.columns.unread(k)
		}
		return true
	}
	if err := f.runs.scan(f.folder, f.columns.which, take); err != nil {
		return nil, err
	}
	add := func(l *ledger, add func(*run.Run, []string) error) error {
		if l == nil {
			return nil
		}
		return l.scan(f.folder, f.columns.which, func(k key, row []string) bool {
			r := found[k] // of a run that has not got as far as runs.csv there is none
			return r == nil || add(r, row) == nil
		})
	}
	if err := errors.Join(add(f.witnesses, f.columns.testify), add(f.series, f.columns.sample), add(f.recoveries, f.columns.recovery), add(f.gaps, f.columns.gap), add(f.courses, f.columns.course)); err != nil {
		return nil, err
	}
	runs := make([]run.Run, 0, len(found))
	for _, r := range found {
		if isWhole(r) {
			runs = append(runs, *r)
		}
	}
	slices.SortFunc(runs, inOrder)
	return runs, nil
}

// inOrder compares the places of two runs.
func inOrder(a, b run.Run) int {
	if a.Point != b.Point {
		return a.Point - b.Point
	}
	return int(a.Replication - b.Replication)
}

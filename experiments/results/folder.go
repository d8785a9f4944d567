package results

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"io/fs"
	"os"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/figures"
	"nines/experiments/internal/present/tidy"
	"nines/experiments/page"
	"nines/experiments/report"
	"nines/experiments/run"
)

// partialSuffix marks a folder whose runs are not all in it.
const partialSuffix = ".partial"

// Options say where results go and what is known before the first run.
type Options struct {
	Dir  string // the folder; "" means one below Root that is named after scenario and time
	Root string // "" means "results"
	Plan run.Plan
	Tool string // name and version of the program
	Host Host

	// Language is that of the figures and the page; nil is English. Nothing else depends on it.
	Language report.Language

	// Program is a checksum of the program's file, which tells programs of the
	// same version apart while runs are under way; "" where it is not known.
	Program string

	// Shard is the part of the plan that the folder is for; zero: all of it. Typed is kept
	// with a shard.
	Shard run.Shard
	Typed Typed

	// Year has the flags of a sweep that estimates years, such as "--year --goal 99.9%". Its
	// folder keeps groups of points in place of runs.
	Year string

	Open  Opener              // nil means files of the operating system
	Pause func(time.Duration) // nil means time.Sleep
}

// Opener opens a file of a folder for writing, with the flags of os.OpenFile.
// Tests fail here.
type Opener func(folder *os.Root, name string, flag int) (File, error)

// File is what is needed of one.
type File interface {
	io.WriteCloser
	Sync() error // returns when what was written is safe
}

// Folder is a results folder in the making.
type Folder struct {
	Recording page.Recording // saves Finish a run, if the first one was made through it

	Options
	Kept    []run.Run         // that an interrupted process left, in order
	Groups  [][]byte          // the same of a folder with Year, in no order
	Missing []figures.Missing // of the figures, once it is finished

	dir        string
	folder     *os.Root
	opened     fs.FileInfo // of the folder
	columns    *columns
	runs       *ledger // a row a run, in the order in which runs end
	recoveries *ledger // nil if none is measured
	witnesses  *ledger // nil if nothing is judged
	gaps       *ledger
	courses    *ledger
	series     *ledger // nil if the figures need none
	trails     *ledger // a row a run, of as many as the plan has trails
	files      map[string]string
	release    func()    // lets other processes work here
	takeover   *takeover // nil unless the folder still is another build's
}

// Create makes the folder under its temporary name, with the scenario in it.
// Whatever is wrong with the place is found here, before anything runs.
func Create(o Options) (*Folder, error) {
	f := newFolder(o)
	if err := f.reserve(); err != nil {
		return nil, err
	}
	if err := f.begin(); err != nil {
		f.release()
		return nil, errors.Join(err, os.RemoveAll(f.Partial()))
	}
	return f, nil
}

func newFolder(o Options) *Folder {
	if o.Root == "" {
		o.Root = "results"
	}
	if o.Open == nil {
		o.Open = create
	}
	if o.Pause == nil {
		o.Pause = time.Sleep
	}
	c := newColumns(o.Plan, false)
	c.averaged = averagedAxes(o.Plan)
	return withColumns(o, c)
}

func withColumns(o Options, c *columns) *Folder {
	f := &Folder{Options: o, columns: c, files: make(map[string]string)}
	f.runs = newLedger("runs.csv", f.columns.header())
	f.gaps = newLedger(gapsFile, f.columns.gapHeader())
	f.courses = newLedger(coursesFile, f.columns.courseHeader())
	f.trails = newLedger("digests.csv", f.columns.trailHeader())
	if slices.ContainsFunc(o.Plan.Points, func(p experiments.Point) bool { return len(p.Scenario.Series) > 0 }) {
		f.series = newLedger("series.csv", f.columns.seriesHeader())
	}
	has := func(u experiments.Unit) bool {
		return slices.ContainsFunc(f.columns.measures, func(m experiments.Expression) bool { return m.Unit() == u })
	}
	if has(experiments.Judgement) {
		f.witnesses = newLedger("witnesses.csv", f.columns.witnessHeader())
	}
	if has(experiments.Recovery) {
		f.recoveries = newLedger("recoveries.csv", f.columns.recoveryHeader())
	}
	return f
}

// Path is the folder's name once it is complete.
func (f *Folder) Path() string { return f.dir }

// Partial is the folder's name until then.
func (f *Folder) Partial() string { return f.dir + partialSuffix }

// ledgers are the files that grow with each run, in the order in which a run
// is added to them: a run that is in the last one is in all.
func (f *Folder) ledgers() []*ledger {
	if f.Year != "" {
		return nil
	}
	all := []*ledger{f.series, f.witnesses, f.recoveries, f.gaps, f.courses, f.trails, f.runs}
	return slices.DeleteFunc(all, func(l *ledger) bool { return l == nil })
}

// begin writes what is known before the first run, and opens the ledgers with
// the runs that are kept. The plan comes first: with it, what a process leaves
// at any moment can be gone on with.
func (f *Folder) begin() error {
	if err := f.write(planFile, content(report.Encode(intent{f.request(), f.Program, f.Shard}))); err != nil {
		return err
	}
	if err := f.write("scenario.yaml", content(document.Print(f.Plan.File.Tree))); err != nil {
		return err
	}
	for _, l := range f.ledgers() {
		if err := f.reopen(l); err != nil {
			return err
		}
	}
	return nil
}

// reopen writes a ledger anew, with the blocks of the kept runs alone, and
// opens it for more.
func (f *Folder) reopen(l *ledger) error {
	var kept map[key]span
	err := f.write(l.name, func(w io.Writer) (err error) {
		kept, err = l.copy(w, f.folder, f.Kept)
		return err
	})
	if err != nil {
		return err
	}
	l.blocks = kept
	l.file, err = f.Open(f.folder, l.name, os.O_WRONLY|os.O_APPEND)
	return err
}

// Append keeps a run as soon as it is over. It fails if the folder is not there any
// more, so that nobody waits for what will be lost.
func (f *Folder) Append(r run.Run) error {
	if err := f.Present(); err != nil {
		return err
	}
	if f.takeover != nil {
		return f.confirm(r)
	}
	for _, part := range []struct {
		to   *ledger
		rows []byte
	}{
		{f.series, encode(f.columns.samples(r)...)}, {f.witnesses, encode(f.columns.witnesses(r)...)}, {f.gaps, encode(f.columns.gaps(r)...)},
		{f.recoveries, encode(f.columns.recoveries(r)...)}, {f.courses, encode(f.columns.courses(r)...)}, {f.trails, f.columns.trail(r)}, {f.runs, encode(f.columns.row(r))},
	} {
		if err := part.to.add(keyOf(r), part.rows); err != nil {
			return err
		}
	}
	return nil
}

// Close ends an unfinished folder: it keeps its temporary name and the runs
// that were appended.
func (f *Folder) Close() error {
	defer f.release()
	return f.close()
}

func (f *Folder) close() (err error) {
	for _, l := range f.ledgers() {
		if l.file != nil {
			err = errors.Join(err, l.file.Close())
		}
	}
	return err
}

// Finish writes what came out, in order, and gives the folder its name. If it
// fails, the folder keeps its temporary name and the runs that were appended.
func (f *Folder) Finish(r *run.Result) error {
	defer f.release()
	if f.takeover != nil { // the precision was reached with fewer runs
		if err := f.adopt(); err != nil {
			return err
		}
	}
	if err := f.order(r.Runs); err != nil {
		return err
	}
	if err := f.write("summary.json", content(report.Encode(withMethods(r)))); err != nil {
		return err
	}
	if r.Study {
		if err := f.write(tidy.File, content(tidy.OfRuns(r))); err != nil {
			return err
		}
	}
	missing, err := show(page.Source{Result: r, Tool: f.Tool, Recording: &f.Recording, Language: f.Language}, f.write)
	if f.Missing = missing; err != nil {
		return err
	}
	if !slices.ContainsFunc(r.Variants, func(v run.Variant) bool { return v.Collapse != nil }) {
		delete(f.files, coursesFile)
		if err := f.folder.Remove(coursesFile); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	delete(f.files, planFile)
	return f.seal("manifest.json", report.Encode(f.manifest(r)))
}

// order closes the ledgers, and writes them anew in the order of the runs.
func (f *Folder) order(runs []run.Run) error {
	if err := errors.Join(f.close(), f.Present()); err != nil {
		return err
	}
	for _, l := range f.ledgers() {
		err := f.write(l.name, func(w io.Writer) error {
			_, err := l.copy(w, f.folder, runs)
			return err
		})
		if err != nil {
			return err
		}
	}
	if f.Year != "" || slices.ContainsFunc(runs, func(r run.Run) bool { _, has := f.gaps.blocks[keyOf(r)]; return has }) {
		return nil
	}
	delete(f.files, gapsFile)
	return f.folder.Remove(gapsFile)
}

// seal writes the manifest, which comes last: a folder that has one is complete.
func (f *Folder) seal(name string, manifest []byte) error {
	if err := f.write(name, content(manifest)); err != nil {
		return err
	}
	if err := f.folder.Remove(planFile); err != nil {
		return err
	}
	return f.rename()
}

// rename gives the folder its name. Not every system renames over an empty one,
// or one that is open.
func (f *Folder) rename() error {
	if err := errors.Join(f.Present(), f.folder.Close()); err != nil {
		return err
	}
	if err := os.Remove(f.dir); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return os.Rename(f.Partial(), f.dir)
}

// write writes a file of the folder, and notes its hash.
func (f *Folder) write(name string, content func(io.Writer) error) error {
	hash := sha256.New()
	err := replace(f.folder, f.Open, name, func(w io.Writer) error { return content(io.MultiWriter(w, hash)) })
	f.files[name] = hex.EncodeToString(hash.Sum(nil))
	return err
}

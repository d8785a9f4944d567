package results

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/platform/tool"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/sim"
)

// Stored is what a complete folder holds.
type Stored struct {
	Dir      string
	Manifest Manifest
	Plan     run.Plan
	Runs     []run.Run // in order, as exact as when they were made

	folder  *os.Root
	header  []string       // of runs.csv
	summary *storedSummary // nil if it is gone or was changed
}

// ReadManifest reads what a complete folder says of itself, and verifies
// nothing.
func ReadManifest(dir string) (*Manifest, error) {
	folder, err := openFolder(dir)
	if err != nil {
		return nil, err
	}
	defer folder.Close()
	m := new(Manifest)
	return m, m.read(folder)
}

// read reads a manifest. That of a newer format may have other keys.
func (m *Manifest) read(folder *os.Root) error {
	err := parse(folder, "manifest.json", m)
	if err != nil && m.Format > format {
		return m.checkFormat(folder.Name())
	}
	return err
}

// Read reads a complete folder of any version. It demands that no table was
// changed since. Trails are left to Stored.Trails, and what it does not read to
// Stored.Verify.
func Read(dir string, registry *experiments.Registry) (*Stored, error) {
	folder, err := openFolder(dir)
	if err != nil {
		return nil, err
	}
	s := &Stored{Dir: dir, folder: folder}
	if err := s.Manifest.read(folder); err != nil {
		return nil, err
	}
	if err := s.Manifest.checkFormat(dir); err != nil {
		return nil, err
	}
	for _, name := range []string{"scenario.yaml", "runs.csv", "recoveries.csv", "witnesses.csv", "series.csv", gapsFile, coursesFile} {
		if err := s.verify(name); err != nil {
			return nil, err
		}
	}
	if err := s.readSummary(); err != nil {
		return nil, err
	}
	if err := s.decode(registry); err != nil {
		return nil, err
	}
	tables := s.reader()
	if s.Runs, err = tables.read(); err != nil {
		return nil, err
	}
	if err := s.check(dir); err != nil {
		return s, err
	}
	for _, l := range tables.ledgers() {
		if l.torn {
			s.Plan.File.Remarks = append(s.Plan.File.Remarks, filepath.Join(dir, l.name)+" has a row that cannot be read: it and all later rows are ignored")
		}
	}
	s.Plan.File.Remarks = append(s.Plan.File.Remarks, s.formatRemarks()...)
	if s.summary != nil {
		err = s.summary.check(s.Plan.Points)
	} else if _, listed := s.Manifest.Files[summaryFile]; listed {
		s.Plan.File.Remarks = append(s.Plan.File.Remarks, filepath.Join(dir, summaryFile)+" is gone or was changed: this version recomputed confidence intervals, verdicts and theory from the stored runs")
	}
	return s, err
}

// reader reads the tables of the folder.
func (s *Stored) reader() *Folder {
	f := withColumns(Options{Plan: s.Plan}, newColumns(s.Plan, s.Manifest.Format == formatFirst && isUncounted(s.header)))
	f.folder = s.folder
	for _, l := range f.ledgers() {
		l.byName = true
	}
	return f
}

// isIntact tells whether a file is there as the manifest lists it.
func (s *Stored) isIntact(name string) bool {
	_, listed := s.Manifest.Files[name]
	return listed && s.verify(name) == nil
}

// verify holds a file against its hash in the manifest.
func (s *Stored) verify(name string) error {
	want, listed := s.Manifest.Files[filepath.ToSlash(name)]
	if !listed {
		return nil
	}
	file, err := open(s.folder, name)
	if err != nil {
		return err
	}
	defer file.Close()
	hash := sha256.New()
	if _, err := io.Copy(hash, file); err != nil {
		return err
	}
	if got := hex.EncodeToString(hash.Sum(nil)); got != want {
		return fmt.Errorf("%s was changed after the run: its SHA-256 is %s, the manifest says %s", file.Name(), got, want)
	}
	return nil
}

// readTree reads the scenario of a folder as it is written.
func readTree(folder *os.Root) (*document.Node, error) {
	raw, err := read(folder, "scenario.yaml")
	if err != nil {
		return nil, err
	}
	doc, err := document.ParseStored(filepath.Join(folder.Name(), "scenario.yaml"), raw)
	if err != nil {
		return nil, err
	}
	return doc.Root, nil
}

// decode reads the scenario, and makes the plan that was carried out.
func (s *Stored) decode(registry *experiments.Registry) error {
	tree, err := readTree(s.folder)
	if err != nil {
		return err
	}
	m, name := s.Manifest, filepath.Join(s.Dir, "scenario.yaml")
	// The first format hashed tables in their own encoding, but stored them in UTF-8.
	recoded := m.Format == formatFirst && tree.Get("files") != nil && s.isIntact("scenario.yaml")
	if hash := document.Hash(tree); hash != m.Scenario.Hash && !recoded {
		return fmt.Errorf("%s has the hash %s, the manifest says %s: one of them was changed", name, hash, m.Scenario.Hash)
	}
	file, err := s.decodeTree(name, tree, registry)
	if err != nil {
		return err
	}
	s.restoreLesson(file)
	if m.Tool != tool.Name { // it may have read a row that this version leaves out
		for _, remarks := range [][]string{file.Remarks, file.Warnings, file.DataWarnings} {
			for i, remark := range remarks {
				remarks[i] = "a new run would say: " + remark
			}
		}
		file.Caveats = file.Caveats.Without(caveat.DoubtfulData)
		for _, warning := range file.DataWarnings {
			file.Caveats = file.Caveats.With(caveat.New(caveat.DoubtfulData, nil, warning))
		}
	}
	if w := document.Printable(m.EncodingWarning); w != "" {
		file.Remarks, file.Warnings, file.DataWarnings = append(file.Remarks, w), append(file.Warnings, w), append(file.DataWarnings, w)
		file.Caveats = file.Caveats.With(caveat.New(caveat.GuessedEncoding, nil, w))
	}
	file.Name = m.Scenario.Name
	o := run.Options{Seed: uint64(m.Seed), Study: m.Study}
	if m.AtMost == 0 {
		o.Replications = m.Replications
	}
	s.Plan = run.NewPlan(file, o)
	s.Plan.FormerMTBF = s.Manifest.Format <= formatCaveats
	return nil
}

// decodeTree reads a scenario with the measures of the folder's tables, if it has tables.
func (s *Stored) decodeTree(name string, tree *document.Node, registry *experiments.Registry) (*experiments.File, error) {
	if s.Manifest.Year != "" {
		return decode.Tree(name, tree, registry)
	}
	contents, err := s.contents()
	if err != nil {
		return nil, err
	}
	return decode.Stored(name, tree, contents, registry)
}

// check demands that the runs are those that the manifest lists.
func (s *Stored) check(dir string) error {
	if n := len(s.Runs); n != len(s.Manifest.Runs) || n == 0 || n%len(s.Plan.Points) != 0 {
		return fmt.Errorf("%s has %d runs, the manifest lists %d", dir, len(s.Runs), len(s.Manifest.Runs))
	}
	replications := len(s.Runs) / len(s.Plan.Points)
	for i, r := range s.Runs {
		inPlace := r.Point == i/replications && r.Replication == int64(i%replications)
		if !inPlace || report.Digest(r.Digest) != s.Manifest.Runs[i].Digest {
			return fmt.Errorf("run %d of %s is not the one that the manifest lists", i, dir)
		}
	}
	var digest sim.Digest
	events := uint64(0)
	for _, r := range s.Runs {
		digest.Word(r.Digest)
		events += r.Events
	}
	if sum := report.Digest(digest.Sum()); sum != s.Manifest.Digest {
		return fmt.Errorf("the runs of %s have the digest %v, the manifest says %v", dir, sum, s.Manifest.Digest)
	}
	if events != s.Manifest.Events {
		return fmt.Errorf("the runs of %s have %d events, the manifest says %d", dir, events, s.Manifest.Events)
	}
	return nil
}

// RunName names a run of the folder: "abd, faults.cut.for=20s, replication 3".
func (s *Stored) RunName(i int) string { return runName(s.Plan, s.Runs[i]) }

func runName(plan run.Plan, r run.Run) string {
	text := "run " + strconv.FormatInt(r.Replication, 10)
	if point := plan.Points[r.Point].String(); point != "" {
		text = point + ", " + text
	}
	return text
}

package results

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/platform/tool"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
	"nines/experiments/run"
)

// ShardFile is what the folder of a complete shard has in place of manifest.json.
const ShardFile = "shard.json"

// shardFormat numbers the layouts of a shard, apart from those of a results folder. It
// covers ShardFile and the rule of run.Shard.Has. Request.Format covers the tables.
const (
	shardOfRuns  = 1
	shardOfYears = 2
	shardFormat  = shardOfYears // the newest
)

// ShardManifest says which part of which sweep a folder holds.
type ShardManifest struct {
	Format  int64             `json:"format"`
	Shard   run.Shard         `json:"shard"`
	Sweep   Request           `json:"sweep"`
	Program string            `json:"program,omitempty"` // checksum of the file that made the runs
	Typed   Typed             `json:"typed"`
	Files   map[string]string `json:"files"` // SHA-256 by name
	Host    Host              `json:"host"`

	// What was known of the scenario, and scenario.yaml does not tell.
	Changes            []LessonChange `json:"changes,omitempty"`
	ConclusionWithheld bool           `json:"conclusionWithheld,omitempty"`
	EncodingWarning    string         `json:"encodingWarning,omitempty"`
	Remarks            []string       `json:"remarks,omitempty"`
	Warnings           []string       `json:"warnings,omitempty"`
	Caveats            caveat.List    `json:"caveats,omitempty"` // the Warnings as values
}

// Typed is how a sweep was asked for, so that a merge can say how to repeat it.
type Typed struct {
	Scenario     string   `json:"scenario"`
	Settings     []string `json:"settings,omitempty"`
	Replications int64    `json:"replications,omitempty"`
}

// LessonChange is one difference from the shipped lesson. A value that is not there is nil.
type LessonChange struct {
	Path   string  `json:"path"`
	Before *string `json:"before"`
	After  *string `json:"after"`
}

// ReadShard reads what a complete shard says of itself, and verifies no file.
func ReadShard(dir string) (*ShardManifest, error) {
	folder, err := openFolder(dir)
	if err != nil {
		return nil, err
	}
	defer folder.Close()
	return readShard(folder)
}

// errNewerShard says that a shard has a format that this version does not know.
var errNewerShard = errors.New("open it with a newer version")

func readShard(folder *os.Root) (*ShardManifest, error) {
	m := new(ShardManifest)
	switch err := parse(folder, ShardFile, m); {
	case m.Format > shardFormat: // it may have other keys
		return nil, fmt.Errorf("%s is a shard of the format %d, and %s reads formats up to %d: %w", folder.Name(), m.Format, tool.Name, shardFormat, errNewerShard)
	case m.Sweep.Format > format:
		return nil, fmt.Errorf("%s has tables of the format %d, and %s reads formats up to %d: %w", folder.Name(), m.Sweep.Format, tool.Name, format, errNewerShard)
	case err != nil:
		return nil, err
	}
	within := func(n, most int64) bool { return n >= 1 && n <= most }
	formatKnown := m.Format >= 1 && (m.Format == shardOfYears) == (m.Sweep.Year != "") && m.Sweep.Format >= formatShortTrails
	runsFixed := m.Sweep.AtMost == 0 && within(m.Sweep.Replications, experiments.RunsMax)
	numbered := within(m.Shard.Count, ShardsMax) && within(m.Shard.Index, m.Shard.Count)
	if !formatKnown || !runsFixed || !numbered {
		return nil, fmt.Errorf("the %s of %s describes no shard that nines makes", ShardFile, folder.Name())
	}
	return m, nil
}

// ShardsMax is the most shards that a sweep may have.
const ShardsMax = 1_000_000

// stored returns a shard as a folder whose files can be verified and whose scenario can be read.
func (m *ShardManifest) stored(folder *os.Root) *Stored {
	return &Stored{Dir: folder.Name(), folder: folder, Manifest: Manifest{Request: m.Sweep, Files: m.Files, ConclusionWithheld: m.ConclusionWithheld, EncodingWarning: m.EncodingWarning}}
}

// FinishShard is Finish for a folder with Options.Shard: it puts the runs in order and gives
// the folder its name. Nothing is summed up.
func (f *Folder) FinishShard() error {
	defer f.release()
	if there, want := int64(len(f.runs.blocks)), f.Shard.Runs(f.Plan); there != want && f.Year == "" {
		return errors.Join(fmt.Errorf("shard %v has %d of its %d runs", f.Shard, there, want), f.close())
	}
	var runs []run.Run
	for k := range f.runs.blocks {
		runs = append(runs, run.Run{Point: k.point, Replication: k.replication})
	}
	slices.SortFunc(runs, inOrder)
	if err := f.order(runs); err != nil {
		return err
	}
	delete(f.files, planFile)
	return f.seal(ShardFile, report.Encode(f.shardManifest()))
}

func (f *Folder) shardManifest() ShardManifest {
	whole, file := f.manifest(new(run.Result)), f.Plan.File
	m := ShardManifest{
		Format: shardOfRuns, Shard: f.Shard, Sweep: whole.Request, Program: f.Program, Typed: f.Typed, Files: maps.Clone(f.files), Host: whole.Host,
		ConclusionWithheld: whole.ConclusionWithheld, EncodingWarning: whole.EncodingWarning, Remarks: file.Remarks, Warnings: file.Warnings, Caveats: file.Caveats,
	}
	if f.Year != "" {
		m.Format = shardOfYears
	}
	text := func(n *document.Node) *string {
		if n == nil {
			return nil
		}
		return new(n.String())
	}
	for _, c := range file.Changed {
		m.Changes = append(m.Changes, LessonChange{c.Path, text(c.Before), text(c.After)})
	}
	return m
}

// restore tells a scenario what was known of it when the shard was made.
func (m *ShardManifest) restore(file *experiments.File) {
	node := func(text *string) *document.Node {
		if text == nil {
			return nil
		}
		if setting, err := document.ParseSetting("value=" + *text); err == nil {
			return setting.Value
		}
		return document.NewText(*text)
	}
	for _, c := range m.Changes {
		file.Changed = append(file.Changed, document.Change{Path: c.Path, Before: node(c.Before), After: node(c.After)})
	}
	file.Remarks, file.Warnings = m.Remarks, m.Warnings
	if hasOnlySentences := m.Warnings != nil && m.Caveats == nil; !hasOnlySentences {
		file.Caveats = m.Caveats
	}
}

// completeShard is the error of going on where a complete shard lies, or nil if there is none.
func (f *Folder) completeShard(folder *os.Root) error {
	m, err := readShard(folder)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return err
	}
	complete := f.complete(intent{Request: m.Sweep, Shard: m.Shard})
	if errors.Is(complete, ErrComplete) {
		if err := m.stored(folder).Verify(); err != nil {
			return fmt.Errorf("%w\nremove %s to make the shard again", err, f.dir)
		}
	}
	return complete
}

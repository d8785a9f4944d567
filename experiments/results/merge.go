package results

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/platform/tool"
	"nines/experiments/run"
	"nines/sim"
	"nines/sim/words"
)

// Shards are the runs of a whole sweep, read from the folders of its shards.
type Shards struct {
	First  ShardManifest // of shard 1
	Plan   run.Plan
	Runs   []run.Run // in order, with their trails
	Groups [][]byte  // in their place, of a sweep that estimates years
	Builds int64     // how many different programs made them, all of one version
}

// ReadShards reads all shards of one sweep, given in any order, and writes nothing. The error
// names every shard that is missing, repeated, damaged, unfinished or of another sweep.
func ReadShards(dirs []string, registry *experiments.Registry) (*Shards, error) {
	if len(dirs) == 0 {
		return nil, errors.New("there are no shards to read")
	}
	c := newCensus(dirs)
	s := new(Shards)
	var tables *Folder
	builds := make(map[string]bool)
	for _, p := range c.own() {
		err := p.verified(func(stored *Stored) error {
			if tables == nil {
				if err := s.begin(p.manifest, stored, registry); err != nil {
					return err
				}
				tables = stored.reader()
			}
			if p.Year != "" {
				return s.readGroups(stored.folder, p.manifest)
			}
			runs, err := tables.readShard(stored.folder, p.manifest)
			s.Runs = append(s.Runs, runs...)
			return err
		})
		if refused, ok := errors.AsType[scenarioError](err); ok {
			return nil, errors.Join(c.err(), refused.error)
		}
		if err != nil {
			p.fault, p.why = damaged, fmt.Sprintf("%s (shard %v): %v", p.dir, p.Shard, err)
		}
		if errors.Is(err, os.ErrPermission) {
			p.fault = unreadable
		}
		builds[p.Program] = true
	}
	if err := c.err(); err != nil {
		return nil, err
	}
	delete(builds, "")
	s.Builds = int64(len(builds))
	slices.SortFunc(s.Runs, inOrder)
	return s, nil
}

// scenarioError says that this program cannot read the scenario, which is the same in all shards.
type scenarioError struct{ error }

// begin makes the plan from the scenario of a shard.
func (s *Shards) begin(m *ShardManifest, stored *Stored, registry *experiments.Registry) error {
	err := stored.decode(registry)
	if err == nil {
		err = errors.Join(stored.Plan.File.Unrepeatable, stored.Plan.Check())
	}
	if err != nil {
		return scenarioError{fmt.Errorf("%w\nthis program cannot summarize the scenario of %s: %s; merge with the program that made the shards", err, stored.Dir, tool.Both(m.Sweep.Tool))}
	}
	m.restore(stored.Plan.File)
	s.First, s.Plan = *m, stored.Plan
	return nil
}

// verified opens a shard, holds its files against their hashes, and lets it be read.
func (p *part) verified(read func(*Stored) error) error {
	folder, err := openFolder(p.dir)
	if err != nil {
		return err
	}
	defer folder.Close()
	stored := p.manifest.stored(folder)
	for _, name := range []string{"scenario.yaml", "runs.csv"} {
		if _, listed := p.manifest.Files[name]; !listed && (p.Year == "" || name != "runs.csv") {
			return fmt.Errorf("%s does not list %s", ShardFile, name)
		}
	}
	var wrong []string
	for _, name := range slices.Sorted(maps.Keys(p.manifest.Files)) {
		switch err := stored.verify(name); {
		case err == nil:
		case errors.Is(err, os.ErrPermission):
			return fmt.Errorf("%s: %w", name, os.ErrPermission)
		case !stored.has(name):
			wrong = append(wrong, name+" is gone")
		default:
			wrong = append(wrong, name+" was changed")
		}
	}
	if wrong != nil {
		return errors.New(words.List(wrong, "and"))
	}
	return read(stored)
}

// readShard reads the tables of a shard, and demands that they hold its runs and no others.
// One reader serves all shards, because making it takes time for each point.
func (f *Folder) readShard(folder *os.Root, m *ShardManifest) ([]run.Run, error) {
	f.folder = folder
	for _, l := range f.ledgers() {
		_, listed := m.Files[l.name]
		required := m.Sweep.Tool == tool.Name && l != f.gaps && l != f.courses // an earlier version may keep fewer
		if _, err := folder.Lstat(l.name); !listed && (err == nil || required) {
			return nil, fmt.Errorf("%s does not list %s", ShardFile, l.name)
		}
		l.blocks, l.torn = make(map[key]span), false
	}
	runs, err := f.read()
	trails := make(map[key]*sim.Trail)
	if err == nil {
		err = f.scanTrails(func(k key, t *sim.Trail) { trails[k] = t })
	}
	if err != nil {
		return nil, err
	}
	for _, l := range f.ledgers() {
		if l.torn {
			return nil, fmt.Errorf("%s has a row that cannot be read", l.name)
		}
	}
	for i := range runs {
		r := &runs[i]
		if !m.Shard.Has(f.Plan, r.Point, r.Replication) {
			return nil, fmt.Errorf("it holds a run of another shard: %s", runName(f.Plan, *r))
		}
		if m.Sweep.Format < formatGaps {
			f.columns.assumeGaps(r)
		}
		r.Trail = trails[keyOf(*r)]
		if f.Plan.Trail(r.Point, r.Replication) != nil && (r.Trail == nil || r.Trail.Events() != r.Events) {
			return nil, fmt.Errorf("%s has no event digests for %s", f.trails.name, runName(f.Plan, *r))
		}
	}
	if want := m.Shard.Runs(f.Plan); int64(len(runs)) != want {
		return nil, fmt.Errorf("it holds %d of its %s", len(runs), words.Count(want, "run"))
	}
	return runs, nil
}

// Fill appends the runs of the shards that the folder does not have yet. Then all are in Kept.
// It asks interrupted before each, and returns sim.ErrInterrupted if that is true.
func (f *Folder) Fill(s *Shards, interrupted func() bool) error {
	kept := make(map[key]uint64, len(f.Kept))
	for _, r := range f.Kept {
		kept[keyOf(r)] = r.Digest
	}
	for _, r := range s.Runs {
		if digest, ok := kept[keyOf(r)]; ok && digest != r.Digest {
			return fmt.Errorf("%s has another digest in %s than in its shard: %w", runName(f.Plan, r), f.Partial(), ErrOtherRuns)
		}
	}
	for _, r := range s.Runs {
		if _, ok := kept[keyOf(r)]; ok {
			continue
		}
		if interrupted() {
			return sim.ErrInterrupted
		}
		if err := f.Append(r); err != nil {
			return err
		}
	}
	f.Kept = s.Runs
	return nil
}

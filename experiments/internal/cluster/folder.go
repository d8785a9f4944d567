package cluster

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"nines/experiments/internal/platform/atomicfile"
	"nines/experiments/results"
)

// format numbers the layout of the shared folder.
const format = 1

// Sweep is what all tasks agree on.
type Sweep struct {
	Format       int64  `json:"format"`
	Name         string `json:"name"` // of its jobs
	Tool         string `json:"tool"`
	Scenario     string `json:"scenario"` // the name without folders, which figures print
	Hash         string `json:"hash"`     // of the text of the scenario
	Seed         uint64 `json:"seed,string"`
	Replications int64  `json:"replications"`
	Shards       int64  `json:"shards"`
	Cluster      string `json:"cluster"`        // where its jobs are to be looked for
	Year         string `json:"year,omitempty"` // the flags of sweep --year
}

// Named returns the sweep with a name that no other sweep or folder has.
func (s Sweep) Named(f Folder) Sweep {
	s.Format = format
	s.Name = fmt.Sprintf("nines-%.6x", sha256.Sum256(fmt.Appendf(nil, "%q %#v", f, s)))
	return s
}

// Differences says in what a submitted sweep differs from this one.
func (s Sweep) Differences(there Sweep) (all []string) {
	differ := func(what, there, here string) {
		if there != here {
			all = append(all, fmt.Sprintf("%s was %s at submission and is %s now", what, there, here))
		}
	}
	differ("the version", there.Tool, s.Tool)
	differ("the name of the scenario", there.Scenario, s.Scenario)
	differ("the hash of the scenario", there.Hash, s.Hash)
	differ("the seed", fmt.Sprint(there.Seed), fmt.Sprint(s.Seed))
	differ("the number of runs", fmt.Sprint(there.Replications), fmt.Sprint(s.Replications))
	differ("the number of shards", fmt.Sprint(there.Shards), fmt.Sprint(s.Shards))
	differ("the command", strings.TrimSpace("sweep "+there.Year), strings.TrimSpace("sweep "+s.Year))
	differ("the cluster", there.Cluster, s.Cluster)
	return all
}

// Folder is the path of the results. The tasks work beside it.
type Folder string

const sweepFile = "sweep.json"

// Work is the folder that the tasks share.
func (f Folder) Work() string { return string(f) + ".shards" }

// Shard is the folder of a shard, once it is complete.
func (f Folder) Shard(i int64) string { return filepath.Join(f.Work(), strconv.FormatInt(i, 10)) }

// Scenario is the copy of the scenario that the tasks read.
func (f Folder) Scenario(s Sweep) string { return filepath.Join(f.Work(), "scenario", s.Scenario) }

// Sweep reads what was submitted. If nothing was, the error is fs.ErrNotExist.
func (f Folder) Sweep() (s Sweep, err error) {
	name := filepath.Join(f.Work(), sweepFile)
	raw, err := os.ReadFile(name)
	if err != nil {
		return s, err
	}
	err = json.Unmarshal(raw, &s)
	switch {
	case s.Format > format:
		return s, fmt.Errorf("%s was written by a newer version of nines", name)
	case err != nil:
		return s, fmt.Errorf("%s is damaged: %w", name, err)
	case !s.isSound():
		return s, fmt.Errorf("%s is damaged", name)
	}
	return s, nil
}

// isSound tells whether the names are fit for paths and scripts.
func (s Sweep) isSound() bool {
	digits, ok := strings.CutPrefix(s.Name, "nines-")
	return ok && strings.Trim(digits, "0123456789abcdef") == "" && s.Format == format &&
		s.Shards >= 1 && s.Shards <= ShardsMax && filepath.IsLocal(s.Scenario) && filepath.Base(s.Scenario) == s.Scenario
}

// ShardsMax is the most pods that an Indexed Job may run at once.
const ShardsMax = 100_000

// Create makes the shared folder. It appears whole or not at all, and never replaces another.
func (f Folder) Create(s Sweep, scenario []byte) error {
	if err := os.MkdirAll(filepath.Dir(f.Work()), 0o777); err != nil {
		return err
	}
	aside, err := os.MkdirTemp(filepath.Dir(f.Work()), ".nines-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(aside)
	draft := Folder(filepath.Join(aside, "draft")) // unlike aside, it gets the usual permissions
	raw, err := json.MarshalIndent(s, "", "  ")
	if err != nil {
		return err
	}
	if err := errors.Join(
		os.MkdirAll(filepath.Dir(draft.Scenario(s)), 0o777),
		os.WriteFile(draft.Scenario(s), scenario, 0o666),
		os.WriteFile(filepath.Join(draft.Work(), sweepFile), append(raw, '\n'), 0o666),
	); err != nil {
		return err
	}
	return os.Rename(draft.Work(), f.Work())
}

// Stock is what is complete.
type Stock struct {
	Shards []int64 `json:"shards"` // in order
	Merged bool    `json:"merged"`
}

// Stock lists folders and does not ask for single names, because NFS remembers for
// a while that a name was absent.
func (f Folder) Stock() (s Stock, err error) {
	entries, err := os.ReadDir(f.Work())
	if err != nil {
		return s, err
	}
	for _, entry := range entries {
		if i, err := strconv.ParseInt(entry.Name(), 10, 64); err == nil && entry.Name() == strconv.FormatInt(i, 10) && has(f.Shard(i), results.ShardFile) {
			s.Shards = append(s.Shards, i)
		}
	}
	slices.Sort(s.Shards)
	_, _ = os.ReadDir(filepath.Dir(string(f))) // only to refresh what NFS knows
	s.Merged = f.IsMerged()
	return s, nil
}

// Builds counts the different programs that have made the shards which can be seen.
func (f Folder) Builds() int64 {
	stock, _ := f.Stock() // the shards may have been removed
	programs := make(map[string]bool)
	for _, i := range stock.Shards {
		if m, err := results.ReadShard(f.Shard(i)); err == nil && m.Program != "" {
			programs[m.Program] = true
		}
	}
	return int64(len(programs))
}

// IsMerged tells whether the results are there.
func (f Folder) IsMerged() bool {
	return has(string(f), "manifest.json") || has(string(f), results.RequestFile)
}

func has(dir, name string) bool {
	_, err := os.Stat(filepath.Join(dir, name))
	return err == nil
}

// Missing returns those of n shards that are not complete.
func (s Stock) Missing(n int64) (missing []int64) {
	for i := int64(1); i <= n; i++ {
		if _, found := slices.BinarySearch(s.Shards, i); !found {
			missing = append(missing, i)
		}
	}
	return missing
}

// copyOnce copies a program, unless the copy is there.
func copyOnce(from, to string) error {
	if _, err := os.Stat(to); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	program, err := os.ReadFile(from)
	if err != nil {
		return err
	}
	return atomicfile.Replace(to, program, 0o777)
}

package results_test

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"nines/experiments/results"
	"nines/experiments/run"
	"nines/experiments/systems"
	"nines/sim"
)

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// beginShard makes the runs that a shard lacks, and returns its unfinished folder.
func beginShard(t testing.TB, o results.Options) *results.Folder {
	t.Helper()
	folder, err := results.Resume(o)
	must(t, err)
	options := run.Options{Seed: o.Plan.Seed, Replications: o.Plan.Replications, Kept: folder.Kept}
	options.Finished = func(r run.Run) { must(t, folder.Append(r)) }
	must(t, run.ExecuteShard(o.Plan.File, options, o.Shard))
	return folder
}

// shards makes all shards of a plan in folders that are named after their numbers.
func shards(t testing.TB, p run.Plan, count int64) (dirs []string) {
	root := t.TempDir()
	for i := range count {
		dirs = append(dirs, filepath.Join(root, fmt.Sprint(i+1)))
		must(t, beginShard(t, results.Options{Dir: dirs[i], Plan: p, Shard: run.Shard{Index: i + 1, Count: count}}).FinishShard())
	}
	return dirs
}

// edit replaces a text in a file of a shard and, like a forger, its hash.
func edit(t testing.TB, dir, name, from, to string) {
	before := read(t, dir, name)
	after := bytes.Replace(before, []byte(from), []byte(to), 1)
	if bytes.Equal(before, after) {
		t.Fatalf("%s has no %q", name, from)
	}
	must(t, os.WriteFile(filepath.Join(dir, name), after, 0o666))
	if name != results.ShardFile {
		edit(t, dir, results.ShardFile, fmt.Sprintf("%x", sha256.Sum256(before)), fmt.Sprintf("%x", sha256.Sum256(after)))
	}
}

func TestAllThatIsWrongWithShardsIsNamed(t *testing.T) {
	p := plan(t, 1)
	dirs := shards(t, p, 9) // of six runs, so the last three are empty
	root := filepath.Dir(dirs[0])
	clone := func(of, name string) string {
		dir := filepath.Join(root, name)
		must(t, os.CopyFS(dir, os.DirFS(of)))
		return dir
	}
	forged := func(name, from, to string) string {
		dir := clone(dirs[7], name)
		edit(t, dir, results.ShardFile, from, to)
		return dir
	}
	must(t, os.WriteFile(filepath.Join(dirs[1], "runs.csv"), nil, 0o666))
	must(t, os.Remove(filepath.Join(dirs[1], "digests.csv")))
	edit(t, dirs[2], "runs.csv", "\nabd,2,", "\nabd,1,")
	must(t, os.RemoveAll(dirs[3]))
	must(t, beginShard(t, results.Options{Dir: dirs[3], Plan: p, Shard: run.Shard{Index: 4, Count: 9}}).Close())
	_, row, _ := strings.Cut(string(read(t, dirs[4], "runs.csv")), "\n")
	edit(t, dirs[4], "runs.csv", row, "")
	edit(t, dirs[5], "digests.csv", "\nlww,2,", "\nlww,2,!")
	given := append(dirs[:6:6], dirs[8], clone(dirs[0], "copy"), filepath.Join(root, "none"), root,
		forged("seed", `"seed": 1`, `"seed": 2`), forged("more", `"replications": 3`, `"replications": 4`),
		forged("count", `"count": 9`, `"count": 8`), forged("tool", `"tool": ""`, `"tool": "nines v9.0.0"`),
		forged("hash", `"hash": "`, `"hash": "0`), forged("newer", `"format": 1`, `"format": 3`), forged("index", `"index": 8`, `"index": 10`))
	_, err := results.ReadShards(given, systems.Builtin())
	said := strings.ReplaceAll(fmt.Sprint(err), root+string(filepath.Separator), "")
	for _, want := range []string{
		"missing:    shards 7-8 of 9",
		"missing:    there is no folder none",
		"unfinished: 4.partial (shard 4/9)",
		"repeated:   shard 1/9 is in 1 and copy",
		"damaged:    2 (shard 2/9): digests.csv is gone and runs.csv was changed",
		"damaged:    3 (shard 3/9): it holds a run of another shard: abd, run 1",
		"damaged:    5 (shard 5/9): it holds 0 of its 1 run",
		"damaged:    6 (shard 6/9): digests.csv has a row that cannot be read",
		"damaged:    the shard.json of index describes no shard",
		"foreign:    " + root + " is not a shard",
		"foreign:    seed belongs to a different sweep than 1: the seed is 2, not 1",
		"foreign:    more belongs to a different sweep than 1: the number of runs is 4, not 3",
		"foreign:    count belongs to a different sweep than 1: the number of shards is 8, not 9",
		"foreign:    tool belongs to a different sweep than 1: the version is nines v9.0.0",
		"foreign:    hash belongs to a different sweep than 1: the scenario has another hash",
		"foreign:    newer is a shard of the format 3",
	} {
		if !strings.Contains(said, want) {
			t.Errorf("it does not say %q:\n%s", want, said)
		}
	}
}

func TestShardBesideItsEmptyFolderIsUnfinished(t *testing.T) {
	dir := t.TempDir()
	must(t, beginShard(t, results.Options{Dir: dir, Plan: plan(t, 1), Shard: run.Shard{Index: 1, Count: 9}}).Close())
	if _, err := results.ReadShards([]string{dir}, systems.Builtin()); !strings.Contains(fmt.Sprint(err), "unfinished: "+dir+".partial") {
		t.Error(err)
	}
}

func TestUnreadableShardIsNotCalledDamaged(t *testing.T) {
	if os.Getuid() <= 0 {
		t.Skip("needs a user whom permissions bind")
	}
	dirs := shards(t, plan(t, 1), 3)
	for _, name := range []string{dirs[0], filepath.Join(dirs[1], results.ShardFile), filepath.Join(dirs[2], "runs.csv")} {
		must(t, os.Chmod(name, 0))
		defer os.Chmod(name, 0o700)
	}
	_, err := results.ReadShards(dirs, systems.Builtin())
	for _, dir := range dirs {
		if said := fmt.Sprint(err); !strings.Contains(said, "unreadable: "+dir) || strings.Contains(said, "remove") {
			t.Errorf("of %s it says: %s", dir, said)
		}
	}
}

func TestShardGoesOn(t *testing.T) {
	p := plan(t, 1)
	want := shards(t, p, 2)[0]
	o := results.Options{Dir: filepath.Join(t.TempDir(), "1"), Plan: p, Shard: run.Shard{Index: 1, Count: 2}}
	must(t, beginShard(t, o).Close())
	rows := filepath.Join(o.Dir+".partial", "runs.csv")
	must(t, os.Truncate(rows, int64(len(read(t, rows))-5)))
	for _, other := range []run.Shard{{}, {Index: 2, Count: 2}, {Index: 1, Count: 3}} {
		if _, err := results.Resume(results.Options{Dir: o.Dir, Plan: p, Shard: other}); !strings.Contains(fmt.Sprint(err), "the shard is 1/2 in the folder") {
			t.Errorf("going on as %v: %v", other, err)
		}
	}
	folder := beginShard(t, o)
	must(t, folder.FinishShard())
	if len(folder.Kept) != 2 {
		t.Errorf("%d runs were kept, want all but the torn one", len(folder.Kept))
	}
	must(t, os.Rename(o.Dir, o.Dir+".partial")) // as if it were killed before the last step
	must(t, beginShard(t, o).FinishShard())
	for _, name := range []string{"runs.csv", "digests.csv", "witnesses.csv", "scenario.yaml"} {
		if !bytes.Equal(read(t, o.Dir, name), read(t, want, name)) {
			t.Errorf("%s is another one", name)
		}
	}
	if _, err := results.Resume(o); !errors.Is(err, results.ErrComplete) {
		t.Errorf("going on with a complete shard: %v", err)
	}
	must(t, os.Remove(filepath.Join(o.Dir, "runs.csv")))
	if _, err := results.Resume(o); err == nil || errors.Is(err, results.ErrComplete) {
		t.Errorf("going on with a damaged shard: %v", err)
	}
}

func TestMergeGoesOn(t *testing.T) {
	s, err := results.ReadShards(shards(t, plan(t, 1), 2), systems.Builtin())
	must(t, err)
	o := results.Options{Dir: filepath.Join(t.TempDir(), "out"), Plan: s.Plan}
	folder, err := results.Create(o)
	must(t, err)
	asked := 0
	if err := folder.Fill(s, func() bool { asked++; return asked > 4 }); !errors.Is(err, sim.ErrInterrupted) {
		t.Fatal(err)
	}
	must(t, folder.Close())
	folder, err = results.Resume(o)
	must(t, err)
	kept := len(folder.Kept)
	must(t, errors.Join(folder.Fill(s, func() bool { return false }), folder.Close()))
	if rows := bytes.Count(read(t, folder.Partial(), "runs.csv"), []byte("\n")) - 1; kept != 4 || rows != 6 {
		t.Errorf("%d runs were kept, and there are %d; want 4 and 6", kept, rows)
	}
}

package cli

import (
	"fmt"
	"path/filepath"
	"strconv"
	"strings"

	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/report"
	"nines/experiments/results"
	"nines/experiments/run"
	"nines/sim/words"
)

// shardFlag takes I/N.
func shardFlag(to *run.Shard) flagValue {
	return flagValue{"I/N", "", func(text string) error {
		index, count, _ := strings.Cut(text, "/")
		if numberFlag(&to.Count, 1, results.ShardsMax).take(count) != nil {
			return fmt.Errorf("want I/N, such as 2/7 for the second of seven, with N from 1 to %d", results.ShardsMax)
		}
		if numberFlag(&to.Index, 1, to.Count).take(index) != nil {
			return fmt.Errorf("want I/N with I from 1 to %d", to.Count)
		}
		return nil
	}}
}

func (r *running) isShard() bool { return r.shard.Count > 0 }

// checkShard refuses a plan that cannot be made in shards.
func (r *running) checkShard() error {
	if !r.isShard() {
		return nil
	}
	if err := r.shard.Check(r.plan); err != nil {
		return misused("%w\nset a fixed number of runs with --replications N, from %d to %d for this study", err, r.plan.Replications, r.plan.Most())
	}
	// The merge has nothing but this copy, and would fail only after all runs.
	copied, err := document.Parse("scenario.yaml", document.Print(r.plan.File.Tree))
	if err == nil {
		_, err = decode.Tree("scenario.yaml", copied.Root, r.registry)
	}
	if err != nil {
		return misused("the shards could not be merged, because their copy of the scenario, with its files and defaults, cannot be read: %v", err)
	}
	return nil
}

// doShard makes one part of a sweep, and judges nothing.
func (r *running) doShard() error {
	switch {
	case r.into == "":
		return misused("--shard needs a folder of its own: -o DIR")
	case r.strict:
		return misused("a shard does not evaluate expectations: give --strict to nines merge")
	case r.junit.path != "":
		return misused("a shard does not evaluate expectations: give --junit to nines merge")
	}
	return r.do()
}

// finishShard keeps the runs of a shard.
func (r *running) finishShard() error {
	if err := r.folder.FinishShard(); err != nil {
		return r.misplaced(notKept(err))
	}
	return r.answerShard()
}

// shardSummary is what sweep --shard --json prints.
type shardSummary struct {
	Scenario string      `json:"scenario"`
	Seed     report.Seed `json:"seed"`
	Shard    run.Shard   `json:"shard"`
	Runs     *int64      `json:"runs,omitempty"`
	Groups   [][]int     `json:"groups,omitzero"` // in their place, with --year
	Results  string      `json:"results"`
}

// answerShard says that the shard is complete.
func (r *running) answerShard() error {
	dir := filepath.Clean(r.into)
	if r.json {
		return r.document(shardSummary{r.plan.File.Name, report.Seed(r.seed), r.shard, r.shardRuns(), r.groupNumbers(), dir})
	}
	_, err := fmt.Fprintf(r.out, "%s, in %s\n%s\n", r.shardSize(), dir, mergeAdvice(r.shard))
	return err
}

// shardRuns counts the runs of the shard. It is nil with --year.
func (r *running) shardRuns() *int64 {
	if r.year != "" {
		return nil
	}
	return new(r.shard.Runs(r.plan))
}

// shardSize says how much of the sweep the shard is.
func (r *running) shardSize() string {
	if r.year != "" {
		return fmt.Sprintf("Shard %v has %d of %s of configurations", r.shard, len(r.ownGroups()), words.Count(len(r.groups), "group"))
	}
	return "Shard " + r.shard.String() + " has " + strconv.FormatInt(r.shard.Runs(r.plan), 10) + " of " + words.Count(run.Shard{}.Runs(r.plan), "run")
}

func mergeAdvice(s run.Shard) string {
	return "for the result, merge the folders of all " + strconv.FormatInt(s.Count, 10) + ":  " + commandLine("merge") + " DIR... -o OUT"
}

func isShardFolder(dir string) bool { return isThere(filepath.Join(dir, results.ShardFile)) }

// onlyShard tells a command that needs results what the folder of a shard is good for.
func onlyShard(dir string) error {
	m, err := results.ReadShard(dir)
	if err != nil {
		return misused("%s is a shard of a sweep, and has no results yet\n%w", dir, err)
	}
	return misused("%s is shard %v of a sweep of %s, and has no results yet\n%s", dir, m.Shard, m.Sweep.Scenario.Name, mergeAdvice(m.Shard))
}

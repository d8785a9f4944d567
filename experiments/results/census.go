package results

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"nines/experiments/document"
	"nines/experiments/internal/platform/tool"
	"nines/sim/words"
)

// What can be wrong with the folders of a merge, in the order in which it is told.
const (
	missing    = "missing"
	unfinished = "unfinished"
	repeated   = "repeated"
	unreadable = "unreadable"
	damaged    = "damaged"
	foreign    = "foreign"
)

// part is a folder that was given as a shard.
type part struct {
	dir      string
	intent                  // its Shard is zero if it does not tell which it is
	manifest *ShardManifest // nil unless it is complete
	text     string         // the SHA-256 of its scenario.yaml, if it is complete and that is intact
	fault    string         // "" if nothing is wrong with it so far
	why      string
}

// census finds out which folders are the shards of one sweep.
type census struct {
	parts []*part // by the number of the shard
	model *part   // one of the sweep that most belong to; nil if no folder tells
}

// sweepID is what all shards of a sweep have in common. The name of the scenario's file is
// no part of it, because machines may keep it under different names.
type sweepID struct {
	Request
	shards int64
}

func (p *part) sweep() sweepID {
	id := sweepID{p.Request, p.Shard.Count}
	id.Scenario.Name = ""
	return id
}

func newCensus(dirs []string) *census {
	c := new(census)
	votes := make(map[sweepID]int)
	for _, dir := range dirs {
		p := identify(filepath.Clean(dir))
		if c.parts = append(c.parts, p); p.Shard.Count > 0 {
			votes[p.sweep()]++
		}
	}
	slices.SortStableFunc(c.parts, func(a, b *part) int {
		return cmp.Or(cmp.Compare(a.Shard.Index, b.Shard.Index), cmp.Compare(a.dir, b.dir))
	})
	for _, p := range c.parts {
		if p.Shard.Count > 0 && (c.model == nil || votes[p.sweep()] > votes[c.model.sweep()]) {
			c.model = p
		}
	}
	for _, p := range c.parts {
		if p.Shard.Count > 0 && p.sweep() != c.model.sweep() {
			p.fault, p.why = foreign, fmt.Sprintf("%s belongs to a different sweep than %s: %s", p.dir, c.model.dir, p.against(c.model))
		}
	}
	c.compareTexts()
	return c
}

// compareTexts demands that the shards have the very same scenario.yaml. Equal hashes are
// not enough: they ignore the order of keys, and that of sites, loads or axes changes the runs.
func (c *census) compareTexts() {
	parts := slices.DeleteFunc(c.own(), func(p *part) bool { return p.text == "" })
	votes := make(map[string]int)
	for _, p := range parts {
		votes[p.text]++
	}
	if len(votes) < 2 {
		return
	}
	model := slices.MaxFunc(parts, func(a, b *part) int { return votes[a.text] - votes[b.text] })
	for _, p := range parts {
		if p.text != model.text {
			p.fault, p.why = foreign, fmt.Sprintf("%s belongs to a different sweep than %s: %s", p.dir, model.dir, cmp.Or(otherKeys(p, model), otherOrder))
		}
	}
}

const otherOrder = "the scenario has its keys in another order, which can change the runs"

// isReordered tells whether the scenario of a folder has the hash of this one, and another text.
func (f *Folder) isReordered(dir string) bool {
	there, here := treeOf(dir), f.Plan.File.Tree
	return there != nil && document.Hash(there) == document.Hash(here) && !bytes.Equal(document.Print(there), document.Print(here))
}

// identify reads what a folder says of itself.
func identify(dir string) *part {
	p := &part{dir: dir}
	if _, err := os.Lstat(dir + partialSuffix); err == nil && vacant(dir) == nil {
		p.dir += partialSuffix
	}
	folder, err := openFolder(p.dir)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return &part{dir: dir, fault: missing, why: "there is no folder " + dir}
	case errors.Is(err, fs.ErrPermission):
		return &part{dir: dir, fault: unreadable, why: p.dir + " cannot be read: permission denied"}
	case err != nil:
		return &part{dir: dir, fault: foreign, why: err.Error()}
	}
	defer folder.Close()
	has := func(name string) bool { _, err := folder.Lstat(name); return err == nil }
	p.intent, _ = readIntent(folder) // what it does not tell stays zero
	if p.Shard.Index < 1 || p.Shard.Index > p.Shard.Count || p.Shard.Count > ShardsMax {
		p.intent = intent{}
	}
	switch m, err := readShard(folder); {
	case p.Shard.Count > 0 && (has(planFile) || p.dir != dir):
		p.fault, p.why = unfinished, fmt.Sprintf("%s (shard %v) was interrupted, or is still running", p.dir, p.Shard)
	case err == nil:
		if p.manifest = m; m.stored(folder).isIntact("scenario.yaml") {
			p.text = m.Files["scenario.yaml"]
		}
	case errors.Is(err, errNewerShard):
		p.fault, p.why = foreign, err.Error()
	case errors.Is(err, fs.ErrPermission):
		p.fault, p.why = unreadable, filepath.Join(p.dir, ShardFile)+" cannot be read: permission denied"
	case !errors.Is(err, fs.ErrNotExist):
		p.fault, p.why = damaged, err.Error()
	case has("manifest.json") || has(RequestFile) || has(planFile):
		p.fault, p.why = foreign, p.dir+" is the folder of a whole sweep or run, not of a shard"
	case strings.HasSuffix(p.dir, partialSuffix):
		p.fault, p.why = unfinished, p.dir+" was interrupted as it began"
	case has("runs.csv") || has(groupsDir):
		p.fault, p.why = damaged, p.dir+" has no "+ShardFile
	default:
		p.fault, p.why = foreign, p.dir+" is not a shard: it has no "+ShardFile
	}
	return p
}

// against tells in what the sweep of a part differs from that of another.
func (p *part) against(model *part) string {
	var what []string
	differ := func(name, is, want string) {
		if is != want {
			what = append(what, fmt.Sprintf("%s is %s, not %s", name, is, want))
		}
	}
	if p.Scenario.Hash != model.Scenario.Hash {
		what = append(what, otherScenario(p, model))
	}
	differ("the seed", fmt.Sprint(uint64(p.Seed)), fmt.Sprint(uint64(model.Seed)))
	if differ("the sweep", p.command(), model.command()); p.Year == model.Year {
		differ("the number of runs", fmt.Sprint(p.Replications), fmt.Sprint(model.Replications))
	}
	differ("the number of shards", fmt.Sprint(p.Shard.Count), fmt.Sprint(model.Shard.Count))
	differ("the version", tool.Describe(p.Tool), tool.Describe(model.Tool))
	differ("the format of the tables", fmt.Sprint(p.Format), fmt.Sprint(model.Format))
	return cmp.Or(strings.Join(what, "; "), "it was started with different options")
}

// otherScenario names the keys in which two scenarios differ, unless they are different ones.
func otherScenario(p, model *part) string {
	if p.Scenario.Name != model.Scenario.Name {
		return fmt.Sprintf("the scenario is %s, not %s", p.Scenario.Name, model.Scenario.Name)
	}
	return cmp.Or(otherKeys(p, model), "the scenario has another hash")
}

// otherKeys names the keys in which the scenarios of two parts differ; "" if it finds none.
func otherKeys(p, model *part) string {
	var paths []string
	if a, b := treeOf(model.dir), treeOf(p.dir); a != nil && b != nil {
		for _, change := range document.Differences(a, b) {
			paths = append(paths, document.Printable(change.Path))
		}
	}
	if paths == nil {
		return ""
	}
	const namedMax = 3
	return "the scenario or its settings differ in " + words.Some(paths, namedMax)
}

// treeOf returns the scenario of a folder; nil if it cannot be read.
func treeOf(dir string) *document.Node {
	folder, err := openFolder(dir)
	if err != nil {
		return nil
	}
	defer folder.Close()
	tree, _ := readTree(folder) // nil tells
	return tree
}

// own returns the complete shards of the sweep, in order.
func (c *census) own() []*part {
	return slices.DeleteFunc(slices.Clone(c.parts), func(p *part) bool { return p.fault != "" })
}

// err names all that is wrong, or is nil.
func (c *census) err() error {
	found := make(map[string][]string)
	there := make(map[int64][]string) // the folders of each shard
	for _, p := range c.parts {
		if p.fault != "" {
			found[p.fault] = append(found[p.fault], p.why)
		}
		if p.Shard.Count > 0 && p.fault != foreign {
			there[p.Shard.Index] = append(there[p.Shard.Index], p.dir)
		}
	}
	var absent []int64
	for i := int64(1); c.model != nil && i <= c.model.Shard.Count; i++ {
		if dirs := there[i]; len(dirs) > 1 {
			found[repeated] = append(found[repeated], fmt.Sprintf("shard %d/%d is in %s", i, c.model.Shard.Count, words.List(dirs, "and")))
		} else if dirs == nil {
			absent = append(absent, i)
		}
	}
	if absent != nil {
		text := fmt.Sprintf("%s %s of %d", words.Agree(len(absent), "shard", "shards"), spans(absent), c.model.Shard.Count)
		if slices.ContainsFunc(c.parts, func(p *part) bool { return p.Shard.Count == 0 && p.fault != missing && p.fault != foreign }) {
			text += ", unless among the folders below whose shard number is unknown"
		}
		found[missing] = slices.Insert(found[missing], 0, text)
	}
	var lines, advice []string
	for _, kind := range []struct{ fault, advice string }{
		{missing, "run the missing shards with the sweep's command and --shard I/N -o DIR"},
		{unfinished, "continue an unfinished shard with its command and --resume"},
		{repeated, "name each shard once"},
		{unreadable, "give this user the permission to read the shards"},
		{damaged, "copy a damaged shard again, or remove it and run it again"},
		{foreign, "omit the folders that are not shards of this sweep"},
	} {
		for _, why := range found[kind.fault] {
			lines, advice = append(lines, fmt.Sprintf("  %-11s %s", kind.fault+":", why)), words.Once(advice, kind.advice)
		}
	}
	if lines == nil {
		return nil
	}
	return fmt.Errorf("these are not the shards of one whole sweep:\n%s", strings.Join(append(lines, advice...), "\n"))
}

// spans prints ascending numbers as "2, 5-9".
func spans(numbers []int64) string {
	var texts []string
	for i := 0; i < len(numbers); i++ {
		first, text := i, strconv.FormatInt(numbers[i], 10)
		for i+1 < len(numbers) && numbers[i+1] == numbers[i]+1 {
			i++
		}
		if i > first {
			text += "-" + strconv.FormatInt(numbers[i], 10)
		}
		texts = append(texts, text)
	}
	return strings.Join(texts, ", ")
}

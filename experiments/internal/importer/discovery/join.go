package discovery

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"nines/experiments/internal/importer/environments"
	"nines/experiments/internal/importer/manifests"
	"nines/experiments/internal/importer/spans"
)

// This file combines files into descriptions. A description is a set of files that make up one deployment. Its Places
// name it in output, and its Renderers are the helm or kubectl commands that it needs. A stage is the purpose of an
// environment, ordered Production < Unmarked (no name shows it) < Staging < ... < Test.

// alternativesMax bounds the descriptions of one form, because each takes a pass over all files.
const alternativesMax = 12

// piece is a candidate part of a description: a leaf (a file, kustomization or chart), or the joined leaves of a
// directory.
type piece struct {
	*Description
	location      string         // its path
	leaves        []*Description // the files, kustomizations and charts in it
	mustListParts bool           // importing its directory would give a different result
	isWanted      bool           // it contains a leaf in joiner.wanted
}

func leaf(location string, d *Description) piece {
	return piece{Description: d, location: location, leaves: []*Description{d}, mustListParts: d.Renderers != nil}
}

func (p piece) isLeaf() bool { return p.Description == p.leaves[0] }

// joiner combines compatible pieces below a root directory into one description.
type joiner struct {
	root           string
	wanted         map[*Description]bool // the leaves that come first
	preferredStage environments.Stage
	isAsked        bool // the user chose the environment, so excluding production raises no question
}

// alternatives returns the best description of the scanned directory, and then further ones until every leaf is
// in some description or alternativesMax is reached.
func (s *survey) alternatives(leaves []piece) (all []*Description) {
	used := map[*Description]bool{}
	add := func(joined piece) {
		all = append(all, joined.Description)
		for _, d := range joined.leaves {
			used[d] = true
		}
	}
	if len(leaves) > 0 {
		add(s.joinPreferred(leaves))
	}
	for e := environments.Production; e <= environments.Test; e++ {
		for _, p := range leaves {
			startsAlternative := !used[p.Description] && len(all) < alternativesMax && p.stageBelow(s.root) == e
			if startsAlternative {
				j := joiner{root: s.root, wanted: map[*Description]bool{p.Description: true}, preferredStage: cmp.Or(e, environments.Production)}
				add(j.join(s.root, leaves))
			}
		}
	}
	return all
}

// stageBelow returns the stage in the piece's path relative to dir, or else the stage that it already has.
func (p piece) stageBelow(dir string) environments.Stage {
	rest, _ := relativeTo(dir, p.location)
	return cmp.Or(environments.Of(rest), p.stage)
}

// join combines the entries of a directory greedily in order of preference, skipping each entry that is an
// alternative to those already taken. A skipped entry that may still be needed is listed in Doubtful.
func (j joiner) join(dir string, leaves []piece) piece {
	entries := j.entries(dir, leaves)
	slices.SortStableFunc(entries, j.compare)
	holdsExamples := slices.Contains(exampleNames, path.Base(dir)) && dir != j.root
	joined := piece{Description: &Description{}, location: dir}
	for i, p := range entries {
		isOtherExample := holdsExamples && i > 0 && !p.isLeaf()
		if isOtherExample || p.contradicts(joined.Description) {
			joined.mustListParts = true
			isProduction := p.stage == environments.Production && (p.ownStage() == p.stage || p.isLeaf())
			isDeclined := j.isAsked && joined.isWanted && isProduction
			if !isDeclined && p.mayAddTo(joined.Description) {
				joined.Doubtful = append(joined.Doubtful, p.Places...)
			}
			continue
		}
		joined.Add(p.Description)
		joined.leaves = append(joined.leaves, p.leaves...)
		joined.mustListParts = joined.mustListParts || p.mustListParts
		joined.isWanted = joined.isWanted || p.isWanted
	}
	if first := entries[0]; first.stage == environments.Unmarked && first.workloads > 0 {
		joined.stage = min(joined.stage, environments.Unmarked) // a development add-on does not make the whole directory a development one
	}
	isWholeSubdirectory := !joined.mustListParts && dir != j.root
	onlyWrapsDirectory := len(entries) == 1 && !entries[0].isLeaf() // then the inner directory is the better name
	if isWholeSubdirectory && !onlyWrapsDirectory {
		joined.Places, joined.importArgs = []string{dir}, []string{dir}
	}
	slices.Sort(joined.Places)
	slices.Sort(joined.importArgs)
	return joined
}

// entries returns a piece for each entry of a directory. The files of a directory such as base
// count one by one, so that an environment can replace some of them.
func (j joiner) entries(dir string, leaves []piece) (entries []piece) {
	inner := map[string][]piece{}
	for _, p := range leaves {
		rest, _ := relativeTo(dir, p.location)
		if name, _, isDeeper := strings.Cut(rest, "/"); isDeeper {
			inner[name] = append(inner[name], p)
		} else {
			p.isWanted = j.wanted[p.Description]
			entries = append(entries, p)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(inner)) {
		if slices.Contains(baseDirNames, name) {
			entries = append(entries, j.entries(path.Join(dir, name), inner[name])...)
		} else {
			entries = append(entries, j.join(path.Join(dir, name), inner[name]))
		}
	}
	for _, p := range entries {
		p.stage = cmp.Or(p.ownStage(), p.stage)
	}
	return entries
}

// ownStage returns the stage in the piece's own file or directory name. A stage word is ignored if it merely
// starts the name of a workload, as in dev-portal.yaml.
func (p piece) ownStage() environments.Stage {
	isDamaged := slices.ContainsFunc(p.Files, func(f *File) bool { return f.Problem != nil })
	definesNothing := len(p.objects) == 0 && p.Renderers == nil && !isDamaged
	if definesNothing { // for example, a "staging" certificate issuer
		return environments.Unmarked
	}
	name := path.Base(p.location)
	for _, workload := range slices.Sorted(maps.Keys(p.objects)) {
		first, rest, _ := strings.Cut(workload, "-")
		mayBeOrdinaryWord := environments.OfWord(first) != environments.Unmarked && environments.Of(rest) == environments.Unmarked && !environments.IsUnambiguous(first) // unlike "prod"
		isNamedAfterWorkload := p.workloads > 0 && strings.HasPrefix(name, workload) && p.objects[workload][0].Kind != "Namespace"
		if mayBeOrdinaryWord && isNamedAfterWorkload {
			return environments.Of(strings.TrimPrefix(name, first))
		}
	}
	return environments.Of(name)
}

// compare orders pieces by preference: wanted pieces, then pieces of the preferred stage or of no stage, then the
// rest by stage. Larger pieces win ties.
func (j joiner) compare(a, b piece) int {
	return cmp.Or(
		trueFirst(a.isWanted, b.isWanted),
		trueFirst(j.suits(a), j.suits(b)),
		j.compareAlike(a, b),
		cmp.Compare(b.size(), a.size()))
}

func (j joiner) suits(p piece) bool {
	return p.stage == j.preferredStage || p.stage == environments.Unmarked
}

// compareAlike orders two pieces for which suits gives the same result.
func (j joiner) compareAlike(a, b piece) int {
	if !j.suits(a) {
		return cmp.Or(cmp.Compare(a.stage, b.stage), cmp.Compare(b.workloads, a.workloads))
	}
	return cmp.Or(
		cmp.Compare(j.weight(b), j.weight(a)),
		trueFirst(a.stage == j.preferredStage, b.stage == j.preferredStage),
		cmp.Compare(len(b.Renderers), len(a.Renderers)))
}

// weight counts a piece's workloads, doubled for the preferred stage. This heuristic lets production win with half
// as many workloads, because it often uses managed stores that the files do not define.
func (j joiner) weight(p piece) int {
	if p.stage == j.preferredStage {
		return 2 * p.workloads
	}
	return p.workloads
}

func (p piece) size() (bytes int) {
	for _, f := range p.Files {
		bytes += len(f.Text)
	}
	return bytes
}

// isForOtherEnvironment reports whether p belongs to another environment than d. If only one of them has a stage,
// that requires a copy of the other's workloads, such as web-dev, or a small directory of development extras.
func (p piece) isForOtherEnvironment(d *Description) bool {
	switch p.stage {
	case d.stage:
		return false
	case environments.Unmarked:
		return d.copies(p.Description)
	}
	isExtra := p.ownStage() >= environments.Development && !p.isLeaf() && p.workloads < d.workloads
	return d.stage != environments.Unmarked || isExtra || p.copies(d)
}

func runsContainers(o manifests.Identity) bool { return o.Runs }

// copies reports whether d and other have mostly the same workloads, ignoring namespaces and d's stage words.
func (d *Description) copies(other *Description) bool {
	copies := 0
	for name, named := range d.objects {
		if slices.ContainsFunc(named, runsContainers) && slices.ContainsFunc(other.objects[environments.Stem(name)], runsContainers) {
			copies++
		}
	}
	return 2*copies > min(d.workloads, other.workloads)
}

// contradicts reports whether p is an alternative to d rather than a complement. Sharing exactly half of the
// workloads unchanged is allowed, so two services that each ship the same database manifest are joined.
func (p piece) contradicts(d *Description) bool {
	n, fewer := p.overlap(d), min(p.workloads, d.workloads)
	isMostlyShared := 2*n.shared > fewer || 2*n.shared == fewer && n.changed > 0
	addsNothing := len(p.objects) > 0 && n.added == 0
	return p.isForOtherEnvironment(d) || isMostlyShared || addsNothing
}

// mayAddTo reports whether a piece that was skipped as an alternative might still be part of the deployment d.
func (p piece) mayAddTo(d *Description) bool {
	if p.stage == environments.Production && d.stage != environments.Production {
		return true
	}
	shared := p.overlap(d).shared
	hasCounterpart := d.stage != environments.Unmarked && (p.ownStage() != environments.Unmarked || p.isLeaf())
	isReplaced := p.stage > environments.Unmarked && (hasCounterpart || shared > 0 || p.copies(d))
	return !isReplaced && shared < p.workloads
}

func trueFirst(a, b bool) int { return spans.CompareBool(b, a) }

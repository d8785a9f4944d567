package discovery

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"nines/experiments/internal/importer/environments"
	"nines/experiments/internal/importer/manifests"
)

// alternativesMax bounds the descriptions of one form, because each takes a pass over all files.
const alternativesMax = 12

// piece is a file, a kustomization or a chart, or all that is joined of a directory.
type piece struct {
	*Description
	at        string
	leaves    []*Description // the files, kustomizations and charts in it
	isPartial bool           // the path of its directory would import something else
	isWanted  bool
}

func leaf(at string, d *Description) piece {
	return piece{Description: d, at: at, leaves: []*Description{d}, isPartial: d.Renderers != nil}
}

func (p piece) isLeaf() bool { return p.Description == p.leaves[0] }

// joiner makes one description of the pieces below a root.
type joiner struct {
	root      string
	wanted    map[*Description]bool // the leaves that come first
	favourite environments.Stage
	isAsked   bool // the user has named the environment, so production is not missed
}

// alternatives returns the best description, and then others until each leaf is in one.
func (s *survey) alternatives(leaves []piece) (all []*Description) {
	used := map[*Description]bool{}
	add := func(joined piece) {
		all = append(all, joined.Description)
		for _, d := range joined.leaves {
			used[d] = true
		}
	}
	if len(leaves) > 0 {
		add(s.best(leaves))
	}
	for e := environments.Production; e <= environments.Test; e++ {
		for _, p := range leaves {
			if !used[p.Description] && len(all) < alternativesMax && p.stageBelow(s.root) == e {
				j := joiner{root: s.root, wanted: map[*Description]bool{p.Description: true}, favourite: cmp.Or(e, environments.Production)}
				add(j.join(s.root, leaves))
			}
		}
	}
	return all
}

func (p piece) stageBelow(dir string) environments.Stage {
	rest, _ := below(dir, p.at)
	return cmp.Or(environments.Of(rest), p.stage)
}

// join takes the entries of a directory by preference, and leaves out each that contradicts those before it.
func (j joiner) join(dir string, leaves []piece) piece {
	entries := j.entries(dir, leaves)
	slices.SortStableFunc(entries, j.compare)
	holdsExamples := slices.Contains(exampleNames, path.Base(dir)) && dir != j.root
	joined := piece{Description: &Description{}, at: dir}
	for i, p := range entries {
		isOtherExample := holdsExamples && i > 0 && !p.isLeaf()
		if isOtherExample || p.contradicts(joined.Description) {
			joined.isPartial = true
			isDeclined := j.isAsked && joined.isWanted && p.stage == environments.Production && (p.ownStage() == p.stage || p.isLeaf())
			if !isDeclined && p.mayAddTo(joined.Description) {
				joined.Doubtful = append(joined.Doubtful, p.Places...)
			}
			continue
		}
		joined.Add(p.Description)
		joined.leaves = append(joined.leaves, p.leaves...)
		joined.isPartial = joined.isPartial || p.isPartial
		joined.isWanted = joined.isWanted || p.isWanted
	}
	if first := entries[0]; first.stage == environments.Unmarked && first.workloads > 0 {
		joined.stage = min(joined.stage, environments.Unmarked) // an addition for developers does not make all of it theirs
	}
	if !joined.isPartial && dir != j.root && (len(entries) > 1 || entries[0].isLeaf()) {
		joined.Places, joined.paths = []string{dir}, []string{dir}
	}
	slices.Sort(joined.Places)
	slices.Sort(joined.paths)
	return joined
}

// entries returns a piece for each entry of a directory. The files of a directory such as base
// count one by one, so that an environment can replace some of them.
func (j joiner) entries(dir string, leaves []piece) (entries []piece) {
	inner := map[string][]piece{}
	for _, p := range leaves {
		rest, _ := below(dir, p.at)
		if name, _, isDeeper := strings.Cut(rest, "/"); isDeeper {
			inner[name] = append(inner[name], p)
		} else {
			p.isWanted = j.wanted[p.Description]
			entries = append(entries, p)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(inner)) {
		if slices.Contains(sharedNames, name) {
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

// ownStage is the one that its name tells. A workload such as dev-portal or preview gives its file none.
func (p piece) ownStage() environments.Stage {
	isDamaged := slices.ContainsFunc(p.Files, func(f *File) bool { return f.Problem != nil })
	if len(p.objects) == 0 && p.Renderers == nil && !isDamaged { // such as the issuers of certificates
		return environments.Unmarked
	}
	name := path.Base(p.at)
	for _, workload := range slices.Sorted(maps.Keys(p.objects)) {
		first, rest, _ := strings.Cut(workload, "-")
		isOrdinary := environments.OfWord(first) != environments.Unmarked && environments.Of(rest) == environments.Unmarked && !environments.IsUnambiguous(first)
		if isOrdinary && p.workloads > 0 && strings.HasPrefix(name, workload) && p.objects[workload][0].Kind != "Namespace" {
			return environments.Of(strings.TrimPrefix(name, first))
		}
	}
	return environments.Of(name)
}

// compare puts first the wanted piece, then those of the favourite stage or of none, and then the others by their stages.
func (j joiner) compare(a, b piece) int {
	return cmp.Or(
		trueFirst(a.isWanted, b.isWanted),
		trueFirst(j.suits(a), j.suits(b)),
		j.compareAlike(a, b),
		cmp.Compare(b.size(), a.size()))
}

func (j joiner) suits(p piece) bool {
	return p.stage == j.favourite || p.stage == environments.Unmarked
}

// compareAlike orders two pieces of which both or neither suit.
func (j joiner) compareAlike(a, b piece) int {
	if !j.suits(a) {
		return cmp.Or(cmp.Compare(a.stage, b.stage), cmp.Compare(b.workloads, a.workloads))
	}
	return cmp.Or(
		cmp.Compare(j.weight(b), j.weight(a)),
		trueFirst(a.stage == j.favourite, b.stage == j.favourite),
		cmp.Compare(len(b.Renderers), len(a.Renderers)))
}

// weight lets the favourite stage win with half of the workloads, because it may have its stores elsewhere.
func (j joiner) weight(p piece) int {
	if p.stage == j.favourite {
		return 2 * p.workloads
	}
	return p.workloads
}

func trueFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	}
	return 1
}

func (p piece) size() (bytes int) {
	for _, f := range p.Files {
		bytes += len(f.Text)
	}
	return bytes
}

// isForOtherEnvironment also holds for a copy such as web-dev, and for a small directory of what only developers run.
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

func runs(o manifests.Identity) bool { return o.Runs }

// copies tells that most of its workloads are in another description too, apart from namespaces and words such as dev.
func (d *Description) copies(other *Description) bool {
	copies := 0
	for name, named := range d.objects {
		if slices.ContainsFunc(named, runs) && slices.ContainsFunc(other.objects[environments.Stem(name)], runs) {
			copies++
		}
	}
	return 2*copies > min(d.workloads, other.workloads)
}

// contradicts tells an alternative from a complement. Two services that each bring a copy of one store are joined.
func (p piece) contradicts(d *Description) bool {
	n, fewer := p.overlap(d), min(p.workloads, d.workloads)
	isMostlyShared := 2*n.shared > fewer || 2*n.shared == fewer && n.changed > 0
	addsNothing := len(p.objects) > 0 && n.added == 0
	return p.isForOtherEnvironment(d) || isMostlyShared || addsNothing
}

// mayAddTo tells whether it could be wrong to leave a piece out.
func (p piece) mayAddTo(d *Description) bool {
	if p.stage == environments.Production && d.stage != environments.Production {
		return true
	}
	shared := p.overlap(d).shared
	hasCounterpart := d.stage != environments.Unmarked && (p.ownStage() != environments.Unmarked || p.isLeaf())
	isReplaced := p.stage > environments.Unmarked && (hasCounterpart || shared > 0 || p.copies(d))
	return !isReplaced && shared < p.workloads
}

package discovery

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"nines/experiments/internal/importer/environment"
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
	wanted    *Description // a leaf that must be in it; may be nil
	favourite environment.Stage
}

// alternatives returns the best description, and then others until each leaf is in one.
func alternatives(root string, leaves []piece) (all []*Description) {
	used := map[*Description]bool{}
	add := func(j joiner) {
		joined := j.join(root, leaves)
		all = append(all, joined.Description)
		for _, d := range joined.leaves {
			used[d] = true
		}
	}
	if len(leaves) > 0 {
		add(joiner{root: root, favourite: environment.Production})
	}
	for e := environment.Production; e <= environment.Test; e++ {
		for _, p := range leaves {
			if !used[p.Description] && len(all) < alternativesMax && p.stageBelow(root) == e {
				add(joiner{root, p.Description, cmp.Or(e, environment.Production)})
			}
		}
	}
	return all
}

func (p piece) stageBelow(dir string) environment.Stage {
	rest, _ := below(dir, p.at)
	return cmp.Or(environment.Of(rest), p.stage)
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
			if p.mayAddTo(joined.Description) {
				joined.Doubtful = append(joined.Doubtful, p.Places...)
			}
			continue
		}
		joined.Add(p.Description)
		joined.leaves = append(joined.leaves, p.leaves...)
		joined.isPartial = joined.isPartial || p.isPartial
		joined.isWanted = joined.isWanted || p.isWanted
	}
	if first := entries[0]; first.stage == environment.Unmarked && first.workloads > 0 {
		joined.stage = min(joined.stage, environment.Unmarked) // an addition for developers does not make all of it theirs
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
			p.isWanted = p.Description == j.wanted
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
func (p piece) ownStage() environment.Stage {
	isDamaged := slices.ContainsFunc(p.Files, func(f *File) bool { return f.Problem != nil })
	if len(p.objects) == 0 && p.Renderers == nil && !isDamaged { // such as the issuers of certificates
		return environment.Unmarked
	}
	name := path.Base(p.at)
	for workload := range p.objects {
		first, rest, _ := strings.Cut(workload, "-")
		isOrdinary := environment.OfWord(first) != environment.Unmarked && environment.Of(rest) == environment.Unmarked && !environment.IsUnambiguous(first)
		if isOrdinary && p.workloads > 0 && strings.HasPrefix(name, workload) && p.objects[workload][0].Kind != "Namespace" {
			return environment.Of(strings.TrimPrefix(name, first))
		}
	}
	return environment.Of(name)
}

func (j joiner) compare(a, b piece) int { return slices.Compare(j.rank(a), j.rank(b)) }

// rank puts the larger piece first. That of the favourite environment needs only half of the workloads,
// because it may have its stores elsewhere.
func (j joiner) rank(p piece) []int {
	switch size := p.size(); {
	case p.isWanted:
		return nil
	case p.stage == j.favourite:
		return []int{0, -2 * p.workloads, 0, -len(p.Renderers), -size}
	case p.stage == environment.Unmarked:
		return []int{0, -p.workloads, 1, -len(p.Renderers), -size}
	default:
		return []int{1, int(p.stage), -p.workloads, -size}
	}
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
	case environment.Unmarked:
		return d.copies(p.Description)
	}
	isExtra := p.ownStage() >= environment.Development && !p.isLeaf() && p.workloads < d.workloads
	return d.stage != environment.Unmarked || isExtra || p.copies(d)
}

func runs(o manifests.Identity) bool { return o.Runs }

// copies tells that most of its workloads are in another description too, apart from namespaces and words such as dev.
func (d *Description) copies(other *Description) bool {
	copies := 0
	for name, named := range d.objects {
		if slices.ContainsFunc(named, runs) && slices.ContainsFunc(other.objects[environment.Stem(name)], runs) {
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
	if p.stage == environment.Production && d.stage != environment.Production {
		return true
	}
	shared := p.overlap(d).shared
	hasCounterpart := d.stage != environment.Unmarked && (p.ownStage() != environment.Unmarked || p.isLeaf())
	isReplaced := p.stage > environment.Unmarked && (hasCounterpart || shared > 0 || p.copies(d))
	return !isReplaced && shared < p.workloads
}

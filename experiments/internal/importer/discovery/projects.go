package discovery

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"nines/experiments/internal/importer/environments"
	"nines/sim/words"
)

// This file finds Compose projects. A description is a set of files that make up one deployment. A claimed file is
// part of another project. An outline is a partly decoded Compose file. Doubtful lists excluded files that may belong
// to the deployment after all. A stage is the purpose of an environment, ordered Production < Unmarked (no name shows
// it) < Staging < ... < Test.

// docker compose takes the first of each list that a directory has.
var (
	defaultNames  = []string{"compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"}
	overrideNames = []string{"compose.override.yml", "compose.override.yaml", "docker-compose.override.yml", "docker-compose.override.yaml"}
)

// projects returns the ways to run the Compose files, the best first.
func (s *survey) projects() (all []*Description) {
	for _, f := range s.unclaimed(Compose) {
		s.composeFiles[f.dir()] = append(s.composeFiles[f.dir()], f)
		s.claimReferences(f)
	}
	for _, f := range s.unclaimed(Compose) {
		for _, stack := range s.stacks(f) {
			all = append(all, s.project(stack))
		}
	}
	slices.SortStableFunc(all, func(a, b *Description) int { return slices.Compare(s.rank(a), s.rank(b)) })
	s.markRequestedProjects(all)
	slices.SortStableFunc(all, requestedFirst)
	return s.joinByNetworks(all)
}

// claimReferences claims what a file includes or extends. The main file stays a project, even if tests build on it.
func (s *survey) claimReferences(f *File) {
	for _, target := range s.outline(f).references(f.dir()) {
		_, isAbove := relativeTo(path.Dir(target), f.Path)
		isMain := isAbove && slices.Contains(defaultNames, path.Base(target))
		isPart := target != f.Path && !isMain
		s.claimed[target] = s.claimed[target] || isPart
	}
}

// stacks returns the likely ways to run f, best first. Each is a list of files, as for "docker compose -f A -f B".
func (s *survey) stacks(f *File) [][]*File {
	o, siblings := s.outline(f), s.composeFiles[f.dir()]
	base, override := baseAmong(siblings), firstNamed(siblings, overrideNames)
	// An incomplete file may override a base in a parent directory.
	lacksBase := func() bool { return (base == nil || base == f) && !o.canRunAlone() }
	for dir := f.dir(); lacksBase() && dir != path.Dir(dir); {
		dir = path.Dir(dir)
		base = cmp.Or(baseAmong(s.composeFiles[dir]), base)
	}
	isForeign := base == nil && !o.canRunAlone() && FormByName(f.Path) != Compose
	switch {
	case isForeign:
		return nil // the settings of some other program
	case f == base && override != nil:
		return [][]*File{{f, override}}
	case f == base, base == nil, slices.Contains(o.references(f.dir()), base.Path):
		return [][]*File{{f}}
	case f == override && f.dir() == base.dir():
		return nil // already part of the base's stack
	case !o.canRunAlone():
		return [][]*File{{base, f}}
	case slices.Contains(defaultNames, path.Base(f.Path)) || !o.Include.IsZero():
		return [][]*File{{f}}
	case o.isOverrideOf(s.outline(base)) || isNamedAsBase(base):
		return [][]*File{{base, f}}
	case environments.Of(path.Base(f.Path)) == environments.Production:
		return [][]*File{{f}, {base, f}}
	}
	return [][]*File{{f}}
}

func firstNamed(files []*File, names []string) *File {
	for _, name := range names {
		if i := slices.IndexFunc(files, func(f *File) bool { return path.Base(f.Path) == name }); i >= 0 {
			return files[i]
		}
	}
	return nil
}

// baseAmong returns the Compose file that the others in its directory override, or nil.
func baseAmong(files []*File) *File {
	base := firstNamed(files, defaultNames)
	if i := slices.IndexFunc(files, isNamedAsBase); base == nil && i >= 0 {
		return files[i]
	}
	return base
}

func isNamedAsBase(f *File) bool {
	return slices.ContainsFunc(environments.Words(path.Base(f.Path)), func(word string) bool { return slices.Contains(baseDirNames, word) })
}

// project describes a stack of Compose files. The path of the last file determines its stage.
func (s *survey) project(files []*File) *Description {
	d := Plain(files...)
	d.Form, d.Projects = Compose, [][]*File{files}
	last, _ := relativeTo(s.root, files[len(files)-1].Path)
	d.stage = environments.Of(last)
	for _, f := range files {
		for name := range s.outline(f).Services {
			d.defineWorkload(name)
		}
	}
	return d
}

// rank returns the sort key of a Compose project. Keys are compared element by element, and lower is better.
func (s *survey) rank(d *Description) []int {
	last := d.Files[len(d.Files)-1]
	rest, _ := relativeTo(s.root, last.dir())
	dirs := strings.FieldsFunc(rest, func(r rune) bool { return r == '/' })
	unrelatedDirs := 0
	for _, name := range dirs {
		if !IsForDeployment(name) && environments.Of(name) == environments.Unmarked {
			unrelatedDirs++
		}
	}
	nameWords, services := len(environments.Words(path.Base(last.Path))), len(s.outline(last).Services)
	if s.isDefault(d.Files) {
		nameWords, services = 0, d.workloads
	}
	return []int{
		int(max(d.stage, environments.Unmarked)), // production or unmarked, before staging and the rest
		unrelatedDirs,                            // the whole repository's project, before that of one service or tool
		int(d.stage),                             // production before unmarked
		len(dirs),                                // close to the root
		nameWords,                                // the default file name, then short names
		-services,
	}
}

// isDefault reports whether docker compose takes these files when none is named.
func (s *survey) isDefault(stack []*File) bool {
	first, last := stack[0], stack[len(stack)-1]
	hasNoOther := first == last || slices.Contains(overrideNames, path.Base(last.Path))
	return hasNoOther && first == firstNamed(s.composeFiles[first.dir()], defaultNames)
}

// joinByNetworks merges into the best project, all[0], the projects in other directories that share a Docker
// network with it. A project that redefines one of its services remains an alternative.
func (s *survey) joinByNetworks(all []*Description) []*Description {
	for i := 1; i < len(all); i++ {
		best, d := all[0], all[i]
		isBeside := func(f *File) bool { return f.dir() == d.Files[0].dir() }
		isLesser := d.stage > max(best.stage, environments.Unmarked)
		switch {
		case isLesser, slices.ContainsFunc(best.Files, isBeside), !s.shareNetwork(best, d):
		case d.Overlaps(best):
			if d.overlap(best).added > 0 {
				best.Doubtful = words.Once(best.Doubtful, d.Places[0])
			}
		default:
			best.Add(d)
			best.importArgs = nil // list directories, because named files would be merged as overrides
			for _, files := range best.Projects {
				best.importArgs = append(best.importArgs, files[0].dir())
			}
			all, i = slices.Delete(all, i, i+1), 0 // start again, because d may add networks
		}
	}
	return all
}

func (s *survey) shareNetwork(a, b *Description) bool {
	networks := func(d *Description) (names []string) {
		for _, f := range d.Files {
			names = append(names, s.outline(f).sharedNetworks()...)
		}
		return names
	}
	return slices.ContainsFunc(networks(b), func(name string) bool { return slices.Contains(networks(a), name) })
}

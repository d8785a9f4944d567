package discovery

import (
	"cmp"
	"slices"
	"strings"

	"nines/experiments/internal/importer/environments"
)

// This file applies --environment. A description is a set of files that make up one deployment. A piece is a
// candidate part of one, and a leaf is a single file, kustomization or chart. environments.Means matches a name or
// its synonym. A stage is the purpose of an environment, ordered Production < Unmarked (no name shows it) < Staging <
// ... < Test.

// wanted returns the pieces of the requested environment. Matches by name take precedence over matches by stage, so
// that "qa" does not also select "uat", which has the same stage. It returns nil for production, which is preferred
// anyway.
func (s *survey) wanted(all []piece) map[*Description]bool {
	if s.environment == "" || environments.Means(s.environment, "production") {
		return nil
	}
	byName, byStage := map[*Description]bool{}, map[*Description]bool{}
	for _, p := range all {
		for _, label := range s.labels(p) {
			if !environments.Means(s.environment, label) {
				continue
			}
			byStage[p.Description] = true
			if slices.Contains(environments.Words(label), strings.ToLower(s.environment)) {
				byName[p.Description] = true
			}
		}
	}
	if len(byName) > 0 {
		return byName
	}
	return byStage
}

// labels returns the names that may tell the environment of a piece: its namespaces, and the parts of its path.
func (s *survey) labels(p piece) (all []string) {
	for _, named := range p.objects {
		for _, o := range named {
			all = append(all, o.Namespace)
		}
	}
	if isEmpty := all == nil && p.Renderers == nil; isEmpty || !s.admits(p.stageBelow(s.root)) {
		return all
	}
	rest, _ := relativeTo(s.root, p.location)
	return append(all, strings.FieldsFunc(rest, func(r rune) bool { return r == '/' || r == '.' })...)
}

// admits reports whether a stage does not contradict the wanted environment.
func (s *survey) admits(stage environments.Stage) bool {
	wanted := environments.Of(s.environment)
	return stage == wanted || stage == environments.Unmarked || wanted == environments.Unmarked
}

// preferredStage returns the stage of the requested environment. The default is production.
func (s *survey) preferredStage() environments.Stage {
	return cmp.Or(environments.Of(s.environment), environments.Production)
}

// joinPreferred joins the leaves of the wanted environment, or else those of production.
func (s *survey) joinPreferred(leaves []piece) piece {
	if wanted := s.wanted(leaves); len(wanted) > 0 {
		j := joiner{root: s.root, wanted: wanted, preferredStage: s.preferredStage(), isAsked: true}
		if joined := j.join(s.root, leaves); s.admits(joined.stage) {
			joined.IsAskedFor = true
			return joined
		}
	}
	return joiner{root: s.root, preferredStage: environments.Production}.join(s.root, leaves)
}

// markRequestedProjects sets IsAskedFor on the Compose projects whose last file belongs to the requested environment.
func (s *survey) markRequestedProjects(all []*Description) {
	var pieces []piece
	for _, d := range all {
		pieces = append(pieces, leaf(d.Files[len(d.Files)-1].Path, d))
	}
	for d := range s.wanted(pieces) {
		d.IsAskedFor = true
	}
}

func requestedFirst(a, b *Description) int { return trueFirst(a.IsAskedFor, b.IsAskedFor) }

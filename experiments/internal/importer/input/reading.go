package input

import (
	"encoding/json"
	"slices"
	"strings"

	"nines/experiments/internal/importer/compose"
	"nines/experiments/internal/importer/discovery"
	"nines/experiments/internal/importer/workload"
)

// This file converts descriptions to workloads. A description is a set of files that make up one deployment.

// reading is the result of converting a description to workloads.
type reading struct {
	workloads []workload.Workload
	notes     []string
	project   *compose.Project // nil for manifests
	err       error
}

// readingOf converts a description to workloads. It caches the result, because this dominates the time of a large
// import.
func (s *search) readingOf(d *discovery.Description) *reading {
	if known := s.readings[d]; known != nil {
		return known
	}
	r := new(reading)
	if !isCompose(d) {
		r.workloads, r.notes = d.Objects().Workloads()
	} else if r.project, r.err = s.loadProject(d); r.err == nil {
		r.workloads, r.notes = r.project.Workloads()
	}
	s.readings[d] = r
	return r
}

func (r *reading) isProfileGuessed() bool { return r.project != nil && r.project.IsProfileGuessed }

// startsApplication reports whether the description runs application code, not just stores and tools, without a
// guessed profile.
func (r *reading) startsApplication() bool {
	return !r.isProfileGuessed() && slices.ContainsFunc(r.workloads, workload.Workload.IsApplication)
}

// loadProject loads the Compose files of a description. Several joined projects are loaded as includes of one file.
func (s *search) loadProject(d *discovery.Description) (*compose.Project, error) {
	var files []compose.File
	for _, f := range d.Files {
		if f.Problem != nil {
			return nil, f.Problem
		}
		files = append(files, compose.File{Path: f.Path, Text: f.Text})
	}
	o := compose.Options{Profiles: s.Profiles}
	if files[0].Path != stdinName { // which has no directory
		o.Read, o.List = s.textForProject, s.List // for the files and directories that the project refers to
	}
	if len(d.Projects) > 1 {
		files = []compose.File{including(d.Projects)}
	}
	return compose.Load(files, o)
}

// including returns a file that includes several projects, so that each keeps its directory and its .env.
func including(projects [][]*discovery.File) compose.File {
	text := "include:\n"
	for _, files := range projects {
		var paths []string
		for _, f := range files {
			paths = append(paths, strings.ReplaceAll(f.Path, "$", "$$"))
		}
		list, _ := json.Marshal(paths) // strings cannot fail
		text += "  - path: " + string(list) + "\n"
	}
	return compose.File{Path: "the joined projects", Text: []byte(text)}
}

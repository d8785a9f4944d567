package input

import (
	"path"
	"strings"

	"nines/experiments/internal/importer/appconfig"
)

// This file collects files such as application.yml. A root is a directory that the user gave, or all individually
// named files. The tier likely excludes tests, examples and vendored code.

// readAppConfigs adds the application configuration files of a root. A .env file that the deployment refers to is
// skipped, because it has been read as part of the deployment.
func (s *search) readAppConfigs(r *root) {
	for _, name := range r.configs {
		isManifest := s.parsed[name] != nil && s.parsed[name].Problem == nil // such as an Application of Argo CD
		isOfDeployment := path.Base(name) == ".env" && (s.referred[name] || s.ofProjects[name])
		if isManifest || isOfDeployment {
			continue
		}
		dirs := strings.Split(path.Dir(strings.TrimPrefix(name, r.path+"/")), "/")
		s.Configs = append(s.Configs, appconfig.File{Path: name, Dirs: dirs, Text: s.Text(name)})
	}
}

// isConfig is also true of pipes and of links that cannot be followed, so that reading them leaves a note.
func (e entry) isConfig() bool {
	return !e.mode.IsDir() && appconfig.Is(e.path) && tierOfFile(path.Base(e.path)) == likely
}

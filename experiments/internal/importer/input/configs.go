package input

import (
	"path"
	"strings"

	"nines/experiments/internal/importer/appconfig"
)

// readConfigs adds the applications' own configuration. A .env that a description refers to is that one's.
func (s *search) readConfigs(r *root) {
	for _, name := range r.configs {
		isManifest := s.parsed[name] != nil && s.parsed[name].Problem == nil // such as an Application of Argo CD
		if isManifest || path.Base(name) == ".env" && s.referred[name] {
			continue
		}
		dirs := strings.Split(path.Dir(strings.TrimPrefix(name, r.path+"/")), "/")
		s.Configs = append(s.Configs, appconfig.File{Path: name, Dirs: dirs, Text: s.Text(name)})
	}
}

func (e entry) isConfig() bool {
	return e.mode.IsRegular() && appconfig.Is(e.path) && e.tier() == likely
}

package compose

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"nines/experiments/document"
	"nines/experiments/internal/importer/workload"
)

// redisOptions lists the imported options of redis-server with their valid values. Nothing else is copied from a
// command, because it may hold a password.
var redisOptions = map[string][]string{"--appendonly": {"yes", "no"}, "--appendfsync": {"always", "everysec", "no"}}

// commandSettings returns the product settings that the service's command gives, and whether it has other options.
func (s Service) commandSettings(product string) (settings []document.Entry, hasOthers bool) {
	// One argument may hold several words, as after sh -c.
	args := strings.Fields(strings.ToLower(strings.Join(slices.Concat(s.Entrypoint, s.Command), " ")))
	values := map[string]string{}
	for i, arg := range args {
		var value string
		if i+1 < len(args) {
			value = strings.Trim(args[i+1], `"'`)
		}
		isAssignment := arg == "-c" && strings.Contains(value, "=") // postgres -c fsync=off
		if product == "redis" && slices.Contains(redisOptions[arg], value) {
			values[strings.TrimPrefix(arg, "--")] = value
		} else if strings.HasPrefix(arg, "--") || isAssignment {
			hasOthers = true
		}
	}
	for _, name := range slices.Sorted(maps.Keys(values)) {
		settings = append(settings, textKey(name, values[name]))
	}
	return settings, hasOthers
}

// notesOnIgnoredSettings names the stores and proxies whose mounted files or commands may hold settings that the
// scenario lacks. all[i] belongs to p.Services[i].
func (p *Project) notesOnIgnoredSettings(all []workload.Workload) (notes []string) {
	var withFiles, withOptions []string
	for i, s := range p.Services {
		if all[i].Product == "" && all[i].Role != workload.Proxy { // only stores and brokers have a Product
			continue
		}
		if slices.ContainsFunc(s.Mounted, func(f File) bool { return isConfiguration(f.Path) }) {
			withFiles = append(withFiles, s.Name)
		}
		if _, hasOthers := s.commandSettings(all[i].Product); hasOthers {
			withOptions = append(withOptions, s.Name)
		}
	}
	if withFiles != nil {
		notes = append(notes, fmt.Sprintf("Tuning in the mounted files of %s was not applied, such as timeouts, retries, health checks and persistence. Add it with --with FILE.", quotedList(withFiles)))
	}
	if withOptions != nil {
		notes = append(notes, fmt.Sprintf("Tuning in the command of %s was not applied, unless the scenario shows it. Add it with --with FILE.", quotedList(withOptions)))
	}
	return notes
}

package compose

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"nines/experiments/internal/importer/environment"
)

// services decodes those of a model, and reads the files of those that run.
func (l *loader) services(model *node, envProfiles string) {
	defined := model.get("services")
	names := defined.keys()
	if len(names) > servicesMax {
		l.fail(defined.at, "the project has %d services, far more than an import takes", len(names))
		return
	}
	var all []Service
	for _, name := range names {
		all = append(all, l.service(name, defined.fields[name]))
	}
	l.choose(all, l.activeProfiles(all, envProfiles))
	secrets := l.secretFiles(model)
	for i := range l.project.Services {
		s := &l.project.Services[i]
		n := defined.fields[s.Name]
		if cmp.Or(n.get("image"), n.get("build"), n.get("provider"), n.get("extends")) == nil && !l.project.unreadInclude {
			l.fail(n.at, "the service %s has neither an image nor a build: if this file overrides another, name both", s.Name)
		}
		l.environment(s, n)
		s.Mounted, s.unreadMount = l.mounted(n, model.get("configs"), secrets)
	}
}

// activeProfiles refuses an unknown profile of the options, because a misspelt one would leave services out.
func (l *loader) activeProfiles(all []Service, envProfiles string) map[string]bool {
	wanted := l.options.Profiles
	if len(wanted) == 0 {
		wanted = strings.Split(envProfiles, ",")
	}
	active := map[string]bool{}
	for _, name := range wanted {
		active[strings.TrimSpace(name)] = true
	}
	var known []string
	for _, s := range all {
		known = append(known, s.Profiles...)
	}
	for _, name := range l.options.Profiles {
		if l.err == nil && name != "*" && !slices.Contains(known, name) {
			l.err = fmt.Errorf("no service has the profile %q: the Compose files have %s", name, cmp.Or(listed(known), "none"))
		}
	}
	if i := slices.IndexFunc(known, isProduction); i >= 0 && len(l.options.Profiles) == 0 && envProfiles == "" {
		active[known[i]] = true
		l.note("No profile was chosen, so %s is taken.", known[i])
	}
	return active
}

func isProduction(profile string) bool { return slices.Contains(environment.ProductionNames, profile) }

// choose keeps the services that run, and notes the others.
func (l *loader) choose(all []Service, active map[string]bool) {
	var inactive, profiles, empty []string
	isActive := func(profile string) bool { return active[profile] || active["*"] }
	for _, s := range all {
		switch {
		case s.Profiles != nil && !slices.ContainsFunc(s.Profiles, isActive):
			inactive, profiles = append(inactive, s.Name), append(profiles, s.Profiles...)
		case s.Replicas == 0:
			empty = append(empty, s.Name)
		default:
			l.project.Services = append(l.project.Services, s)
		}
	}
	l.project.Inactive = inactive
	if inactive != nil {
		l.note("Left out, because no active profile starts them: %s. With --profile, choose from %s.", listed(inactive), listed(profiles))
	}
	if empty != nil {
		l.note("Left out, because they have 0 replicas: %s.", listed(empty))
	}
}

const listedMax = 20

// listed joins names in order for a sentence.
func listed(names []string) string {
	names = slices.Compact(slices.Sorted(slices.Values(names)))
	if more := len(names) - listedMax; more > 0 {
		return fmt.Sprintf("%s and %d more", strings.Join(names[:listedMax], ", "), more)
	}
	return strings.Join(names, ", ")
}

package compose

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"nines/experiments/internal/importer/environments"
	"nines/experiments/internal/importer/workload"
	"nines/sim/words"
)

// AllProfiles is the name that starts every service.
const AllProfiles = "*"

// ErrNoProfile tells that the options name a profile which the project lacks.
var ErrNoProfile = errors.New("no service has the profile")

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
		if l.err == nil && name != AllProfiles && !slices.Contains(known, name) {
			l.err = fmt.Errorf("%w %q: the Compose files have %s", ErrNoProfile, name, cmp.Or(listed(known), "none"))
		}
	}
	if len(l.options.Profiles) == 0 && envProfiles == "" {
		if profile := l.defaultProfile(all, known); profile != "" {
			active[profile] = true
			l.note("No profile was chosen, so %s is taken.", profile)
		}
	}
	return active
}

// defaultProfile returns that of production, or else one without which no application would run, or "".
func (l *loader) defaultProfile(all []Service, known []string) string {
	for _, profile := range environments.ProductionNames {
		if slices.Contains(known, profile) {
			return profile
		}
	}
	profile := profileOfApplication(all)
	l.project.IsProfileGuessed = profile != ""
	return profile
}

// profileOfApplication returns the profile of the best stage that starts most of the application.
// It returns "" if a part of that runs without any.
func profileOfApplication(all []Service) string {
	starts := map[string]int{}
	for _, s := range all {
		if s.Replicas == 0 || !s.outline().IsApplication() {
			continue
		}
		if s.Profiles == nil {
			return ""
		}
		for _, profile := range s.Profiles {
			starts[profile]++
		}
	}
	maps.DeleteFunc(starts, func(profile string, _ int) bool { return environments.Of(profile) == environments.Test })
	if len(starts) == 0 {
		return ""
	}
	return slices.MinFunc(slices.Collect(maps.Keys(starts)), func(a, b string) int {
		return cmp.Or(cmp.Compare(environments.Of(a), environments.Of(b)), starts[b]-starts[a], cmp.Compare(a, b))
	})
}

// outline is what a service runs, as far as that is known before its variables and files are read.
func (s Service) outline() workload.Workload {
	return workload.Workload{Program: workload.Identify(s.signs()), Image: s.Image}
}

// choose keeps the services that run, and notes the others.
func (l *loader) choose(all []Service, active map[string]bool) {
	var inactive, profiles, empty []string
	isActive := func(profile string) bool { return active[profile] || active[AllProfiles] }
	for _, s := range all {
		switch {
		case s.Profiles != nil && !slices.ContainsFunc(s.Profiles, isActive):
			inactive, profiles = append(inactive, s.Name), append(profiles, s.Profiles...)
			if !s.outline().Role.IsAuxiliary() {
				l.project.Inactive = append(l.project.Inactive, s.Name)
			}
		case s.Replicas == 0:
			empty = append(empty, s.Name)
		default:
			l.project.Services = append(l.project.Services, s)
		}
	}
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
	return words.Some(slices.Compact(slices.Sorted(slices.Values(names))), listedMax)
}

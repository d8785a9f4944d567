package appconfig

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"nines/experiments/internal/importer/environments"
	"nines/experiments/internal/importer/workload"
)

// This file applies the precedence of profiles. A section is a part of a file that a profile activates. A stage is
// the purpose of an environment, such as production, or Unmarked. environments.Means matches a name or its synonym.

// values maps normalized keys (see normalizedKey) to values. Several values of one key are joined by commas.
type values map[string]string

func valuesOf(settings []workload.Setting) values {
	lists, all := map[string][]string{}, values{}
	for _, s := range settings {
		key := normalizedKey(s.Name)
		lists[key] = append(lists[key], s.Value)
	}
	for key, list := range lists {
		all[key] = strings.Join(slices.Compact(list), ",")
	}
	return all
}

func (v values) lookUp(name string) (value string, known bool) {
	value, known = v[normalizedKey(name)]
	return value, known
}

var option = regexp.MustCompile(`(?:^|\s)-[-Dd]([\w.:-]+)=(\S*)`)

// deployedValues returns the values that the deployment passes to workloads in variables, command-line options and
// mounted files.
func deployedValues(owners ...*workload.Workload) values {
	var all []workload.Setting
	for _, w := range owners {
		for _, s := range w.Settings {
			all = append(all, s)
			for _, m := range option.FindAllStringSubmatch(s.Value, -1) {
				all = append(all, workload.Setting{Name: m[1], Value: m[2]})
			}
			if Is("config/" + s.Name) { // a mounted configuration file; Is accepts those of Rails only in config/
				for _, mounted := range (File{Path: s.Name, Text: s.Value}).sections() {
					all = append(all, mounted.settings...)
				}
			}
		}
	}
	return valuesOf(all)
}

var (
	profileKeys = strings.Fields("nodeenv appenv railsenv dotnetenvironment aspnetcoreenvironment springprofilesinclude springprofilesactive")
	profileName = regexp.MustCompile(`!?[\w-]+`)
)

// profiles returns the profiles that variables such as SPRING_PROFILES_ACTIVE or RAILS_ENV select.
func (v values) profiles() (all []string) {
	for _, key := range profileKeys {
		all = append(all, profileName.FindAllString(workload.Expand(v[key], v.lookUp), -1)...)
	}
	return all
}

func hasStage(profile string) bool { return environments.Of(profile) != environments.Unmarked }

// activeProfiles returns the active profiles, from lowest to highest precedence. given holds the deployment's
// values. A stage such as "dev" that only the files select is a default for developers, and is ignored.
func activeProfiles(all []section, given values, environment string) (active []string) {
	for _, s := range all {
		if s.profiles == "" {
			own := valuesOf(s.settings)
			maps.Copy(own, given)
			active = append(active, slices.DeleteFunc(own.profiles(), hasStage)...)
		}
	}
	named := slices.DeleteFunc(append(given.profiles(), environment), func(name string) bool { return name == "" })
	if given.profiles() == nil { // the container image may activate a profile for Kubernetes
		active = append(active, "k8s", "kubernetes")
	}
	if !slices.ContainsFunc(named, hasStage) {
		active = append(active, "production")
	}
	return append(active, named...)
}

// inactive is the precedence of a section that does not apply.
const inactive = -1

// precedence returns the section's rank among the active profiles, where higher wins, or inactive. A section
// without a profile has rank 0, and a satisfied negation such as "!dev" has rank 1.
func (s section) precedence(active []string) int {
	if s.profiles == "" {
		return 0
	}
	highest := inactive
	for _, term := range profileName.FindAllString(s.profiles, -1) {
		name, isNegated := strings.CutPrefix(term, "!")
		at := position(name, active)
		if isNegated && at != inactive {
			return inactive
		} else if isNegated {
			at = 1
		}
		highest = max(highest, at)
	}
	return highest
}

// position returns the 1-based index of the last active profile that matches profile, or inactive.
func position(profile string, active []string) int {
	for i, name := range slices.Backward(active) {
		if environments.Means(profile, name) {
			return i + 1
		}
	}
	return inactive
}

// effectiveSections returns the sections that apply, with their variables expanded and without what is overridden.
// given holds the deployment's values, which override every file.
func effectiveSections(all []section, given values, environment string) []section {
	active := activeProfiles(all, given, environment)
	all = slices.DeleteFunc(all, func(s section) bool { return s.precedence(active) == inactive })
	slices.Reverse(all) // at equal precedence, the later section wins
	slices.SortStableFunc(all, func(a, b section) int { return cmp.Compare(b.precedence(active), a.precedence(active)) })
	known := maps.Clone(given)
	for i, s := range all {
		all[i].settings = slices.DeleteFunc(s.settings, func(one workload.Setting) bool {
			_, isSet := known.lookUp(one.Name)
			yieldsToURL := railsHost.MatchString(one.Name) && given["databaseurl"] != ""
			return isSet || yieldsToURL
		})
		maps.Copy(known, valuesOf(all[i].settings))
	}
	for _, s := range all {
		for i, one := range s.settings {
			s.settings[i].Value = workload.Expand(one.Value, known.lookUp)
		}
	}
	return all
}

// railsHost matches the keys over which Rails prefers DATABASE_URL.
var railsHost = regexp.MustCompile(`^database_(primary_)?host$`)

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

// values has those of settings by keyOf. Several of one key form a list.
type values map[string]string

func valuesOf(settings []workload.Setting) values {
	lists, all := map[string][]string{}, values{}
	for _, s := range settings {
		key := keyOf(s.Name)
		lists[key] = append(lists[key], s.Value)
	}
	for key, list := range lists {
		all[key] = strings.Join(slices.Compact(list), ",")
	}
	return all
}

func (v values) lookUp(name string) (value string, known bool) {
	value, known = v[keyOf(name)]
	return value, known
}

var option = regexp.MustCompile(`(?:^|\s)-[-Dd]([\w.:-]+)=(\S*)`)

// deployed returns what workloads are given in variables, options and mounted files.
func deployed(owners ...*workload.Workload) values {
	var all []workload.Setting
	for _, w := range owners {
		for _, s := range w.Settings {
			all = append(all, s)
			for _, m := range option.FindAllStringSubmatch(s.Value, -1) {
				all = append(all, workload.Setting{Name: m[1], Value: m[2]})
			}
			if Is("config/" + s.Name) {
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

func (v values) profiles() (all []string) {
	for _, key := range profileKeys {
		all = append(all, profileName.FindAllString(workload.Expand(v[key], v.lookUp), -1)...)
	}
	return all
}

func hasStage(profile string) bool { return environments.Of(profile) != environments.Unmarked }

// activeProfiles returns them with the weakest first. A stage that only the files choose is the developers' default.
func activeProfiles(all []section, given values, environment string) (active []string) {
	for _, s := range all {
		if s.profiles == "" {
			own := valuesOf(s.settings)
			maps.Copy(own, given)
			active = append(active, slices.DeleteFunc(own.profiles(), hasStage)...)
		}
	}
	named := slices.DeleteFunc(append(given.profiles(), environment), func(name string) bool { return name == "" })
	if given.profiles() == nil { // the image may choose one
		active = append(active, "k8s", "kubernetes")
	}
	if !slices.ContainsFunc(named, hasStage) {
		active = append(active, "production")
	}
	return append(active, named...)
}

// inactive is the strength of a section that does not apply. One without a profile has 0.
const inactive = -1

func (s section) strength(active []string) int {
	if s.profiles == "" {
		return 0
	}
	strength := inactive
	for _, term := range profileName.FindAllString(s.profiles, -1) {
		name, isNegated := strings.CutPrefix(term, "!")
		at := position(name, active)
		if isNegated && at != inactive {
			return inactive
		} else if isNegated {
			at = 1
		}
		strength = max(strength, at)
	}
	return strength
}

// position returns the last one of a profile among the active ones, counted from 1, or else inactive.
func position(profile string, active []string) int {
	for i, name := range slices.Backward(active) {
		if environments.Means(profile, name) {
			return i + 1
		}
	}
	return inactive
}

// effective returns the sections that apply, with their variables expanded and without what is overridden.
func effective(all []section, given values, environment string) []section {
	active := activeProfiles(all, given, environment)
	all = slices.DeleteFunc(all, func(s section) bool { return s.strength(active) == inactive })
	slices.Reverse(all) // of two alike, the later one wins
	slices.SortStableFunc(all, func(a, b section) int { return cmp.Compare(b.strength(active), a.strength(active)) })
	known := maps.Clone(given)
	for i, s := range all {
		all[i].settings = slices.DeleteFunc(s.settings, func(one workload.Setting) bool {
			_, isSet := known.lookUp(one.Name)
			return isSet || railsHost.MatchString(one.Name) && given["databaseurl"] != ""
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

package laws

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"nines/experiments/param"
)

// health demands that everybody is served, once the system has had some seconds to start.
func (s *Suite) health() {
	for _, u := range s.setups {
		sizes := few(s, 2, 1, 9, 5, 2, 3, 50)
		if s.sizeKey(s.kind.Kind) == nil {
			sizes = sizes[:1]
		}
		for _, machines := range sizes {
			for _, l := range few(s, 2, oneSite, fiveRegions, threeRegions) {
				text, settings := l.text(10, "5s", "15s"), s.sized(u, machines)
				if s.try(text, settings...).err != nil && machines != 9 {
					continue // the user is told that there is no such size
				}
				s.note(u.name("size %d %s", machines, l.name), s.unlessWarned(text, settings, func(settings []string) string {
					return unserved(s.try(text, settings...))
				}))
			}
		}
	}
}

// unserved runs a scenario, and says so if a measured operation fails.
func unserved(t *trial) string {
	o, err := t.observe(0)
	if err != nil {
		return err.Error()
	}
	if share := served(o, ""); share < 1 {
		return fmt.Sprintf("%.1f%% are served in %v", 100*share, t)
	}
	return ""
}

// symmetryTolerance is by how much the shares may differ. It covers the chance in about
// 200 requests, and is far below the third that one site of three stands for.
const symmetryTolerance = 0.12

// symmetry takes out each site in turn, and counts the users at the others.
func (s *Suite) symmetry() {
	if s.sizeKey(s.kind.Kind) == nil {
		return // one machine cannot be spread
	}
	for _, u := range s.setups {
		for _, l := range few(s, 1, threeZones, threeRegions) {
			for _, machines := range few(s, 1, 3, 9) {
				for _, fault := range few(s, 1, "crash", "partition") {
					text := l.text(15, "30s", "50s")
					if s.product != nil { // a real failover can take more than a minute
						text = l.text(15, "100s", "120s")
					}
					s.note(u.name("size %d, %s of a site %s", machines, fault, l.name), s.unlessWarned(text, s.sized(u, machines), func(settings []string) string {
						return s.asymmetry(l, text, settings, fault)
					}))
				}
			}
		}
	}
}

func (s *Suite) asymmetry(l layout, text string, settings []string, fault string) string {
	var shares []float64
	var said []string
	var t *trial
	for _, site := range l.sites {
		t = s.try(text, append(slices.Clip(settings), fmt.Sprintf("faults.out={%s: %s, at: 3s}", fault, site))...)
		o, err := t.observe(0)
		if err != nil {
			return err.Error()
		}
		share := served(o, site)
		shares, said = append(shares, share), append(said, fmt.Sprintf("%.0f%% without %s", 100*share, site))
	}
	if slices.Max(shares)-slices.Min(shares) > symmetryTolerance {
		return fmt.Sprintf("it serves %s; the last is %v", strings.Join(said, ", "), t)
	}
	return ""
}

// unlessWarned returns what a check finds, unless a warning names the setting. The check
// must pass once the warning is heeded, so that a warning about one thing does not cover another.
func (s *Suite) unlessWarned(text string, settings []string, check func(settings []string) string) string {
	broken := check(settings)
	t := s.try(text, settings...)
	if broken == "" || t.err != nil || len(t.file.Warnings) == 0 {
		return broken
	}
	var remedies []string
	for _, warning := range t.file.Warnings {
		words := strings.FieldsFunc(warning, func(r rune) bool { return strings.ContainsRune(` ,.:;"`, r) })
		for _, p := range t.file.Variants[0].Systems {
			if slices.Contains(words, p.Name) {
				remedies = append(remedies, advised("systems."+p.Name, p.Options.Params(), warning, words)...)
			}
		}
		for _, l := range t.file.Variants[0].Loads {
			if slices.Contains(words, "deadline") {
				remedies = append(remedies, "load."+l.Name+".deadline=10s")
			}
		}
	}
	if len(remedies) == 0 {
		return broken + "\nno warning names a setting: " + strings.Join(t.file.Warnings, "\n")
	}
	if still := check(slices.Concat(settings, remedies)); still != "" {
		return "even as the warning advises, with " + strings.Join(remedies, " and ") + ", " + still
	}
	return ""
}

var advice = regexp.MustCompile(`[Ss]et ([a-z-]+): ([^ ,]*[^ ,.])`)

// advised returns the first setting that a warning spells out, as in "Set ack: 3". If there
// is none, it gives some seconds to the keys among its words.
func advised(path string, table []param.Param, warning string, words []string) (settings []string) {
	if m := advice.FindStringSubmatch(warning); m != nil && len(param.Only(table, m[1])) > 0 {
		return []string{path + "." + m[1] + "=" + m[2]}
	}
	for _, p := range param.Only(table, words...) {
		if values := readable(p, "uniform(3s, 6s)", "3s"); len(values) > 0 && !takesAnyText(p) {
			settings = append(settings, path+"."+p.Name+"="+values[0])
		}
	}
	return settings
}

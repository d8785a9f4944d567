package laws

import (
	"fmt"
	"slices"
	"strings"

	"nines/experiments/param"
)

// setup are settings that make a valid system of the kind.
type setup []string

// findSetups returns the kind alone, on a node pool, and with each key that can name another system.
func (s *Suite) findSetups() (setups []setup) {
	alone := setup{system(store, s.name)}
	if s.try(plain, alone...).err == nil {
		setups = append(setups, alone)
	}
	if s.ofService() && s.registry.System(nodePool) != nil {
		setups = append(setups, s.pooledSetup())
	}
	for _, p := range s.kind.New().Params() {
		uses := fmt.Sprintf("%s.%s=%s", s.root, p.Name, helper)
		if p.Value.Named {
			uses = fmt.Sprintf("%s.%s.%s={}", s.root, p.Name, helper)
		}
		if !p.Value.Named && !takesAnyText(p) || s.try(plain, alone[0], uses).err == nil {
			continue
		}
		// One helper that keeps data and one that does not stand for all.
		found := make(map[bool]bool)
		for _, guest := range s.guests {
			keeps := s.registry.System(guest).Verbs != nil
			with := setup{alone[0], system(helper, guest), uses}
			if !found[keeps] && s.try(plain, with...).err == nil {
				found[keeps], setups = true, append(setups, with)
			}
		}
	}
	return setups
}

// helper returns the kind of the helper, or "".
func (u setup) helper() string {
	for _, setting := range u {
		if rest, ok := strings.CutPrefix(setting, "systems."+helper+"={kind: "); ok {
			return strings.TrimSuffix(rest, "}")
		}
	}
	return ""
}

// name puts the helper before the name of a case.
func (u setup) name(format string, args ...any) string {
	name := fmt.Sprintf(format, args...)
	if kind := u.helper(); kind != "" {
		return "with a helper of kind " + kind + ", " + name
	}
	return name
}

// sizeKey returns the first key that says how many machines a kind has, or nil.
func (s *Suite) sizeKey(kind string) *param.Param {
	table := s.registry.System(kind).New().Params()
	if i := slices.IndexFunc(table, isPlaces); i >= 0 {
		return &table[i]
	}
	return nil
}

func isPlaces(p param.Param) bool { return p.Value.Says == param.Places(new([]param.Site)).Says }

// sized returns the setup with so many machines, spread evenly. The helper has three.
func (s *Suite) sized(u setup, machines int) []string {
	return slices.Concat(u, s.size(store, s.kind.Kind, machines), s.size(helper, u.helper(), 3))
}

func (s *Suite) size(name, kind string, machines int) []string {
	if kind == "" || s.sizeKey(kind) == nil {
		return nil
	}
	return []string{fmt.Sprintf("systems.%s.%s=%d", name, s.sizeKey(kind).Name, machines)}
}

// layout are sites with a light load at each.
type layout struct {
	name    string
	sites   []string
	regions bool
}

var (
	oneSite      = layout{"at one site", []string{"A"}, false}
	threeZones   = layout{"in three zones", []string{"A", "B", "C"}, false}
	threeRegions = layout{"over regions", []string{"eu", "us", "ap"}, true}
	fiveRegions  = layout{"over regions", []string{"eu", "us", "ap", "sa", "au"}, true}
)

// text returns a scenario without systems. All sites together send so many requests a second.
func (l layout) text(rate float64, from, to string) string {
	var sites, loads []string
	for _, site := range l.sites {
		sites = append(sites, site+": 0")
		loads = append(loads, fmt.Sprintf("at-%s: {at: %[1]s, calls: store, open: %.4g/s, keys: uniform(100)}", site, rate/float64(len(l.sites))))
	}
	text := fmt.Sprintf("sites: {%s}\nload: {%s}\nmeasure: {from: %s, to: %s, report: []}\n", strings.Join(sites, ", "), strings.Join(loads, ", "), from, to)
	if l.regions {
		text += "links: {matrix: cloud-regions}\n"
	}
	return text
}

package laws

import (
	"fmt"
	"slices"
	"strconv"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/vocabulary/product"
)

// OfProduct returns the suite of a product. It has the exceptions of its kind. Effect and Defaults
// are about its settings, because the suite of the kind tries the keys.
func OfProduct(registry *experiments.Registry, p *product.Product, full bool) *Suite {
	s := newSuite(registry, "systems."+store, full)
	s.kind, s.name = p.Kind, p.Name
	s.product = map[experiments.Law]func(){
		experiments.Effect:   func() { s.effectOfSettings(p) },
		experiments.Defaults: func() { s.defaultsOfSettings(p) },
	}
	s.setups = s.findSetups()
	return s
}

// OfLoads returns the suite of the policies of a load. Only Effect and Defaults apply.
func OfLoads(registry *experiments.Registry, full bool) *Suite {
	s := newSuite(registry, "load.users", full)
	s.setups = []setup{nil}
	s.keys = s.findKeys(policyTable(), nil)
	return s
}

// configure returns the change that gives a setting of the product a value.
func (s *Suite) configure(setting product.Setting, value string) string {
	return fmt.Sprintf("%s.settings.%s=%q", s.root, setting.Name, value)
}

// others returns changes that give a setting other values than its default. Some may be invalid.
func (s *Suite) others(setting product.Setting) (changes []string) {
	values := slices.Clone(setting.Values)
	if usual, _ := strconv.Atoi(setting.Default); setting.Numeric {
		values = append(values, strconv.Itoa(2*usual), strconv.Itoa(usual/2), "1", "2", "50000")
	} else if values == nil {
		values = []string{"text", ""}
	}
	for _, value := range values {
		if value != setting.Default {
			changes = append(changes, s.configure(setting, value))
		}
	}
	return changes
}

// meaning returns all that the settings of a trial have led to: keys, differences that runs look for, and another architecture.
func (t *trial) meaning() string {
	v := t.file.Variants[0]
	keys := new(document.Reader).Apply(v.Resolved.Get("systems").Get(store), document.NewEntry("settings", new(document.Node)))
	return fmt.Sprint(keys, v.System(store).Kind.Differences, v.System(store).Unmodelled)
}

// effectOfSettings demands that each value of a setting changes the meaning or gets a warning, and
// that some value changes the meaning, alone or beside one other setting.
func (s *Suite) effectOfSettings(p *product.Product) {
	beside := [][]string{nil, s.size(store, s.kind.Kind, 1), {s.root + ".groups.readers={}"}} // some act only on one machine, or on consumers
	for _, setting := range p.Settings {
		for _, change := range s.others(setting) {
			beside = append(beside, []string{change})
		}
	}
	for _, setting := range p.Settings {
		acts := false
		for i := 0; i < len(beside) && !acts; i++ {
			for _, u := range s.setups {
				settings := slices.Concat(s.sized(u, 3), beside[i])
				without := s.try(plain, settings...)
				for _, change := range s.others(setting) {
					switch with := s.try(plain, append(slices.Clip(settings), change)...); {
					case with.err != nil || without.err != nil:
					case with.meaning() != without.meaning():
						acts = true
					case len(with.file.Warnings) == 0 && i == 0:
						s.note(setting.Name, fmt.Sprintf("it has no effect and no warning in %v", with))
					}
				}
			}
		}
		if !acts {
			s.note(setting.Name, "no value has any effect")
		}
	}
}

// defaultsOfSettings writes out each default, and then all of the product, as a results folder does.
func (s *Suite) defaultsOfSettings(p *product.Product) {
	for _, u := range s.setups {
		settings := s.sized(u, 3)
		without := s.try(plain, settings...)
		same := func(name string, with *trial) {
			if with.err != nil {
				s.note(name, with.err.Error())
			} else if len(with.file.Warnings) > 0 || with.result(sample{}) != without.result(sample{}) {
				s.note(name, fmt.Sprintf("to write it out changes the run of %v, or warns: %q", with, with.file.Warnings))
			}
		}
		for _, setting := range p.Settings {
			if setting.Default == "" {
				continue
			}
			with := s.try(plain, append(slices.Clip(settings), s.configure(setting, setting.Default))...)
			if with.err != nil || len(with.file.Warnings) > 0 || with.meaning() != without.meaning() {
				same(setting.Name, with)
			}
		}
		same("the stored scenario", s.try(string(document.Print(without.file.Tree))))
	}
}

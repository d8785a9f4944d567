package importer

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"nines/experiments/document"
	"nines/experiments/internal/importer/callgraph"
	"nines/experiments/internal/scenarios/mistake"
	"nines/experiments/internal/scenarios/yamledit"
	"nines/sim/words"
)

// This file explains errors in the corrections, which are the user's overrides (--with). mistake.Of returns the
// structured cause of an error, with the name or value that was rejected.

// withHints adds hints to the errors that corrections cause, explaining how the import counted the machines and
// named the zones involved. The corrections may have been valid for an earlier import. drafted is the uncorrected tree.
func (d *draft) withHints(err error, drafted *document.Node) error {
	for _, e := range positioned(err) {
		cause := mistake.Of(e)
		hints := []string{e.Hint, d.hintOfZones(cause)}
		for _, s := range d.Systems {
			hints = append(hints, hintOfMachines(cause.Name, s, drafted))
		}
		e.Hint = strings.Join(slices.DeleteFunc(hints, func(hint string) bool { return hint == "" }), "; ")
	}
	return err
}

// addHintsOfKind adds a hint to each error of a failed attempt that `kind: service` on a store would remove.
func (j *job) addHintsOfKind(failed attempt) {
	d := failed.draft
	blamed := filter(d.stores(), func(s *callgraph.System) bool {
		isKindOpen := d.inNoTrace[s] && !d.corrections.changesPath("systems", s.Name, "kind")
		return isKindOpen && len(d.errorsAbout(s, failed.err)) > 0
	})
	if len(blamed) == 0 {
		return
	}
	remaining := positioned(j.withServices(failed, blamed).err)
	for _, s := range blamed {
		for _, e := range d.errorsAbout(s, failed.err) {
			// The column may differ: a store rejects the value of a key that a service does not know.
			remains := slices.ContainsFunc(remaining, func(other *document.Error) bool { return other.File == e.File && other.Line == e.Line })
			if !remains {
				hint := fmt.Sprintf("%[1]q was imported with kind %[2]s: if it is a service, write systems.%[1]s.kind: service", s.Name, s.Kind)
				e.Hint = strings.TrimPrefix(e.Hint+"; "+hint, "; ")
			}
		}
	}
}

var machineName = regexp.MustCompile(`^([\w-]+)\.\d+$`)

// hintOfMachines returns a hint if name, which caused an error, has the form of a machine of s, such as db.3, and
// otherwise "".
func hintOfMachines(name string, s *callgraph.System, drafted *document.Node) string {
	if found := machineName.FindStringSubmatch(name); found == nil || found[1] != s.Name {
		return ""
	}
	counted := "that replicate the same data"
	if s.Kind == callgraph.Service {
		counted = "in one environment"
	}
	key := machineCountKey(yamledit.At(drafted, "systems", s.Name, "kind").Text)
	return fmt.Sprintf("the import counts only the machines of %[1]q %[2]s: if there are more, set systems.%[1]s.%[3]s", s.Name, counted, key)
}

// hintOfZones returns a hint if the error refers to a placeholder zone that real zone names have replaced, and
// otherwise "".
func (d *draft) hintOfZones(cause mistake.Error) string {
	var sites []string
	for _, zone := range d.zones {
		sites = append(sites, d.sites[zone])
	}
	for _, name := range namePattern.FindAllString(cmp.Or(cause.Name, cause.Value), -1) {
		isStalePlaceholder := !slices.Contains(sites, name) && slices.Contains(placeholderZones, name)
		if sites != nil && isStalePlaceholder {
			return fmt.Sprintf("%q was a placeholder for an unnamed zone, and the sites are now %s", name, words.List(words.Quoted(sites), "and"))
		}
	}
	return ""
}

package importer

import (
	"cmp"
	"errors"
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

// withHints adds hints to the errors that corrections cause, explaining how the import classified the systems and
// zones involved. The corrections may have been valid for an earlier import. drafted is the uncorrected tree.
func (d *draft) withHints(err error, drafted *document.Node) error {
	placed, ok := errors.AsType[*document.Errors](err)
	if !ok {
		return err
	}
	for _, e := range placed.List {
		cause := mistake.Of(e)
		hints := []string{e.Hint, d.hintOfZones(cause)}
		for _, s := range d.Systems {
			hints = append(hints, d.hintOfKind(e, s), hintOfMachines(cause.Name, s, drafted))
		}
		e.Hint = strings.Join(slices.DeleteFunc(hints, func(hint string) bool { return hint == "" }), "; ")
	}
	return err
}

// hintOfKind returns a hint if the error comes from treating s as a service when it was imported as a store, and
// otherwise "".
func (d *draft) hintOfKind(e *document.Error, s *callgraph.System) string {
	if s.Kind == callgraph.Service || !d.inNoTrace[s] {
		return ""
	}
	inLine := namePattern.FindAllString(e.Source, -1) // the words of the YAML line with the error
	hasServiceKey := slices.ContainsFunc(d.corrections, func(c correction) bool {
		return c.isAtOrBelow("systems", s.Name) && (c.setsServiceKey() || c.isAtOrBelow("systems", s.Name, "calls")) && slices.Contains(inLine, c.path[2])
	})
	cause := mistake.Of(e)
	// NotMeasured: the scenario asks for a metric that this kind of system does not have.
	if lacksMeasure := cause.Kind == mistake.NotMeasured && cause.Name == s.Name; !hasServiceKey && !lacksMeasure {
		return ""
	}
	return fmt.Sprintf("%[1]q was imported with kind %[2]s: if it is a service, write systems.%[1]s.kind: service", s.Name, s.Kind)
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

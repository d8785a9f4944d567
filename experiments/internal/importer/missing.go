package importer

import (
	"nines/experiments/document"
	"nines/experiments/internal/importer/callgraph"
)

// missingCalls records the addresses that the manifests give a service and that lead to no system.
// A service with spans of its own has none, because these show its calls.
func (d *draft) missingCalls(k *keys, s *callgraph.System) {
	w, hasSpans := d.workloads[s], !d.untraced[s] && !s.Untraced
	if w == nil || w.MissingCalls == nil || hasSpans {
		return
	}
	var names []*document.Node
	for _, name := range w.MissingCalls {
		names = append(names, document.NewText(name))
	}
	k.set("missing-calls", document.NewList(names...))
}

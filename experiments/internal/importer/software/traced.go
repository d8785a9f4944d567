package software

import (
	"slices"
	"sync"
)

// Traced is what a name in a span stands for. The zero value stands for nothing known.
type Traced struct {
	Kind   string // "" if nines has no model of it
	System string // the usual spelling of one of the store's SpanSystems; "" for one of its SpanWords
}

// TracedStore looks up a name, in lower case, among the databases and caches.
func TracedStore(name string) Traced { return traced()[tracedName{name: name}] }

// TracedBroker looks up a name, in lower case, among the brokers.
func TracedBroker(name string) Traced { return traced()[tracedName{name: name, isBroker: true}] }

type tracedName struct {
	name     string
	isBroker bool
}

var traced = sync.OnceValue(func() map[tracedName]Traced {
	index := map[tracedName]Traced{}
	for _, s := range slices.Backward(All()) { // so that the first one counts
		kind, isBroker := s.Kind, IsBroker(s.Kind)
		if s.IsStandIn() {
			kind = ""
		}
		for _, word := range s.SpanWords {
			index[tracedName{word, isBroker}] = Traced{Kind: kind}
		}
		for system, spellings := range s.SpanSystems {
			for _, name := range append([]string{system}, spellings...) {
				index[tracedName{name, isBroker}] = Traced{kind, system}
			}
		}
	}
	return index
})

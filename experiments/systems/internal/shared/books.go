package shared

import (
	"fmt"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	"nines/nodes/ask"
	"nines/nodes/transactions/ledger"
)

// Books are the account of a ledger. The sagas that call it read them too.
type Books struct {
	*ledger.Options
	contract.Keeper
}

// Noun names the operation of an entry: "booking".
func Noun(e *ledger.Entry) string {
	noun, _, _ := strings.Cut(e.Verb.Noun, " ")
	return noun
}

// Narrate tells what the ledger made of each request of an order.
func (b Books) Narrate(name string, order ask.ID) (all []experiments.Moment) {
	var held int64
	done := make(map[ask.ID]bool)
	for i := range b.Books.Entries {
		e := &b.Books.Entries[i]
		if b.Order(e.ID) != order {
			continue
		}
		text := fmt.Sprintf("the %s takes effect at %s", Noun(e), name)
		switch units := e.Units(); {
		case e.Replayed:
			text = fmt.Sprintf("%s knows the idempotency key of the %s, and repeats its response", name, Noun(e))
		case e.Verb == ledger.Commit && e.Result == ledger.Nothing:
		case units == 0:
			text = fmt.Sprintf("the %s has no effect at %s: %v", Noun(e), name, e.Result)
		case done[e.ID.Operation()]:
			text += " once more"
		case units < 0 && held <= 0:
			text += ", although the order holds nothing there"
		}
		held += e.Units()
		done[e.ID.Operation()] = done[e.ID.Operation()] || e.Units() != 0
		all = append(all, experiments.Moment{At: e.At, Text: text})
	}
	return all
}

package history

import (
	"fmt"
	"slices"
	"strconv"

	"nines/nodes/ask"
	"nines/workloads/internal/edn"
)

// remarks tells where a Jepsen history was read as Knossos reads it, although its
// author may have meant something else.
func (in *importer) remarks(events []event) []string {
	all := []string{in.replaced, in.compoundValue(events), fallingTime(events)}
	if in.history != nil && !slices.ContainsFunc(in.history, func(op Op) bool { return op.Outcome == ask.OK }) {
		all = append(all, "no operation succeeded, so the verdict says nothing about the store")
	}
	return slices.DeleteFunc(all, func(remark string) bool { return remark == "" })
}

// compoundValue notices a value that may hold a key, in a history of one register.
func (in *importer) compoundValue(events []event) string {
	i := slices.IndexFunc(events, func(e event) bool {
		return jepsenVerbs[e.function] == ask.Write && (isPair(e.value) || e.value.Kind == edn.Map)
	})
	if i < 0 || in.independent || in.appends || len(in.keys.values) > 1 {
		return ""
	}
	return fmt.Sprintf("line %d: %s is taken as one value of a single register; if it holds a key, give each operation a :key",
		events[i].line, shown(events[i].value.String()))
}

// fallingTime notices an operation that ended before one above it began. Jepsen's own
// times fall only between operations that overlap.
func fallingTime(events []event) string {
	type moment struct {
		time int64
		line int
	}
	latest := map[string]moment{} // by key: the invocation with the highest time
	above := map[string]moment{}  // by process: what that was when the process asked
	for _, e := range events {
		time, err := strconv.ParseInt(e.time.Text, 10, 64)
		switch key := e.key.String(); {
		case err != nil || e.index.Kind != edn.Absent:
		case e.phase == ":invoke":
			if above[e.process] = latest[key]; time > latest[key].time {
				latest[key] = moment{time, e.line}
			}
		case above[e.process].line > 0 && time < above[e.process].time:
			return fmt.Sprintf("line %d has an earlier :time than line %d, but nines uses the order in the file; if the clocks agree, sort the operations by :time",
				e.line, above[e.process].line)
		}
	}
	return ""
}

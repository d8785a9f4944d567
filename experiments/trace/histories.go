package trace

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"nines/nodes/ask"
	"nines/workloads/history"
)

// lineMax bounds a line of a trace file, in bytes.
const lineMax = 1 << 20

// Histories reads from a trace file what the clients of each system saw, in the
// order of the first loads that call them; other lines are passed over. Clients
// of a service have no keys, and are left out. A file that lacks operations is
// refused: whoever does not know of a write cannot judge the reads of it.
func Histories(r io.Reader) ([]history.Import, error) {
	h := histories{of: make(map[string]int), keys: make(map[string]string)}
	lines := bufio.NewScanner(r)
	lines.Buffer(nil, lineMax)
	for n := 1; lines.Scan(); n++ {
		if err := h.read(lines.Bytes()); err != nil {
			return nil, fmt.Errorf("line %d: %w", n, err)
		}
	}
	switch {
	case lines.Err() != nil:
		return nil, lines.Err()
	case !h.whole:
		return nil, errors.New("the trace is truncated")
	}
	for i := range h.imports {
		h.imports[i].History = withAttempts(withStatements(h.imports[i].History))
		h.imports[i].History.Sort()
	}
	return h.imports, nil
}

// withStatements says of the operations that a store with transactions has not answered what they
// may have done. Only its answer has the statements of a transfer, or of a single write.
func withStatements(h history.History) history.History {
	if !slices.ContainsFunc(h, func(op history.Op) bool { return op.Verb.Transaction }) {
		return h
	}
	for i := range h {
		if op := &h[i]; op.Transaction == nil && op.Outcome != ask.OK {
			op.Transaction = new(ask.Transaction)
			for _, key := range append([]uint64{op.Key}, op.More...) {
				if op.Verb.Mutates {
					op.Transaction.Statements = append(op.Transaction.Statements, ask.Statement{Action: ask.Push, Key: key})
				}
			}
		}
	}
	return h
}

// withAttempts adds the attempts of transactions that a read shows to have committed. A trace
// has only the last attempt of each, so the values of the others would seem to come from nowhere.
func withAttempts(h history.History) history.History {
	last, known := map[ask.Value]int{}, map[ask.Value]bool{}
	for i, op := range h {
		if op.Transaction != nil && op.Arg == ask.Value(op.ID) {
			last[op.Arg.Operation()], known[op.Arg] = i, true
		}
	}
	for _, op := range h {
		if op.Transaction == nil {
			continue
		}
		for _, s := range op.Transaction.Statements {
			for _, value := range s.List {
				if i, sent := last[value.Operation()]; sent && !known[value] {
					other := h[i]
					other.ID, other.Arg, other.Outcome, other.Mismatch, other.Reason = ask.ID(value), value, ask.Unknown, false, ""
					h, known[value] = append(h, other), true
				}
			}
		}
	}
	return h
}

type histories struct {
	imports []history.Import
	of      map[string]int    // load to the index of its system's history; -1 for none
	keys    map[string]string // system to what its keys name
	whole   bool
}

// read takes a line, of which a key says what it is.
func (h *histories) read(text []byte) error {
	var line struct {
		Trace                             int64
		Load, Calls, Key, Operation, Left string
		Operations                        uint64 `json:",string"`
	}
	text = bytes.TrimSpace(text)
	has := func(key string) bool { return bytes.Contains(text, []byte(key)) }
	isOperation := has(`"operation":`) || has(`"desk":`)
	isOther := !isOperation && !has(`"trace":`) && !has(`"load":`) && !has(`"left":`)
	// A line that does not begin as usual may be what is left of an operation.
	if len(text) == 0 || isOther && bytes.HasPrefix(text, []byte(`{"`)) && has(`":`) {
		return nil
	}
	if err := json.Unmarshal(text, &line); err != nil {
		return err
	}
	switch {
	case line.Trace > version:
		return fmt.Errorf("the trace has format version %d, but this program reads version %d", line.Trace, version)
	case strings.Contains(line.Load+line.Calls+line.Key, "\ufffd"): // two systems could become one
		return errors.New("a name is damaged, or not in UTF-8")
	case line.Load != "":
		if key, known := h.keys[line.Calls]; known && key != line.Key {
			return fmt.Errorf("the workloads that call %q use different kinds of key", line.Calls)
		}
		h.keys[line.Calls] = line.Key
		h.of[line.Load] = h.system(line.Calls, line.Key)
	case line.Operation != "":
		return h.operation(line.Operation)
	case isOperation:
		return errors.New("the operation is missing")
	case line.Operations > 0:
		return fmt.Errorf("%d operations are not in the trace: record the whole run, without --from and --to", line.Operations)
	case line.Left != "":
		h.whole = true
	}
	return nil
}

// system returns the index of a system's history.
func (h *histories) system(name, key string) int {
	if key == "" {
		return -1
	}
	i := slices.IndexFunc(h.imports, func(in history.Import) bool { return in.System == name })
	if i < 0 {
		i = len(h.imports)
		h.imports = append(h.imports, history.Import{System: name})
	}
	return i
}

func (h *histories) operation(text string) error {
	ops, err := history.Parse(text)
	if err != nil {
		return err
	}
	for _, op := range ops {
		i, known := h.of[op.Group]
		if !known {
			return fmt.Errorf("an operation belongs to %q, which is not a workload of this trace", op.Group)
		}
		if i >= 0 {
			h.imports[i].History = append(h.imports[i].History, op)
		}
	}
	return nil
}

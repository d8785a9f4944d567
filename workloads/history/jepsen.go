package history

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/charset"
	"nines/workloads/internal/edn"
)

// jepsenBytesMax bounds a recording, which is read as a whole.
const jepsenBytesMax = 1 << 30

// ReadJepsen reads what a Jepsen test recorded, in either of two forms: lines
// of its log or of history.txt,
//
//	INFO	[jepsen worker 3] jepsen.print: 3	:invoke	:cas	[2 4]
//	3	:invoke	:cas	[2 4]
//
// or maps in EDN, one after the other or in a vector or list, as in history.edn:
//
//	{:process 3, :type :invoke, :f :append, :key "7", :value "x 3 0 y"}
//
// The functions are read or get, write or put, cas and append. Tests of many
// independent keys put the key before the value: [7 nil], [7 [2 4]]. :info, and
// no answer at all, is Unknown. :fail changed nothing and saw nothing, also for a
// cas. An operation that cannot be read is an error that names its line.
//
// The maps may also be objects in JSON, with strings for keywords. If they are transactions
// of a list-append test, such as [[:r 7 nil] [:append 7 1]], each becomes an [ask.Transact].
//
// What the nemesis does and what other loggers say is skipped. The history is
// empty if only the nemesis acted, and nil if nobody did.
func ReadJepsen(r io.Reader) (Import, error) {
	var text strings.Builder
	if _, err := io.Copy(&text, io.LimitReader(r, jepsenBytesMax+1)); err != nil {
		return Import{}, err
	}
	if text.Len() > jepsenBytesMax {
		return Import{}, errors.New("a history can be at most 1 GiB")
	}
	decoded, warning := charset.Decode(text.String())
	if warning != "" {
		if err := checkQuotes(decoded); err != nil {
			return Import{}, err
		}
	}
	in, err := importJepsen(decoded)
	if warning != "" {
		in.Remarks = append(in.Remarks, warning)
	}
	return in, err
}

func importJepsen(text string) (Import, error) {
	events, err := readEvents(text)
	if err != nil {
		return Import{}, err
	}
	in := importer{open: map[string]pending{}, indexes: map[uint64]uint64{}}
	if len(events) > 0 {
		in.history = make(History, 0, len(events)/2)
	}
	events = slices.DeleteFunc(events, func(e event) bool { return e.process == nemesis })
	in.value(edn.Value{Kind: edn.Atom, Text: "nil"})
	if slices.ContainsFunc(events, func(e event) bool { return e.function == txn }) {
		return in.transactions(events)
	}
	in.layout = layoutOf(events)
	for _, e := range events {
		if err := in.add(e); err != nil {
			return Import{}, inLine(e.line, err)
		}
	}
	return Import{History: in.history, Keys: in.keys.names(), Values: in.values.names(), Lines: true, Remarks: in.remarks(events)}, nil
}

// jepsenVerbs are the functions of Jepsen's register and list tests.
var jepsenVerbs = map[string]*ask.Verb{
	":read": ask.Read, ":get": ask.Read, ":write": ask.Write, ":put": ask.Write, ":append": ask.Append, ":cas": ask.CompareAndSet,
}

// importer pairs each answer with its invocation.
type importer struct {
	layout
	history      History
	keys, values naming
	open         map[string]pending // by process
	indexes      map[uint64]uint64  // by key: the highest :index so far
	now          sim.Time
	replaced     string // the remark on the first write whose answer has another value
}

// pending is an invocation without an answer, and its index in the history.
type pending struct {
	event
	at int
}

func (in *importer) value(v edn.Value) ask.Value { return ask.Value(in.values.number(v)) }

func (in *importer) add(e event) error {
	asked, isOpen := in.open[e.process]
	if skip, err := in.admit(e, asked, isOpen); skip || err != nil {
		return err
	}
	if e.phase == ":invoke" {
		return in.invoke(e)
	}
	op := &in.history[asked.at]
	if err := in.follow(op.Key, e); err != nil {
		return err
	}
	if in.end(op, asked, e); op.Outcome == ask.OK {
		return in.complete(op, asked.event, e)
	}
	return nil
}

// admit advances the time, and makes sure that an event fits what its process did before.
func (in *importer) admit(e event, asked pending, isOpen bool) (skip bool, err error) {
	in.now = max(in.now+1, sim.Time(e.line)*lineTime) // events that share a line keep their order
	switch {
	case e.phase == ":invoke" && isOpen: // the answer that is lost may be the wrong one
		err = fmt.Errorf("process %s invokes another operation, but line %d has no response; if none arrived, add one with :type :info", shown(e.process), asked.line)
	case e.phase == ":invoke":
	case e.phase != ":ok" && e.phase != ":fail" && e.phase != ":info":
		err = fmt.Errorf("%s is not one of :invoke, :ok, :fail and :info", shown(e.phase))
	case !isOpen && e.phase == ":info" && jepsenVerbs[e.function] == nil && e.function != txn: // a nemesis by another name
		skip = true
	case !isOpen:
		err = fmt.Errorf("process %s has a response without an invocation", shown(e.process))
	case jepsenVerbs[e.function] != jepsenVerbs[asked.function]:
		err = fmt.Errorf("%s does not match the %s invoked in line %d", shown(e.function), asked.function, asked.line)
	}
	return skip, err
}

// end takes the time and the outcome of an answer.
func (in *importer) end(op *Op, asked pending, e event) {
	delete(in.open, e.process)
	op.Return = in.now
	switch e.phase {
	case ":ok":
		op.Outcome = ask.OK
		return
	case ":fail":
		op.Outcome = ask.Fail
	}
	if e.reason == "" && e.value.Kind == edn.Atom && e.value.Text[0] == ':' && !asked.value.Is(e.value.Text) {
		e.reason = e.value.Text // which stands in the place of the value
	}
	op.Reason = strings.TrimPrefix(e.reason, ":")
}

// follow refuses a file that was sorted, or joined from one for each client, because
// its order is taken for time. The order between keys is free.
func (in *importer) follow(key uint64, e event) error {
	if index, err := strconv.ParseUint(e.index.Text, 10, 64); err == nil {
		if index < in.indexes[key] {
			return fmt.Errorf(":index %d comes after %d, but nines uses the order in the file: sort the operations by :index", index, in.indexes[key])
		}
		in.indexes[key] = index
	}
	return nil
}

// namedProcess begins the group of a process that has a name and no number.
const namedProcess = "process "

func (in *importer) invoke(e event) error {
	verb := jepsenVerbs[e.function]
	if verb == nil {
		return fmt.Errorf("%s is not a supported function", shown(e.function))
	}
	if err := in.takeKey(&e); err != nil {
		return err
	}
	op := in.newOp(e, verb, in.now)
	op.Key = in.keys.number(e.key)
	err := cmp.Or(in.arguments(&op, e), in.follow(op.Key, e))
	in.open[e.process] = pending{e, len(in.history)}
	in.history = append(in.history, op)
	return err
}

// newOp returns an operation that has no answer yet.
func (in *importer) newOp(e event, verb *ask.Verb, at sim.Time) Op {
	op := Op{ID: ask.ID(len(in.history)), Group: namedProcess + e.process, Node: -1, Verb: verb, Invoke: at, Return: sim.Never, Outcome: ask.Unknown}
	if number, err := strconv.ParseUint(e.process, 10, 64); err == nil {
		op.Group, op.Client = "jepsen", number
	}
	return op
}

// arguments sets the values that an operation is asked with.
func (in *importer) arguments(op *Op, e event) error {
	list, isList := in.elements(e.value)
	switch {
	case op.Verb == ask.Read:
	case e.value.Kind == edn.Absent:
		return errors.New("the operation has no :value")
	case op.Verb == ask.CompareAndSet && isPair(e.value):
		op.Old, op.Arg = in.value(e.value.Parts[0]), in.value(e.value.Parts[1])
	case op.Verb == ask.CompareAndSet, isList && len(list) != 1:
		return fmt.Errorf("%s has the wrong number of values: %s", e.function, shown(e.value.String()))
	case isList:
		op.Arg = in.value(list[0])
	default:
		op.Arg = in.value(e.value)
	}
	return nil
}

// complete takes an answer of type :ok.
func (in *importer) complete(op *Op, asked, e event) error {
	if op.Verb != ask.Read && (isNothing(e.value) || in.isReceipt(e.value) && !isNothing(asked.value)) {
		return nil
	}
	if err := in.takeKey(&e); err != nil {
		return err
	}
	switch {
	case !isNothing(e.key) && in.keys.number(e.key) != op.Key:
		return fmt.Errorf("the response has a different key than line %d", asked.line)
	case op.Verb == ask.Read:
		return in.result(op, e.value)
	case op.Verb == ask.Append, isNothing(e.value):
		return nil
	case len(asked.value.Parts) > 0 && asked.value.String() != e.value.String(): // a version, say, which needs a model
		return fmt.Errorf("the response has a different value than line %d", asked.line)
	}
	if in.replaced == "" && !isNothing(asked.value) && asked.value.String() != e.value.String() {
		in.replaced = fmt.Sprintf("line %d: %s is taken as the value that was written, not %s of line %d; if it is a version or a status, record nil in the response",
			e.line, shown(e.value.String()), shown(asked.value.String()), asked.line)
	}
	return in.arguments(op, e) // the answer counts, as for Knossos
}

// isReceipt tells whether an answer has the store's reply in the place of the value.
func (in *importer) isReceipt(v edn.Value) bool {
	isKeyword := v.Kind == edn.Atom && v.Text[0] == ':'
	return (isKeyword || slices.Contains([]string{"ok", "OK", "true"}, nameOf(v))) && !in.written[v.String()]
}

// result sets what a read returned.
func (in *importer) result(op *Op, v edn.Value) error {
	list, isList := in.elements(v)
	switch {
	case v.Kind == edn.Absent:
		return errors.New("the operation has no :value")
	case isList:
		op.List = make([]ask.Value, len(list))
		for i, element := range list {
			op.List[i] = in.value(element)
		}
	case (in.appends && v.Kind == edn.Set || in.appendsText && v.Kind == edn.String) && !in.written[v.String()]:
		return fmt.Errorf("%s does not tell what was appended in which order; record a vector", shown(v.String()))
	default:
		op.Result = in.value(v)
	}
	return nil
}

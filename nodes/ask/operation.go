package ask

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"time"

	"nines/sim/words"
)

// Verb is something that a system can be asked to do. A system declares each of
// its verbs once, as a variable; scenarios, histories and digests know them by
// their names.
type Verb struct {
	Name    string
	Short   string // name in histories; empty: Name
	Mutates bool   // done twice, it may have another effect than done once
	Returns bool   // it is answered with a value
	Number  bool   // that value is an int64, and does not name a write
	Each    *Verb  // what it does on each of several keys, on all of them at one instant; nil: it has one key

	Transaction bool // it has statements, so that only checks of isolation can judge it

	// Noun names an operation and Does says what its client does, with KEY, NEW
	// and OLD in the places of its key and its values: "write of NEW to KEY",
	// "writes NEW to KEY". An operation has the values that Noun names.
	Noun, Does string
}

// Takes tells whether an operation has an OLD or a NEW value.
func (v *Verb) Takes(value string) bool { return strings.Contains(v.Noun, value) }

// String returns the name that histories use.
func (v *Verb) String() string { return cmp.Or(v.Short, v.Name) }

// The verbs of stores that keep a value for each key.
var (
	// Read returns the key's value.
	Read = &Verb{Name: "read", Returns: true, Noun: "read of KEY", Does: "reads KEY"}
	// Write replaces the key's value by Arg.
	Write = &Verb{Name: "write", Mutates: true, Noun: "write of NEW to KEY", Does: "writes NEW to KEY"}
	// Delete replaces the key's value by Nil.
	Delete = &Verb{Name: "delete", Mutates: true, Noun: "delete of KEY", Does: "deletes KEY"}
	// CompareAndSet replaces the value by Arg if it is Old. Answered OK with
	// Mismatch, it found another value and changed nothing.
	CompareAndSet = &Verb{Name: "compare-and-set", Short: "cas", Mutates: true, Noun: "change of OLD to NEW at KEY", Does: "sets KEY from OLD to NEW"}
	// Append adds Arg to the end of the key's list.
	Append = &Verb{Name: "append", Mutates: true, Noun: "append of NEW to KEY", Does: "appends NEW to KEY"}
	// ReadMany returns the values of several keys, in the order of the keys.
	ReadMany = &Verb{Name: "read-many", Returns: true, Each: Read, Noun: "read of KEY", Does: "reads KEY"}
	// WriteMany replaces the values of several keys by Arg.
	WriteMany = &Verb{Name: "write-many", Mutates: true, Each: Write, Noun: "write of NEW to KEY", Does: "writes NEW to KEY"}
)

// Value is what a key holds, or a message says. Whatever is written carries a
// value that nothing else in the run does, so that a read names the write it saw.
type Value uint64

// Nil is the initial value of every key.
const Nil Value = 0

// String prints "nil", or the identity of whatever wrote the value.
func (v Value) String() string {
	if v == Nil {
		return "nil"
	}
	return ID(v).String()
}

// Operation returns the value as the first attempt would have written it.
func (v Value) Operation() Value { return Value(ID(v).Operation()) }

// ID tells an operation from all others of a run, on whatever machine it arrives.
// Each attempt has one of its own: it has the operation in its lower bits, and
// above them which attempts led to it, on all machines that it passed.
type ID uint64

const operationBits = 40

// Operation returns what all attempts of an operation have in common: the identity
// of the first one.
func (id ID) Operation() ID { return id & (1<<operationBits - 1) }

// attempt returns the identity of attempt n of at most so many; the first is
// attempt 0.
func (id ID) attempt(n, most int64) ID {
	before := uint64(id >> operationBits)
	return id.Operation() | ID(before*uint64(most)+uint64(n))<<operationBits
}

// ParseID reads what String prints.
func ParseID(text string) (id ID, ok bool) {
	operation, attempt, later := strings.Cut(text, ".")
	number, err := strconv.ParseUint(operation, 10, 64)
	if !later || err != nil {
		return ID(number), err == nil
	}
	above, err := strconv.ParseUint(attempt, 10, 64-operationBits)
	return ID(above<<operationBits | number), err == nil && number < 1<<operationBits
}

// String prints "17" or, for a later attempt, "17.1".
func (id ID) String() string {
	text := strconv.FormatUint(uint64(id.Operation()), 10)
	if attempt := id >> operationBits; attempt > 0 {
		text += "." + strconv.FormatUint(uint64(attempt), 10)
	}
	return text
}

// Operation is one thing that a system is asked to do.
type Operation struct {
	ID     ID
	Verb   *Verb
	Client uint64 // for whom it is done: a user of the load that it comes from
	Key    uint64
	More   []uint64 // further keys, of a verb on several; they do not change
	Arg    Value    // to be written; unique in the run
	Old    Value    // that a CompareAndSet expects
	Level  *Level   // nil: the default of the store

	// Background is positive for work that nobody waits for, such as a job from a queue, and
	// for the calls that are made for it. No deadline ends such an operation. Instead its
	// caller looks at this interval whether the asked machine is still at it; see
	// nodes.Alarm.Linger. An attempt with a time-out of its own is not in the background.
	Background time.Duration

	Endpoint *Endpoint // of a service that has several; nil: its first

	Body *Transaction // of Transact and ListAppend; nil otherwise

	Sending  time.Duration // that a slow client needs to send it to a service
	Load     uint32        // tells the Clients of two loads apart; 0: it comes from none
	Priority Priority

	Origin Origin
}

// Level is a consistency level. The store that does the operation defines it.
type Level struct {
	Name string // as in scenarios
	Code int64  // only the store knows what it means
}

// String names the operation: "write of 17 to key 3".
func (o Operation) String() string {
	var keys []string
	for _, key := range append([]uint64{o.Key}, o.More...) {
		keys = append(keys, fmt.Sprint("key ", key))
	}
	text := strings.NewReplacer("KEY", words.List(keys, "and"), "NEW", o.Arg.String(), "OLD", o.Old.String()).Replace(o.Verb.Noun)
	if o.Endpoint != nil {
		text += " for " + o.Endpoint.Name
	}
	return text
}

// Attempt returns the operation as attempt n of at most so many asks for it; the first
// is attempt 0. Whoever does an operation again needs it, or two attempts could not be
// told apart.
func (o Operation) Attempt(n, most int64) Operation {
	o.become(n, most)
	return o
}

// become is Attempt in place.
func (o *Operation) become(n, most int64) {
	writes := o.Arg == Value(o.ID)
	o.ID = o.ID.attempt(n, most)
	if writes {
		o.Arg = Value(o.ID)
	}
}

// translate gives the operation a verb. If that is another, it drops what only the former could use.
func (o *Operation) translate(verb *Verb) {
	if verb == o.Verb {
		return
	}
	o.Verb, o.Arg, o.Old, o.More, o.Level, o.Body = verb, Nil, Nil, nil, nil, nil
	if verb.Takes("NEW") {
		o.Arg = Value(o.ID)
	}
}

// Beside returns another operation that somebody does for the same request, with an
// identity of its own: the one n after this one. Whoever asks for more than one thing
// needs it, because a store that two of them reach could not tell them apart.
func (o Operation) Beside(n uint64) Operation {
	writes := o.Arg == Value(o.ID)
	o.ID += ID(n)
	o.Origin.Beside += uint16(n)
	if writes {
		o.Arg = Value(o.ID)
	}
	return o
}

// Outcome is what is known when an operation is over.
type Outcome uint8

const (
	// Unknown means that the operation may have taken effect, may take effect
	// later, or never: a time-out is unknown. It is the zero value, so that an
	// operation that was never answered says so by itself.
	Unknown Outcome = iota
	// OK means that the operation took effect and was answered.
	OK
	// Fail means that the operation certainly took no effect.
	Fail
)

// String returns "unknown", "ok" or "fail".
func (o Outcome) String() string { return [...]string{"unknown", "ok", "fail"}[o] }

// Answer is what whoever asked was told.
type Answer struct {
	Outcome  Outcome
	Mismatch bool // answered OK by a CompareAndSet that found another value than Old
	Degraded bool // answered OK by a stand-in: no system has said so

	// Declined is set with OK for a no such as "sold out": the asker should not go on. The
	// system that said it has changed nothing, but a service in between may have made other calls.
	Declined bool `trace:"omitzero"`
	// Strays is set by a Caller if one of its attempts may take effect besides, even later.
	Strays bool `trace:"omitzero"`

	Harvest Harvest // of an answer that a service has made of several

	Hint   Hint    // of a refusal: whom to ask instead
	Result Value   // of a verb that returns one
	List   []Value // that a Read of an appended key returned, or the values of several keys
	Reason string  // why it failed or is unknown, in a word or two

	Done *Transaction // the statements with their results, from a store that has transactions
}

// String tells the answer in a few words: "ok 17" or "fail, connection refused".
func (a Answer) String() string {
	text := a.Outcome.String()
	if a.Result != Nil {
		text += " " + a.Result.String()
	}
	for _, v := range a.List {
		text += " " + v.String()
	}
	if a.Mismatch {
		text += ", another value was there"
	}
	if a.Declined {
		text += ", declined"
	}
	if a.Degraded {
		text += ", degraded"
	}
	if a.Reason != "" {
		text += ", " + a.Reason
	}
	return text
}

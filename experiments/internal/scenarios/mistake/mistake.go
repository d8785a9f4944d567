package mistake

import (
	"errors"
	"fmt"
	"strings"
)

// Kind tells apart the mistakes that are treated specially.
type Kind int

// The kinds of mistakes.
const (
	Other       Kind = iota
	UnknownName      // the scenario refers to a name that nothing has
	UnknownKey       // a map has a key that nobody reads
	MissingKey       // a map lacks a key; it may lack several, all at one position
	Explained        // the message says what to do, so no hint is guessed from the value
)

// Error is a mistake without its position.
type Error struct {
	Kind  Kind
	Name  string // the name or key that is unknown, or does not fit
	Meant string // what was probably meant by it, or ""
	Value string // the scalar at which it was reported; the reader of the document sets it

	Message string
	Hint    string // what to do about it, or ""
	Lists   bool   // the hint only lists the known names
}

// Error returns the message and the hint in one line.
func (e Error) Error() string {
	switch {
	case e.Hint == "":
		return e.Message
	case e.Meant != "": // the message ends with a question
		return e.Message + " (" + e.Hint + ")"
	}
	return e.Message + "; " + e.Hint
}

// Of returns the mistake that an error wraps. If it wraps none, the kind is Other.
func Of(err error) Error {
	e, _ := errors.AsType[Error](err)
	return e
}

// Unknownf returns an error of the kind UnknownName in the caller's words.
func Unknownf(name, format string, args ...any) Error {
	return Error{Kind: UnknownName, Name: name, Message: fmt.Sprintf(format, args...)}
}

// Unknown returns an error about a name that is not among the known ones. what says what was
// looked for: "system".
func Unknown(what, name string, known []string) Error {
	return Unknownf(name, "there is no %s %.64q", what, name).Among(known)
}

// Lacks returns an error about a key that a map must have.
func Lacks(key, hint string) Error {
	return Error{Kind: MissingKey, Message: fmt.Sprintf("missing key %q", key), Hint: hint}
}

// Among adds the known name that was probably meant. If none is near, the hint lists them all.
func (e Error) Among(known []string) Error {
	switch e.Meant, e.Hint = Likely(e.Name, known); {
	case e.Meant != "":
		return e.Suggesting(e.Meant)
	case len(known) > 0 && e.Hint == "":
		return e.Listing(known)
	}
	return e
}

// Suggesting adds the name that was probably meant.
func (e Error) Suggesting(meant string) Error {
	e.Meant, e.Message = meant, fmt.Sprintf("%s; did you mean %q?", e.Message, meant)
	return e
}

// Listing sets the hint to a list of the known names.
func (e Error) Listing(known []string) Error {
	e.Hint, e.Lists = "known here: "+Enumerate(known), true
	return e
}

// Enumerate lists names, though not hundreds of them.
func Enumerate(names []string) string {
	const most = 40 // all kinds and products fit
	if len(names) > most {
		return strings.Join(names[:most], ", ") + ", …"
	}
	return strings.Join(names, ", ")
}

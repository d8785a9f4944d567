package method

import (
	"slices"
	"strings"

	"nines/sim/words"
)

// Lack says why no method could be applied. Results folders store these values.
type Lack string

// What the samples may lack.
const (
	Data      Lack = "data"      // nothing was observed, so there is at most a bound
	Samples   Lack = "samples"   // there are too few for an interval
	Variation Lack = "variation" // all are equal
)

// Method describes how a confidence interval was computed. It must stay comparable with ==, because
// stats.Interval contains one.
type Method struct {
	Name       string `json:"name"`                 // "Student t"; with Lacks, the reason
	Qualifiers string `json:"qualifiers,omitempty"` // "log scale"; captions have them too
	Details    string `json:"details,omitempty"`    // "few samples"; captions leave them out
	Notes      string `json:"notes,omitempty"`      // what else the number depends on

	Lacks Lack `json:"lacks,omitempty"`
	// MayCoverLess is set if the coverage test shows that such an interval holds the true value
	// less often than it says, by more than a percentage point.
	MayCoverLess bool `json:"mayCoverLess,omitempty"`
}

// Named returns a method that has only a name.
func Named(name string) Method { return Method{Name: name} }

// None says why no method could be applied.
func None(lacks Lack, reason string) Method { return Method{Name: reason, Lacks: lacks} }

// After prefixes the name with a step that preceded the method.
func (m Method) After(step string) Method {
	m.Name = joined(", ", step, m.Name)
	return m
}

// Qualified appends a phrase to the description. The phrase joins the notes if there are any, or
// else the details if there are any, or else the qualifiers.
func (m Method) Qualified(phrase string) Method {
	switch {
	case m.Notes != "":
		m.Notes += ", " + phrase
	case m.Details != "":
		m.Details += ", " + phrase
	default:
		m.Qualifiers = joined(", ", m.Qualifiers, phrase)
	}
	return m
}

// Detailed adds a phrase that captions leave out.
func (m Method) Detailed(phrase string) Method {
	m.Details = joined(", ", m.Details, phrase)
	return m
}

// Noted adds something else that the number depends on.
func (m Method) Noted(note string) Method {
	m.Notes = joined("; ", m.Notes, note)
	return m
}

// Doubted sets MayCoverLess, and says so.
func (m Method) Doubted() Method {
	m.MayCoverLess = true
	return m.Qualified("may cover less")
}

// Doubtful reports whether the confidence interval may be too narrow, or could not be estimated
// from the samples.
func (m Method) Doubtful() bool { return m.MayCoverLess || m.Lacks == Samples || m.Lacks == Variation }

// String returns the whole description.
func (m Method) String() string {
	return joined("; ", joined(", ", m.Name, m.Qualifiers, m.Details), m.Notes)
}

// Caption says in a phrase how the intervals of a table or figure were found. It has each method
// and each note once. It leaves out why an interval is missing, because the reader sees that it is.
func Caption(all []Method) string {
	var names, notes []string
	warning := ""
	for _, m := range all {
		if m.Notes != "" {
			notes = words.Once(notes, m.Notes)
		}
		if m.Lacks != "" {
			continue
		}
		if m.MayCoverLess {
			warning = " (some may cover less)"
		}
		names = words.Once(names, joined(", ", m.Name, m.Qualifiers))
	}
	text := strings.Join(names, " or ") + warning
	if len(notes) > 0 {
		text += "; " + strings.Join(notes, " or ")
	}
	return text
}

// joined joins the parts that are not empty.
func joined(separator string, parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), separator)
}

package caveat

import (
	"bytes"
	"encoding/json"
	"slices"
)

// Direction says on which side of the truth an answer may lie. The zero value is unknown.
type Direction string

// The known directions.
const (
	Optimistic  Direction = "optimistic"  // the real system may do worse
	Pessimistic Direction = "pessimistic" // the real system may do better
)

// Caveat is one reason why an answer may be wrong or incomplete.
type Caveat struct {
	Code      Code      `json:"code"`
	ID        string    `json:"id,omitempty"`     // tells cases of a code apart, such as the differences of a product
	Parts     []string  `json:"parts,omitempty"`  // the systems, workloads, faults, keys or expectations concerned
	Values    []string  `json:"values,omitempty"` // fill {1}, {2} and so on in the catalog's template
	Direction Direction `json:"direction,omitempty"`
	Where     []string  `json:"where,omitempty"` // the variants or configurations concerned; nil: all

	// BreakEven is set for a premise: the outage that would use up what is left of the error budget.
	BreakEven Outage `json:"breakEven,omitzero"`

	// Confirms is set if the model's error can only strengthen the verdict; see List.Given.
	Confirms bool `json:"confirmsVerdict,omitempty"`

	stored wording // the sentences read from a results folder, if they differ from today's catalog
}

// wording is a caveat in English.
type wording struct {
	Text   string `json:"text"`
	Remedy string `json:"remedy,omitempty"`
}

// New returns a caveat with the usual direction of its code.
func New(code Code, parts []string, values ...string) Caveat {
	return Caveat{Code: code, Parts: parts, Values: values, Direction: code.entry().direction}
}

// About is New for a single part.
func About(code Code, part string, values ...string) Caveat {
	return New(code, []string{part}, values...)
}

// Of returns a list with one caveat, or an empty list if no part is concerned.
func Of(code Code, parts []string, values ...string) List {
	if len(parts) == 0 {
		return nil
	}
	return List{New(code, parts, values...)}
}

// Stored wraps sentences from an old results folder, which has no structured caveats. It skips empty
// sentences.
func Stored(code Code, sentences ...string) (l List) {
	for _, sentence := range sentences {
		if sentence != "" {
			l = append(l, Caveat{Code: code, stored: wording{Text: sentence}})
		}
	}
	return l
}

// mayOverturn tells whether a caveat could reverse the verdict, and so belongs in the first paragraph
// of the output.
func (c Caveat) mayOverturn() bool { return c.isMajor() && !c.Confirms }

// isMajor tells whether the code is in the list major, which the catalog ranks first.
func (c Caveat) isMajor() bool { return c.Code.rank() < len(major) }

// equal tells whether two caveats say the same.
func (c Caveat) equal(other Caveat) bool {
	return c.equalButForParts(other) && slices.Equal(c.Parts, other.Parts)
}

func (c Caveat) equalButForParts(other Caveat) bool {
	sameCase := c.Code == other.Code && c.ID == other.ID && c.stored == other.stored
	return sameCase && slices.Equal(c.Values, other.Values) && slices.Equal(c.Where, other.Where)
}

// fields is a Caveat without its methods, so that encoding it does not call MarshalJSON again.
type fields Caveat

// document is the JSON of a caveat.
type document struct {
	fields
	wording
}

// MarshalJSON adds the sentences, so that a reader needs no catalog.
func (c Caveat) MarshalJSON() ([]byte, error) {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false) // rules have < and > in them
	err := e.Encode(document{fields(c), c.wording()})
	return b.Bytes(), err
}

// UnmarshalJSON keeps the stored sentences, because a later catalog may need other values or lack the code.
func (c *Caveat) UnmarshalJSON(raw []byte) error {
	var d document
	if err := json.Unmarshal(raw, &d); err != nil {
		return err
	}
	if *c = Caveat(d.fields); c.wording() != d.wording {
		c.stored = d.wording
	}
	return nil
}

package lab

import (
	"encoding/json"
	"errors"
	"fmt"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/lab/sketch"
	"nines/experiments/internal/present/language"
	"nines/experiments/report"
)

// Calls are what the page may ask of a worker, by name.
type Calls map[string]Call

// Call takes a request and returns the answer, both in JSON. Until then it may tell how far it is.
type Call func(request []byte, tell func([]byte)) ([]byte, error)

// NewCall makes a call of a function that tells how far it is.
func NewCall[Request, Told, Answer any](f func(Request, *experiments.Registry, func(Told)) (Answer, error), reg *experiments.Registry) Call {
	return func(raw []byte, tell func([]byte)) ([]byte, error) {
		var request Request
		if err := json.Unmarshal(raw, &request); err != nil {
			return nil, err
		}
		answer, err := f(request, reg, func(told Told) { tell(report.Encode(told)) })
		if err != nil {
			return nil, err
		}
		return json.Marshal(answer)
	}
}

// brief makes a call of a function that is soon done.
func brief[Request, Answer any](f func(Request) (Answer, error)) Call {
	return NewCall(func(r Request, _ *experiments.Registry, _ func(Progress)) (Answer, error) { return f(r) }, nil)
}

// EngineCalls returns all calls that draw no figure.
func EngineCalls(reg *experiments.Registry) Calls {
	s := NewSession(reg)
	return Calls{
		"open": brief(s.Open), "seek": brief(s.Seek), "step": brief(s.Step), "follow": brief(s.Follow), "act": brief(s.Act), "read": brief(readFile),
		"palette": brief(func(struct{}) (sketch.Palette, error) { return sketch.NewPalette(reg), nil }),
		"design":  brief(func(source sketch.Source) (sketch.View, error) { return sketch.Look(source, reg) }),
		"change":  brief(func(c change) (sketch.Edit, error) { return sketch.Apply(c.Source, c.Action, reg) }),
		"survey":  NewCall(Survey, reg), "conclude": NewCall(Conclude, reg), "judge": NewCall(Judge, reg),
		"year": NewCall(AddUpYear, reg),
		// For texts that the page got before it had the catalog.
		"translate": brief(func(english []language.Both) ([]language.Both, error) { return english, nil }),
	}
}

// change is an action of the designer on a scenario.
type change struct {
	sketch.Source
	Action sketch.Action `json:"action"`
}

// reply has an answer, or says why there is none.
type reply struct {
	Answer   json.RawMessage `json:"answer,omitempty"`
	Error    *Text           `json:"error,omitempty"`
	Problems []problem       `json:"problems,omitempty"` // of a scenario
}

// problem is an error whose sentences are translated.
type problem struct {
	Line    int             `json:"line"`
	Column  int             `json:"column"`
	Message Text            `json:"message"`
	Hint    Text            `json:"hint"`
	In      []language.Both `json:"in"`
	Source  string          `json:"source"`
}

// Answer makes a call, and returns the reply in JSON. A panic is an error, so that the worker lives on.
func (c Calls) Answer(name string, request []byte, tell func([]byte)) []byte {
	answer, err := c.try(name, request, tell)
	r := reply{Answer: answer}
	if err != nil {
		text := Translated(err.Error())
		r.Error = &text
	}
	if wrong, ok := errors.AsType[*document.Errors](err); ok {
		for _, e := range wrong.List {
			r.Problems = append(r.Problems, problem{e.Line, e.Column, Translated(e.Message), Translated(e.Hint), language.AllBoth(e.In), e.Source})
		}
	}
	encoded, _ := json.Marshal(r) // of texts, and of JSON that was just made
	return encoded
}

func (c Calls) try(name string, request []byte, tell func([]byte)) (answer []byte, err error) {
	defer func() {
		if thrown := recover(); thrown != nil {
			answer, err = nil, fmt.Errorf("internal error: %v", thrown)
		}
	}()
	if c[name] == nil {
		return nil, fmt.Errorf("there is no call %q", name)
	}
	return c[name](request, tell)
}

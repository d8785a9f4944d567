package param

import (
	"errors"
	"fmt"

	"nines/experiments/document"
	"nines/experiments/internal/scenarios/mistake"
	"nines/sim/dist"
)

// Times reads a distribution of time, which may be negative, as clock offsets
// are; nil where there is none.
func (r *Reader) Times(n *document.Node) dist.Distribution {
	return r.distribution(n, "a distribution of time such as exponential(20ms)", dist.Time, withinClock)
}

// withinClock refuses times that a run could not reach the end of.
func withinClock(_ string, value dist.Distribution) error {
	if !dist.FitsClock(value) {
		return errors.New("only the time to a failure may exceed 292 years")
	}
	return nil
}

// Delays reads a distribution of time that is not negative on the whole.
func (r *Reader) Delays(n *document.Node) dist.Distribution { return r.delays(n, withinClock) }

// lifetimes is Delays for the time until something happens that may never happen in a run.
func (r *Reader) lifetimes(n *document.Node) dist.Distribution {
	return r.delays(n, func(string, dist.Distribution) error { return nil })
}

func (r *Reader) delays(n *document.Node, check func(string, dist.Distribution) error) dist.Distribution {
	delays := *r
	if r.Delay != nil {
		delays.Distribution = r.Delay
	}
	return delays.distribution(n, "a distribution of time such as exponential(20ms)", dist.Time, func(text string, value dist.Distribution) error {
		if value.Mean() < 0 {
			return fmt.Errorf("%s is negative: a delay must be 0s or more", text)
		}
		return check(text, value)
	})
}

// Numbers reads a distribution of plain numbers.
func (r *Reader) Numbers(n *document.Node) dist.Distribution {
	return r.distribution(n, "a distribution of numbers such as uniform(100)", dist.Number, func(string, dist.Distribution) error { return nil })
}

func (r *Reader) distribution(n *document.Node, expected string, want dist.Dimension, check func(string, dist.Distribution) error) dist.Distribution {
	parse := r.Distribution
	if parse == nil {
		parse = dist.Parser{}.Parse
	}
	return document.Read(r.Reader, n, expected, func(text string) (dist.Distribution, error) {
		value, err := parse(text, want)
		if placed, ok := err.(*dist.ParseError); ok {
			wrong := &document.TextError{Column: placed.Column, Message: placed.Message}
			if placed.SplitNumber {
				wrong.Err = mistake.Error{Kind: mistake.Explained, Message: placed.Message}
			}
			return nil, wrong
		}
		if err == nil {
			err = check(text, value)
		}
		return value, err
	})
}

package cli

import (
	"cmp"
	"errors"
	"slices"

	"nines/experiments"
	"nines/experiments/results"
	"nines/experiments/trace"
)

// explainFolder prints the stored answer of a results folder, and what happened in it.
func (a *app) explainFolder(dir string, c *choice) error {
	if dir = results.Followed(dir); answered(dir) != "" {
		return a.explainAnswer(dir, c)
	}
	stored, err := a.stored(dir)
	if err != nil {
		return err
	}
	chosen, err := c.runs(stored)
	if err != nil {
		return err
	}
	p, stories := a.page(), newPage(a.out)
	chosen = slices.DeleteFunc(chosen, func(i int) bool { return stored.Plan.Points[stored.Runs[i].Point].Scenario.Computed() })
	if len(chosen) == 0 { // nothing was simulated, so there is no story
		return cmp.Or(p.Stored(stored, c.verbose), p.Print())
	}
	untold, err := stories.Stories(stored, chosen, func(i int) (*trace.Trace, *experiments.Observation, error) {
		return a.record(stored, i, trace.Options{})
	})
	if large, is := errors.AsType[tooLarge](err); is && !c.isMade() {
		if err := p.Stored(stored, c.verbose); err != nil {
			return err
		}
		p.WriteString(stories.String())
		p.Paragraphs("A timeline is omitted, because it requires recording every operation of its run: " + large.why + ".")
		return p.Print()
	}
	if err != nil {
		return err
	}
	// Whoever chooses a run asks for its story. Without one, the numbers are all there is.
	if all := c.verbose || untold != nil; all || !c.isMade() {
		if err := p.Stored(stored, all); err != nil {
			return err
		}
	}
	p.WriteString(stories.String())
	if untold != nil {
		p.Untold(stored, untold)
	} else {
		p.Paragraphs("To print every event of a run:  " + commandLine("trace", stored.Dir))
	}
	return p.Print()
}

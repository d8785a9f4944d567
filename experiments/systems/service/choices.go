package service

import (
	"errors"
	"fmt"
	"math"
	"slices"

	"nines/experiments/param"
	"nines/nodes/service"
)

// choices are those of a service, each with the shares of its branches.
type choices = []param.Named[[]param.Named[float64]]

func (o *options) choicesParam() param.Param {
	return param.Param{Name: "branches", Label: "branch share", Value: param.GroupsOfShares(&o.branches), Idle: param.Unless(o.hasBranchingCall, "no call sets `when`"),
		Doc: "random choices that decide which calls a request makes. For example, `{user: {member: 60%, guest: 40%}}` is one choice with two branches. " +
			"Each request takes one branch of every choice, independently of the other choices. Use `when` on a call to restrict it to some branches; default: none"}
}

func (o *options) hasBranchingCall() bool {
	for c := range o.written() {
		if c.Options.when != nil {
			return true
		}
	}
	return false
}

// checkChoices gives each call its branches. It returns what is wrong, and where.
func (o *options) checkChoices() (string, error) {
	branches := map[string]service.Branch{}
	for i, choice := range o.branches {
		if err := addBranches(branches, i, choice.Options); err != nil {
			return "branches." + choice.Name, err
		}
	}
	for _, e := range o.endpoints {
		if key, err := calls(e.Options.calls).findBranches(branches); err != nil {
			return "endpoints." + e.Name + "." + key, err
		}
	}
	return calls(o.calls).findBranches(branches)
}

// addBranches divides the lots of a choice among its branches, without a gap for rounded shares.
func addBranches(branches map[string]service.Branch, choice int, shares []param.Named[float64]) error {
	var total, before float64
	for _, share := range shares {
		total += share.Options
	}
	if math.Abs(total-1) > shareRounding {
		return fmt.Errorf("the shares add up to %.4g%%, but must add up to 100%%, because each request takes one branch (a branch does not need to have a call)", 100*total)
	}
	for _, share := range shares {
		if _, taken := branches[share.Name]; taken {
			return fmt.Errorf("another choice also has a branch %q: branch names must be unique", share.Name)
		}
		branches[share.Name] = service.Branch{Choice: int64(choice), From: before / total, To: (before + share.Options) / total}
		before += share.Options
	}
	return nil
}

func (all calls) findBranches(known map[string]service.Branch) (string, error) {
	for i := range all {
		if err := all[i].Options.findBranches(known); err != nil {
			return "calls." + all[i].Name + ".when", err
		}
	}
	return "", nil
}

func (c *call) findBranches(known map[string]service.Branch) error {
	if c.when != nil && c.share != nil {
		return errors.New("a call cannot have both `when` and `share`")
	}
	c.branches = nil
	for _, name := range c.when {
		branch, ok := known[name]
		if !ok {
			return fmt.Errorf("the service has no branch %q: give it a share, as in branches: {way: {%[1]s: 60%%, rest: 40%%}}", name)
		}
		c.branches = append(c.branches, branch)
	}
	return nil
}

// shareTaking returns the share of the requests that take at least one of some branches.
func shareTaking(branches []service.Branch) float64 {
	const sumRounding = 1e-9
	var byChoice []float64
	for i, b := range branches {
		for int64(len(byChoice)) <= b.Choice {
			byChoice = append(byChoice, 0)
		}
		if !slices.Contains(branches[:i], b) {
			byChoice[b.Choice] += b.To - b.From
		}
	}
	none := 1.0
	for _, share := range byChoice {
		none = float64(none * (1 - share))
	}
	if none < sumRounding {
		return 1
	}
	return 1 - none
}

package present

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/platform/digits"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/year"
	"nines/sim/words"
)

// yearView words the yearly estimate of one variant. The commands year, review and sweep --year share it.
// Package answer explains the terms.
type yearView struct {
	wording
	year     answer.OneYear // the numbers that the goal applies to, which may include asynchronous work
	original answer.OneYear // the original estimate, with both yield and fulfilled
	caveats  caveat.List
	scenario *experiments.Scenario // nil for a stored answer
	running  bool

	// Only a review knows these.
	unfinished bool     // remedies or capacity are missing
	neverCrash []string // systems and load balancers without a crash rate
	providers  []string // systems that model an external service
}

func newYearView(one answer.OneYear, caveats caveat.List, src Source) yearView {
	return yearView{wording: wording{src.Language}, year: one.AsJudged(), original: one, caveats: caveats, running: src.Running}
}

// downtime prints minutes, with enough digits to tell them from the error budget.
func (v yearView) downtime(e year.Estimate) (value, interval string) {
	return v.estimate(e, answer.BudgetLimits(v.year.Result)...)
}

// total formats the yearly downtime, and the allowance for unobserved failures. A goal is met if the upper
// bound plus the allowance is within the error budget, so the sum of the two printed numbers must also stay
// on the correct side of it.
func (v yearView) total() (value, interval, allowance string) {
	r := v.year.Result
	limits := slices.Concat(answer.BudgetLimits(r), answer.BudgetLeft(r, r.Omitted.BadMinutes))
	value, interval = v.estimate(r.BadMinutes, limits...)
	printedHigh := digits.RoughValue(r.BadMinutes.High, limits...)
	return value, interval, digits.Rough(r.Omitted.BadMinutes, answer.BudgetLeft(r, printedHigh)...)
}

// cause names a failure mode in a sentence.
func (v yearView) cause(m year.Mode) string {
	risk := v.Part("mode", m.RiskName)
	switch {
	case answer.IsFaultFree(m):
		return v.say("fault-free operation")
	case v.machinesHit(m) == "":
		return v.say(`the fault "{1}"`, risk)
	}
	return v.say(`the fault "{1}" on {2}`, risk, v.target(m))
}

// causeNamed is like cause, but looks up the failure mode by name in the given result.
func (v yearView) causeNamed(name string, in *year.Result) string {
	all := in.Judged().Modes
	if i := slices.IndexFunc(all, func(m year.Mode) bool { return m.Name == name }); i >= 0 {
		return v.cause(all[i])
	}
	return v.say(`"{1}"`, v.Part("mode", name))
}

// target describes the machines that a failure mode hits and the pods on them. It may be empty, as for a
// site outage.
func (v yearView) target(m year.Mode) string {
	// A clause on how many of a deployment's pods fail, with {1} for its name.
	pods := modes.Extent(m.Pods).Template()
	if pods == "" {
		return v.machinesHit(m)
	}
	return strings.TrimSpace(v.machinesHit(m) + " " + v.say(pods, v.quote(m.Deployment)))
}

// machinesHit describes the machines of a failure mode by role, such as the leader of "db". It returns ""
// unless they belong to one system, are a site of each-site(), or are counted by a shock.
func (v yearView) machinesHit(m year.Mode) string {
	switch {
	case m.Site != "":
		return v.say("site {1}", v.quote(m.Site))
	case m.System == "" && m.AtOnce > 0 && m.Name != m.RiskName: // sites or disks, of which a shock can strike any number
		return v.say("{1} targets at once", words.Grouped(m.AtOnce))
	case m.System == "":
		return ""
	case m.AtOnce == 1:
		return v.say("a machine of {1} and others", v.part(m.Part()))
	case slices.Contains(v.providers, m.System):
		return v.say("the provider {1}", v.quote(m.System))
	case m.AtOnce > 1:
		return v.say("{1} machines of {2}", words.Grouped(m.AtOnce), v.part(m.Part()))
	case m.Role == judge.BalancerRole && m.Sole:
		return v.say("the only load balancer of {1}", v.quote(m.System))
	case m.Role == judge.BalancerRole:
		return v.say("a load balancer of {1}", v.quote(m.System))
	case answer.IsOnlyPod(m):
		return v.say("the only pod of {1}", v.quote(m.System))
	case m.Sole:
		return v.say("the only machine of {1}", v.part(m.Part()))
	case m.Rank == string(modes.Leader):
		return v.say("the leader of {1}", v.part(m.Part()))
	case m.Rank == string(modes.Follower):
		return v.say("a follower of {1}", v.part(m.Part()))
	}
	return v.say("a machine of {1}", v.part(m.Part()))
}

package decode

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/verdicts/judge"
	"nines/experiments/param"
	"nines/experiments/policies"
)

// advice returns what is valid in a file but has no effect, or is a likely mistake.
// Each place gets one remark, however many variants and points it is in.
func advice(f *experiments.File) []string {
	a := adviser{advised: make(map[string]bool)}
	for _, s := range f.Scenarios() {
		a.scenario = s
		for _, p := range s.Systems {
			a.ask("systems."+p.Name, p.Options)
			a.say("systems."+p.Name, hidesLosses(s, &p))
		}
		for _, l := range s.Loads {
			a.say("load."+l.Name+".fallback", policies.FallbackAdvice(l.Policies, l.Deadline))
			a.say("load."+l.Name+".open", missedPeak(s, &l))
		}
		for _, fault := range s.Faults {
			a.ask("faults."+fault.Name, fault.Harm)
		}
		for _, e := range s.Measures {
			a.event(e)
		}
		for _, x := range s.Expectations {
			a.say(x.Text, countsBursts(x))
		}
	}
	return a.remarks
}

type adviser struct {
	scenario *experiments.Scenario
	advised  map[string]bool // by place
	remarks  []string
}

func (a *adviser) say(where, text string) {
	if text == "" || a.advised[where] {
		return
	}
	a.advised[where] = true
	if a.scenario.Name != "" {
		where += " of variant " + a.scenario.Name
	}
	a.remarks = append(a.remarks, where+": "+text)
}

func (a *adviser) ask(where string, options param.Grouped) {
	if advising, ok := options.(experiments.Advising); ok && !a.advised[where] {
		a.say(where, advising.Advice(a.scenario))
	}
}

// countsBursts warns of a limit that is probably meant for single cases. A thousand of them can be one burst.
func countsBursts(x experiments.Expectation) string {
	if e := x.Expression; e.Measure.Name != "count" || e.Event == nil || !e.Event.Frequent || x.Value <= 1 {
		return ""
	}
	return "it counts bursts, in which cases are less than a second apart. To count each case, write amount" + strings.TrimPrefix(x.Expression.Text, "count")
}

// hidesLosses warns that fulfilled looks too good in front of a user's store that does not tell what it loses.
func hidesLosses(s *experiments.Scenario, p *experiments.Placed) string {
	_, tells := p.Options.(judge.Promising)
	if tells || !p.Kind.Judgeable() || !slices.ContainsFunc(s.Measures, func(e experiments.Expression) bool { return e.Measure.Name == "fulfilled" }) {
		return ""
	}
	return "the kind " + p.Kind.Kind + " does not promise lost = 0, so fulfilled counts the writes that it loses as done"
}

// event warns of a measure of what cannot happen.
func (a *adviser) event(e experiments.Expression) {
	if !slices.Contains(experiments.CallerEvents, e.Event) {
		return
	}
	if who := a.scenario.Tellers(e.Event.Name, e.Args["system"])[0]; !slices.Contains(a.scenario.Events(who), e.Event) {
		a.say(e.Text, "it cannot happen, because it is an event of the caller, and "+who+" calls nobody")
	}
}

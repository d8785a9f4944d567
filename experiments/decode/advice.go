package decode

import (
	"slices"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/scenarios/traits"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/verdicts/computed"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/param"
	"nines/experiments/policies"
)

// advise gives a file its caveats and remarks, but for those about recorded values.
func (d *decoder) advise(f *experiments.File, more caveat.List) {
	f.Caveats = slices.Concat(d.products.warnings, advice(f), d.idleKeys(), more, contract.MissingCalls(f.Variants...), guessWarning(f), d.omissionCaveats(f))
	f.Remarks = slices.Concat(rangeRemarks(f), d.strayLabels, f.Caveats.Warnings())
}

// advice returns what is valid in a file but has no effect, or is a likely mistake.
// Each place gets one remark, however many variants and points it is in.
func advice(f *experiments.File) caveat.List {
	a := adviser{advised: make(map[string]bool)}
	for _, s := range f.Scenarios() {
		a.scenario = s
		for _, c := range computed.Systems(s) {
			a.ask("systems."+c.Name, s.System(c.Name).Options)
		}
		if s.Computed() { // all other advice is about runs
			continue
		}
		for _, p := range s.Systems {
			a.ask("systems."+p.Name, p.Options)
			a.say("systems."+p.Name, hidesLosses(s, &p))
		}
		for _, l := range s.Loads {
			a.say("load."+l.Name+".fallback", policies.FallbackAdvice(l.Policies, l.Deadline))
			a.warn(caveat.MissedPeak, "load."+l.Name+".open", missedPeak(s, &l))
		}
		for _, fault := range s.Faults {
			a.ask("faults."+fault.Name, fault.Harm)
			if system := containerCrashedBy(s, &fault); system != "" {
				a.remarks = a.remarks.With(caveat.About(caveat.CrashesHost, fault.Name, system))
			}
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
	remarks  caveat.List
}

func (a *adviser) say(path, text string) { a.warn(caveat.LikelyMistake, path, text) }

func (a *adviser) warn(code caveat.Code, path, text string) {
	if text == "" || a.advised[path] {
		return
	}
	a.advised[path] = true
	a.remarks = append(a.remarks, caveat.About(code, path, inVariant(path, a.scenario.Name)+": "+text))
}

// inVariant names a key, and its variant if that has a name.
func inVariant(path, variant string) string {
	if variant == "" {
		return path
	}
	return path + " of variant " + strconv.Quote(variant)
}

func (a *adviser) ask(where string, options param.Grouped) {
	if advising, ok := options.(experiments.Advising); ok && !a.advised[where] {
		a.say(where, advising.Advice(a.scenario))
	}
}

// containerCrashedBy returns a container that a crash names, or "". Its author probably means the process,
// but the crash hits the host.
func containerCrashedBy(s *experiments.Scenario, f *experiments.Fault) string {
	if !f.Kind.Traits.IsPlainCrash() {
		return ""
	}
	return firstContainer(s, f.Target.Groups)
}

// firstContainer returns the first named system that shares a node pool with others, or "". Naming a pod, or a
// leader among several hosts, is the only way to find its host, so these do not count.
func firstContainer(s *experiments.Scenario, selectors []experiments.Selector) string {
	for _, one := range selectors {
		if name := firstContainer(s, one.Any); name != "" {
			return name
		}
		name, role, _ := strings.Cut(one.Name, ".")
		p := s.System(name)
		if p == nil || !s.OnPool(p) || p.Scheduled() {
			continue
		}
		pool, _, _ := strings.Cut(p.On, ".")
		followsLeader := role == "leader" && s.System(pool).Options.Places().Machines() > 1
		isNeighbour := func(other experiments.Placed) bool { return other.Name != p.Name && other.On == p.On }
		if !followsLeader && slices.ContainsFunc(s.Systems, isNeighbour) {
			return name
		}
	}
	return ""
}

// countsBursts warns of a limit that is probably meant for single cases. A thousand of them can be one burst.
func countsBursts(x experiments.Expectation) string {
	if e := x.Expression; e.Measure.Name != "count" || e.Event == nil || !e.Event.Frequent || x.Value <= 1 {
		return ""
	}
	return "this counts bursts: events less than a second apart count as one. To count each event, write amount" + strings.TrimPrefix(x.Expression.Text, "count")
}

// hidesLosses warns that fulfilled looks too good in front of a user's store that does not tell what it loses.
func hidesLosses(s *experiments.Scenario, p *experiments.Placed) string {
	tells := traits.Of(p.Options).Promises != nil
	if tells || !p.Kind.Judgeable() || !slices.ContainsFunc(s.Measures, func(e experiments.Expression) bool { return e.Measure.Name == "fulfilled" }) {
		return ""
	}
	return "the kind " + p.Kind.Kind + " does not declare the guarantee `lost = 0`, so `fulfilled` counts the writes that it loses as completed"
}

// event warns of a measure of what cannot happen.
func (a *adviser) event(e experiments.Expression) {
	if !slices.Contains(experiments.CallerEvents, e.Event) {
		return
	}
	if who := a.scenario.Tellers(e.Event.Name, e.Args["system"])[0]; !slices.Contains(a.scenario.Events(who), e.Event) {
		a.say(e.Text, "this event cannot occur, because it is recorded at the caller, and "+strconv.Quote(who)+" makes no calls")
	}
}

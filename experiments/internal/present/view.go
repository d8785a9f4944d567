package present

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/present/layout"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/year"
	"nines/sim/words"
)

// This file has the wording that the reports of year and review share. Text translates a sentence, and
// wording.Part a fragment from the named section of the translation catalog. A year.Mode is a failure mode:
// a fault (RiskName) and the machines that it hits. Mode.Part names their system or their role in it.

// wording makes sentences in one language.
type wording struct{ language.Language }

// say translates a format and fills its placeholders {1}, {2} and so on. The format must be a string
// literal, because a test scans the source to check that each one is translated.
func (w wording) say(format string, values ...string) string { return w.Format(format, values...) }

// quote sets off a name that the user chose, so that it cannot be read as a word of the sentence.
// Dotted names such as db.leader need no quotation marks, nor do Latin letters within Chinese text.
func (w wording) quote(name string) string {
	switch {
	case strings.Contains(name, "."):
		return name
	case w.Language != language.Chinese:
		return strconv.Quote(name)
	case strings.ContainsFunc(name, func(r rune) bool { return unicode.Is(unicode.Han, r) }):
		return "“" + name + "”"
	}
	return name
}

// quoteEach applies quote to each element.
func (w wording) quoteEach(names []string) (quoted []string) {
	for _, name := range names {
		quoted = append(quoted, w.quote(name))
	}
	return quoted
}

// list joins names: a, b and c.
func (w wording) list(names []string) string {
	switch len(names) {
	case 0, 1:
		return strings.Join(names, "")
	case 2:
		return w.say("{1} and {2}", names[0], names[1])
	}
	return w.say("{1}, {2}", names[0], w.list(names[1:]))
}

// shortList is like list, but shortens a long list to "a, b, c and 5 more".
func (w wording) shortList(names []string) string {
	const shown = 3
	if len(names) <= shown+1 {
		return w.list(names)
	}
	return w.list(append(names[:shown:shown], w.say("{1} more", words.Grouped(len(names)-shown))))
}

// span formats a range as "low to high", or returns "" if both ends are equal.
func (w wording) span(low, high string) string {
	if low == high {
		return ""
	}
	return w.say("{1} to {2}", low, high)
}

// estimate formats a value and its confidence interval, with enough digits to tell them from the given
// limits.
func (w wording) estimate(e year.Estimate, limits ...float64) (value, interval string) {
	return rough(e.Value, limits...), w.span(rough(e.Low, limits...), rough(e.High, limits...))
}

// capital begins an English sentence. A Chinese one may begin with a user's name, which must stay as it is.
func (w wording) capital(sentence string) string {
	if w.Language == language.Chinese {
		return sentence
	}
	return words.Capital(sentence)
}

// paragraph joins sentences that are translated already. Some may be empty.
func paragraph(sentences ...string) string {
	return caveat.Paragraph(func(s string) string { return s }, sentences...)
}

func exactPercent(share float64) string { return fmt.Sprintf("%.10g%%", 100*share) }
func roughPercent(share float64) string { return roughPlain(100*share) + "%" }

// toneOf returns the colour of a verdict. A goal that is neither met nor missed is undecided.
func toneOf(met, missed bool) layout.Tone {
	switch {
	case missed:
		return layout.Bad
	case met:
		return layout.Good
	}
	return layout.Open
}

// yearView turns the yearly estimate of one variant into sentences and report sections. The year and
// review commands share it.
type yearView struct {
	wording
	year     OneYear // the numbers that the goal applies to, which may include asynchronous work
	original OneYear // the original estimate, with both yield and fulfilled
	caveats  caveat.List

	// Only a review knows these.
	unfinished bool     // remedies or capacity are missing
	neverCrash []string // systems and load balancers without a crash rate
	providers  []string // systems that model an external service
}

func newYearView(one OneYear, caveats caveat.List, l language.Language) yearView {
	judged, _ := judgedYears([]OneYear{one})
	return yearView{wording: wording{l}, year: judged[0], original: one, caveats: caveats}
}

// downtime prints minutes, with enough digits to tell them from the error budget.
func (v yearView) downtime(e year.Estimate) (value, interval string) {
	return v.estimate(e, budgetRoundingLimits(v.year.Result)...)
}

// cause names a failure mode in a sentence.
func (v yearView) cause(m year.Mode) string {
	risk := v.Part("mode", m.RiskName)
	switch {
	case isFaultFree(m):
		return v.say("fault-free operation")
	case m.System == "" && m.Site == "":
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
// unless they belong to one system, or are a site of each-site().
func (v yearView) machinesHit(m year.Mode) string {
	switch {
	case m.Site != "":
		return v.say("site {1}", v.quote(m.Site))
	case m.System == "":
		return ""
	case slices.Contains(v.providers, m.System):
		return v.say("the provider {1}", v.quote(m.System))
	case m.AtOnce > 1:
		return v.say("{1} machines of {2}", words.Grouped(m.AtOnce), v.quote(m.Part()))
	case m.Role == judge.BalancerRole && m.Sole:
		return v.say("the only load balancer of {1}", v.quote(m.System))
	case m.Role == judge.BalancerRole:
		return v.say("a load balancer of {1}", v.quote(m.System))
	case isOnlyPod(m):
		return v.say("the only pod of {1}", v.quote(m.System))
	case m.Sole:
		return v.say("the only machine of {1}", v.quote(m.Part()))
	case m.Rank == string(modes.Leader):
		return v.say("the leader of {1}", v.quote(m.Part()))
	case m.Rank == string(modes.Follower):
		return v.say("a follower of {1}", v.quote(m.Part()))
	}
	return v.say("a machine of {1}", v.quote(m.Part()))
}

package report

import (
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/scenarios/product"
	"nines/experiments/internal/verdicts/judge"
	"nines/experiments/run"
	"nines/sim/words"
)

// caveats says what the runs have not shown, where the conclusion or a met expectation might
// suggest that they have. Each sort is said once, so that the answer stays short.
func caveats(r *run.Result) []string {
	all := []string{unstruck(r), tooFew(r), partial(r), unrecovered(r), readOnly(r)}
	advice := "For the long run, use nines year."
	if len(r.File.Study.Axes) > 0 {
		advice = "For the long run, use nines sweep --year."
	}
	if all[0] != "" || all[1] != "" {
		all = slices.Insert(all, 2, advice)
	}
	if rules := skipped(r); rules != nil {
		all = append(all, "Not judged in so long a run, unless expected: "+strings.Join(rules, "; ")+".")
	}
	return slices.DeleteFunc(all, func(text string) bool { return text == "" })
}

// CaveatsIn returns the paragraph that follows the conclusion, in a language. After an author's
// own words, it begins with the work that was answered and not done.
func CaveatsIn(l Language, r *run.Result) string {
	all := append(product.Brief(differences(r)), caveats(r)...)
	if authors(r) != "" {
		all = slices.Insert(all, 0, Unfulfilled(r))
	}
	return paragraph(l, all...)
}

// differences returns those from real products that runs have met. Each names its variants, unless all have met it.
func differences(r *run.Result) []string {
	all := run.Differences(r.Runs)
	for i, sentence := range all {
		var where []string
		for k := range r.Variants {
			if slices.Contains(run.Differences(r.Of(k)), sentence) {
				where = append(where, short(&r.Variants[k]))
			}
		}
		if len(where) < len(r.Variants) {
			all[i] += " That concerns " + words.Some(where, namedMax) + "."
		}
	}
	return all
}

// paragraph translates sentences one by one, so that an unknown one keeps no other in English.
func paragraph(l Language, sentences ...string) (text string) {
	for _, sentence := range sentences {
		if text != "" && sentence != "" && !strings.HasSuffix(text, "。") {
			text += " "
		}
		text += l.Text(sentence)
	}
	return text
}

// with names a variant or a point, if there are several.
func with(r *run.Result, v *run.Variant) string {
	if len(r.Variants) == 1 {
		return ""
	}
	return " with " + short(v)
}

// unstruck names the faults that never struck, of the variant that has the most.
func unstruck(r *run.Result) string {
	most := slices.MaxFunc(r.Variants, func(a, b run.Variant) int { return len(a.Unstruck) - len(b.Unstruck) })
	counted := func(x run.Expectation) bool { return !most.Metrics[x.Metric].Computed }
	computed := slices.ContainsFunc(most.Metrics, func(m run.Metric) bool { return m.Computed }) && !slices.ContainsFunc(most.Expectations, counted)
	if len(most.Unstruck) == 0 || computed {
		return ""
	}
	where := ""
	if slices.ContainsFunc(r.Variants, func(v run.Variant) bool { return !slices.Equal(v.Unstruck, most.Unstruck) }) {
		where = with(r, &most)
	}
	return fmt.Sprintf("The %s %s never struck%s.", words.Agree(len(most.Unstruck), "fault", "faults"), words.Some(most.Unstruck, namedMax), where)
}

// readOnly names the first load whose reads have hidden an outage of its writes.
func readOnly(r *run.Result) string {
	for i := range r.Variants {
		for _, one := range r.Of(i) {
			if one.ReadOnly != nil {
				return fmt.Sprintf("The writes of %s were down while reads went on%s, which downtime and rto do not count: measure a load with reads: 0%%.", one.ReadOnly[0], with(r, &r.Variants[i]))
			}
		}
	}
	return ""
}

// tooFew names the first expectation that asks for more nines than its requests can show.
func tooFew(r *run.Result) string {
	for i := range r.Variants {
		for _, x := range r.Variants[i].Expectations {
			if n, few := r.Variants[i].TooFew(x); few && x.Status != run.Failed {
				return fmt.Sprintf("%s cannot show %s.", words.Count(n, "request"), x.Text)
			}
		}
	}
	return ""
}

// partial names the first measure that stands for only some of the runs: one that is unknown in
// others and decides a rule or the conclusion, or one whose expectation is met without them.
func partial(r *run.Result) string {
	primary := (&answer{result: r}).primary().Text
	for i := range r.Variants {
		v := &r.Variants[i]
		for k, m := range v.Metrics {
			e, of := m.Expression, words.Count(r.Replications, "run")+with(r, v)
			passes := func(x run.Expectation) bool {
				silent := !m.Applies() && r.Study && r.HasValue(e) && judge.FaultIn(e) == ""
				return x.Metric == k && !x.Not && (x.Status == run.Met || silent)
			}
			explained := func(x run.Expectation) bool { return x.Metric == k && x.Why != "" }
			switch passed := slices.ContainsFunc(v.Expectations, passes); {
			case m.Computed || m.Runs == r.Replications || judge.IsFulfilled(e) || slices.ContainsFunc(v.Expectations, explained) && !passed:
			case m.Unknown > 0 && (passed || judge.IsLoss(e) || e.Text == primary):
				return fmt.Sprintf("%s is unknown in %d of %s.", e.Text, m.Unknown, of)
			case passed && e.Unit().Repeats():
				return fmt.Sprintf("%s has a value in %d of %s.", e.Text, m.Runs, of)
			}
		}
	}
	return ""
}

// unrecovered counts the runs whose yield did not come back, of the variant that has the most. A
// median would hide them.
func unrecovered(r *run.Result) (sentence string) {
	most := int64(0)
	for i := range r.Variants {
		for _, m := range r.Variants[i].Metrics {
			if n := m.Open + m.Censored; n > most && m.Expression.Measure.Name == "time-to-yield" {
				most, sentence = n, fmt.Sprintf("The yield was not back for three steps by the end in %d of %s%s.", n, words.Count(r.Replications, "run"), with(r, &r.Variants[i]))
			}
		}
	}
	return sentence
}

// skipped returns the usual rules and measures that long runs have left out.
func skipped(r *run.Result) (texts []string) {
	for _, v := range r.Variants {
		for _, text := range v.Scenario.LeftOut {
			if !slices.ContainsFunc(v.Scenario.Measures, func(e experiments.Expression) bool { return e.Text == text }) {
				texts = words.Once(texts, text)
			}
		}
	}
	return texts
}

package cli

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/failure/rates"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/scenarios/faultrate"
	"nines/experiments/report"
	"nines/experiments/results"
	"nines/experiments/run"
	"nines/experiments/stats"
	"nines/experiments/year"
	"nines/sim"
	"nines/sim/dist"
	"nines/sim/words"
)

// estimates are the years of some points, by their index in the study. A group is stored in this form.
type estimates map[int]answer.YearPoint

// add reads stored groups. Every point passes through here, so the answer cannot depend on who made it.
func (e estimates) add(groups ...[]byte) error {
	for _, text := range groups {
		if err := json.Unmarshal(text, &e); err != nil {
			return misused("a stored group of configurations is damaged: %w", err)
		}
	}
	return nil
}

// prepareYears is prepare for sweep --year.
func (r *running) prepareYears() error {
	file, err := r.endless(r.name, r.settings)
	if err != nil {
		return err
	}
	refusal := needsMessages("sweep --year", file.Scenarios()...)
	if refusal != nil {
		return refusal
	}
	if err := faultrate.CheckReplays(file.Scenarios()...); err != nil {
		return usersFault(err)
	}
	if r.years.assumeRates {
		if file, err = rates.AssumeInStudy(file, r.registry); err != nil {
			return usersFault(err)
		}
	}
	r.instead = r.alternativeTo(file, "sweep", r.name, r.settings)
	if !slices.ContainsFunc(file.Points, func(p experiments.Point) bool { return year.HasRisks(p.Scenario) }) {
		return misused("no fault has a rate in this study, so yearly downtime cannot be estimated\n" +
			"give a fault the keys life (MTTF) and repair (MTTR), or every (period) and for (duration): {crash: each(db), life: exponential(90d), repair: exponential(1h)}\nor add --assume-rates, or sweep without --year")
	}
	r.printRemarks(file, answer.RemarksWithoutWindow(file))
	if !*r.seeded {
		r.seed = file.Study.Seed
	}
	r.plan = run.NewPlan(file, run.Options{Seed: r.seed, Study: true, Replications: 1})
	r.groups = year.Groups(r.plan.Points)
	return r.checkShard()
}

// ownGroups returns the groups of the shard, or all. The largest comes first, and each goes to
// the shard that has the least work so far.
func (r *running) ownGroups() (own []year.Group) {
	loads := make([]float64, min(max(1, int(r.shard.Count)), len(r.groups)))
	for _, g := range slices.SortedStableFunc(slices.Values(r.groups), func(a, b year.Group) int { return cmp.Compare(b.Share, a.Share) }) {
		i := slices.Index(loads, slices.Min(loads))
		if loads[i] += g.Share; !r.isShard() || int64(i+1) == r.shard.Index {
			own = append(own, g)
		}
	}
	return own
}

// groupNumbers returns the points of each own group, as sweep --dry-run numbers them. It is nil without --year.
func (r *running) groupNumbers() [][]int {
	if r.year == "" {
		return nil
	}
	all := [][]int{}
	for _, g := range r.ownGroups() {
		var numbers []int
		for _, i := range g.Points {
			numbers = append(numbers, i+1)
		}
		all = append(all, numbers)
	}
	return all
}

// doYears fills the folder of sweep --year, of one of its shards, or of their merge.
func (r *running) doYears(all estimates) error {
	err := r.openFolder()
	if errors.Is(err, results.ErrComplete) {
		if r.say("%v: nothing was run", err); r.isShard() {
			return r.answerShard()
		}
		return r.answerStoredYears()
	} else if err != nil {
		return err
	}
	if err := r.estimateGroups(all); errors.Is(err, sim.ErrInterrupted) && r.interrupt.raised() {
		return r.answerSoFar(all, r.unfinished(err))
	} else if err != nil {
		return r.unfinished(err)
	}
	r.interrupt.stopWaiting() // all is on disk, and many figures take long
	if r.isShard() {
		return r.finishShard()
	}
	return r.finishYears(all)
}

// mergeYears is doYears with the groups of all shards, so nothing is left to estimate.
func (r *running) mergeYears() error {
	all := estimates{}
	if err := all.add(r.merged.Groups...); err != nil {
		return err
	}
	for i, p := range r.plan.Points {
		if one := all[i]; one.Result == nil && one.Refused == "" {
			return misused("the shards are damaged: none has configuration %d (%s)", i+1, p)
		}
	}
	return r.doYears(all)
}

// estimateGroups adds the groups that are lacking, and keeps each as soon as it is finished.
func (r *running) estimateGroups(all estimates) error {
	if err := all.add(r.folder.Groups...); err != nil {
		return err
	}
	own := r.ownGroups()
	total := words.Count(len(own), "group") + " of configurations"
	left := slices.DeleteFunc(slices.Clone(own), func(g year.Group) bool { _, kept := all[g.Points[0]]; return kept })
	if len(left) < len(own) {
		r.say("kept %d of %s", len(own)-len(left), total)
	}
	r.interrupt.beWaitedFor()
	stop := r.catchInterrupts()
	defer stop.release()
	defer collectAsItGrows(searchGarbage)()
	p := r.newBudgetProgress()
	defer p.end()
	var whole, past float64 // shares of the budget
	for _, g := range left {
		whole += g.Share
	}
	for i, g := range left {
		// A group gets its share whatever the others have used, so a shard gives the same bytes.
		o := r.years.options
		o.Work = max(1, dist.Saturate(r.years.budget.Seconds()*year.WorkPerSecond*g.Share))
		o.Seed, o.Workers, o.Interrupted, o.Memory = r.seed, int(r.workers), stop.wanted, memory()
		o.GiveUp = r.instead.giveUp(r.years.spend)
		o.Progress = func(done int64) { p.update(int64(99*(past+g.Share*min(1, float64(done)/float64(o.Work)))/whole), 100) }
		some, err := r.estimateGroup(g, o)
		if errors.Is(err, sim.ErrInterrupted) || stop.wanted() {
			maps.Copy(all, some) // to be shown, but not kept: a resumed sweep must give the same bytes
			return fmt.Errorf("%w after %d of %s", sim.ErrInterrupted, len(own)-len(left)+i, total)
		} else if err != nil {
			return err
		}
		text := report.Encode(some)
		if err := cmp.Or(r.folder.AppendGroup(text), all.add(text)); err != nil {
			return notKept(err)
		}
		past += g.Share
	}
	return nil
}

// estimateGroup returns the years of a group. Each budget that they name is that of the whole study.
func (r *running) estimateGroup(g year.Group, o year.Options) (estimates, error) {
	var scenarios []*experiments.Scenario
	for _, i := range g.Points {
		scenarios = append(scenarios, r.plan.Points[i].Scenario)
	}
	o, skipped := answer.Expected(o, scenarios[0])
	years, err := year.Sweep(scenarios, o, r.years.spend)
	shares := make([][]year.Share, len(years))
	if i := slices.IndexFunc(years, func(y year.Point) bool { return y.Study != nil }); i >= 0 && err == nil {
		progress, used := o.Progress, years[i].Study.Work()
		o.Progress = func(done int64) { progress(used + done) }
		shares, err = year.Shares(scenarios, o)
	}
	some := estimates{}
	for k, y := range years {
		point := r.plan.Points[g.Points[k]]
		one := answer.YearPoint{Coordinates: report.NewCoordinates(point.Coordinates), Imprecise: y.Imprecise}
		if short, ok := errors.AsType[*year.Shortfall](y.Refused); ok {
			y.Refused = &year.Shortfall{Needs: dist.Saturate(float64(short.Needs) / g.Share)}
		}
		if one.Imprecise != nil {
			one.Imprecise.Needs = dist.Saturate(float64(one.Imprecise.Needs) / g.Share)
		}
		if y.Refused != nil {
			one.Refused = y.Refused.Error()
		} else if y.Study == nil { // not begun
			continue
		} else if o.Interrupted() {
			one.Result = y.Study.Result(stats.Confidence)
		} else {
			one.OneYear = answer.YearOf(y.Study, 1/g.Share)
			one.Remark(judge.FixedInputs(point.Scenario))
		}
		one.Variant, one.SkippedRules, one.Ranges = point.Variant, skipped, []year.Range{}
		if one.Result != nil {
			one.Shares, one.Assumed = shares[k], rates.Assumed(point.Scenario)
		}
		some[g.Points[k]] = one
	}
	return some, err
}

package present

import (
	"cmp"
	"slices"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/figures"
	"nines/experiments/internal/failure/remedy"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
)

// Reviews combines the reviews of a scenario's variants. The top-level fields are those of the first
// variant.
func Reviews(each []*Review) *Review {
	if len(each) == 1 {
		return each[0]
	}
	all := *each[0]
	all.Variants = each
	all.Unfinished = slices.ContainsFunc(each, func(r *Review) bool { return r.Unfinished })
	return &all
}

// All returns the review of each variant.
func (r *Review) All() []*Review {
	if len(r.Variants) > 0 {
		return r.Variants
	}
	return []*Review{r}
}

// OfVariant returns the review of the named variant, or nil.
func (r *Review) OfVariant(name string) *Review {
	if i := slices.IndexFunc(r.All(), func(one *Review) bool { return one.Variant == name }); i >= 0 {
		return r.All()[i]
	}
	return nil
}

// Best returns the review of the variant that the year command would show.
func (r *Review) Best() *Review { return r.OfVariant(bestYear(r.years().All()).Variant) }

// years converts the review to a result of nines year, so that both commands share their figure, caveats
// and JUnit cases.
func (r *Review) years() *AllYears {
	y := &AllYears{Stamp: r.Stamp, Scenario: r.Scenario, Hash: r.Hash, Seed: r.Seed, OneYear: r.OneYear, AxesLeftOut: r.AxesLeftOut, RankedCaveats: r.RankedCaveats}
	for _, one := range r.Variants {
		y.Variants = append(y.Variants, one.OneYear)
	}
	return y
}

// Qualify records which scenario was reviewed and ranks the caveats, both overall and for each variant.
func (r *Review) Qualify(file *experiments.File) {
	for _, one := range r.Variants {
		one.Qualify(file)
	}
	r.Scenario, r.Title, r.Hash = file.Name, file.Title, document.Hash(file.Tree)
	r.AxesLeftOut, r.OtherVariants = AxesOf(file), nil
	for _, s := range file.Variants {
		if r.OfVariant(s.Name) == nil {
			r.OtherVariants = append(r.OtherVariants, s.Name)
		}
	}
	years := r.years()
	years.Qualify(file)
	r.RankedCaveats = years.RankedCaveats
	for i, c := range r.RankedCaveats {
		if c.Code == caveat.RulesNotJudged { // this caveat on unchecked expectations names the command
			r.RankedCaveats[i].Values = []string{"review"}
		}
	}
}

// AxesOf returns the paths of the axes of a study.
func AxesOf(file *experiments.File) (paths []string) {
	for _, axis := range file.Study.Axes {
		paths = append(paths, axis.Path)
	}
	return paths
}

// Figure returns the same downtime chart as nines year.
func (r *Review) Figure() figures.Drawn { return r.years().Figure() }

// Expectations returns the JUnit cases of nines year. An unfinished review adds an undecided case, so that
// it does not look complete.
func (r *Review) Expectations() *report.Document {
	d := r.years().Expectations()
	for _, one := range r.All() {
		if one.Unfinished && !one.Interrupted { // an interrupted yearly estimate already has that case
			x := completionCase(true)
			x.Variant = one.Variant
			d.Expectations = append(d.Expectations, x)
		}
	}
	return d
}

// ReadReview reads the folder of a review.
func ReadReview(folder Folder) (*Review, error) {
	r, err := parse[Review](folder, ReviewFile, append(yearKeys(), "changes")...)
	if err != nil {
		return nil, err
	}
	for _, one := range r.All() {
		isOneDesign := one != nil && (one == r || one.Variants == nil)
		if !isOneDesign {
			return nil, damaged(ReviewFile, "a variant is not the review of one design")
		}
		if why := cmp.Or(one.inconsistency(), adviceFlaw(one.Advice)); why != "" {
			return nil, damaged(ReviewFile, why)
		}
	}
	return r, nil
}

// adviceFlaw returns why stored advice is inconsistent, or "" if it is valid.
func adviceFlaw(a remedy.Advice) string {
	// Improved is the yearly estimate with all remedies applied. Judged selects the numbers that the goal
	// applies to.
	claimsGoalMet := a.Improved != nil && a.Improved.Met
	switch {
	case a.Status == "":
		return "its changes have no status"
	case slices.ContainsFunc(a.Remedies, func(r remedy.Remedy) bool { return len(r.Changes) == 0 }):
		return "a remedy changes nothing"
	case claimsGoalMet && mayExceedBudget(a.Improved.Judged()):
		return "it says that its changes meet the goal, and its numbers do not"
	}
	return ""
}

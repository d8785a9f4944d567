package stats

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments/internal/verdicts/method"
)

// What is left of each method says how, and none says how many.
func TestMethodsAreShort(t *testing.T) {
	skewed := []float64{1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 40}
	for _, c := range []struct {
		interval Interval
		want     string
	}{
		{Mean([]float64{1, 2, 3}, Confidence), "Student t (some may cover less)"},
		{Mean(skewed, Confidence), "Student t (some may cover less)"},
		{Paired(skewed, make([]float64, len(skewed)), Confidence).Difference, "paired differences, Student t (some may cover less)"},
		{Mean([]float64{2, 2}, Confidence), ""},
		{Mean([]float64{2}, Confidence), ""},
		{Mean(nil, Confidence), ""},
		{Paired([]float64{2, 2}, []float64{3, 3}, Confidence).Difference, ""},
		{Unfailed(7, Confidence), ""},
		{RatioOfSums([]float64{0, 0}, []float64{0, 0}, Confidence), ""},
		{MTBF(0, 7, Confidence), "chi-square, conservative"},
		{KaplanMeier(remissions).Quantile(0.5, Confidence), "Kaplan-Meier, log-log (some may cover less)"},
		{Medians(KaplanMeier(remissions), KaplanMeier(remissions), Confidence).Difference, "medians, unpaired, Kaplan-Meier, conservative (some may cover less)"},
		{Proportion(0, 7, Confidence), "Clopper-Pearson, conservative"},
		{Proportion(7, 7, Confidence), "Clopper-Pearson, conservative"},
	} {
		if got := method.Caption([]method.Method{c.interval.how, c.interval.how}); got != c.want || strings.ContainsAny(got, "0123456789") {
			t.Errorf("%q is shortened to %q, want %q", c.interval.Method, got, c.want)
		}
	}
}

// A caption has room for one phrase.
func ExampleMethods() {
	share := RatioOfSums([]float64{58, 61, 49}, []float64{60, 61, 51}, Confidence)
	delay := Mean([]float64{10.2, 9.7, 10.4}, Confidence)
	fmt.Println(Methods([]string{share.Method, delay.Method}))
	// Output:
	// ratio of sums, jackknife or Student t (some may cover less)
}

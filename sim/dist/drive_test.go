package dist

import (
	"math"
	"testing"
)

// The source prints rates and totals as well, which show a mistyped number.
func TestDrivesHaveThePublishedRates(t *testing.T) {
	published := []float64{1.4, 0.62, 1.69, 2.28, 1.52, 1.94, 3.13, 2.25, 2.09, 1.27, 0.99, 1.38, 5.78, 0.68, 2.89, 1.03, 1.71, 1.07, 1.24, 2.36, 1.44, 0.69, 0.42, 0.52, 1.04, 0.51, 0.58, 0.67, 1.39}
	var days, failures int64
	for i, m := range driveModels {
		text := "drive(" + m.name + ")"
		d, err := ParseDuration(text)
		if err != nil || d.String() != text || !IsExponential(d) || math.Abs(100*year/d.Mean()-published[i]) > 0.005 {
			t.Errorf("%s is %v (%v) with %s a year, want %v%%", text, d, err, m.rate(), published[i])
		}
		if m.name == "all" && (m.days != days || m.failures != failures) {
			t.Errorf("the rows add up to %d days and %d failures, want %+v", days, failures, m)
		}
		days, failures = days+m.days, failures+m.failures
	}
	for text, right := range map[string]bool{`drive("WDC wuh722222ale6l4")`: true, "drive": false, "drive(ST1)": false, "drive(all, all)": false} {
		if _, err := ParseDuration(text); (err == nil) != right {
			t.Errorf("%s: %v", text, err)
		}
	}
}

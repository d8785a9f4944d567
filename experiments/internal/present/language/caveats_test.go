package language_test

import (
	"slices"
	"testing"

	"nines/experiments/internal/present/language"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/vocabulary/product"
	"nines/experiments/systems"
)

// quoting are the codes whose sentence holds a text from elsewhere. Other tests have those.
var quoting = []caveat.Code{
	caveat.Unfulfilled, caveat.DoubtfulData, caveat.UnsentMessage, caveat.MissedPeak, caveat.Difference, caveat.StoredWithAnswer, caveat.NotSimulated,
	caveat.ProductSetting, caveat.LikelyMistake, caveat.NoEffect, caveat.GuessedEncoding, caveat.Shortcut, caveat.StoredRemark,
}

// sampleValues has the codes whose values are not two numbers.
var sampleValues = map[caveat.Code][]string{
	caveat.Unreached:      {"workload"},
	caveat.DataLoss:       {"The design", "about 3"},
	caveat.CanCollapse:    {`during "wear"`},
	caveat.Unfinished:     {"10s", "most requests still fail"},
	caveat.Unstruck:       {"", "For rare failures, use nines year."},
	caveat.TooFewRequests: {"100 requests", "nines year"},
	caveat.UnknownInRuns:  {"2", "5 runs"},
	caveat.ValueInRuns:    {"2", "5 runs"},
	caveat.Unrecovered:    {"2", "5 runs"},
	caveat.WriteOutage:    {""},
	caveat.ShortRuns:      {"10s", "In a longer run, a queue may keep growing."},
	caveat.RulesNotJudged: {"year"},

	caveat.UnclearLossCause:  {"db", "restore time"},
	caveat.OtherArchitecture: {"cluster-enabled", "Redis Cluster"},

	caveat.NoEstimate:           {"With fidelity: stripes, no requests or messages are simulated.", "one or more of "},
	caveat.Beside:               {`A block of "fs" is degraded for 0.8% of the time`},
	caveat.WorkloadsNotComputed: {"fidelity: stripes"},
	caveat.SystemsNotComputed:   {"fidelity: stripes"},
	caveat.MeasuresNotComputed:  {"fidelity: stripes"},
	caveat.FiguresNotComputed:   {"fidelity: stripes"},
}

var aboutMeasures = []caveat.Code{caveat.TooFewRequests, caveat.UnknownInRuns, caveat.ValueInRuns, caveat.DemandBiased, caveat.NoVariation, caveat.NoEstimate, caveat.MeasuresNotComputed}

func TestCaveatsAreTranslated(t *testing.T) {
	several := caveat.New(caveat.Unreached, []string{"db", "cache", "jobs"}, "measured workload")
	several.Where = []string{"small", "large"}
	all := caveat.List{several, caveat.New(caveat.Difference, []string{"orders", "users"}, "PostgreSQL",
		"A restarted server first replays its WAL. In the model that takes no time, so add it to the fault's duration.")}
	for _, who := range []string{"The design", "The configuration with the highest estimate"} {
		all = append(all, caveat.New(caveat.DataLoss, nil, who, "about 0.00058 [2.3e-6, 3.0]"))
	}
	for _, code := range caveat.Codes() {
		part, values := "db", sampleValues[code]
		if values == nil {
			values = []string{"12", "30"}
		}
		if slices.Contains(aboutMeasures, code) {
			part = "yield(users)"
		}
		if !slices.Contains(quoting, code) {
			all = append(all, caveat.About(code, part, values...))
		}
	}
	for _, p := range product.All(systems.Builtin()) {
		for _, a := range p.Architectures {
			all = append(all, caveat.About(caveat.OtherArchitecture, "db", "mode", a.Title))
		}
	}
	for _, sentence := range append(all.Sentences(), several.Statement()) {
		if _, whole := language.Chinese.Lookup(sentence); !whole {
			t.Errorf("no translation: %s", sentence)
		}
	}
}

package importer_test

import (
	"compress/gzip"
	"fmt"
	"io"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/internal/failure/spof"
	"nines/experiments/internal/importer"
	"nines/experiments/run"
	"nines/experiments/systems"
	"nines/sim"
	"nines/sim/tier"
)

func checked(t *testing.T, made *importer.Import) []importer.Fit {
	t.Helper()
	if err := made.Check(systems.Builtin(), sim.Options{Seed: 1}); err != nil {
		t.Fatal(err)
	}
	return made.Fit
}

func textOf(t *testing.T, path string) string {
	t.Helper()
	raw, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(raw)
}

func TestTheFitNamesWhatDiffers(t *testing.T) {
	for corrections, want := range map[string]string{
		"":                                 "fits []",
		"faults.out: {crash: api, at: 1s}": "fits []",
		"load.users.open: 2/s":             "differs [rate]",
		"systems.api.errors: 10%":          "differs [errors]",
		"systems.api.service: 14ms":        "differs [p50]",
		"load.users.deadline: 10ms":        "differs [errors p50 p99]",
		"systems.api.service: 'mixture(0.95: 10ms, 0.05: 50ms)'": "differs [p99]",
	} {
		made, _ := imported(t, corrections, traces(100, plainCall))
		if fit := checked(t, made)[0]; fmt.Sprint(fit.Status, " ", fit.Misses) != want {
			t.Errorf("with %q: %s %s, want %s", corrections, fit.Status, fit.Misses, want)
		}
	}
	made, _ := imported(t, "", traces(19, plainCall))
	if fit := checked(t, made)[0]; fit.Status != importer.Undecided {
		t.Errorf("19 traces: %s", fit.Status)
	}
}

const sample = "../../../docs/shop-traces.jsonl.gz"

func fitsTheShop(t *testing.T, traces string) {
	made, tree := imported(t, "", traces)
	wants(t, made, tree, `
		systems.web.machines = 2
		systems.catalog.machines = 3
		systems.catalog.threads = guess(3)
		systems.orders.pools = {postgres: guess(2)}
		systems.web.endpoints.home.calls = {redis: {do: read}, catalog: {do: list}, recs: {do: top, with: catalog, timeout: 150ms, optional: true}}
		systems.web.endpoints.item.calls.catalog.times = 3
		systems.orders.endpoints.place.calls.postgres.times = 2`)
	if lines := strings.Count(made.Scenario, "\n"); lines > 80 || len(made.Edges) != 9 {
		t.Errorf("%d lines and %d edges", lines, len(made.Edges))
	}
	if fits := checked(t, made); len(fits) != 3 || slices.ContainsFunc(fits, func(f importer.Fit) bool { return f.Status != importer.Fits }) {
		t.Errorf("%+v", fits)
	}
}

func TestTheSampleOfTheShop(t *testing.T) { fitsTheShop(t, textOf(t, sample)) }

// Without their routes, the three pages are branches of one endpoint. Nearly all requests need the database.
func TestTheShopWithOneRoute(t *testing.T) {
	tier.Middle(t)
	unpacked, err := gzip.NewReader(strings.NewReader(textOf(t, sample)))
	if err != nil {
		t.Fatal(err)
	}
	otlp, err := io.ReadAll(unpacked)
	if err != nil {
		t.Fatal(err)
	}
	oneRoute := strings.NewReplacer("/item/", "/home/", "/checkout/", "/home/", "POST", "GET")
	made, tree := imported(t, "", oneRoute.Replace(string(otlp)))
	wants(t, made, tree, "systems.web.endpoints = ~")
	fit, outcomes := checked(t, made)[0], outcomesOfLosses(t, made)
	if fit.Status != importer.Fits || outcomes["postgres"] != spof.Stops || outcomes["redis"] != spof.Degrades {
		t.Errorf("it misses %v, and the losses are %v", fit.Misses, outcomes)
	}
}

// predictsTheShop lays the shop's configuration and the what-ifs of validate over its traces.
func predictsTheShop(t *testing.T, traces string) {
	table, _ := systems.Builtin().Open(experiments.References, "real-shop")
	_, whatIfs, _ := strings.Cut(string(table), "\nmeasure:")
	made, _ := imported(t, textOf(t, "testdata/shop-configuration.yaml")+"measure:"+whatIfs, traces)
	file, err := decode.File("shop", []byte(made.Scenario), nil, systems.Builtin())
	if err != nil {
		t.Fatal(err)
	}
	result, err := run.Execute(file, run.Options{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	all, agree := 0, 0
	for _, v := range result.Variants {
		for _, claim := range v.Scenario.References {
			got, _ := v.Metric(claim.Measure)
			if all++; math.Abs(got.Interval.Value-claim.Expected) <= claim.Tolerance {
				agree++
			} else {
				t.Logf("%s, %s: %.4g, real %.4g ± %.4g", v.Scenario.Name, claim.Measure, got.Interval.Value, claim.Expected, claim.Tolerance)
			}
		}
	}
	if t.Logf("%d of %d agree", agree, all); all != 25 || agree < 21 || file.Variants[0].Guesses != nil {
		t.Errorf("want 21 of 25, and no guessed capacity: %v", file.Variants[0].Guesses)
	}
}

// The files are other people's, or are large, so the project does not hold them. See testdata/README.md.
func TestOutsideTraces(t *testing.T) {
	dir := os.Getenv("NINES_TRACES")
	if dir == "" {
		t.Skip("NINES_TRACES is not set")
	}
	for name, want := range map[string]string{
		"jaeger-hotel.json":   "frontend>profile frontend>reservation frontend>search search>geo search>rate",
		"jaeger-hotrod.json":  "customer>mysql driver>redis frontend>customer frontend>driver frontend>route",
		"tempo-bookinfo.json": "istio-ingressgateway>productpage productpage>details productpage>reviews reviews>ratings",
		"jaeger-social.json": "compose-post>home-timeline compose-post>media compose-post>post-storage compose-post>text compose-post>unique-id compose-post>user " +
			"compose-post>user-timeline home-timeline>redis home-timeline>social-graph nginx-web-server>compose-post post-storage>mongodb social-graph>mongodb social-graph>redis " +
			"text>url-shorten text>user-mention url-shorten>mongodb user-mention>memcached user-mention>mongodb user-timeline>mongodb user-timeline>redis",
		"otlp-demo.jsonl": "accounting>postgresql cart>valkey-cart frontend>cart frontend>product-catalog frontend-proxy>frontend kafka-orders>accounting " +
			"kafka-orders>fraud-detection load-generator>flagd load-generator>frontend-proxy",
		"zipkin-yelp.json": "mobile_api>blt mobile_api>memcache mobile_api>spectre routing>unknown routing>yelp-main unknown>yelp_main-api_proxy " +
			"yelp-main>memcache yelp-main>mobile_api yelp-main>mysql yelp_main-api_proxy>yelp-main",
		"zipkin-kafka.json": "kafka-messages>servicea kafka-messages>serviceb servicea>kafka-central-messages servicea>kafka-command-messages servicea>kafka-messages",
	} {
		made, _ := imported(t, "", textOf(t, filepath.Join(dir, "traces", name+".gz")))
		var edges []string
		for _, e := range made.Edges {
			edges = append(edges, strings.ReplaceAll(e.From+">"+e.To, "-service", ""))
		}
		if got := strings.Join(edges, " "); got != want {
			t.Errorf("%s has the edges\n%s, want\n%s", name, got, want)
		}
		if fit := checked(t, made)[0]; name == "jaeger-hotel.json" && (fit.Status != importer.Fits || math.Abs(*fit.Traced.Rate-24.2) > 0.1) {
			t.Errorf("%s: %+v", name, fit)
		}
	}
	shop := textOf(t, filepath.Join(dir, "measured/shop/traces.jsonl.gz"))
	fitsTheShop(t, shop)
	predictsTheShop(t, shop)
}

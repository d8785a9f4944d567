package importer_test

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments/internal/importer"
	"nines/experiments/internal/importer/input"
	"nines/experiments/systems"
)

func TestTheTagsOfLibraries(t *testing.T) {
	const served, calling = "web server x 0+9 ", "web server x 0+9\n web client query 1+4 "
	for outline, want := range map[string]string{
		served + "status=503 outcome=SERVER_ERROR exception=none": "systems.web.errors = 50%",
		served + "outcome=SERVER_ERROR":                           "systems.web.errors = 50%",
		served + "status=429 outcome=CLIENT_ERROR":                "systems.web.errors = 50%",
		served + "status=404 outcome=CLIENT_ERROR exception=Gone": "systems.web.errors = ~",
		served + "status=200 outcome=SUCCESS exception=none":      "systems.web.errors = ~",
		served + "status=UNKNOWN outcome=UNKNOWN exception=Boom":  "systems.web.errors = 50%",
		served + "status=503":                                     "systems.web.errors = ~",
		served + "method=POST uri=/orders outcome=SUCCESS":        "systems.web.endpoints.orders.do = write",

		calling + "http.url=http://pay/x status=CLIENT_ERROR outcome=UNKNOWN": "systems.pay.errors = 100%",
		calling + "cassandra.query=INSERT peer.service=web":                   "systems.web-cassandra.kind = cassandra\nsystems.web.calls.web-cassandra.do = write",
		calling + "cassandra.keyspace=carts":                                  "systems.cassandra.kind = cassandra",
		calling + "mongodb.command=insert":                                    "systems.web.calls.mongodb.do = write",
		calling + "redis.args=key peer.service=carts":                         "systems.carts.kind = redis",
		calling + "jdbc.query[0]=SELECT peer.service=shop":                    "systems.shop.kind = primary",
	} {
		made, tree := imported(t, "", traces(10, served, outline))
		wants(t, made, tree, want)
	}
}

func TestAnUnstatedSamplingIsMentioned(t *testing.T) {
	for tags, want := range map[string]bool{"": true, "sampler.type=ratelimiting": true, "state=ot=th:0": false, "sampler.type=const": false} {
		for _, count := range []int{5, 50} {
			made, _ := imported(t, "", traces(count, "web server x 0+9 "+tags))
			if strings.Contains(made.Scenario, "sampling") != want || strings.Contains(fmt.Sprint(made.Unknown), "sampling") != want {
				t.Errorf("with %q: %q\n%s", tags, made.Unknown, made.Scenario)
			}
		}
	}
}

func servedIn(environment, instance string) string {
	return instance + " server x 0+9 deployment.environment.name=" + environment
}

func TestWhatIsNoRedundancy(t *testing.T) {
	const one = "systems.web.machines = ~\n"
	for want, outlines := range map[string][]string{
		one + `"production", not those of "staging"`:        {servedIn("production", "web@1"), servedIn("staging", "web@2"), servedIn("staging", "web@3")},
		one + `environment "prod-eu", not`:                  {servedIn("prod-eu", "web@1"), servedIn("pre-prod", "web@2"), servedIn("pre-prod", "web@3")},
		one + `environment "none", not`:                     {"web@1 server x 0+9", servedIn("dev", "web@2"), servedIn("dev", "web@3")},
		"systems.web.machines = 2":                          {servedIn("Prod", "web@1"), servedIn("production", "web@2")},
		one + "systems.jobs.kind = service":                 {servedIn("dev", "web@1"), "jobs@1 server x 0+9"},
		"systems.web.calls = {auth: {}}\nexcludes \"tool\"": {servedIn("live", "web@1") + "\n " + servedIn("shared", "auth"), servedIn("qa", "tool")},

		"systems.unknown_service-java.machines = guess(1)\nmay be different programs": {"unknown_service:java@1 server x 0+9", "unknown_service:java@2 server y 0+9"},
		one + "systems.cart.kind = service":                                           {"unknown_service:java@1 server x 0+9 k8s.deployment.name=web", "unknown_service:java@2 server x 0+9 k8s.deployment.name=cart"},
	} {
		made, tree := imported(t, "", traces(20, outlines...))
		wants(t, made, tree, want)
	}
}

func TestAnotherEnvironment(t *testing.T) {
	var sources input.Sources
	if err := sources.Read("file", strings.NewReader(traces(5, servedIn("production", "web"), servedIn("staging", "trial")))); err != nil {
		t.Fatal(err)
	}
	made, err := importer.New(&sources, importer.Options{Registry: systems.Builtin(), Environment: "Staging"})
	if err != nil || len(made.Systems) != 1 || made.Systems[0].Name != "trial" {
		t.Errorf("%v, %+v", err, made)
	}
	if _, err := importer.New(&sources, importer.Options{Environment: "qa"}); !strings.Contains(fmt.Sprint(err), `"production", "staging"`) {
		t.Error(err)
	}
}

func TestATripWithoutAClientSpanCountsOnce(t *testing.T) {
	const edge = "edge client x 0+24\n web server x 2+20\n"
	for name, outline := range map[string]string{
		"in a chain":               edge + "  a server x 4+16\n   b server x 6+12",
		"in a row":                 edge + "  a server x 4+6\n  b server x 14+6",
		"at once":                  edge + "  a server x 10+10\n  b server x 10+10",
		"with a skewed clock":      edge + "  a server x 1004+16",
		"shorter than other trips": edge + "  a server x 2.2+19.6\n   b server x 2.4+19.2",
		"with a guessed link":      "web server x 0+1\n a server x 0.2+0.6",
	} {
		made, _ := imported(t, "", traces(30, outline))
		if fit := checked(t, made)[0]; fit.Status != importer.Fits {
			t.Errorf("%s: %v\n%s", name, fit.Misses, made.Scenario)
		}
	}
}

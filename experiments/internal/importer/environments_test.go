package importer_test

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments/internal/importer"
	"nines/experiments/internal/importer/input"
	"nines/experiments/systems"
)

// inNamespaces returns a Deployment for each word such as prod/web, or prod/web>api.prod with the hosts that it calls.
func inNamespaces(list string) (text string) {
	for word := range strings.FieldsSeq(list) {
		parts := strings.Split(word, ">")
		namespace, name, _ := strings.Cut(parts[0], "/")
		var env []string
		for i, host := range parts[1:] {
			env = append(env, fmt.Sprintf("{name: A%d_URL, value: 'http://%s'}", i, host))
		}
		text += fmt.Sprintf("---\napiVersion: apps/v1\nkind: Deployment\nmetadata: {name: %s, namespace: %q}\n"+
			"spec: {template: {spec: {containers: [{name: main, image: %[1]s, env: [%[3]s]}]}}}\n", name, namespace, strings.Join(env, ", "))
	}
	return text
}

func systemNames(made *importer.Import) string {
	var names []string
	for _, s := range made.Systems {
		names = append(names, s.Name)
	}
	return strings.Join(names, " ")
}

func TestNamespacesAreNotMixed(t *testing.T) {
	for list, want := range map[string]string{
		"dev/web prod/web staging/web staging/beta":                    "web-prod",
		"dev/web staging/web":                                          "web-staging",
		"qa/web uat/web":                                               "web-qa",
		"shop/web shop/api staging/web":                                "api web-shop",
		"/web staging/web staging/beta":                                "web",
		"prod/prod-web staging/staging-web":                            "prod-web",
		"prod-eu/web prod-us/web dev/web":                              "web-prod-eu web-prod-us",
		"/web-prod /web-staging /redis-prod /redis-staging /admin":     "admin redis-prod web-prod",
		"shop/web shop/web-dev shop/beta-dev":                          "web",
		"/prod-web /dev-web /staging-web":                              "prod-web",
		"/web-prod>auth-qa /web-qa /auth-qa":                           "auth-qa web-prod",
		"/web /web-prod /data-staging":                                 "data-staging web web-prod",
		"/link /link-preview /portal /dev-portal":                      "dev-portal link link-preview portal",
		"shop/web pr-123/web shop-mr-4/web review-x/web feature-y/web": "web-shop",
		"shop/api feature-flags/api review-board/board":                "api-feature-flags api-shop board",
		"a/web b/web": "web-a web-b",
		"prod/web dev/web dev/redis data/redis dev-portal/portal":     "portal redis-data web-prod",
		"live-chat/chat live-chat/redis shop/web shop/redis":          "chat redis-live-chat redis-shop web",
		"prod/web dev/web db-prod/mysql db-dev/mysql":                 "mysql-db-prod web-prod",
		"prod/web>auth.staging staging/web staging/auth>a staging/a":  "a auth web-prod",
		"edge/gate>web.prod>web.staging prod/web staging/web":         "gate web-prod",
		"edge/gate>web.prod>a.staging prod/web staging/web staging/a": "a gate web-prod",
	} {
		if made, _ := imported(t, "", inNamespaces(list)); systemNames(made) != want {
			t.Errorf("%s: got %s, want %s", list, systemNames(made), want)
		}
	}
}

func TestAnotherNamespace(t *testing.T) {
	var sources input.Sources
	if err := sources.Read("file", strings.NewReader(inNamespaces("a-prod/web a-qa/web a-uat/web"))); err != nil {
		t.Fatal(err)
	}
	for wanted, want := range map[string]string{"": "a-prod", "production": "a-prod", "UAT": "a-uat", "a-qa": "a-qa"} {
		made, err := importer.New(&sources, importer.Options{Registry: systems.Builtin(), Environment: wanted})
		if err != nil || systemNames(made) != "web-"+want || !strings.Contains(fmt.Sprint(made.Choices), fmt.Sprintf("imported %q,", want)) {
			t.Errorf("%s: %v, %+v", wanted, err, made)
		}
	}
	if _, err := importer.New(&sources, importer.Options{Environment: "b-qa"}); !strings.Contains(fmt.Sprint(err), `"a-prod", "a-qa"`) {
		t.Error(err)
	}
}

func TestCorrectionsKeepTheEnvironmentsThatTheyName(t *testing.T) {
	const both = "web-dev web-prod"
	for corrections, want := range map[string]string{
		"systems.web-prod.threads: 5":               "web-prod",
		"systems.web-dev.threads: 5":                both,
		"load.web-prod-users.open: 5/s":             both,
		"measure.report: [yield(web-prod-users)]":   both,
		"faults.a: {crash: each(web-dev), at: 10s}": both,
	} {
		if made, _ := imported(t, corrections, inNamespaces("dev/web prod/web")); systemNames(made) != want {
			t.Errorf("%s: got %s, want %s", corrections, systemNames(made), want)
		}
	}
}

func TestTracesChooseTheNamespace(t *testing.T) {
	for _, outline := range []string{servedIn("staging", "web"), "web server x 0+9 k8s.namespace.name=staging"} {
		made, _ := imported(t, "", traces(20, outline), inNamespaces("prod/web staging/web"))
		if systemNames(made) != "web" || !strings.Contains(fmt.Sprint(made.Choices), `imported "staging",`) {
			t.Errorf("%s: got %s and %v", outline, systemNames(made), made.Choices)
		}
	}
}

func TestQuestionsOutliveAnEnvironment(t *testing.T) {
	const outside = "---\n{apiVersion: v1, kind: Service, metadata: {name: %s, namespace: %s}, spec: {externalName: a.example.com}}\n"
	made, tree := imported(t, "", inNamespaces("dev/web dev/mysql prod/web")+fmt.Sprintf(outside+outside, "pay", "prod", "mock", "dev"))
	wants(t, made, tree, "systems.web-prod.missing-calls = [Service-pay, other-environment]")
}

func TestNamesakesWithOtherImagesAreNoCopies(t *testing.T) {
	for image, want := range map[string]string{"portal": "web-dev-portal web-shop", "dev.example.com:5000/web:2": "web-shop"} {
		other := strings.Replace(inNamespaces("dev-portal/web"), "image: web", "image: '"+image+"'", 1)
		if made, _ := imported(t, "", inNamespaces("shop/web")+other); systemNames(made) != want {
			t.Errorf("with %s: got %s, want %s", image, systemNames(made), want)
		}
	}
}

package language_test

import (
	"strings"
	"testing"

	"nines/experiments/internal/importer/input"
	"nines/experiments/internal/lab/inquiry"
	"nines/experiments/systems"
)

// searched returns what is said of the files of some dropped repositories.
func searched(t *testing.T) (all []string) {
	const project = "services: {web: {image: shop}, db: {image: postgres}}"
	const damaged = "apiVersion: v1\nkind: ["
	pod := func(name string) string {
		return "{apiVersion: v1, kind: Pod, metadata: {name: " + name + "}, spec: {containers: [{name: a}]}}"
	}
	many := map[string]string{}
	for _, name := range strings.Fields("a b c d e f g h") {
		many[name+"/compose.yaml"], many[name+"/README"] = project, ""
	}
	for _, texts := range []map[string]string{
		many,
		{"compose.yaml": project, "a/prod/a.yaml": pod("a"), "b/dev/b.yaml": pod("b"), "c.yaml": damaged, "d.yaml": damaged,
			"e.yaml": "apiVersion: v1\nkind: Secret\n[", "f/Chart.yaml": "name: f", "g/Chart.yaml": "name: f", "tests/a": "", "README": ""},
		{"kustomization.yaml": "resources: [a.yaml, absent]", "a.yaml": pod("a"), "b.yaml": pod("b"),
			"a.json": `[{"traceId": "a", "id": "b"}]`, "b.json": `[{"traceId": `},
		{"Chart.yaml": "name: a", "templates/a.yaml": pod("a")},
	} {
		var files []input.File
		for name, text := range texts {
			files = append(files, input.File{Reader: strings.NewReader(text), Path: "shop/" + name})
		}
		var s input.Sources
		if err := s.ReadFiles(files); err != nil {
			t.Fatal(err)
		}
		all = append(all, s.Notes...)
		for _, choice := range s.Choices {
			all = append(all, choice.Text)
		}
		for _, gap := range s.Gaps {
			all = append(all, gap.Text)
		}
	}
	return all
}

func TestTheSearchOfARepositoryIsTranslated(t *testing.T) { demandChinese(t, searched(t)) }

const doubtfulManifests = `
--- {apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{envFrom: [{secretRef: {name: x}}], resources: {limits: {memory: 1Gi}}}]}}
--- {apiVersion: v1, kind: Pod, metadata: {name: charts}, spec: {containers: [{image: grafana}]}}
--- {apiVersion: apps/v1, kind: Deployment, metadata: {name: db}, spec: {replicas: 2, template: {spec: {containers: [{image: mysql}]}}}}
--- {apiVersion: dapr.io/v1, kind: Component, metadata: {name: state}}
`

// asked returns all that is said of files with each sort of question.
func asked(t *testing.T) (all []string) {
	texts := []string{doubtfulManifests}
	for _, services := range []string{
		`web: {image: a, ports: [80], restart: always, healthcheck: {test: x}}, db: {image: postgres}, console: {image: adminer}`,
		`web: &web {image: a, ports: [80], env_file: x.env, environment: {PAY_URL: "http://pay", DB_URL: $DB}}, api: *web, db: {image: mysql}`,
		`web: {image: a, env_file: x.env, environment: {PAY_URL: "http://pay", DB_USER: me}}, db: {image: mysql}, x: {image: x, profiles: [x]}`,
		`web: {image: a, restart: on-failure, environment: {REDIS_HOST: redis, SPRING_CONFIG_IMPORT: x}}, redis: {image: redis}, sentinel: {image: redis}`,
		`web: {image: a, command: "http://api"}, api: {image: b, command: "http://web"}, a: {image: k6}, b: {image: adminer}, c: {image: mysql}, d: {image: redis}`,
	} {
		texts = append(texts, "services: {"+services+"}")
	}
	for _, text := range texts {
		file := input.File{Reader: strings.NewReader(text), Path: "shop.yaml", Named: true}
		made, err := inquiry.Import([]input.File{file}, systems.Builtin())
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, told(made, nil)...)
	}
	return append(all, "Is this the whole system? The changes that a kustomization makes were not applied: prod.")
}

func TestTheQuestionsOfAnImportAreTranslated(t *testing.T) { demandChinese(t, asked(t)) }

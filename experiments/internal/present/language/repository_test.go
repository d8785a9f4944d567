package language_test

import (
	"strings"
	"testing"

	"nines/experiments/internal/importer/input"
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

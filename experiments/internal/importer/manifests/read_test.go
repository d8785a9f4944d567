package manifests

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"nines/sim/tier"
)

const (
	head = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\n"
	pods = `"metadata": {"name": "web", "annotations": {"a": "\/\ud83d\ude00"}}, "spec": {"replicas": 2, "template": {"spec": {"containers": [{}]}}}`
	item = "{\n\t\"apiVersion\": \"apps/v1\", \"kind\": \"Deployment\", " + pods + "\n}"
)

func TestForms(t *testing.T) {
	for name, text := range map[string]string{
		"helm":         "---\n# Source: a\n---\n\n---\n" + head + "spec: {replicas: 2, template: {spec: {containers: [{env: null, args: ['{{ .Values.a }}']}]}}}\n...\n",
		"anchors":      head + "x: &x {replicas: 2}\ny: &y [{}]\nspec: {<<: *x, template: {spec: {containers: *y}}}",
		"repeated key": head + "spec: {replicas: 1, replicas: 2, template: {metadata: {labels: {a: b, a: c}}, spec: {containers: [{}]}}}",
		"list":         `{"apiVersion": "v1", "kind": "List", "items": [` + item + "]}",
		"typed list":   `{"apiVersion": "apps/v1", "kind": "DeploymentList", "items": [{` + pods + "}]}",
		"array":        "[" + item + "]",
		"stream":       item + "\n" + item,
		"lines":        strings.Repeat(strings.ReplaceAll(item, "\n", "")+"\r\n\r\n", 2),
	} {
		t.Run(name, func(t *testing.T) {
			if all, notes := read(t, text); len(all) != 1 || all[0].Machines != 2 || strings.Contains(notes, "\n") {
				t.Errorf("got %s%s", show(all), notes)
			}
		})
	}
}

func TestErrors(t *testing.T) {
	bomb := head + "a0: &a0 [hush]\n"
	for i := range 40 {
		bomb += fmt.Sprintf("a%d: &a%[1]d [*a%d, *a%[2]d]\n", i+1, i)
	}
	for _, c := range []struct{ text, want string }{
		{head + "spec:\n  replicas: hush", `^f:5: Kubernetes does not accept`},
		{head + "spec:\n  replicas: -1", `^f:5: Kubernetes does not accept`},
		{head + "spec:\n  replicas: Infinity", `^f:5: Kubernetes does not accept`},
		{head + "spec:\n  template: hush", `^f:5: Kubernetes does not accept`},
		{head + "spec:\n  template: {spec: {containers: [{name: !!int hush}]}}", `^f:\d: Kubernetes does not accept`},
		{web + "---\n" + head + "spec: *hush", `^f:7: this is not valid YAML`},
		{head + "spec:\n\thush: 1", `^f:5: this is not valid YAML: .*tabs`},
		{head + "spec: hush\x01", `^f:4: this is not valid YAML`},
		{"apiVersion: v1\nkind: Service\nmetadata: {name: 'hush hush'}", `^f:1: this Service needs a metadata.name`},
		{web + "---\napiVersion: v1\nmetadata: {name: hush}", `^f:4: this object needs both`},
		{head + "spec:\n  replicas: {{ .Values.hush }}", `^f:5: .*run helm template`},
		{"{{- if .Values.hush }}\n" + head + "{{- end }}", `^f:1: .*run helm template`},
		{head + "spec: {template: {spec: {containers: [{image: '{{ .Values.hush }}'}]}}}", `^f:4: .*run helm template`},
		{bomb, `^f:\d+: aliases repeat`},
		{head + "a: &a [*a]", `^f:4: `},
		{head + "a: " + strings.Repeat("[", 300) + strings.Repeat("]", 300), `^f:4: this is nested`},
		{head + "a: " + strings.Repeat("[", 100_000), `^f:4: `},
		{strings.Repeat(" ", BytesMax+1), `^f: .* at most 16 MiB`},
	} {
		var s Set
		err := s.Read("f", []byte(c.text))
		if err == nil || !regexp.MustCompile(c.want).MatchString(err.Error()) || strings.Contains(err.Error(), "hush") || s.objects != nil {
			t.Errorf("%.200s\ngot %v, want %s", c.text, err, c.want)
		}
	}
}

func TestNoManifest(t *testing.T) {
	for _, text := range []string{"", "# nothing", "a: [", "systems: {web: {kind: service}}", "apiVersion: v2\nname: chart", `{"resourceSpans": []}`} {
		if err := new(Set).Read("f", []byte(text)); !errors.Is(err, ErrNoManifest) {
			t.Errorf("%q: got %v", text, err)
		}
	}
}

// Each number of each case in turn takes values at the ends of its range.
func TestExtremesAreAccepted(t *testing.T) {
	tier.Middle(t)
	number := regexp.MustCompile(`(?:: '?|sleep )(\d+)`)
	for _, c := range keyCases {
		for _, at := range number.FindAllStringSubmatchIndex(c.text, -1) {
			for _, value := range []string{"0", "1", "1001", "2147483647"} {
				check(t, c.text[:at[2]]+value+c.text[at[3]:])
			}
		}
	}
}

func FuzzRead(f *testing.F) {
	for _, c := range keyCases {
		f.Add(c.text)
	}
	f.Add(callees + withVariable("DB_URL=postgres://u:p@db-0.db:5432/x"))
	f.Add(item)
	for k := range translators {
		for _, spec := range []string{"", "x", "[~]", "{instances: [~, x], replicas: -1, users: [~], proxy: {pgBouncer: x}, template: {spec: {containers: [{}]}}}"} {
			f.Add(callees + "--- {apiVersion: " + k.group + "/v1, kind: " + k.kind + ", metadata: {name: db}, spec: " + spec + "}")
		}
	}
	f.Fuzz(check)
}

// check fails unless a text is refused, or gives workloads that a scenario can hold.
func check(t *testing.T, text string) {
	var s Set
	if s.Read("f", []byte(text)) != nil {
		return
	}
	all, _ := s.Workloads()
	for i, w := range all {
		if accept(t, w); i > 0 && all[i-1].Name >= w.Name {
			t.Errorf("%s follows %s", w.Name, all[i-1].Name)
		}
	}
}

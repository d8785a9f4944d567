package compose

import (
	"fmt"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"nines/experiments/internal/importer/yamltree"
	"nines/sim/tier"
)

func TestIs(t *testing.T) {
	for text, want := range map[string]bool{
		"services: {a: {image: x}}":                     true,
		"x-a: 1\nservices: {a: {deploy: {}}}":           true,
		`{"services": {"a": {"build": "."}}}`:           true,
		"include: [db/compose.yml]":                     true,
		"web: {build: ., links: [db]}\ndb: {image: x}":  true,
		"services:\n  a:\n    image: x\n   broken: [":   true,
		"services: [postgres]":                          false,
		"services: {a: {image: x}}\nsteps: []":          false,
		"services: {mailer: {class: Mailer}}":           false,
		"include: [ci.yml]\nstages: [test]":             false,
		"web: {image: x, ports: [80], replicaCount: 2}": false,
		"apiVersion: v1\nkind: Pod\nspec: {image: x}":   false,
	} {
		if Is([]byte(text)) != want {
			t.Errorf("%q: want %v", text, want)
		}
	}
}

func TestUnknownValues(t *testing.T) {
	t.Setenv("HOST", "of-the-process")
	p := folder{"compose.yaml": `services: {a: {image: x, scale: $N, ports: ["$P:80"], environment: [HOST, "URL=db://${HOST}/x", "KEY=${KEY:?set it}"]}}`}.load(t)
	wantPrinted(t, p.Services[0].Environment, "map[HOST:$ KEY:$ URL:db://$/x]")
	wantPrinted(t, p.Services[0].Ports, "[{0 80}]")
	wantPrinted(t, p.Services[0].Replicas, "1")
	wantNote(t, p, `requires a value for "KEY".`)
}

func TestEnvFiles(t *testing.T) {
	p := folder{
		"compose.yaml": "services: {a: {image: $A, env_file: [.env, $A.env, b.env], environment: {B: own}}, b: {image: x, env_file: .env}}",
		"example.env":  "A=a\nB=b\nBLANK=",
		"b.env":        "C=c\nnot valid\nD=d",
	}.load(t)
	wantPrinted(t, p.Services[0].Image, "a")
	wantPrinted(t, p.Services[0].Environment, "map[A:a B:own C:c D:d]")
	wantPrinted(t, p.Services[0].UnreadEnvFiles, "[.env $A.env b.env]")
	wantNote(t, p, "taken from example.env")
	wantNote(t, p, "b.env:2 is not a valid")
}

func TestProfilesOfOptions(t *testing.T) {
	f := folder{".env": "COMPOSE_PROFILES=p", "compose.yaml": "services: {a: {image: x, profiles: [p]}, b: {image: x, profiles: [q]}, c: {image: x, scale: 0}}"}
	wantNote(t, f.load(t), `: "b". With --profile, choose from "q".`)
	wantNote(t, f.load(t, "q"), `: "a". With --profile`)
	wantNote(t, f.load(t), `0 replicas: "c".`)
	wantPrinted(t, len(f.load(t, "*").Services), "2")
	_, err := f.loadAt(".", "r")
	wantPrinted(t, err, `no service has the profile "r": the Compose files have "p", "q"`)
}

func TestLegacyFormat(t *testing.T) {
	p := folder{"compose.yaml": "web: {build: ., links: ['db:sql']}\ndb: {extends: {file: base.yml, service: db}}", "base.yml": "db: {image: mysql}"}.load(t)
	wantPrinted(t, p.Services[0].Image, "mysql")
	wantPrinted(t, p.Services[1].Links, "[{db sql}]")
}

func TestMountedTexts(t *testing.T) {
	p := folder{
		"compose.yaml": `
services:
  a:
    image: x
    configs: [inline, {source: file, target: /file}]
    volumes: ["${PWD}/one:/one:ro", "./conf:/conf", "one:/named", "./token:/t", "./one:/run/secrets/x", "./big:/big", "./src:/src"]
configs: {inline: {content: text}, file: {file: one}}
secrets: {token: {file: ./token}}`,
		"one": "1", "conf/a.conf": "a", "conf/logo.png": "x", "token": "x", "big": strings.Repeat("x", mountedBytesMax+1),
		"src/package.json": "{}", "src/a.json": "{}",
	}.load(t)
	wantPrinted(t, fmt.Sprintf("%s", p.Services[0].Mounted), "[{/conf/a.conf a} {/file 1} {/inline text} {/one 1}]")
}

// chain repeats a line, with its number and the one before.
func chain(lines int, format string) string {
	var text strings.Builder
	for i := range lines {
		fmt.Fprintf(&text, format+"\n", i+1, i)
	}
	return text.String()
}

func wantError(t *testing.T, f folder, pattern string) {
	t.Helper()
	if _, err := f.loadAt("."); err == nil || !regexp.MustCompile(pattern).MatchString(err.Error()) || strings.Contains(err.Error(), "hunter2") {
		t.Errorf("got %v, want %s", err, pattern)
	}
}

func TestErrorsNameTheLineAndNoValue(t *testing.T) {
	for line, want := range map[string]string{
		"command: *hunter2":                         "not valid YAML",
		"command: ${hunter2":                        "not a valid variable",
		"command: {{ hunter2 }}":                    "template",
		"image: hunter2":                            "twice",
		"scale: hunter2":                            "whole number",
		"scale: -1":                                 "whole number",
		"cpus: NaN":                                 "a number",
		"restart: hunter2":                          "not a restart policy",
		"environment: hunter2":                      "keys with values",
		"environment: [A: hunter2]":                 "a single value",
		"healthcheck: {timeout: hunter2}":           "duration",
		"extends: hunter2":                          "does not exist",
		"extends: a":                                "cycle",
		"extends: {file: compose.yaml, service: a}": "cycle",
	} {
		wantError(t, folder{"compose.yaml": "services:\n  a:\n    image: x\n    " + line}, "^compose.yaml:4: .*"+want)
	}
	wantError(t, folder{"compose.yaml": "services: {a: {ports: [80]}}"}, "neither an image")
	wantError(t, folder{"compose.yaml": "include: [b.yaml]", "b.yaml": "include: [compose.yaml]"}, "cycle")
}

func TestLimits(t *testing.T) {
	tier.Middle(t)
	for text, want := range map[string]string{
		strings.Repeat(" ", yamltree.BytesMax+1):                        "16 MiB",
		"x: " + strings.Repeat("[", 300) + strings.Repeat("]", 300):     "nested",
		"x: " + strings.Repeat("${A:-", 300) + strings.Repeat("}", 300): "not a valid variable",
		"x0: &a0 x\n" + chain(40, "x%[1]d: &a%[1]d [*a%[2]d, *a%[2]d]"): "aliases",
		"services:\n" + chain(300, " s%[2]d: {extends: s%[1]d}"):        "nested",
		"services:\n" + chain(servicesMax+1, " s%d: {image: i%d}"):      "5001 services",
	} {
		wantError(t, folder{"compose.yaml": text}, want)
	}
	wantError(t, folder{"compose.yaml": "", ".env": "A0=x\n" + chain(60, "A%d=$A%[2]d$A%[2]d")}, `^\.env:\d+: .*too large`)
	doubling := folder{"compose.yaml": "include: [f0]"}
	for i := range 60 {
		doubling[fmt.Sprint("f", i)] = fmt.Sprintf("include: [f%d, f%[1]d]", i+1)
	}
	wantError(t, doubling, "too large")
}

func FuzzLoad(f *testing.F) {
	for _, project := range written {
		f.Add(project["compose.yaml"], project["override.yaml"], project["a.env"])
	}
	for key, values := range spellings {
		f.Add("services: {a: {image: x, "+key+": "+values[0]+"}}", "services: {a: {"+key+": "+values[1]+"}}", "SET=1")
	}
	positioned := regexp.MustCompile(`^[\w./]+:\d+: `)
	f.Fuzz(func(t *testing.T, text, override, env string) {
		Is([]byte(text))
		files := folder{"compose.yaml": text, "override.yaml": override, "x/base.yaml": override, ".env": env, "a.env": env}
		p, err := files.loadAt(".")
		if err != nil {
			if !positioned.MatchString(err.Error()) {
				t.Fatalf("no file and line: %v", err)
			}
			return
		}
		if again := files.load(t); !reflect.DeepEqual(p, again) {
			t.Fatalf("first %v, then %v", p, again)
		}
		all, _ := p.Workloads()
		for _, w := range all {
			if w.Machines < 1 || w.Pool.Machines < 1 {
				t.Fatalf("%s has no machine", w.Name)
			}
		}
	})
}

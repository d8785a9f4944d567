package compose

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"nines/sim/tier"
)

var written = map[string]folder{
	"anchors": {"compose.yaml": `
x-a: &a {image: first, restart: always, environment: &env {A: 1, B: true}}
x-b: &b {image: second, hostname: b}
services:
  one: {<<: [*a, *b], restart: "no"}
  two:
    environment: {<<: *env, B: other}
    <<: *b`},
	"documents": {"compose.yaml": "services: {a: {image: x}, b: {image: y}}\n---\nservices: {a: {image: z}, b: !reset null}"},
	"profiles": {
		".env":         "COMPOSE_PROFILES=jobs, gone",
		"compose.yaml": "services: {a: {image: x}, b: {image: x, profiles: [debug]}, c: {image: x, profiles: [debug, jobs]}}",
	},
	"dotenv": {
		"compose.yaml": "services: {a: {image: x, env_file: [a.env, b.env], environment: {OWN: own}}}",
		".env":         "OUTER=outer\nPASSED=passed",
		"a.env": "\ufeff# note\r\nexport A = b c # note\r\nB: yaml\nC='$A \\' \\n'\nD=\"$A\\n\\\"\\$A\\\\\" # note\nE=\"two\nlines\"\n" +
			"F=a#b\nG=\nPASSED\nOUTER=inner\nH=$OUTER\n  dotted.name-1=x\nI=${OWN:-none}\nOWN=file",
		"b.env": "J=${A}\nA=again\nK=$A",
	},
	"include": {
		"compose.yaml":    "include: [db/compose.yaml, {path: [m/a.yaml, m/b.yaml], env_file: m.env, project_directory: db}]\nservices: {web: {build: .}}",
		"override.yaml":   "services: {db: {restart: always}}",
		".env":            "TAG=outer",
		"db/.env":         "TAG=inner\nNAME=postgres",
		"db/compose.yaml": "services: {db: {image: '$NAME:$TAG', env_file: db.env}}",
		"db/db.env":       "A=$TAG",
		"m.env":           "NAME=mail",
		"m/a.yaml":        "services: {mail: {image: $NAME, build: ./src}}",
		"m/b.yaml":        "services: {mail: {ports: [25]}}",
	},
	"extends": {
		"compose.yaml":  "services: {a: {extends: z, expose: [3]}, z: {extends: {file: x/base.yaml, service: z}, expose: [2]}}",
		"override.yaml": "services: {z: {restart: always}}",
		"x/base.yaml":   "services: {z: {extends: {file: y/base.yaml, service: z}, expose: [1]}}",
		"x/y/base.yaml": "services: {z: {build: .., env_file: z.env}}",
		"x/y/z.env":     "A=1",
	},
}

func TestWrittenProjectsLikeComposeGo(t *testing.T) {
	for name, f := range written {
		t.Run(name, func(t *testing.T) { compare(t, t.TempDir(), f) })
	}
}

// spellings are values that each key of a service can have.
var spellings = map[string][]string{
	"build":       {"./src", "{context: ../up}", "{context: ., dockerfile: Otherfile}"},
	"command":     {`run --to "a b" 'c'\ d`, "[serve, $SET]", "[]", "null"},
	"entrypoint":  {"sh -c", "[init]"},
	"environment": {"[A=1, B=x=y, SET]", "{A: 2, C: '', SET: }", "{B: $SET, UNSET: }", "[A=3, A=4]"},
	"env_file":    {"a.env", "[b.env, a.env]", "[{path: b.env}, {path: none.env, required: false}]"},
	"depends_on":  {"[db]", "{db: {condition: service_healthy, required: false}}", "{mq: {condition: service_completed_successfully}}"},
	"links":       {"[cache]", "['cache:kv']"},
	"networks":    {"[front]", "{front: {aliases: [www]}, back: }", "{front: {aliases: [shop]}}"},
	"hostname":    {"one", "two"},
	"ports":       {"[80]", "['8080:80', '127.0.0.1::53/udp']", "['[::1]:81:80']", "[{target: 80, published: '8080'}]"},
	"expose":      {"[1]", "['2', 1]"},
	"labels":      {"[a=1, b]", "{a: 2, c: $SET}"},
	"volumes":     {"['data:/data', /tmp]", "['./x:/data:ro']", "[{type: bind, source: ., target: /src}]"},
	"restart":     {"always", "'no'", "on-failure"},
	"cpus":        {"0.5", "'2'"},
	"healthcheck": {"{test: curl it, retries: 5}", "{test: [CMD, ping], interval: 1m30s}", "{disable: true}", "{test: [NONE]}", "{start_period: 1d2h}"},
	"deploy": {
		"{replicas: '${UNSET:-3}'}", "{mode: global, resources: {limits: {cpus: '0.25'}}}", "{placement: {constraints: [a==b], max_replicas_per_node: 1}}",
		"{replicas: 2, placement: {constraints: [c==d]}}", "{restart_policy: {condition: on-failure, delay: 3s, max_attempts: 2}}",
	},
}

func drawService(t *rapid.T, head string, tags ...string) string {
	lines := []string{"services:\n  app:", head}
	for _, key := range slices.Sorted(maps.Keys(spellings)) {
		if !rapid.Bool().Draw(t, "has "+key) {
			continue
		}
		tag, value := rapid.SampledFrom(tags).Draw(t, "tag"), rapid.SampledFrom(spellings[key]).Draw(t, key)
		if value == "null" { // which a tag would turn into a word
			tag = ""
		}
		lines = append(lines, key+": "+tag+value)
	}
	return strings.Join(lines, "\n    ") + "\n"
}

func TestMergesLikeComposeGo(t *testing.T) {
	tier.Middle(t)
	dir := t.TempDir()
	rapid.Check(t, func(t *rapid.T) {
		tags := []string{"", "", "", "!override ", "!reset "}
		compare(t, dir, folder{
			".env": "SET=set", "a.env": "A=a\nD=a", "b.env": "D=b", "x/a.env": "E=a", "x/b.env": "D=x",
			"x/base.yaml":   drawService(t, "image: base", ""),
			"compose.yaml":  drawService(t, "extends: {file: x/base.yaml, service: app}", tags...),
			"override.yaml": drawService(t, "container_name: it", tags...),
		})
	})
}

func drawTemplate(t *rapid.T, depth int) (text string) {
	for range rapid.IntRange(0, 3).Draw(t, "parts") {
		if depth == 0 || rapid.Bool().Draw(t, "plain") {
			text += rapid.SampledFrom([]string{"a", "db:1/", "$$", "$SET.", "${EMPTY}", "${SET:?say}", "$1", "x y"}).Draw(t, "part")
			continue
		}
		name := rapid.SampledFrom([]string{"SET", "EMPTY", "UNSET"}).Draw(t, "name")
		text += "${" + name + rapid.SampledFrom([]string{"-", ":-", "+", ":+"}).Draw(t, "operator") + drawTemplate(t, depth-1) + "}"
	}
	return text
}

func TestInterpolatesLikeComposeGo(t *testing.T) {
	tier.Middle(t)
	dir := t.TempDir()
	rapid.Check(t, func(t *rapid.T) {
		text := drawTemplate(t, 2)
		compare(t, dir, folder{
			".env":         "SET=set\nEMPTY=",
			"a.env":        fmt.Sprintf("A=%s\nB='%[1]s'\nC=\"%[1]s\"", text),
			"compose.yaml": fmt.Sprintf("services: {a: {image: x, env_file: a.env, environment: {D: '%s'}}}", text),
		})
	})
}

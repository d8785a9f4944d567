package sketch_test

import (
	"slices"
	"strings"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/internal/lab/sketch"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
)

const blog = `title: Our blog
systems:
  web: {kind: service, machines: 1} # one server so far
load: {users: {calls: web, open: 2/s}}
faults: {wear: {crash: each(web), life: 30d, repair: 1h}}
measure: {to: 20s}
`

func TestRedesignAdjustsWhatNoLongerFits(t *testing.T) {
	const machines, open = "systems.web.machines", "load.users.open"
	for name, c := range map[string]struct {
		more   string
		points []string // that are left
		said   []string // the beginning of each adjustment
		kept   string
	}{
		"nothing to adjust": {more: "study: {axes: {" + machines + ": [2, 3]}}", points: []string{machines + "=2", machines + "=3"}},
		"a value": {
			more:   "study: {axes: {" + machines + ": [1, 2], " + open + ": [1/s, 2/s]}, skip: [{" + open + ": 1/s, " + machines + ": 2}]}",
			points: []string{machines + "=2, " + open + "=2/s"}, said: []string{"study.skip now excludes " + machines + "=1, because"},
		},
		"a value in one variant": {
			more:   "study: {variants: {a: {}, b: {" + open + ": 3/s}}, axes: {" + machines + ": [1, 2]}}",
			points: []string{"a, " + machines + "=2", "b, " + machines + "=1", "b, " + machines + "=2"},
			said:   []string{"study.skip now excludes variant=a, " + machines + "=1, because"},
		},
		"a whole axis, and its figure": {
			more: "study: {axes: {" + open + ": [1/s], " + machines + ": [1]}, lockstep: [[" + open + ", " + machines + "]]}\n" +
				"figures: [{x: " + machines + ", y: yield}, {x: " + open + ", y: yield, title: Load}]",
			points: []string{open + "=1/s"}, said: []string{"the axis " + machines + " is removed", "the entry {x: " + machines}, kept: "title: Load",
		},
		"the only axis": {
			more: "study: {replications: 3, axes: {" + machines + ": [1]}}", points: []string{""},
			said: []string{"the axis " + machines + " is removed"}, kept: "replications: 3",
		},
		"axes of variants": {
			more:   "study: {variants: {a: {axes: {" + machines + ": [1, 2]}}, b: {axes: {" + open + ": [3/s]}}, c: {}}}",
			points: []string{"a, " + machines + "=2", "b, " + open + "=3/s", "c"},
			said:   []string{"study.skip now excludes " + machines + "=1, because"},
		},
		"a variant of another kind": {
			more: "study: {variants: {a: {}, b: {systems.web: {kind: postgres}}}}", points: []string{"a", "b"}, kept: "b: {systems.web: {kind: postgres}}",
		},
		"a mutant": {
			more: "mutant: {lone: {" + machines + ": 1}, busy: {" + open + ": 9/s}}", points: []string{""},
			said: []string{"mutant.lone is removed"}, kept: "busy: {",
		},
	} {
		t.Run(name, func(t *testing.T) {
			reg := systems.Builtin()
			design := scenariotest.Decode(t, reg, blog, machines+"=2", "faults.wear.crash=each(web+web.balancer)")
			text, said, err := sketch.Redesign("", blog+c.more+"\n", "", design.Written, reg)
			if err != nil {
				t.Fatal(err)
			}
			file, err := decode.File("improved.yaml", []byte(text), nil, reg)
			if err != nil {
				t.Fatal(err)
			}
			var points []string
			for _, p := range file.Points {
				points = append(points, p.String())
			}
			if !slices.Equal(points, c.points) || !slices.EqualFunc(said, c.said, strings.HasPrefix) {
				t.Errorf("the points are %q, and the adjustments %q\n%s", points, said, text)
			}
			for _, kept := range []string{"title: Our blog", "# one server so far", "balancer", c.kept} {
				if !strings.Contains(text, kept) {
					t.Errorf("%q is missing:\n%s", kept, text)
				}
			}
		})
	}
}

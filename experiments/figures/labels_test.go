package figures

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/systems"
)

// builtin returns all measures that nines ships.
func builtin() []*experiments.Measure {
	registry := systems.Builtin()
	all := registry.Measures
	for _, s := range registry.Systems {
		all = slices.Concat(all, s.Measures)
	}
	return all
}

// Each built-in measure is said in words, and none of its arguments is left out.
func TestMeasuresHaveLabels(t *testing.T) {
	capitals := regexp.MustCompile(`[A-Z]{3}`)
	for _, m := range builtin() {
		args := make(experiments.Arguments)
		for _, a := range m.Args {
			args[a.Name] = "x"
		}
		label := experiments.Expression{Measure: m, Args: args}.Label()
		label = strings.ReplaceAll(label, "(RPO)", "") // an abbreviation, not a placeholder
		if m.Unit != experiments.Judgement && (label == "" || capitals.MatchString(label)) {
			t.Errorf("%s is labelled %q", m.Name, label)
		}
	}
}

// An axis says in words what its measures have in common, and a line what tells one from
// the others.
func TestLabels(t *testing.T) {
	all := builtin()
	asked := func(name string, args experiments.Arguments) experiments.Expression {
		i := slices.IndexFunc(all, func(m *experiments.Measure) bool { return m.Name == name })
		return experiments.Expression{Text: name, Measure: all[i], Args: args}
	}
	left, right := asked("yield", experiments.Arguments{"load": "left"}), asked("yield", experiments.Arguments{"load": "right", "when": "during cut"})
	suspicion := asked("failover", experiments.Arguments{"system": "db", "fault": "crash", "step": "suspicion"})
	promotion := asked("failover", experiments.Arguments{"system": "db", "fault": "crash", "step": "promotion"})
	rto := asked("rto", experiments.Arguments{"load": "left", "fault": "crash"})
	for _, c := range []struct {
		measures    []experiments.Expression
		label, line string
	}{
		{[]experiments.Expression{right}, "availability for requests from \"right\" during \"cut\"", "abd"},
		{[]experiments.Expression{left, right}, "availability for requests from each workload", "abd: left"},
		{[]experiments.Expression{suspicion, promotion}, "time from \"crash\" to each step in \"db\"", "abd: suspicion"},
		{[]experiments.Expression{suspicion, promotion, rto}, "time", "abd: failover suspicion"},
		{[]experiments.Expression{rto, suspicion}, "time", "abd: rto"},
		{[]experiments.Expression{asked("throughput", experiments.Arguments{"system": "drive"})}, "data moved by the operations of \"drive\", MB/s", "abd"},
		{[]experiments.Expression{asked("lost", nil), asked("ios", nil)}, "writes, ios", "abd: lost"},
	} {
		if got := label(c.measures); got != c.label {
			t.Errorf("an axis is labelled %q, want %q", got, c.label)
		}
		if got := name("abd", c.measures[0], c.measures); got != c.line {
			t.Errorf("a line is called %q, want %q", got, c.line)
		}
	}
}

package scenariotest

import (
	"os"
	"runtime/debug"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/faults"
	"nines/experiments/measures"
	"nines/experiments/param"
	"nines/nodes/ask"
	"nines/sim"
	"nines/workloads/history"
)

// Tests build thousands of small worlds, and would spend much of their time collecting
// them. The command line does the same.
func init() { debug.SetGCPercent(400) }

// Long tells whether tests may take minutes: NINES_LONG=1 go test ./...
func Long() bool { return os.Getenv("NINES_LONG") != "" }

// Decode reads a scenario with settings; it must be right. Its runs keep each
// operation in full.
func Decode(t testing.TB, registry *experiments.Registry, text string, settings ...string) *experiments.File {
	t.Helper()
	f, err := decode.File("test.yaml", []byte(text), settings, registry)
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range f.Variants {
		s.Traced = true
	}
	return f
}

// Observe runs the first variant of a scenario once.
func Observe(t testing.TB, registry *experiments.Registry, text string, settings ...string) *experiments.Observation {
	t.Helper()
	o, err := Decode(t, registry, text, settings...).Variants[0].Run(sim.Options{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	return o
}

// Expect runs a scenario once, and fails the test unless the run meets all expectations.
// They are separated by "; ". One that is undecided or has no value is not met.
func Expect(t testing.TB, registry *experiments.Registry, text, expectations string, settings ...string) {
	t.Helper()
	list := strings.ReplaceAll(strings.TrimSuffix(expectations, "; "), "; ", "', '")
	o := Observe(t, registry, text+"\nexpect: ['"+list+"']", settings...)
	for _, x := range o.Scenario.Expectations {
		q := x.Expression.Evaluate(o)
		met := x.MetBy(q)
		if q.Unit == experiments.Judgement {
			met = q.Verdict != experiments.Undecided && x.Not == (q.Verdict == experiments.Violated)
		}
		if !met || !q.Defined() {
			t.Errorf("%v: want %s, got %+v", settings, x.Text, q)
		}
	}
}

// Entries returns what a run that keeps no histories has of one.
func Entries(h history.History) (all []ask.Entry) {
	for _, op := range h {
		all = append(all, ask.Entry{Invoke: op.Invoke, Return: op.Return, Verb: op.Verb, Client: uint32(op.Client), Outcome: op.Outcome})
	}
	return all
}

// Violations counts the replications of the first variant in which one of its
// judgements is violated, and returns the witness of the last.
func Violations(t testing.TB, f *experiments.File, replications uint64) (count uint64, witness string) {
	t.Helper()
	s := f.Variants[0]
	for i := range replications {
		o, err := s.Run(sim.Options{Seed: 1, Replication: i})
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range s.Measures {
			if q := m.Evaluate(o); q.Unit == experiments.Judgement && q.Verdict == experiments.Violated {
				count++
				witness = q.Reason + "\n" + q.Witness.String()
				break
			}
		}
	}
	return count, witness
}

// Builder builds a system in place of its options.
type Builder func(o experiments.Options, w *experiments.World, name string) experiments.Instance

// Rebuild lets a registry build a kind of system in another way, such as with
// another constant.
func Rebuild(registry *experiments.Registry, kind string, build Builder) *experiments.Registry {
	s := registry.System(kind)
	options := s.New
	s.New = func() experiments.Options { return rebuilt{options(), build} }
	return registry
}

type rebuilt struct {
	experiments.Options
	build Builder
}

func (r rebuilt) Build(w *experiments.World, name string) experiments.Instance {
	return r.build(r.Options, w, name)
}

// With builds a kind of system with another value of a parameter than scenarios
// say, as another version of the program might.
func With(registry *experiments.Registry, kind, parameter, text string) *experiments.Registry {
	return Rebuild(registry, kind, func(o experiments.Options, w *experiments.World, name string) experiments.Instance {
		r := &param.Reader{Reader: new(document.Reader), Sites: w.Scenario.Sites}
		changed := document.NewMap(document.NewEntry(parameter, document.NewText(text)))
		if r.Read(r.Map(changed), []param.Param{param.Find(o.Params(), parameter)}, ""); r.Err() != nil {
			panic(r.Err())
		}
		return o.Build(w, name)
	})
}

// Registry returns the vocabulary that nines ships, with these kinds of systems
// only.
func Registry(kinds ...*experiments.System) *experiments.Registry {
	return &experiments.Registry{Systems: kinds, Faults: faults.All(), Measures: measures.All()}
}

package scenariotest

import (
	"testing"

	"nines/experiments"
	"nines/experiments/internal/testsupport/laws"
)

// Laws holds a kind of system to each experiments.Law, in a subtest of its own:
//
//	func TestLaws(t *testing.T) {
//		registry := systems.Builtin()
//		registry.Systems = append(registry.Systems, mine.Kind())
//		scenariotest.Laws(t, registry, "mine")
//	}
//
// It makes its scenarios of the kind's parameters. The other kinds of the registry serve
// as the systems that it calls. A failure names its case and prints the scenario. If the
// kind breaks the law on purpose, put the case, or its last words, into System.Exceptions.
// An exception that is not needed fails too.
//
// It takes a few seconds. With Long it also tries 50 machines, more regions, every fault,
// and each key beside each choice of the others.
func Laws(t *testing.T, registry *experiments.Registry, kind string) {
	t.Helper()
	system := registry.System(kind)
	if system == nil {
		t.Fatalf("the registry has no kind %q", kind)
	}
	suite := laws.New(registry, system, Long())
	for _, law := range laws.All {
		t.Run(string(law), func(t *testing.T) {
			for _, problem := range suite.Check(law) {
				t.Error(problem)
			}
		})
	}
}

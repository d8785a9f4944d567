package language

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/sim/words"
)

// Subjects are what a measure may be about, in any variant of a scenario.
type Subjects struct {
	Loads []string
	// Load and Fault return what a workload and a fault are called.
	Load, Fault func(name string) string

	systems []*experiments.Placed
	faults  []string
}

// SubjectsOf returns the subjects of a scenario. The caller sets Load and Fault.
func SubjectsOf(file *experiments.File) (s Subjects) {
	for _, v := range file.Variants {
		for i := range v.Loads {
			s.Loads = words.Once(s.Loads, v.Loads[i].Name)
		}
		for i := range v.Systems {
			s.systems = append(s.systems, &v.Systems[i])
		}
		for i := range v.Faults {
			s.faults = words.Once(s.faults, v.Faults[i].Name)
		}
	}
	return s
}

// periods say the parts of a run.
var periods = map[string]string{"before": "before {1}", "during": "during {1}", "after": "after {1}"}

// Argument says an argument of a measure in words. It is empty if the scenario offers no choice.
func (s Subjects) Argument(l Language, e experiments.Expression, arg experiments.Arg) string {
	switch value := e.Args[arg.Name]; {
	case arg.Type == experiments.ArgWhen:
		part, fault, _ := strings.Cut(value, " ")
		return l.Format(periods[part], s.Fault(fault))
	case arg.Type == experiments.ArgFault && len(s.faults) == 1:
		return ""
	case arg.Type == experiments.ArgFault:
		return l.Format(periods["after"], s.Fault(value))
	case arg.Type == experiments.ArgLoads || arg.Type == experiments.ArgPart && slices.Contains(s.Loads, value):
		return s.clients(l, strings.Split(value, "+"))
	case s.isTheOnlySystem(value, e.Measure):
		return ""
	case arg.Name == "callee":
		return l.Format("calls to {1}", value)
	default:
		return value
	}
}

// isTheOnlySystem tells whether a measure can be about no other system than one.
func (s Subjects) isTheOnlySystem(name string, m *experiments.Measure) bool {
	var all, owners []string
	for _, system := range s.systems {
		all = words.Once(all, system.Name)
		if owns(system.Kind, m) {
			owners = words.Once(owners, system.Name)
		}
	}
	return slices.Equal(all, []string{name}) || slices.Equal(owners, []string{name})
}

// owns tells whether a measure points to a kind. Those of a service do not: a reader would
// take busy cores or waiting requests for those of any system.
func owns(kind *experiments.System, m *experiments.Measure) bool {
	return kind.Kind != "service" && slices.ContainsFunc(kind.Measures, func(own *experiments.Measure) bool { return own.Name == m.Name })
}

func (s Subjects) clients(l Language, loads []string) string {
	isOther := func(name string) bool { return !slices.Contains(s.Loads, name) }
	if len(loads) == len(s.Loads) && !slices.ContainsFunc(loads, isOther) {
		if len(loads) == 1 {
			return ""
		}
		return l.Format("all clients")
	}
	var labels []string
	for _, name := range loads {
		labels = append(labels, s.Load(name))
	}
	return strings.Join(labels, " + ")
}

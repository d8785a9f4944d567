package trace

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/faults"
	"nines/experiments/internal/scenarios/faultkind"
	"nines/sim/words"
)

// traits returns those of the fault's kind. A Fault that a program has filled in has only the name
// of its kind, which is looked up among the faults that any scenario may inject.
func (f *Fault) traits() *faultkind.Traits {
	if f.recorded != nil {
		return &f.recorded.Traits
	}
	general := experiments.Registry{Faults: faults.All()}
	return &cmp.Or(general.Fault(f.Kind), new(experiments.FaultKind)).Traits
}

// strikes says what a fault does to whom.
func (x *Index) strikes(f *Fault) string {
	if m := x.held(f); m != nil && f.holdsOne {
		return x.messageName(m) + " is held back, and " + lateFate(m)
	}
	text := x.harm(f)
	if told := f.details(); told != nil {
		text += ": " + words.List(told, "and")
	}
	if len(f.Targets) > 1 && f.params["hold"] == "true" {
		text += "; messages are held until the partition heals"
	}
	return text
}

func (f *Fault) details() (told []string) {
	for _, d := range f.traits().Story.Details {
		value, given := f.params[d.Param]
		if !given || value == d.Implied {
			continue
		}
		if share, err := strconv.ParseFloat(value, 64); d.IsShare && err == nil {
			value = fmt.Sprintf("%.6g%%", 100*share)
		}
		told = append(told, fmt.Sprintf(d.Format, value))
	}
	return told
}

// harm is strikes without the parameters. A kind that has no words here is quoted from the scenario.
func (x *Index) harm(f *Fault) string {
	story := &f.traits().Story
	switch {
	case f.wears:
		return f.selector + " fails once its time to failure has elapsed"
	case story.Whole != "":
		return fmt.Sprintf(story.Whole, f.selector)
	case len(f.Targets) == 0:
		return f.Text
	case len(f.Targets) > 1:
		return x.harmBetween(f)
	}
	whom, plural := x.groupName(f.Targets[0])
	if f.components != nil {
		whom, plural = list(f.components), len(f.components) > 1
	}
	if format := story.Hit.Of(plural); format != "" {
		return fmt.Sprintf(format, whom)
	}
	return f.Text + " hits " + whom
}

// harmBetween is harm for several groups. It never joins two with "and", which joins their members.
func (x *Index) harmBetween(f *Fault) string {
	first, plural := x.groupName(f.Targets[0])
	second, _ := x.groupName(f.Targets[1])
	groups := x.groupNames(f.Targets)
	if f.holdsOne {
		return fmt.Sprintf("it waits for a message from %s to %s, to hold it back", first, second)
	}
	if text := f.traits().Story.Between.Of(plural); text != "" {
		return strings.NewReplacer("{first}", first, "{second}", second, "{groups}", groups, "{sides}", x.cutOff(f.sides())).Replace(text)
	}
	return f.Text + " hits " + groups
}

// sides returns the groups that a fault parts. The first group of a bridge is on no side.
func (f *Fault) sides() [][]int64 {
	if f.traits().Links == faultkind.Bridged && len(f.Targets) > 1 {
		return f.Targets[1:]
	}
	return f.Targets
}

// cutOff says that groups do not reach each other.
func (x *Index) cutOff(groups [][]int64) string {
	if len(groups) != 2 {
		return x.groupNames(groups) + " are partitioned from each other"
	}
	first, plural := x.groupName(groups[0])
	second, _ := x.groupName(groups[1])
	return fmt.Sprintf("%s %s partitioned from %s", first, faultkind.Forms{One: "is", Several: "are"}.Of(plural), second)
}

// groupNames prints "[A1], [A2 and B1], [B2]".
func (x *Index) groupNames(groups [][]int64) string {
	names := make([]string, len(groups))
	for i, group := range groups {
		name, _ := x.groupName(group)
		names[i] = "[" + name + "]"
	}
	return strings.Join(names, ", ")
}

package trace

import (
	"fmt"
	"strconv"
	"strings"

	"nines/sim/words"
)

// verb is what happens to one machine, and to several.
type verb struct{ one, several string }

var verbs = map[string]verb{
	"crash":       {"crashes", "crash"},
	"amnesia":     {"crashes and loses its disk", "crash and lose their disks"},
	"kill":        {"is killed", "are killed"},
	"join":        {"is asked to join the group", "are asked to join the group"},
	"leave":       {"is asked to leave the group", "are asked to leave the group"},
	"transfer":    {"is asked to become the leader", "are asked to become the leader"},
	"pause":       {"is paused", "are paused"},
	"slow":        {"is slow", "are slow"},
	"clock-jump":  {"has a clock jump", "have clock jumps"},
	"clock-drift": {"has a clock that drifts", "have clocks that drift"},

	"errors":       {"returns errors", "return errors"},
	"maintenance":  {"is drained for maintenance", "are drained for maintenance"},
	"decommission": {"is being decommissioned", "are being decommissioned"},
}

// of returns the form for one or for several.
func (v verb) of(plural bool) string {
	if plural {
		return v.several
	}
	return v.one
}

// plainFaults has the faults whose sentence ends with those that they hit.
var plainFaults = map[string]string{
	"fail":               "a failure takes out %s",
	"slow-disk":          "disk access is slow on %s",
	"stuck-disk":         "disk access hangs on %s",
	"dead-disk":          "disk access fails on %s",
	"full-disk":          "disk space runs out on %s",
	"worn-disk":          "wear makes disk writes fail on %s",
	"rot":                "stored bits flip on %s",
	"latent-error":       "sectors become unreadable on %s",
	"lying-sync":         "fsync succeeds without persisting data on %s",
	"lost-writes":        "some disk writes are lost on %s",
	"misdirected-writes": "some disk writes go to the wrong place on %s",
	"leak":               "memory leaks on %s",
}

// detail has the words for a parameter of a fault.
type detail struct {
	param, format string
	isShare       bool
	implied       string // the value that goes without saying
}

var (
	cutDetails   = []detail{{param: "loss", format: "%s lost", isShare: true, implied: "1"}}
	writeDetails = []detail{{param: "share", format: "%s of all writes", isShare: true}}
)

// details has those that are told of each kind.
var details = map[string][]detail{
	"partition": cutDetails,
	"one-way":   cutDetails,
	"bridge":    cutDetails,
	"ring":      cutDetails,
	"degrade": {
		{param: "latency", format: "%s times the latency"},
		{param: "delay", format: "an extra delay of %s"},
		{param: "bandwidth", format: "%s times the bandwidth"},
		{param: "loss", format: "%s lost", isShare: true},
		{param: "duplicate", format: "%s duplicated", isShare: true},
		{param: "reorder", format: "%s reordered", isShare: true},
		{param: "corrupt", format: "%s damaged", isShare: true},
	},
	"slow-disk":          {{param: "factor", format: "%s times the latency"}},
	"full-disk":          {{param: "after", format: "once %s are in use", implied: "0B"}},
	"worn-disk":          {{param: "after", format: "once %s have been written", implied: "0B"}},
	"lost-writes":        writeDetails,
	"misdirected-writes": writeDetails,
	"leak":               {{param: "fills", format: "full after %s"}},
	"errors":             {{param: "share", format: "%s of requests fail", isShare: true}},
	"release": {
		{param: "errors", format: "%s of requests fail", isShare: true, implied: "0"},
		{param: "slowdown", format: "%s times the processing time", implied: "1"},
		{param: "fills", format: "out of memory after %s"},
		{param: "broken", format: "it never starts serving (%s)", implied: "no"},
	},
	"delete": {{param: "share", format: "%s of the keys", isShare: true}},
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
	for _, d := range details[f.Kind] {
		value, given := f.params[d.param]
		if !given || value == d.implied {
			continue
		}
		if share, err := strconv.ParseFloat(value, 64); d.isShare && err == nil {
			value = fmt.Sprintf("%.6g%%", 100*share)
		}
		told = append(told, fmt.Sprintf(d.format, value))
	}
	return told
}

// harm is strikes without the parameters. A kind that has no words here is quoted from the scenario.
func (x *Index) harm(f *Fault) string {
	switch {
	case f.wears:
		return f.selector + " fails once its time to failure has elapsed"
	case f.Kind == "dead-path":
		return fmt.Sprintf("network path %q stops working", f.selector)
	case f.Kind == "release":
		return fmt.Sprintf("a new version of %q is rolled out", f.selector)
	case f.Kind == "delete":
		return fmt.Sprintf("data in %q is deleted by mistake", f.selector)
	case len(f.Targets) == 0:
		return f.Text
	case len(f.Targets) > 1:
		return x.harmBetween(f)
	}
	whom, plural := x.groupName(f.Targets[0])
	if f.components != nil {
		whom, plural = list(f.components), len(f.components) > 1
	}
	if does, known := verbs[f.Kind]; known {
		return whom + " " + does.of(plural)
	}
	if format, known := plainFaults[f.Kind]; known {
		return fmt.Sprintf(format, whom)
	}
	return f.Text + " hits " + whom
}

// harmBetween is harm for several groups. It never joins two with "and", which joins their members.
func (x *Index) harmBetween(f *Fault) string {
	first, plural := x.groupName(f.Targets[0])
	second, _ := x.groupName(f.Targets[1])
	switch {
	case f.holdsOne:
		return fmt.Sprintf("it waits for a message from %s to %s, to hold it back", first, second)
	case f.Kind == "partition":
		return x.cutOff(f.Targets)
	case f.Kind == "one-way":
		return fmt.Sprintf("messages from %s do not reach %s", first, second)
	case f.Kind == "bridge":
		return fmt.Sprintf("%s, but %s still %s each side", x.cutOff(f.Targets[1:]), first, verb{"reaches", "reach"}.of(plural))
	case f.Kind == "ring":
		return x.groupNames(f.Targets) + " form a ring, in which each reaches only its neighbours"
	case f.Kind == "degrade":
		return fmt.Sprintf("the links from %s to %s degrade in both directions", first, second)
	}
	return f.Text + " hits " + x.groupNames(f.Targets)
}

// cutOff says that groups do not reach each other.
func (x *Index) cutOff(groups [][]int64) string {
	if len(groups) != 2 {
		return x.groupNames(groups) + " are partitioned from each other"
	}
	first, plural := x.groupName(groups[0])
	second, _ := x.groupName(groups[1])
	return fmt.Sprintf("%s %s partitioned from %s", first, verb{"is", "are"}.of(plural), second)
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

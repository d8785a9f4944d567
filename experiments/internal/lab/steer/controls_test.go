package steer_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/internal/course"
	"nines/experiments/internal/course/grade"
	"nines/experiments/internal/lab/steer"
	"nines/experiments/internal/present/language"
	"nines/experiments/run"
	"nines/sim/tier"
)

// solutions have a value for some controls of each shipped challenge, in the order of the rules.
var solutions = map[string][]string{
	"cap":         {"{A: 3, B: 2}"},
	"base":        {"coordinator", "", "3s"},
	"three-tier":  {"{a: 1, b: 1}", "{a: 1, b: 1, c: 1}", "200ms", "100ms", "", "300ms", "2"},
	"heartbeat":   {"2.2s"},
	"split-brain": {"200ms", "1.5s", "1.2s"},
	"breaker":     {"{preset: gobreaker, failures: 15, wait: 4s}"},
}

// solve sets the controls while a variant is on screen.
func solve(t *testing.T, name, shown string) string {
	l := open(t, lesson(t, name), shown)
	c := course.ChallengeOf(l.file)
	for i, value := range solutions[name] {
		if value == "" {
			continue
		}
		control := steer.Controls(l.file, c, registry)[i]
		if control.Values != nil && !slices.Contains(control.Values, value) {
			t.Errorf("%s is not on %v", value, control)
		}
		l.click(steer.Action{Do: "set", Path: control.Path, Value: value, Control: true})
		if after := steer.Controls(l.file, c, registry)[i]; after.Text != value && (after.Index < 0 || after.Values[after.Index] != value) {
			t.Errorf("%s leaves %v", value, after)
		}
	}
	return l.text
}

func TestControlsSolveChallengesWhateverIsOnScreen(t *testing.T) {
	tier.Middle(t)
	for name := range solutions {
		file := open(t, lesson(t, name)).file
		text := solve(t, name, file.Variants[0].Name)
		for _, v := range file.Variants[1:] {
			if other := solve(t, name, v.Name); other != text {
				t.Errorf("%s: with %s on screen the controls write\n%s", name, v.Name, other)
			}
		}
		if g := grade.Judge(file, name, []byte(text), registry, run.Options{Seed: 1}); g.Status != grade.Passed {
			t.Errorf("%s: %+v", name, g)
		}
	}
}

func TestControlsLeaveVariantsAlone(t *testing.T) {
	l := open(t, lesson(t, "breaker"), "gobreaker")
	before := l.text
	edit := l.click(steer.Action{Do: "set", Path: "load.users.breaker", Value: "resilience4j", Control: true})
	if !strings.HasPrefix(line(edit), "users:") || !strings.HasPrefix(edit.Note, `Variant "gobreaker" keeps`) || !translated(edit.Note) {
		t.Errorf("%s: %s", line(edit), edit.Note)
	}
	if l.click(steer.Action{Do: "set", Path: "load.users.breaker", Control: true}); l.text != before {
		t.Errorf("an empty field leaves\n%s", l.text)
	}
}

func TestControlsHaveRoundValuesAndThePresentOne(t *testing.T) {
	const scenario = "sites: {A: 2, B: 3}\nsystems: {store: {kind: register, quorum-timeout: 333ms}}\nload: {users: {calls: store, open: 1/s}}\n" +
		"measure: {to: 1s}\nchallenge: {task: Try., goal: [yield(users) >= 9%], may: {"
	for rule, want := range map[string]string{
		"systems.store.replicas: any":                            "{A: 2, B: 3}",
		"load.users.breaker: any":                                "",
		"systems.store.protocol: [lww, abd]":                     "lww [abd]",
		"systems.store.quorum-timeout: {from: 290ms, to: 1.3s}":  "290ms 300ms [333ms] 350ms 400ms 500ms 600ms 700ms 800ms 900ms 1s 1.2s 1.3s",
		"load.users.retry: {from: 0, to: 3}":                     "0 1 2 3",
		"load.users.reads: {from: 40%, to: 70%}":                 "40% [50%] 60% 70%",
		"load.users.open: {from: 1/s, to: 2000/s}":               "[1/s] 2/s 5/s 10/s 20/s 50/s 100/s 200/s 500/s 1000/s 2000/s",
		"systems.store.quorum-timeout: {from: 45s, to: 90000ms}": "[333ms] 45s 50s 1m 1.2m 90000ms",
	} {
		file := open(t, scenario+rule+"}}").file
		c := steer.Controls(file, course.ChallengeOf(file), registry)[0]
		if c.Index >= 0 {
			c.Values[c.Index] = "[" + c.Values[c.Index] + "]"
		}
		if got := c.Text + strings.Join(c.Values, " "); got != want {
			t.Errorf("%s: %s, want %s", rule, got, want)
		}
	}
}

// The first variant of pacelc has quorums of 1, but the challenge grades the scenario without any variant.
func TestControlsHaveTheValuesThatAreGraded(t *testing.T) {
	file := open(t, lesson(t, "pacelc")).file
	for _, c := range steer.Controls(file, course.ChallengeOf(file), registry) {
		if c.Text != "quorum" {
			t.Errorf("%s is %q", c.Path, c.Text)
		}
	}
}

func translated(english string) bool {
	_, whole := language.Chinese.Lookup(english)
	return whole
}

// shownBy returns the controls of a file, and the sliders of each variant and of each pair.
func shownBy(file *experiments.File) (all []steer.Slider) {
	for i, a := range file.Variants {
		for _, b := range file.Variants[i:] {
			all = append(all, steer.Sliders(file, []string{a.Name, b.Name})...)
		}
	}
	if c := course.ChallengeOf(file); c != nil {
		all = append(all, steer.Controls(file, c, registry)...)
	}
	return all
}

func TestTheCourseNamesItsControlsInBothLanguages(t *testing.T) {
	tier.Middle(t)
	for _, name := range course.Lessons {
		file, err := decode.File(name, []byte(lesson(t, name)), nil, registry)
		if err != nil {
			t.Fatal(err)
		}
		paths := make(map[string]string)
		for _, s := range shownBy(file) {
			if other, seen := paths[s.Label]; seen && other != s.Path || strings.HasPrefix(s.Label, "Setting") || !translated(s.Label) {
				t.Errorf("%s: %s is called %q, in Chinese %q", name, s.Path, s.Label, language.Chinese.Text(s.Label))
			}
			paths[s.Label] = s.Path
		}
	}
	file := open(t, "systems: {store: {kind: raft}}\nmeasure: {to: 1s}\nchallenge: {task: Try., goal: [lost(store) = 0], may: [systems.store.pre-vote]}").file
	if got := steer.Controls(file, course.ChallengeOf(file), registry)[0].Label; got != "Setting pre-vote of store" || !translated(got) {
		t.Errorf("another path is called %q", got)
	}
}

func TestTooFewDisksAreRefusedInBothLanguages(t *testing.T) {
	_, err := open(t, lesson(t, "raid")).try(set("systems.array.disks", "1"))
	if err == nil || strings.Contains(language.Chinese.Text(err.Error()), "disks") {
		t.Error(err)
	}
}

func TestDisksFail(t *testing.T) {
	for system, options := range map[string]string{
		"array": "{kind: raid, level: 5, disks: 4, capacity: 1MiB}", "spared": "{kind: raid, level: 5, disks: 4, spares: 1, disk: hdd, capacity: 64MiB}",
		"counted": "{kind: raid, level: 5, disks: 4, fidelity: counters}", "fs": "{kind: hdfs, machines: 4, disks: 2, files: 3}",
	} {
		l := open(t, "systems: {"+system+": "+options+"}\nmeasure: {to: 10s}\n").run(time.Second)
		click := steer.Action{Do: "fail", System: system, Disk: 3}
		if edit := l.do(click); !strings.Contains(line(edit), "fail-1: {fail: "+system+".disk3, at: 1.01s}") {
			t.Error(line(edit))
		}
		for disk, want := range map[int64]string{3: "already", 0: "there is no disk", 9: "there is no disk"} {
			click.Disk = disk
			if _, err := l.try(click); err == nil || !strings.Contains(err.Error(), want) || !translated(err.Error()) {
				t.Errorf("disk %d of %s: %v", disk, system, err)
			}
		}
		click.Disk = 4
		if edit := l.do(click); !strings.Contains(line(edit), "fail-2: {fail: "+system+".disk4,") {
			t.Error(line(edit))
		}
	}
}

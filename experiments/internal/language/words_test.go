package language_test

import (
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/internal/course"
	"nines/experiments/internal/language"
	"nines/experiments/systems"
	"nines/nodes"
)

func events() []*nodes.Event {
	all := append(slices.Clone(experiments.CallerEvents), nodes.TooManyConnections)
	for _, kind := range systems.Builtin().Systems {
		all = append(all, kind.Events...)
	}
	return all
}

func TestEventsAreTranslated(t *testing.T) {
	var names []string
	for _, e := range events() {
		if names = append(names, e.Name); zh.Event(e.Name) == e.Name {
			t.Errorf("[event] lacks:\n< %s", e.Name)
		}
	}
	for _, e := range language.Entries() {
		if e.Section == "event" && !slices.Contains(names, e.English) {
			t.Errorf("no kind tells of %s", e.English)
		}
	}
	if got := [3]string{zh.Event("mistake"), zh.Event("leader"), language.English.Event("mistake")}; got != [3]string{"误判", "leader", "mistake"} {
		t.Errorf("got %q", got)
	}
}

// measures returns those of the course, and those that the lab may draw in any of its lessons.
func measures(t *testing.T) (all []experiments.Expression) {
	more := map[string]string{
		"base":       "divergent(store), divergent(store, after cut), latency(readers, p99, reads, during cut), amount(hinted), count(read-repair, store, after cut)",
		"three-tier": "calls(web, failed, db), calls(web, succeeded, db, during power-cut), queue(web, during power-cut), sojourn(web, p50)",
		"breaker":    "calls(users, refused, during outage), amount(refused, users)",
		"raid":       "lost(array), ios(array), iops(array, writes)",
		"hdfs":       "under-replicated(fs), under-replicated(fs, during rack), amount(replica-made)",
	}
	for _, name := range course.Lessons {
		variants := lesson(t, name).Variants
		if more[name] != "" {
			list := `["` + strings.ReplaceAll(more[name], "), ", `)", "`) + `"]`
			variants = slices.Concat(variants, lesson(t, name, "measure.report="+list).Variants)
		}
		for _, s := range variants {
			all = append(all, s.Measures...)
			for _, series := range s.Series {
				all = append(all, series.Expression)
			}
		}
	}
	return all
}

func TestMeasuresAreTranslated(t *testing.T) {
	titles := make(map[string][2]string)
	for _, e := range measures(t) {
		title := [2]string{language.English.Measure(e), zh.Measure(e)}
		if titles[e.Text] = title; title[0] == title[1] {
			t.Errorf("[label] lacks, for %s:\n< %s", e.Text, e.Label())
		}
	}
	for text, want := range map[string][2]string{
		"yield(left, during cut)":              {"Operations of left answered in time during cut", "cut 期间，left 的操作按时响应率"},
		"linearizable(store)":                  {"Runs that violate linearizable(store)", "违反 linearizable(store) 的运行比例"},
		"count(read-repair, store, after cut)": {"Bursts of read repairs in store after cut", "cut 之后，store 中“读修复”的次数"},
	} {
		if titles[text] != want {
			t.Errorf("%s is %q, want %q", text, titles[text], want)
		}
	}
}

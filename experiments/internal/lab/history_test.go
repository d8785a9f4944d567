package lab

import (
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/internal/course"
	"nines/sim/tier"
)

// told returns a history in one line. A star stands for the mark of a witness.
func (h *History) told() string {
	var parts []string
	star := map[bool]string{true: "*"}
	for _, lane := range h.Lanes {
		for _, bar := range lane.Bars {
			parts = append(parts, star[bar.Marked]+lane.User.English+" "+bar.Label.English)
		}
	}
	for _, check := range h.Checks {
		parts = append(parts, star[check.Marked]+check.Says.English)
	}
	return strings.Join(parts, "; ")
}

func TestOnlyASmallHistoryIsShown(t *testing.T) {
	const text = `
systems: {db: {kind: register}}
load:
  story: {calls: db, script: [{at: 1s, user: 1, write: 100}, {at: 2s, user: 2, read: 100}]}
  crowd: {calls: db, open: 50/s, keys: uniform(3)}
measure: {to: 3s}
figures: [{kind: history, y: linearizable(story), names: {key 100: x}}]`
	h := sitDown(t, text).survey().Records[0].History
	const want = "user 1 write x = 1; user 2 read x: 1; linearizable: yes"
	if h == nil || h.told() != want {
		t.Fatalf("the history is %+v, want %s", h, want)
	}
	if got := h.Lanes[1].Bars[0]; got.Label.Chinese != "读 x：1" || got.From != 2e6 {
		t.Errorf("the read is %+v", got)
	}
	if h := sitDown(t, strings.Replace(text, "linearizable(story)", "linearizable(db)", 1)).survey().Records[0].History; h != nil {
		t.Errorf("a part of a large history is shown: %s", h.told())
	}
}

// The captions of the lesson consistency describe the diagrams on screen, and quote its first runs.
func TestCaptionsOfConsistency(t *testing.T) {
	tier.Middle(t)
	s := lesson(t, "consistency")
	v := &tourist{student: s, Overview: s.survey(), tour: course.TourOf(s.file.Tree), whole: make(map[string]*experiments.Observation)}
	for stop, want := range []struct {
		pane            int
		phrase, history string
	}{
		{leftPane, "This history is linearizable", "Ann at A write x = 1; Cat at C read x: 1; Cat at C read x: 1; " +
			"linearizable: yes; sequential: yes; causal: yes"},
		{rightPane, "not linearizable. But it is sequential", "*Ann at A write x = 1; *Cat at C read x: nothing; Cat at C read x: 1; " +
			"*linearizable: no; sequential: yes; causal: yes"},
		{leftPane, "not sequential. It is causal", "*Ann at A write x = 1; *Ann at A read y: nothing; *Cat at C write y = 5; *Cat at C read x: nothing; " +
			"linearizable: no; *sequential: no; causal: yes"},
		{rightPane, "not even causal", "*Ann at A write x = 1; *Bob at B read x: 1; *Bob at B write y = 9; *Cat at C read y: 9; *Cat at C read x: nothing; " +
			"linearizable: no; sequential: no; *causal: no"},
	} {
		h := historyOf(v.file, v.at(stop).run(want.pane))
		if v.says("%s", want.phrase); h.told() != want.history || v.shown[want.pane].Name != v.tour[stop].Variant {
			t.Errorf("stop %d is about %s, and %s has the history\n%s, want\n%s", stop+1, v.tour[stop].Variant, v.shown[want.pane].Name, h.told(), want.history)
		}
		for _, lane := range h.Lanes {
			if last := lane.Bars[len(lane.Bars)-1]; last.To > v.Stops[stop].At {
				t.Errorf("stop %d comes before %q has ended", stop+1, last.Label.English)
			}
		}
	}
	ann, cat := historyOf(v.file, v.at(0).run(leftPane)).Lanes[0], historyOf(v.file, v.run(leftPane)).Lanes[1]
	v.claims("has ended before Cat reads", ann.Bars[0].To < cat.Bars[0].From)

	v.at(4).says("takes %.0f ms, averaged", 1000*v.measure(leftPane, "latency(c, before cut)"))
	v.says("reads in %.0f ms", 1000*v.measure(rightPane, "latency(c, reads, before cut)"))
	v.means("its writes still wait", v.measure(rightPane, "latency(c, writes, before cut)"), 0.05, 0.1)
	linearizable := v.measure(leftPane, "yield(c, during cut)")
	v.at(5).means("as a linearizable one must", linearizable, 0, 0)
	v.means("soon stops serving", v.measure(leftPane, "yield(c, during cut)"), 0.001, 0.05)
	v.means("serves every request", v.measure(rightPane, "yield(c, during cut)"), 1, 1)
	v.claims("with stale data", slices.ContainsFunc(v.scene(rightPane).Boxes, func(b Box) bool { return b.Stale }))
}

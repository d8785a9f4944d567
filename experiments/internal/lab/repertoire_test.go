package lab

import (
	"slices"
	"strings"
	"testing"

	"nines/experiments/internal/lab/steer"
	"nines/experiments/report"
)

const withOwnVariant = `sites: {A: 1, B: 1}
systems: {store: {kind: multi}}
load:
  users: {calls: store, open: 20/s}
  proof: {calls: store, script: [{at: 1100ms, site: A, write: 9}, {at: 1200ms, site: B, write: 9}, {at: 3s, site: A, write: 9}, {at: 3100ms, site: A, write: 9}]}
faults: {cut: {partition: [A, B], at: 1s, for: 1s}}
measure: {to: 4s}
study: {variants: {a: {}, b: {}, c: {}}, replications: 1}
labels: {variants: {late: Late cut}}
tour:
  - {at: end of cut, key: 9, say: Both.}
  - {at: cut, show: [c, late], variant: late, define: {late: {faults.cut.at: 1500ms}}, say: Later.}
  - {at: cut, show: c, follow: {load: proof}, say: Back in time.}
  - {at: end, key: 9, say: Over.}
`

func (s *student) show(variants ...string) Outline {
	s.Helper()
	o, err := s.Open(Source{Name: "test", Text: s.source.Text, Shown: variants})
	if err != nil {
		s.Fatal(err)
	}
	return o
}

func TestStopsAreTheSameWhicheverOfTheirVariantsAreOnScreen(t *testing.T) {
	s := sitDown(t, withOwnVariant)
	first := s.survey().Stops
	if first[0].At != 2e6 || first[1].At != 1.5e6 || len(first[2].Requests) != 1 || first[2].Requests[0].Operation.From != 1.1e6 {
		t.Fatalf("the stops are %+v", first)
	}
	for _, shown := range [][]string{{"c", "late"}, {"c"}} {
		outline, overview := s.show(shown...), s.survey()
		sameTime := func(a, b Stop) bool { return a.At == b.At }
		if !outline.Toured || !slices.Equal(s.worldNames(), shown) || !slices.EqualFunc(overview.Stops, first, sameTime) {
			t.Errorf("%v are shown as %v, with the stops %+v", shown, s.worldNames(), overview.Stops)
		}
		if len(overview.Records) != len(shown) || len(overview.Charts[0].Lines) != len(shown) {
			t.Errorf("%v have %d records and %d lines", shown, len(overview.Records), len(overview.Charts[0].Lines))
		}
	}
	if s.show("b", "c").Toured || s.survey().Stops != nil {
		t.Error("the tour goes on from variants that it does not show")
	}
}

func TestAVariantOfTheTourStaysOutOfTheStudy(t *testing.T) {
	s := sitDown(t, withOwnVariant)
	if offered := s.show().Variants; !slices.Equal(offered, []string{"a", "b", "c"}) {
		t.Errorf("outside the tour the lab offers %v", offered)
	}
	o := s.show("c", "late")
	if !slices.Contains(o.Variants, "late") || o.Labels.Variants["late"].English != "Late cut" {
		t.Errorf("at its stop the lab offers %v, with the labels %v", o.Variants, o.Labels.Variants)
	}
	_, err := s.Act(steer.Action{Do: "crash", Machines: []string{"A1"}})
	if err != errTourOnly {
		t.Errorf("a click gives the error %v", err)
	}
	withoutTour, _, _ := strings.Cut(withOwnVariant, "tour:")
	var digests []report.Digest
	for _, source := range []Source{s.source, {Name: "test", Text: withoutTour}} {
		outcome, err := Conclude(source, registry, func(Interim) {})
		if err != nil {
			t.Fatal(err)
		}
		digests = append(digests, outcome.Digest)
	}
	if digests[0] != digests[1] {
		t.Errorf("the digests with the tour and without it are %v", digests)
	}
}

func TestAWrongVariantOfTheTourCostsOnlyItsStop(t *testing.T) {
	s := sitDown(t, strings.Replace(withOwnVariant, "faults.cut.at", "faults.cot.at", 1))
	if flaw := s.show().TourFlaw.English; !strings.HasPrefix(flaw, "12:70: ") || !strings.Contains(flaw, `"cot"`) {
		t.Errorf("the flaw is %q", flaw)
	}
	for i, stop := range s.survey().Stops {
		if isSkipped := stop.At < 0; isSkipped != (i == 1) {
			t.Errorf("moment %d comes at %d", i+1, stop.At)
		}
	}
}

func TestAWatchedKeyHasItsLastWritesUntilTheStop(t *testing.T) {
	stops := sitDown(t, withOwnVariant).survey().Stops
	early, late := stops[0].Writes[rightPane], stops[3].Writes[rightPane]
	if len(early.Last) != 2 || early.Omitted != 0 || early.Last[0].At > early.Last[1].At {
		t.Errorf("at the end of the cut the writes are %+v", early)
	}
	if len(late.Last) != writesMax || late.Omitted != 1 || late.Last[0] != early.Last[1] {
		t.Errorf("in the end the writes are %+v", late)
	}
}

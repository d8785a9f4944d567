package plots

import (
	"slices"
	"strings"
	"testing"
	"time"
)

func TestCloseOperationsOfACounterexampleKeepTheirLabels(t *testing.T) {
	const ms = time.Millisecond
	s := SpaceTime{Lanes: []Lane{{Name: "A1"}, {Name: "users", Client: true}}, Scenes: []Scene{{To: 1200 * ms, Operations: []Operation{
		{Lane: 1, From: 400 * ms, To: 404 * ms, Label: "read key 0 → 1", Thread: 1},
		{Lane: 1, From: 500 * ms, To: 502 * ms, Label: "read key 0 → nil", Thread: 2},
	}}}}
	var svg strings.Builder
	if err := WriteSVG(&svg, s); err != nil {
		t.Fatal(err)
	}
	for _, o := range s.Scenes[0].Operations {
		if !strings.Contains(svg.String(), o.Label) {
			t.Errorf("%q is not drawn", o.Label)
		}
	}
}

func TestLabelsInAPageDoNotCoverEachOther(t *testing.T) {
	const ms = time.Millisecond
	var ops []Operation
	for i, from := range []time.Duration{400 * ms, 450 * ms, 1100 * ms, 1190 * ms} {
		ops = append(ops, Operation{Lane: 1, From: from, To: from + 2*ms, Label: "read key 0 → nil", Thread: i + 1})
	}
	s := SpaceTime{Lanes: []Lane{{Name: "A1"}, {Name: "users", Client: true}}, Scenes: []Scene{{To: 1200 * ms, Operations: ops}}}
	rows := newSpaceLayout(s, barAndLabel).placed[0]
	if !slices.Equal(rows, []int{0, 1, 0, 1}) {
		t.Errorf("the rows are %v", rows)
	}
}

func TestAShortFaultKeepsItsName(t *testing.T) {
	s := SpaceTime{Lanes: []Lane{{Name: "A1"}}, Scenes: []Scene{{To: time.Minute, Faults: []Fault{
		{Name: "reboot", From: 30 * time.Second, To: 31 * time.Second, Lanes: []int{0}},
	}}}}
	var svg strings.Builder
	if err := WriteSVG(&svg, s); err != nil || !strings.Contains(svg.String(), ">reboot<") {
		t.Errorf("the fault has no name: %v", err)
	}
}

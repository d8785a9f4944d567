package plots

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
)

// yearly has lines of some unavailabilities, and a reference that is their cube.
func yearly(x Axis, lines int, values ...float64) Availability {
	a := Availability{Downtime: "downtime a year", Curve: Curve{Title: "Nines", X: x, Y: Axis{Scale: Nines, Goal: 1e-4}}}
	for i := range lines {
		l, more := Line{Name: strings.Repeat("a long name ", i+1)}, Annotation{Verdicts: make([]string, len(values))}
		for k, v := range values {
			l.Points = append(l.Points, Sample{float64(k), Estimate{Value: v, Low: v / 2 * float64(i%2), High: min(1, 2*v)}})
			more.Unseen, more.Reference = append(more.Unseen, min(1, 100*v)), append(more.Reference, v*v*v)
		}
		a.Lines, a.Annotations = append(a.Lines, l), append(a.Annotations, more)
	}
	return a
}

func TestReadableYears(t *testing.T) {
	long := Axis{Label: "systems.db", Categories: slices.Repeat([]string{"{replicas: 3, election: uniform(150ms, 300ms)}"}, 5)}
	var many Axis
	for i := range 50 {
		many.Categories = append(many.Categories, fmt.Sprint(i, " days"))
	}
	classes, cells := [4]string{"met", "met apart from what was never seen", "undecided", "missed"}, []Cell{{Text: "27,682"}, {X: 1, Class: 3, Text: "0.00050"}}
	assertReadable(t, map[string]Figure{
		"six":      yearly(Axis{}, 6, 1, 1e-3, math.NaN(), 1e-14, 0),
		"narrow":   yearly(Axis{}, 2, 1e-4),
		"perfect":  yearly(Axis{}, 1, 0, 0),
		"nothing":  yearly(Axis{}, 1, math.NaN()),
		"names":    yearly(long, 3, 0.1, 1e-3, 0, 1e-5, 1e-6),
		"wide map": Heatmap{X: many, Y: long, Ordered: true, Classes: classes, Cells: cells},
		"high map": Heatmap{X: long, Y: many, Classes: classes, Cells: cells},
	})
}

func TestDowntimeOnTheOtherSide(t *testing.T) {
	if said := saying(yearly(Axis{}, 1, 1e-2, 1e-6)); !strings.Contains(said, "3.7 d 8.8 h 53 min 5.3 min 32 s") {
		t.Error(said)
	}
}

func TestAnAxisWithoutValuesNamesNone(t *testing.T) {
	linear := Axis{Label: "Availability, %", Unavailabilities: true}
	for _, y := range []Axis{linear, {Label: "Availability, %", Scale: Nines}} {
		a := yearly(Axis{Categories: []string{"only"}}, 1, math.NaN())
		a.Y = y
		said := saying(a)
		if strings.ContainsAny(said, "0123456789") || !strings.Contains(said, "Availability") {
			t.Error(said)
		}
	}
	withGoal := saying(yearly(Axis{}, 1, math.NaN()))
	if !strings.Contains(withGoal, "53 min") {
		t.Errorf("a goal gives the axis no scale: %s", withGoal)
	}
}

func TestUnseenOnlyInTheTable(t *testing.T) {
	drawn := yearly(Axis{}, 1, 1e-4, 1e-6)
	listed := drawn
	listed.UnseenInTable = true
	for _, ofBounds := range []string{"unobserved failures", "3.7 d"} {
		if strings.Contains(saying(listed), ofBounds) || !strings.Contains(saying(drawn), ofBounds) {
			t.Errorf("%q: %s", ofBounds, saying(listed))
		}
	}
	if !slices.EqualFunc(listed.table(), drawn.table(), slices.Equal) {
		t.Error(listed.table())
	}
}

func TestDiscretePointsAreNotJoined(t *testing.T) {
	a := yearly(Axis{}, 1, 1e-2, 1e-4)
	for _, a.Discrete = range []bool{false, true} {
		if joined := slices.ContainsFunc(paths(a), isLongLine); joined == a.Discrete {
			t.Errorf("discrete: %t, joined: %t", a.Discrete, joined)
		}
	}
}

func TestOnlyAnInterpolatedCrossingHasALineToTheAxis(t *testing.T) {
	style := styleOf(0)
	isDropLine := func(m mark) bool {
		p, ok := m.(path)
		return ok && p.stroke == style.colour && p.width == 0.5 && len(p.points) == 2 && p.points[0].x == p.points[1].x
	}
	for x, want := range map[float64]bool{0.5: true, 1: false} {
		a := yearly(Axis{}, 1, 1e-3, 1e-5)
		a.Annotations[0].Crossings = []float64{x}
		if got := slices.ContainsFunc(a.compose(400).marks, isDropLine); got != want || !strings.Contains(saying(a), "A ring") {
			t.Errorf("crossing at %v: line to the axis: %t; text: %s", x, got, saying(a))
		}
	}
}

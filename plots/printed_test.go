package plots

import (
	"fmt"
	"image/color"
	"math"
	"slices"
	"strings"
	"testing"
)

// paths returns the lines and areas of a figure.
func paths(f Figure) (all []path) {
	for _, m := range f.compose(480).marks {
		if p, ok := m.(path); ok {
			all = append(all, p)
		}
	}
	return all
}

// However many names there are, and however long, each is written and none is numbered.
func TestNamesStayNames(t *testing.T) {
	for _, form := range []string{"%c", "redis-%c", "europe-west1-b-recommendationservice-%c", "北京市朝阳区第二数据中心%c"} {
		for _, n := range []int{2, 8, 15} {
			c := Curve{Y: availability, Provenance: origin}
			for i := range n {
				c.X.Categories = append(c.X.Categories, fmt.Sprintf(form, 'A'+i))
			}
			for _, name := range []string{"raft", "quorum", "primary"} {
				c.Lines = append(c.Lines, shares(name, slices.Repeat([]float64{0.01}, n)...))
			}
			said := strings.ReplaceAll(saying(c), " ", "")
			if !strings.Contains(said, strings.Join(c.X.Categories, "")) {
				t.Errorf("%d names such as %s: %s", n, c.X.Categories[0], said)
			}
			assertReadable(t, map[string]Figure{form: c})
		}
	}
}

// An interval without an end on the scale reaches the edge, beyond all ends that are known. If a range cuts
// it off, it ends in an arrow.
func TestOpenIntervals(t *testing.T) {
	line := func(open Estimate) []Line {
		return []Line{{"", []Sample{{0, Estimate{Value: 0.1, Low: 0.001, High: 0.2}}, {1, open}}}}
	}
	for name, c := range map[string]Curve{
		"nines":      {Y: availability, Lines: line(Estimate{Value: 0.01, High: 0.1})},
		"categories": {X: Axis{Categories: []string{"a", "b"}}, Y: availability, Lines: line(Estimate{Value: 0.01, High: 0.1})},
		"endless":    {Lines: line(Estimate{Value: 0.1, Low: 0.05, High: math.Inf(1)})},
	} {
		whiskers := func() (tops []float64, arrows int) {
			for _, p := range paths(c) {
				if p.width == whiskerWidth && len(p.points) == 3 {
					arrows++
				} else if p.width == whiskerWidth && p.points[0].x == p.points[1].x {
					tops = append(tops, min(p.points[0].y, p.points[1].y))
				}
			}
			return tops, arrows
		}
		if tops, arrows := whiskers(); len(tops) != 2 || tops[1] > tops[0]-10 || arrows != 0 {
			t.Errorf("%s: bars end at %v, with %d arrows", name, tops, arrows)
		}
		c.Y.Range.To = new(1e-4)
		if c.Y.Scale == Linear {
			c.Y.Range.To = new(0.3)
		}
		if _, arrows := whiskers(); arrows != 1 {
			t.Errorf("%s: %d arrows within a range", name, arrows)
		}
	}
}

// Along equal lines, each colour lies on top somewhere.
func TestEqualLinesTakeTurns(t *testing.T) {
	var series []Series
	for i := range 5 {
		series = append(series, sampled(fmt.Sprint(i), 60, func(int) float64 { return 7 }))
	}
	for _, f := range []Figure{Timeline{Panels: []Panel{{Series: series}}}, Curve{Lines: crowd(5)}} {
		drawn, seen := paths(f), make(map[color.NRGBA]bool)
		for x := 100.0; x < 250; x++ {
			var top color.NRGBA
			for _, p := range drawn {
				if p.width > 1.2 && !math.IsNaN(course{p.points}.level(x)) {
					top = p.stroke
				}
			}
			seen[top] = true
		}
		if len(seen) != 5 {
			t.Errorf("%T shows %d colours of 5", f, len(seen))
		}
	}
}

// Intervals are shades only while these stay apart.
func TestShadesDoNotMerge(t *testing.T) {
	for apart, want := range map[float64]int{0.5: 0, 10: 3} {
		var curve Curve
		panel := Panel{}
		for i := range 3 {
			v := 10 + apart*float64(i)
			curve.Lines = append(curve.Lines, measured("a", 2, v, v, v))
			s := sampled("a", 30, func(int) float64 { return v })
			s.Low, s.High = slices.Repeat([]float64{v - 2}, len(s.Points)), slices.Repeat([]float64{v + 2}, len(s.Points))
			panel.Series = append(panel.Series, s)
		}
		for _, f := range []Figure{curve, Timeline{Panels: []Panel{panel}}} {
			shades, bars := 0, 0
			for _, p := range paths(f) {
				if p.fill.A > 0 && p.fill.A < 255 {
					shades++
				} else if p.width == whiskerWidth {
					bars++
				}
			}
			if shades != want || (bars > 0) != (want == 0) {
				t.Errorf("%T with lines %v apart has %d shades and %d bars", f, apart, shades, bars)
			}
		}
	}
}

func TestReworded(t *testing.T) {
	f := Timeline{Caption: "English.", Provenance: origin, To: 100 * day, Panels: []Panel{{Series: []Series{{Name: "甲"}}}}, Axis: "时间"}
	words := map[string]string{"days": "天", "no data": "无数据"}
	for _, caption := range []string{"", "说明"} {
		said := saying(Reworded{f, &caption, words})
		if strings.ContainsAny(said, "aeiou") || !strings.HasSuffix(said, strings.TrimSpace("时间（天） "+caption)) {
			t.Errorf("with the caption %q: %s", caption, said)
		}
	}
	if (Reworded{f, new(""), nil}).compose(480).height >= f.compose(480).height {
		t.Error("a caption that is left out takes room")
	}
}

// A screen has three lines of a caption, which begin with its caveat. Print has none. No word is lost.
func TestCaptions(t *testing.T) {
	c := lengths
	c.Provenance.Caveat, c.Provenance.Subset = "Zones never fail.", "MTTF 30 days"
	c.Caption = strings.Repeat("This sentence is one of many. ", 20) + "The last one."
	shown := func(s Style) (words string, height float64) {
		sheet, _ := s.sheet(c)
		for _, m := range sheet.marks {
			if t, ok := m.(text); ok {
				words += t.words + "\n"
			}
		}
		return words, sheet.height - sheet.top
	}
	screen, whole := shown(Style{})
	_, below, _ := strings.Cut(screen, "length of the cut (s)\n")
	if !strings.HasPrefix(below, "Zones never fail.") || strings.Count(below, "\n") > 3 || !strings.HasSuffix(below, "seed 1.\n") {
		t.Errorf("the caption on a screen is:\n%s", below)
	}
	if slide, _ := shown(Style{NoCaption: true}); !strings.HasPrefix(slide, c.Title) || !strings.HasSuffix(slide, "(s)\nZones never fail.\n") {
		t.Errorf("without its caption, the figure says:\n%s", slide)
	}
	if bare, height := shown(Style{NoTitle: true, NoCaption: true}); !strings.HasPrefix(bare, "MTTF 30 days") || !strings.HasSuffix(bare, "(s)\n") || height > whole-50 {
		t.Errorf("the bare figure has %v of %v points, and says:\n%s", height, whole, bare)
	}
	var file strings.Builder
	if err := WriteCaption(&file, c); err != nil {
		t.Fatal(err)
	}
	for _, text := range []string{file.String(), drawnAs(t, Style{}, c)} {
		for _, want := range []string{c.Title + ": MTTF 30 days", "Zones never fail.", "The last one.", "hash 3f2a9c01"} {
			if !strings.Contains(text, want) {
				t.Errorf("no %q in %.300s", want, text)
			}
		}
	}
}

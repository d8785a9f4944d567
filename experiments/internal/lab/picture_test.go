package lab

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"nines/experiments"
	"nines/experiments/internal/lab/glance"
	"nines/experiments/scenariotest"
	"nines/nodes/view"
	"nines/sim/tier"
)

func lesson(t *testing.T, name string) *student {
	raw, ok := registry.Open(experiments.Lessons, name)
	if !ok {
		t.Fatalf("there is no lesson %s", name)
	}
	return sitDown(t, string(raw))
}

func panelOf(t *testing.T, s Scene, key string) Panel {
	t.Helper()
	i := slices.IndexFunc(s.Panels, func(p Panel) bool { return p.Key == key })
	if i < 0 {
		t.Fatalf("there is no panel %q among %+v", key, s.Panels)
	}
	return s.Panels[i]
}

func TestAlignedRowsHideNoChange(t *testing.T) {
	cell := rapid.Custom(func(t *rapid.T) view.Cell {
		return view.Cell{Look: view.Solid, Colour: rapid.Int64Range(1, 4).Draw(t, "term"), Count: rapid.Int64Range(0, 300).Draw(t, "count")}
	})
	row := rapid.Custom(func(t *rapid.T) view.Row {
		return view.Row{First: rapid.Int64Range(1, 50).Draw(t, "first"), Cells: rapid.SliceOfN(cell, 0, 8).Draw(t, "cells"), Mark: rapid.Int64Range(0, 900).Draw(t, "mark"), MarkSays: "committed"}
	})
	rapid.Check(t, func(t *rapid.T) {
		rows := rapid.SliceOfN(row, 1, 7).Draw(t, "rows")
		columns, last := align(rows), int64(0)
		for _, r := range rows {
			if len(r.Cells) > 0 {
				last = max(last, lastOf(r))
			}
		}
		if len(columns) > numberedMax || last > 0 && columns[len(columns)-1].last != last {
			t.Fatalf("rows that end at %d have the columns %v", last, columns)
		}
		for i, c := range columns {
			if i > 0 && c.first != columns[i-1].last+1 {
				t.Fatalf("the columns %v have a gap", columns)
			}
			for _, r := range rows {
				if cellAt(r, c.first) != cellAt(r, c.last) || cellAt(r, c.first).Look != view.Blank && c.first <= r.Mark && r.Mark < c.last {
					t.Fatalf("the column %v hides a change of %+v", c, r)
				}
			}
		}
	})
}

// The rows of the protocols are held against their logs in package glance.
func TestTheLogOnScreenIsThatOfEachMember(t *testing.T) {
	s := lesson(t, "raft")
	for _, at := range []Instant{4_500_000, 6_000_000, 1_000_000, 4_500_000} {
		s.reach(Move{To: at})
		log, w := panelOf(t, s.frame.Scenes[0], "log"), s.panes[0].world
		for i, line := range log.Lines {
			row := glance.Draw(w, w.Systems[0].Instance.Members()[i], 0).Rows[0]
			for j, c := range log.Columns {
				entry, err := strconv.ParseUint(c.Text.English, 10, 63) // a column of many has a plus
				if want := cellAt(row, int64(entry)); err == nil && (line.Cells[j].Look != want.Look || line.Cells[j].Text != want.Text || int64(j) < line.Mark != (int64(entry) <= row.Mark)) {
					t.Errorf("at %d, entry %d of %s is drawn as %+v before the mark %d, and is %+v with %d committed", at, entry, line.Heading.Machine, line.Cells[j], line.Mark, want, row.Mark)
				}
			}
		}
		old, now := log.Lines[0], log.Lines[3]
		if parted := old.Cells[min(old.Mark, int64(len(old.Cells))-1)]; at == 4_500_000 && (parted.Look != view.Tentative || parted.Text != "1" || now.Cells[old.Mark].Text != "2" || now.Mark <= old.Mark) {
			t.Errorf("the logs do not part: %+v and %+v", old, now)
		}
	}
}

// A picture depends on the instant alone, and not on the way there. Messages are those since the last frame.
func TestGoingBackGivesTheSamePicture(t *testing.T) {
	tier.Middle(t)
	moments := map[string]Instant{"raft": 4_500_000, "base": 16e6, "heartbeat": 31_100_000, "raid": 7_400_000, "shop": 7e6}
	if scenariotest.Long() {
		moments["breaker"], moments["hdfs"], moments["balancers"], moments["boutique"], moments["split-brain"] = 210e6, 2160e6, 3e6, 19e6, 20e6
	}
	for name, at := range moments {
		picture := func(s *student, open string, way ...Instant) string {
			for _, to := range way {
				s.reach(Move{To: to, Open: open})
			}
			for i := range s.frame.Scenes {
				s.frame.Scenes[i].Messages = nil
			}
			text, _ := json.Marshal(s.frame) // of numbers and texts
			return string(text)
		}
		s := lesson(t, name)
		for _, open := range []string{s.file.Variants[0].Systems[0].Name, ""} {
			if straight, back := picture(s, open, 0, at), picture(s, open, at+at/8, at/3, at/2, at); straight != back || !strings.Contains(straight, `"lines":[`) && open != "" {
				t.Errorf("%s shows\n%s\nand after going back\n%s", name, straight, back)
			}
			if len(s.file.Variants[0].Systems) == 1 {
				break
			}
		}
	}
}

func TestStaleCopiesAreThoseThatReadRepairMisses(t *testing.T) {
	s := lesson(t, "base")
	stale := func(pane int) (keys []uint64) {
		grid := panelOf(t, s.frame.Scenes[pane], "copies of keys")
		for j, c := range grid.Columns {
			if slices.ContainsFunc(grid.Lines, func(l Line) bool { return l.Cells[j].Look == view.Bad }) {
				key, _ := strconv.ParseUint(c.Text.English, 10, 64)
				keys = append(keys, key)
			}
		}
		return keys
	}
	if s.reach(Move{To: 14_900_000}); stale(0)[0] >= 200 || !slices.Equal(stale(0), stale(1)) {
		t.Errorf("at the end of the cut %v and %v are stale", stale(0), stale(1))
	}
	if s.reach(Move{To: s.end}); len(stale(0)) < 4 || stale(0)[0] < 200 || stale(1) != nil {
		t.Errorf("in the end %v are stale with read repair of the keys below 200, and %v with hints", stale(0), stale(1))
	}
}

func TestOnlyCopiesOfOneSystemAreCompared(t *testing.T) {
	s := lesson(t, "shop")
	for _, open := range []string{"", "stock", "pay"} {
		s.reach(Move{To: 21e6, Open: open})
		if f, _ := s.Seek(Move{To: 21e6, Open: open}); f.Scenes[0].Differ || f.Scenes[1].Differ {
			t.Errorf("the copies of %q differ", open)
		}
	}
}

func TestUndosStandBelowTheGraph(t *testing.T) {
	s := lesson(t, "shop")
	s.reach(Move{To: 10e6})
	for pane, want := range []view.Look{view.Bad, view.Solid} {
		scene := s.frame.Scenes[pane]
		if undos := panelOf(t, scene, "latest undos").Lines[0].Cells; scene.Graph == nil || undos[0].Look != want {
			t.Errorf("pane %d has the graph %v and the undos %v", pane, scene.Graph, undos)
		}
	}
}

func TestTheGraphCountsServersAndFailures(t *testing.T) {
	s := lesson(t, "boutique")
	s.reach(Move{To: 19e6})
	for pane, want := range []struct{ redis, failing string }{
		{"[{b 0 0 1}]", "cart>redis frontend>cart users>frontend"}, {"[{a 1 0 0} {b 0 0 1} {c 1 0 0}]", ""},
	} {
		g, places, failing := s.frame.Scenes[pane].Graph, make(map[string]string), []string(nil)
		for _, n := range g.Nodes {
			places[n.Name] = fmt.Sprint(n.Places)
		}
		for _, e := range g.Edges {
			if name := g.Nodes[e.From].Name + ">" + g.Nodes[e.To].Name; e.Failed > 0 && e.Failed == e.Calls && !strings.Contains(name, "checkout") { // orders are rare
				failing = append(failing, name)
			}
		}
		slices.Sort(failing)
		if places["frontend"] != "[{a 1 0 0} {b 0 0 1} {c 1 0 0}]" || places["redis"] != want.redis || strings.Join(failing, " ") != want.failing {
			t.Errorf("pane %d has the servers %v, and all calls fail on %v", pane, places, failing)
		}
	}
	s.reach(Move{To: 19e6, Open: "frontend"})
	for _, b := range s.frame.Scenes[0].Boxes {
		if !b.Client && (b.System != "frontend" || b.Count != 1) {
			t.Errorf("frontend has the box %+v", b)
		}
	}
}

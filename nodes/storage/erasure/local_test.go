package erasure

import (
	"math"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func localCode(t rapid.TB, data, groups, global int) *Code {
	t.Helper()
	code, err := LocalReconstruction(data, groups, global)
	if err != nil {
		t.Fatal(err)
	}
	return code
}

// groupsOf returns the pieces of each group, its parity included.
func groupsOf(code *Code, groups int) []Set {
	sets := make([]Set, groups)
	for group := range sets {
		parity := code.Data() + group
		sets[group].Add(parity)
		for d := range code.Data() {
			if code.Coefficient(parity, d) != 0 {
				sets[group].Add(d)
			}
		}
	}
	return sets
}

// eachLoss calls visit with every set of count pieces below the given one.
func eachLoss(below, count int, lost Set, visit func(Set)) {
	if count == 0 {
		visit(lost)
		return
	}
	for p := count - 1; p < below; p++ {
		eachLoss(p, count-1, lost.Or(SetOf(p)), visit)
	}
}

// Each local parity repairs one loss in its group, and each global parity one more.
func TestLocalCodesAreMaximallyRecoverable(t *testing.T) {
	for _, c := range []struct{ data, groups, global int }{
		{6, 2, 2}, {12, 2, 2}, {7, 3, 2}, {12, 4, 2}, {30, 2, 2}, {4, 4, 2}, {9, 3, 1}, {8, 2, 0}, {9, 1, 4},
		{18, 2, 3}, {7, 2, 4}, {10, 2, 4}, {6, 3, 3}, {7, 4, 5},
	} {
		code := localCode(t, c.data, c.groups, c.global)
		groups, all := groupsOf(code, c.groups), everything(code)
		for count := range c.groups + c.global + 2 {
			eachLoss(code.Pieces(), count, Set{}, func(lost Set) {
				left := count
				for _, group := range groups {
					left -= min(1, lost.And(group).Len())
				}
				want := left <= c.global
				if code.Decodable(all.Without(lost)) != want {
					t.Fatalf("LRC%v without %v: decodable %v, want %v", c, slices.Collect(lost.All), !want, want)
				}
			})
		}
	}
}

func TestEveryLocalCodeSurvivesOneMoreLossThanItHasGlobalParities(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		data := rapid.IntRange(1, 60).Draw(t, "data")
		groups, global := rapid.IntRange(1, data).Draw(t, "groups"), rapid.IntRange(0, 5).Draw(t, "global")
		code := localCode(t, data, groups, global)
		lost := rapid.SliceOfNDistinct(rapid.IntRange(0, code.Pieces()-1), global+1, global+1, rapid.ID).Draw(t, "lost")
		if !code.Decodable(everything(code).Without(SetOf(lost...))) {
			t.Fatal("not decodable")
		}
		err := checkPattern(code, stripe(code, 1, 3), SetOf(lost...))
		if err != nil {
			t.Fatal(err)
		}
	})
}

func TestASingleLossOfAGroupIsRepairedFromThatGroup(t *testing.T) {
	code := localCode(t, 8, 3, 2)
	groups := groupsOf(code, 3)
	want := []Set{SetOf(0, 1, 2, 8), SetOf(3, 4, 5, 9), SetOf(6, 7, 10)}
	if !slices.Equal(groups, want) {
		t.Fatalf("the groups are %v, want %v", groups, want)
	}
	for _, group := range groups {
		for piece := range group.All {
			lost := SetOf(piece)
			for others := range uint64(1) << code.Pieces() {
				absent := Set{others}
				if absent.And(group).Len() > 0 {
					continue
				}
				repair, ok := code.Repair(lost, everything(code).Without(lost.Or(absent)))
				if !ok || repair.Reads != group.Without(lost) {
					t.Fatalf("piece %d, while %v are absent too: repair %v", piece, slices.Collect(absent.All), repair)
				}
			}
		}
	}
}

func TestDecodablePlansNoRepair(t *testing.T) {
	code := localCode(t, 12, 2, 2)
	if !code.Decodable(everything(code).Without(SetOf(0, 1, 6, 7))) || len(code.repairs) > 0 {
		t.Fatalf("not decodable, or %d repairs were planned", len(code.repairs))
	}
}

func TestAShapeThatIsNoLocalCodeIsRefused(t *testing.T) {
	for _, c := range []struct {
		data, groups, global int
		want                 string
	}{
		{0, 1, 1, "at least 1 data piece"}, {6, 0, 2, "local groups"}, {6, 7, 2, "local groups"},
		{6, 2, -1, "global parities"}, {250, 3, 3, "at most 255"}, {6, 2, math.MaxInt, "at most 255"},
	} {
		_, err := LocalReconstruction(c.data, c.groups, c.global)
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("LRC(%d,%d,%d): %v, want an error with %q", c.data, c.groups, c.global, err, c.want)
		}
	}
}

package caveat_test

import (
	"encoding/json"
	"fmt"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"nines/experiments/internal/present/language"
	"nines/experiments/internal/verdicts/caveat"
)

func codesOf(l caveat.List) (codes []caveat.Code) {
	for _, c := range l {
		codes = append(codes, c.Code)
	}
	return codes
}

func TestCatalog(t *testing.T) {
	manual, err := os.ReadFile("../../present/texts/caveats.txt")
	if err != nil {
		t.Fatal(err)
	}
	listedAt := 0
	for i, code := range caveat.Codes() {
		c := caveat.About(code, "db", "one.", "two.", "three.", "four.", "five.", "six.")
		if text := c.String(); text == "" || strings.ContainsAny(text, "{}") || slices.Index(caveat.Codes(), code) != i {
			t.Errorf("%s is listed twice, or says %q", code, text)
		}
		if leading, _ := (caveat.List{c}).Split(); len(leading) == 0 || code == caveat.StoredWithAnswer {
			continue
		}
		at := strings.Index(string(manual), "\n  "+string(code)+" ")
		if at < listedAt {
			t.Errorf("nines explain caveats lacks %s, or has it at another rank", code)
		}
		listedAt = max(listedAt, at)
	}
}

func TestOnlyTwoThatCouldOverturnLead(t *testing.T) {
	minor, guess := caveat.About(caveat.FaultWithoutRate, "oops"), caveat.About(caveat.Guessed, "web.service")
	for want, all := range map[string]caveat.List{
		"[] [fault-without-rate]":              {minor, minor},
		"[guessed-value] [fault-without-rate]": {minor, guess},
		"[unreached-system no-failure-rate] [guessed-value fault-without-rate]": {
			minor, guess, caveat.About(caveat.NoFailureRate, "web"), caveat.About(caveat.Unreached, "db", "load"),
		},
	} {
		leading, rest := all.Ranked().Split()
		if got := fmt.Sprint(codesOf(leading), codesOf(rest)); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestOptimismRanksFirst(t *testing.T) {
	harsh, kind := caveat.About(caveat.Difference, "a", "X", "Harsh."), caveat.About(caveat.Difference, "b", "Y", "Kind.")
	harsh.Direction, kind.Direction = caveat.Pessimistic, caveat.Optimistic
	if ranked := (caveat.List{harsh, kind}).Ranked(); ranked[0].Parts[0] != "b" {
		t.Errorf("ranked %v", ranked)
	}
}

func TestWhatConfirmsTheVerdictDoesNotLead(t *testing.T) {
	harsh := caveat.About(caveat.Difference, "web", "X", "Harsh.")
	harsh.Direction = caveat.Pessimistic
	all := caveat.List{harsh, caveat.About(caveat.NoFailureRate, "web")}
	for verdict, want := range map[caveat.Verdict]string{
		caveat.Open:   "[product-difference no-failure-rate] []",
		caveat.Passed: "[no-failure-rate] [product-difference]",
		caveat.Failed: "[product-difference] [no-failure-rate]",
	} {
		leading, rest := all.Given(verdict).Split()
		if got := fmt.Sprint(codesOf(leading), codesOf(rest)); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestAnUnreachedSystemHasNoDifferences(t *testing.T) {
	all := caveat.List{
		caveat.About(caveat.Difference, "db", "X", "So."), caveat.About(caveat.Difference, "web", "X", "So."), caveat.About(caveat.Unreached, "db", "load"),
	}
	if got := all.Ranked().Only(caveat.Difference).Parts(); !slices.Equal(got, []string{"web"}) {
		t.Errorf("%v differ", got)
	}
}

func TestAcrossNamesTheVariantsUnlessAllAreConcerned(t *testing.T) {
	shared, own := caveat.About(caveat.Guessed, "web.service"), caveat.About(caveat.Unreached, "db", "load")
	lists := []caveat.List{{shared}, {own, shared}}
	all := caveat.Across([]string{"with", "without"}, lists)
	if len(all) != 2 || all[0].Where != nil || !slices.Equal(all[1].Where, []string{"without"}) || lists[1][0].Where != nil {
		t.Errorf("%v became %v", lists, all)
	}
}

func TestACaptionListsAllConfigurationsOrOnlyTheFirst(t *testing.T) {
	for want, where := range map[string][]string{
		`For "a", "b" and "c": `: {"a", "b", "c"},
		`For "a" and 3 more: `:   {"a", "b", "c", "d"},
	} {
		c := caveat.About(caveat.Guessed, "web.service")
		want += c.Statement()
		c.Where = where
		if got := c.CaptionIn(language.English); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestJSON(t *testing.T) {
	all := append(caveat.Stored(caveat.StoredRemark, "Of old."), caveat.About(caveat.Unreached, "db", "load"))
	raw, err := json.Marshal(all)
	if err != nil {
		t.Fatal(err)
	}
	var read caveat.List
	if err := json.Unmarshal(raw, &read); err != nil || !reflect.DeepEqual(read, all) {
		t.Errorf("%s was read as %#v: %v", raw, read, err)
	}

	const ofOtherVersions = `[{"code": "new", "text": "Unknown."}, {"code": "data-loss", "text": "Reworded.", "remedy": "Act."}]`
	read = nil
	if err := json.Unmarshal([]byte(ofOtherVersions), &read); err != nil || read.Ranked().After("") != "Reworded. Act. Unknown." {
		t.Errorf("read %v: %v", read, err)
	}
}

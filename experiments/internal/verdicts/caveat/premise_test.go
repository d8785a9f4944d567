package caveat_test

import (
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"nines/experiments/internal/verdicts/caveat"
)

func onDB(seconds, perYear float64) caveat.Caveat {
	return caveat.OnReplicas([]string{"db"}, caveat.Wholly, caveat.Outage{Seconds: seconds, PerYear: perYear})
}

func TestThePrintedOutageIsNoSmallerThanTheExactOne(t *testing.T) {
	for want, c := range map[string]caveat.Caveat{
		"2.3 h, once every 2.6 years":  onDB(2.21*3600, 1/2.69),
		"1.1 h, once every 365 days":   onDB(1.1*3600, 1),
		"1 h, once every 1,250 years":  onDB(3600, 1/1250.9),
		"20 s, once every 8.7 hours":   onDB(20, 1000),
		"0.5 s, once every 31 seconds": onDB(0.5, 1e6),
	} {
		if !strings.Contains(c.Statement(), want) {
			t.Errorf("%q is missing in: %s", want, c.Statement())
		}
	}
}

func TestPremisesLeadWithoutDisplacingOthers(t *testing.T) {
	zones := caveat.OnZones([]string{"a"}, caveat.Outage{Seconds: 4 * 3600, PerYear: 0.2})
	all := caveat.List{
		zones, onDB(3600, 0.8), caveat.About(caveat.Guessed, "web.service"), caveat.About(caveat.NoFailureRate, "web"), caveat.New(caveat.AssumedRates, nil),
	}
	leading, rest := all.Ranked().Split()
	const want = "[assumed-rates no-failure-rate independent-replicas zones-never-fail] [guessed-value]"
	if got := fmt.Sprint(codesOf(leading), codesOf(rest)); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if text := leading.After(""); strings.Count(text, "once every") != 1 || !strings.Contains(text, `missed. Zone "a" is assumed never to fail; a total outage of 4 h every 5 years would also miss the goal. To model`) {
		t.Errorf("the second premise is not brief: %s", text)
	}
	raw, err := json.Marshal(all)
	var read caveat.List
	if err != nil || json.Unmarshal(raw, &read) != nil || !reflect.DeepEqual(read, all) {
		t.Errorf("%s was read as %#v: %v", raw, read, err)
	}
}

func TestConfigurationsShareOnePremiseThatIsTrueOfAll(t *testing.T) {
	lists := []caveat.List{nil, {onDB(7200, 0.1)}, {onDB(3600, 0.5)}}
	all := caveat.Across([]string{"missed", "close", "safe"}, lists)
	if len(all) != 1 || all[0].BreakEven.PerYear != 0.5 || !slices.Equal(all[0].Where, []string{"close", "safe"}) {
		t.Errorf("got %+v", all)
	}
	if lists[1][0].BreakEven.PerYear != 0.1 {
		t.Error("the premise of a configuration has changed")
	}
}

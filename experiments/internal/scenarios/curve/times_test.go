package curve_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"nines/experiments/internal/scenarios/curve"
	"nines/sim/dist"
)

// A day in 24 seconds that begins at six in the evening, six hours after its peak.
func ExampleDay() {
	day := curve.Day(300, 100, 12*time.Hour)
	offset, _ := day.Offset(18 * time.Hour)
	c := day.Curve(offset, 24*time.Second)
	fmt.Printf("%v into it, at %.0f a second", c.Start, day.Peak()*c.Highest(0, 1))
	// Output: 18s into it, at 200 a second
}

func TestTimesAsPeopleWriteThem(t *testing.T) {
	const evening = "[1 2 3] [0s 1h0m0s 2h0m0s] 3h0m0s from 22h0m0s"
	for labels, want := range map[string]string{
		"22:00|23:00|00:00":    evening,
		"10 PM|11:00 pm|12 AM": evening,
		"22|23|24":             evening,
		"22h|23h|1d":           evening,
		"2025-03-31 22:00|2025-03-31 23:00:00|2025-04-01":                          evening,
		"2025-03-29T22:00:00+01:00|2025-03-29T22:00:00.000Z|2025-03-30T01:00+0200": evening,
		"31.03.2025 22:00|31.03.2025 23:00|01.04.2025 00:00":                       evening,
		"3/31/25 10:00 PM|3/31/25 11:00 PM|4/1/25 12:00 AM":                        evening,
		"02:00|01:00|00:00":                              "[3 2 1] [0s 1h0m0s 2h0m0s] 3h0m0s from 0s",
		"00:00|08:00|20:00":                              "[1 2 3] [0s 8h0m0s 20h0m0s] 24h0m0s from 0s",
		"01/02/2025|01/03/2025|01/04/2025":               "the day or the month",
		"10:00|10:00|11:00":                              "2: line 1 has the time",
		"10:00|noon|13:00":                               `2: "noon" is not a time`,
		"u1743458400|1743462000|1743465600":              evening,
		"u1743458400000|1743462000000|1743465600000":     evening,
		"2026033122|2026033123|2026040100":               evening,
		"u202603312200|202603312300|202604010000":        evening,
		"u20260331T220000Z|20260331 23:00|2026-04-01 00": evening,
		"u20260228|20260301":                             "[0s 24h0m0s]",
		"u2603312200|2603312300":                         "in the year 2052",
		"2026/3/1 下午 10:00|2026年3月1日 星期日 晚上11点|2026/3/2 上午12:00:00": evening,
		"22时|23时00分|凌晨0点":                     evening,
		"上午 11:00|下午 12:00|中午1:00":            "[0s 1h0m0s 2h0m0s] 3h0m0s from 11h",
		"03-01 22:00|03-01 23:00|03-02 00:00": evening + "[]",
		"01/03 22:00|01/03 23:00|02/03 00:00": evening + `[in "01/03 22:00" the day`,
		"12-31 22:00|12-31 23:00|01-01 00:00": evening,
		"2月29日22:00|2月29日 23:00|3月1日":         evening,
		"00:00|23:00|22:00":                   "[3 2 1] [0s 1h0m0s 2h0m0s] 3h0m0s from 22h",
		"01:00|00:00|23:00":                   "[3 2 1] [0s 1h0m0s 2h0m0s] 3h0m0s from 23h",
		"01-01|12-31|12-30":                   "[3 2 1] [0s 24h0m0s 48h0m0s]",
		"23:00|00:00":                         "[1 2] [0s 1h0m0s]",
		"23:00|24:00|01:00":                   "[1 2 3] [0s 1h0m0s 2h0m0s]",
		"00:00|23:00":                         "which comes first",
		"00:00|00:30|23:30":                   "but some 23h",
		"u0|1|2":                              "has no unit",
	} {
		heading := "hour"
		if rest, ok := strings.CutPrefix(labels, "u"); ok { // no unit is known
			heading, labels = "time", rest
		}
		var rows []dist.Row
		for i, label := range strings.Split(labels, "|") {
			rows = append(rows, dist.Row{Value: float64(i + 1), Label: label, Line: int64(i + 1)})
		}
		table, warnings, err := curve.Timed(rows, heading, 0)
		got := fmt.Sprint(table.Rates, table.Times, " ", table.Length, " from ", table.Origin) + fmt.Sprint(warnings)
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(strings.Join(strings.Fields(got), " "), want) {
			t.Errorf("%s: got %s, want %s", labels, got, want)
		}
	}
}

func TestAGuessedOrderIsDoubted(t *testing.T) {
	for times, doubted := range map[string]bool{"11:00 12:00 1:00 2:00": true, "23:00 1:00 22:00 0:00": true, "1:00 0:00 23:00 22:00": false, "18:00 6:00 12:00 0:00": false, "0:00 12:00 18:00 6:00": true} {
		var rows []dist.Row
		for label := range strings.FieldsSeq(times) {
			rows = append(rows, dist.Row{Label: label, Value: 1})
		}
		if _, warnings, err := curve.Timed(rows, "", 0); err != nil || strings.Contains(strings.Join(warnings, ""), "apart") != doubted {
			t.Errorf("%s: %q, %v", times, warnings, err)
		}
	}
}

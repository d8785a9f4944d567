package cli

import (
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"nines/experiments/trace"
	"nines/sim"
)

// The clock of the test stands at 2000-01-01, which is 946684800.
func TestStartNowEndsTheLastSpanNow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		run := &trace.Trace{Requests: []trace.Request{{Root: &trace.Span{To: sim.Time(time.Hour)}}, {Root: &trace.Span{To: 1}}}}
		export := func(date string) string {
			var start exportStart
			var out strings.Builder
			if err := start.flag().Set(date); err != nil {
				t.Fatal(err)
			}
			if err := start.write(&out, run); err != nil {
				t.Fatal(err)
			}
			return out.String()
		}
		now := export("now")
		if !strings.Contains(now, `"startTimeUnixNano":"946681200000000000","endTimeUnixNano":"946684800000000000"`) {
			t.Errorf("the hour does not end now: %s", now)
		}
		if id := regexp.MustCompile(`"traceId":"\w+"`).FindString(now); strings.Contains(export("2000-01-01"), id) {
			t.Errorf("two dates share %s", id)
		}
	})
}

package recording_test

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments/recording"
	"nines/workloads/check"
)

// A stale read is found, and a fresh one passes, however the two values are written.
func TestDifferentValuesStayDifferent(t *testing.T) {
	for _, form := range []string{
		`{"process":0,"type":"%s","f":"%s","value": "%s"}`, `{:process 0 :type :%s :f :%s :value "%s"}`, `0 :%s :%s "%s"`,
	} {
		for _, c := range []struct{ older, newer, warning string }{
			{"\xbe\xc9", "\xd0\xc2", "GBK"}, {"\xd5\\", "\xd6\\", "GBK"}, {"\xe9", "\xe8", "1252"}, {"\x81", "\x8d", "1252"},
			{"新", "\xd0\xc2", "damaged"}, {"é", "\xe9", "damaged"}, {"新 \xff", "新 \xfe", "damaged"},
			{`\ud800`, `\ud801`, ""}, {`\udc80\"`, `\ufffd\"`, ""}, {"a b", "a\u00a0b", ""},
		} {
			for seen, want := range map[string]check.Status{c.older: check.Violated, c.newer: check.NoViolation} {
				var text strings.Builder
				for _, op := range [][2]string{{"write", c.older}, {"write", c.newer}, {"read", seen}} {
					fmt.Fprintf(&text, form+"\n"+form+"\n", "invoke", op[0], op[1], "ok", op[0], op[1])
				}
				all, err := recording.Read(strings.NewReader(text.String()))
				if err != nil {
					t.Fatalf("%q: %v", &text, err)
				}
				in := &all[0]
				got := recording.Judge("h", in, check.Rules()[0], check.DefaultBudget).Status
				if got != want || !strings.Contains(fmt.Sprint(in.Remarks), c.warning) || (len(in.Remarks) == 0) != (c.warning == "") {
					t.Errorf("%q: %v, %q", &text, got, in.Remarks)
				}
			}
		}
	}
}

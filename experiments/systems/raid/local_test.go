package raid_test

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/systems"
)

const lrc622 = "level: rs, disks: 10, checks: 4, groups: 2"

// The groups are on the disks 1, 2, 3, 7 and 4, 5, 6, 8.
func TestLocalGroupsLoseOnlyWhatCannotBeComputed(t *testing.T) {
	const text = `
systems: {array: {kind: raid, ` + lrc622 + `, capacity: 1MiB}}
faults:  {dead: {fail: disk1, at: 1s}}
measure: {to: 2s, report: [lost(array), count(loss)]}
`
	for dead, disks := range map[string]int64{
		"disk1+disk2+disk3": 0, "disk1+disk2+disk4+disk5": 0, "disk7+disk8+disk9+disk10": 0,
		"disk1+disk2+disk3+disk7": 3, "disk1+disk7+disk9+disk10": 1, "disk1+disk2+disk3+disk4+disk7": 3,
		"disk1+disk2+disk3+disk4+disk5": 5,
	} {
		for _, fidelity := range []string{"bytes", "counters"} {
			o := observe(t, text, 1, 0, "faults.dead.fail="+dead, "systems.array.fidelity="+fidelity)
			lost, losses := reported(t, o, "lost(array)").Num, reported(t, o, "count(loss)").Num
			if lost != disks<<20 || losses != min(1, disks) {
				t.Errorf("%s without %s: %d bytes in %d losses, want the data of %d disks", fidelity, dead, lost, losses, disks)
			}
		}
	}
}

// With parallel repair, each of the 30 fatal sets of four disks comes about at the rate 4 λ⁴ repair³.
// Sets of five add less than a thousandth.
func TestRareLossesOfLocalGroupsAreSampled(t *testing.T) {
	const want = 30 * 4 * (87660 / 1e6) * (24 / 1e6) * (24 / 1e6) * (24 / 1e6)
	wear := fmt.Sprintf(realDisks, "parallel")
	f := decodeArray(t, lrc622, wear, tenYears)
	got := estimated(t, f, 1)[0].Interval
	if math.Abs(got.Value/want-1) > 0.05 || !strings.Contains(got.Method, "importance sampling") {
		t.Errorf("P(loss) is %v, want %.4g", got, want)
	}
	closed, known := closedForm(f, "P(loss)")
	if known {
		t.Errorf("theory claims %v", closed)
	}
	text := "systems: {array: {kind: raid, fidelity: counters, estimate: exact, " + lrc622 + "}}\n" +
		"faults: {wear: {fail: each(disk), " + wear + "}}\nmeasure: {" + tenYears + "}\n"
	_, err := decode.File("test.yaml", []byte(text), nil, systems.Builtin())
	if err == nil || !strings.Contains(err.Error(), "it matters which disks fail") {
		t.Errorf("estimate: exact gives %v", err)
	}
}

package cli_test

import (
	"fmt"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"nines/experiments/cli"
	"nines/sim/golden"
)

// BenchmarkManual measures the commands in the table of docs/evidence/performance.md. With -rewrite
// it enters the figures there.
func BenchmarkManual(b *testing.B) {
	const name = "docs/evidence/performance.md"
	page := projectFile(b, name)
	for _, row := range regexp.MustCompile("(?m)^\\| `(nines .*)` \\|.*$").FindAllStringSubmatch(page, -1) {
		b.Run(row[1], func(b *testing.B) {
			d := newDesk(b)
			var seconds, megabytes float64
			for b.Loop() {
				out, state := d.shell(row[1])
				if code := state.ExitCode(); code != cli.Met && code != cli.Failed {
					b.Fatalf("%v\n%s", state, out)
				}
				seconds += (state.UserTime() + state.SystemTime()).Seconds()
				megabytes = max(megabytes, float64(state.SysUsage().(*syscall.Rusage).Maxrss)*1024/1e6)
			}
			seconds /= float64(b.N)
			b.ReportMetric(seconds, "CPU-s/op")
			b.ReportMetric(megabytes, "peak-MB")
			page = strings.Replace(page, row[0], fmt.Sprintf("| `%s` | %.1f | %.0f |", row[1], seconds, megabytes), 1)
		})
	}
	if golden.Rewriting() {
		golden.Equal(b, "../../"+name, page)
	}
}

package cli_test

import (
	"io"
	"os"
	"slices"
	"strings"
	"testing"

	"nines/experiments/cli"
)

// BenchmarkCommand runs the arguments in NINES_COMMAND within this process, so that the profiles of
// go test cover them. Spaces separate the arguments, and there is no quoting.
func BenchmarkCommand(b *testing.B) {
	arguments := strings.Fields(os.Getenv("NINES_COMMAND"))
	if len(arguments) == 0 {
		b.Skip("set NINES_COMMAND, for example to 'run three-tier'")
	}
	b.Chdir(b.TempDir()) // for the results
	verdicts := []int{cli.Met, cli.Failed, cli.Undecided}
	for b.Loop() {
		var stderr strings.Builder
		if code := cli.Main(arguments, nil, io.Discard, &stderr); !slices.Contains(verdicts, code) {
			b.Fatalf("exit code %d\n%s", code, &stderr)
		}
	}
}

package cli_test

import (
	"bytes"
	"os"
	"regexp"
	"strings"
	"testing"

	"nines/experiments/cli"
	"nines/experiments/systems"
	"nines/sim/tier"
)

// sentinelScenario begins every name that its author chose with "zq", which no English word contains.
const sentinelScenario = `
sites: {zqa: 1, zqb: 1}
systems:
  zqapi: {kind: service, machines: {zqa: 1}}
  zqweb: {kind: service, machines: 2, cores: 1, service: 200ms, calls: {zqapi: {timeout: 500ms}}}
load: {zqusers: {calls: zqweb, open: 2/s, deadline: 2s}}
faults:
  zqwear: {crash: each(zqapi), life: exponential(30d), repair: 1h}
  zqblip: {kill: zqweb, at: 5s, for: 2s}
measure: {to: 20s}
study:
  replications: 3
  variants: {zqone: {}, zqtwo: {systems.zqweb.machines: 1}}
  axes: {faults.zqwear.repair: [1m, 4h]}
`

var (
	// tableRow matches a line with columns, and the indented lines that continue its cells.
	tableRow = regexp.MustCompile(`(?m)^.*\S  +\S.*(\n .*)*`)
	// notProse matches where a name may stand: quotes, expressions, paths and arguments of flags.
	notProse     = regexp.MustCompile(`"[^"]*"|\w\([^)]*\)|\S+[./:=]\w\S*|--\w+ zq\w+`)
	bareSentinel = regexp.MustCompile(`.{0,40}(?i:zq).{0,40}`)
)

// bareNames returns the passages of an output in which a sentence has a sentinel without quotes.
func bareNames(output string) []string {
	prose := unwrapped(tableRow.ReplaceAllString(output, ""))
	return bareSentinel.FindAllString(notProse.ReplaceAllString(prose, "_"), -1)
}

func TestSentencesQuoteNames(t *testing.T) {
	tier.Middle(t)
	if bareNames("Bottleneck: the cores of\nzqweb.") == nil {
		t.Fatal("a bare name goes unnoticed")
	}
	t.Chdir(t.TempDir())
	if err := os.WriteFile("s.yaml", []byte(sentinelScenario), 0o600); err != nil {
		t.Fatal(err)
	}
	const yearly = " --goal 99.9% --budget 100ms"
	for _, command := range []string{
		"run s.yaml -o runs",
		"compare runs:zqone runs:zqtwo",
		"sweep s.yaml",
		"year s.yaml" + yearly,
		"sweep s.yaml --year -o years" + yearly,
		"compare years:zqone years:zqtwo",
		"spof s.yaml",
		"review s.yaml --variant zqone" + yearly,
		"find s.yaml" + yearly,
		"find s.yaml --most load.zqusers.open --goal yield(zqusers)>=80% --without-risks --budget 100ms",
		"hunt s.yaml --worlds 4",
	} {
		var out, remarks bytes.Buffer
		cli.Run(systems.Builtin(), strings.Fields(command), nil, &out, &remarks)
		t.Logf("nines %s\n%s%s", command, &out, &remarks)
		if !strings.Contains(out.String(), "zq") {
			t.Errorf("%s prints no name", command)
		}
		for _, passage := range bareNames(out.String() + remarks.String()) {
			t.Errorf("%s has a name without quotes: %s", command, passage)
		}
	}
}

package importer_test

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments/internal/importer/callgraph"
	"nines/sim/tier"
)

// chain returns services of which each names the next three.
func chain(services int) string {
	var text strings.Builder
	for i := range services {
		text.WriteString(deployment(fmt.Sprint("s", i), 1, fmt.Sprintf("args: ['s%d:80', 's%d:80', 's%d:80']", i+1, i+2, i+3), ""))
	}
	return text.String()
}

func TestTheLimitOnSystemsHoldsForAllSources(t *testing.T) {
	tier.Middle(t)
	for name, files := range map[string][]string{
		"manifests": {chain(callgraph.SystemsMax + 1)},
		"together":  {chain(callgraph.SystemsMax - 1), traces(1, plainCall)},
	} {
		if _, err := tryImport("", files...); err == nil || !strings.Contains(err.Error(), "501 systems") {
			t.Errorf("%s: got %v", name, err)
		}
	}
}

func TestAnImportThatFailsWithoutAFault(t *testing.T) {
	for _, c := range []struct{ name, corrections, file, want string }{
		{"billions of calls for a request", "", chain(40), `100% of the requests from "users" fail`},
		{"too few traces for a fit", "systems.api.errors: 100%", traces(3, plainCall), `100% of the requests from "users" fail`},
		{"a load of the corrections", "load.more: {calls: s0, open: 5/s, deadline: 1us}", chain(1), `100% of the requests from "more" fail`},
		{"a rare load", "load.users.open: 1/h", chain(1), `"users" sent no request`},
	} {
		made, _ := imported(t, c.corrections, c.file)
		if checked(t, made); !strings.Contains(fmt.Sprint(made.Warnings), c.want) {
			t.Errorf("%s: the warnings are %q", c.name, made.Warnings)
		}
	}
}

func TestMoreLoadsThanARunCanMeasure(t *testing.T) {
	var text strings.Builder
	for i := range 110 {
		text.WriteString(deployment(fmt.Sprint("s", i), 1, "", ""))
	}
	made, _ := imported(t, "", text.String())
	if checked(t, made); !strings.Contains(fmt.Sprint(made.Notes), "Only 50 of the 110") {
		t.Errorf("the notes are %q", made.Notes)
	}
}

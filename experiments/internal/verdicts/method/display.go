package method

import (
	"regexp"
	"strings"
)

// displayed maps the stored wording of methods to that of the manual.
var displayed = strings.NewReplacer(
	"may cover less", "may be too narrow",
	"one replication holds all", "all data is from one run",
	"how often clients ask: compare a probe", "the request rate per client: compare with a probe",
	"one replication", "one run",
	"no replications", "no runs",
	"replications: ", "runs: ",
	"no interval", "no confidence interval",
	"too few long ones for an upper end", "too few tail samples for an upper bound",
	"a lower end only", "a lower bound only",
	"gathered as the runs went", "aggregated during the runs",
)

// bareWorkload matches the name of a workload in the note on failed first requests.
var bareWorkload = regexp.MustCompile(`most failures of ([^\s"]+) are`)

// Display words the description of a method for a reader. The stored description keeps its
// wording, because programs match it in JSON and FromText parses it in older results folders.
func Display(description string) string {
	return bareWorkload.ReplaceAllString(displayed.Replace(description), `most failures of "$1" are`)
}

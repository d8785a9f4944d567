package language

import (
	"cmp"
	"maps"
	"regexp"
	"strings"

	"nines/experiments"
	"nines/sim/words"
)

// briefs is the section of the catalog that Brief asks.
const briefs = "brief"

// Brief returns a short title for the values of a measure: "Stale reads". It also returns the
// arguments that the title leaves to the caller: whom it is about, and when.
func (l Language) Brief(e experiments.Expression) (title string, omitted []experiments.Arg) {
	if e.Measure.Label == "" || e.Unit() == experiments.Judgement {
		return l.Measure(e), nil // it quotes the whole expression
	}
	measure := *e.Measure
	measure.Label = briefLabel(e)
	e.Measure, e.Args = &measure, maps.Clone(e.Args)
	for _, arg := range measure.Args {
		if e.Args[arg.Name] != "" && !isThreshold(arg) && !says(measure.Label, arg) {
			omitted = append(omitted, arg)
			delete(e.Args, arg.Name)
		}
	}
	measure.Label = withPlainWords(e)
	if said := l.Part(briefs, e.Label()); said != e.Label() {
		return said, omitted
	}
	if e.Event != nil {
		return l.Measure(e), omitted // it knows the names of all events
	}
	return words.Capital(e.Label()), omitted
}

// isThreshold tells the arguments that only tune what counts as an outage or a step.
func isThreshold(arg experiments.Arg) bool {
	return arg.Optional && (arg.Type == experiments.ArgSpan || arg.Type == experiments.ArgCount)
}

// says tells whether a label has a place for an argument. An event has one in several forms.
func says(label string, arg experiments.Arg) bool {
	return arg.Type == experiments.ArgEvent || strings.Contains(label, strings.ToUpper(arg.Name))
}

// circumstances are the words of a label that say whom it is about, and when.
var circumstances = regexp.MustCompile(` (?:of|in|at|that) (?:SYSTEM|LOAD|CALLER|OF)\b| (?:CALLEE|ENDPOINT|GROUP|WHEN)\b`)

func briefLabel(e experiments.Expression) string {
	return cmp.Or(e.Measure.Title, briefLabels[e.Measure.Label], briefLabels[e.Measure.Name], circumstances.ReplaceAllString(e.Measure.Label, ""))
}

// withPlainWords fills the places where Expression.Label would read badly in a title.
func withPlainWords(e experiments.Expression) string {
	var pairs []string
	for _, arg := range e.Measure.Args {
		pairs = append(pairs, plainWords[[2]string{arg.Name, e.Args[arg.Name]}]...)
	}
	return strings.NewReplacer(pairs...).Replace(e.Measure.Label)
}

// plainWords has pairs of old and new words, by an argument and its value.
var plainWords = map[[2]string][]string{
	{"kind", ""}:              {" of KIND", "", " to KIND", "", "per KIND", "per operation", "KIND", "requests"},
	{"kind", "reads"}:         {"per KIND", "per read"},
	{"kind", "writes"}:        {"per KIND", "per write"},
	{"event", ""}:             {"AN-EVENT", "an outage", "EVENTS", "outages"},
	{"percentile", "p100"}:    {"PERCENTILE", "maximum"},
	{"state", "all"}:          {"STATE", ""},
	{"bytes", ""}:             {" for the BYTES", ""},
	{"result", "succeeded"}:   {"RESULT", "successful"},
	{"result", "too late"}:    {"RESULT calls", "calls that were RESULT"},
	{"result", "over budget"}: {"RESULT calls", "calls that were RESULT"},
}

// briefLabels are for the measures that have a usual name, or whose label makes no sense without its circumstances.
// The key is the name, or the label where kinds mean different things by that name.
var briefLabels = map[string]string{
	// What clients see
	"harvest":         "completeness of answers to KIND",
	"latency":         "PERCENTILE latency of KIND",
	"goodput":         "successful KIND per second",
	"rto":             "PERCENTILE recovery time",
	"time-to-yield":   "PERCENTILE time until LEVEL of all KIND are answered",
	"mtbf":            "time between EVENTS",
	"calls":           "RESULT calls",
	"stale":           "stale reads",
	"staleness":       "PERCENTILE staleness of reads",
	"versions-behind": "versions behind per read",

	// Replication and transactions
	"rpo":               "PERCENTILE age of the oldest lost write",
	"failover":          "time to STEP",
	"failover-distance": "distance from the real cluster",
	"restore-time":      "time to restore the data",
	"convergence":       "time until the copies agree",
	"election-time":     "PERCENTILE time to elect a lasting leader",
	"expiry":            "time until a session expires",
	"oversold":          "oversold items",
	"blocked":           "time with a blocked transaction",
	"stuck-rate":        "share of stuck orders",
	"repeat-rate":       "share of operations done twice",
	"excess-undos":      "units given back in excess",

	// Storage and batch jobs
	"ios":              "disk requests per KIND",
	"iops":             "KIND served per second",
	"throughput":       "throughput of KIND, MB/s",
	"busiest":          "share of the busiest disk",
	"capacity":         "usable capacity",
	"tolerates":        "disk failures tolerated",
	"detection":        "time to declare a DataNode dead",
	"replication-time": "time to full replication",
	"makespan":         "PERCENTILE job duration",
	"locality":         "data-local map tasks",
	"rack-locality":    "rack-local map tasks",
	"wasted":           "wasted work",
	"moved":            "network traffic for the BYTES, MB",
	"repair-traffic":   "monthly repair traffic per stored byte",
	"price":            "monthly price per terabyte",
	"earnings":         "monthly earnings per terabyte lent",
	"cheated":          "share of pay that goes to cheats",

	// Services and queues
	"queue":            "waiting requests",
	"utilisation":      "busy threads or cores",
	"arrivals":         "arrivals per second",
	"limited":          "rate-limited requests",
	"most-pods":        "peak number of STATE pods",
	"fewest-pods":      "lowest number of STATE pods",
	"pool-wait":        "PERCENTILE wait for a connection",
	"pool-utilisation": "pooled connections in use",
	"hit-rate":         "cache hit rate",
	"sojourn":          "PERCENTILE time in the system",
	"backlog":          "backlog",
	"drain-time":       "PERCENTILE time to drain the backlog",
	"catch-up":         "time until consumers catch up",

	"requests at SYSTEM ENDPOINT WHEN":                     "requests in the system",
	"PERCENTILE time of a request at SYSTEM ENDPOINT WHEN": "PERCENTILE response time",

	// Alerts
	"time-to-fire":  "PERCENTILE time until the alert fires",
	"time-to-page":  "PERCENTILE time until the alert pages",
	"time-to-clear": "PERCENTILE time until the alert clears",
	"paged":         "faults that cause a page",
	"false-alarms":  "false alarms",
}

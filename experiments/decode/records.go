package decode

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/course"
	"nines/experiments/internal/scenarios/fleet"
	"nines/experiments/internal/scenarios/mistake"
	"nines/experiments/internal/scenarios/outages"
	"nines/experiments/param"
	"nines/sim"
)

// This file reads the value of the key records. fitted.go makes faults of it.

const recordsKey = "records"

// scheduleKeys returns those of experiments.Schedule, and those that the decoder turns into them.
func scheduleKeys() []param.Param {
	return append(new(experiments.Schedule).Keys(), param.Param{
		Name: recordsKey, Label: "failure records", Yields: true, Value: param.Group(new(recordsKeys), "fleet"),
		Doc: "with each(): a log of outages, or the name of a published fleet, to which independent failures and a shock are fitted; replaces `life` and `repair`",
	}, replayKey())
}

// recordsKeys describe the value of records, in either form.
type recordsKeys struct{ longest time.Duration }

// Params implements param.Grouped.
func (k *recordsKeys) Params() []param.Param {
	table := new(logKeys).Params()
	for i, p := range table {
		table[i].Needed = false
		if p.Name == "fleet" {
			table[i].Label, table[i].Value = "fleet", param.Text(new(string))
			table[i].Doc += "; or, without `file`, a published fleet: " + strings.Join(fleet.Names(), ", ")
		}
	}
	return append(table, k.longestKey())
}

func (k *recordsKeys) longestKey() param.Param {
	return param.Param{Name: "longest", Label: "longest outage", Value: param.Duration(&k.longest, time.Second),
		Doc: "ends each outage of the log after this time, for machines that are replaced; a published fleet allows only 1h; default: outages last as recorded"}
}

// records is a fit and where it comes from.
type records struct {
	*fleet.Fit
	source string // a file, or a published fleet
	credit string // of a published fleet
}

// records reads the value of the key. Its Fit is nil after an error.
func (d *decoder) records(n *document.Node) records {
	name := n.Get("fleet")
	if n.Kind == document.Text {
		name = n
	}
	isName := name != nil && strings.Trim(name.Text, "0123456789,_") != ""
	if n.Kind == document.Text || isName && n.Get("file") == nil {
		return d.publishedRecords(n, name)
	}
	var k recordsKeys
	o, right := d.logOptions(n, k.longestKey())
	if !right {
		return records{}
	}
	if o.Fleet == 0 {
		d.Report(n, `"records" needs the size of the fleet, because a log lacks the machines that never failed`, "add the number of all machines, as in fleet: 400")
		return records{}
	}
	fit, err := d.recorded.fit(o, k.longest)
	if err != nil {
		d.Errorf(n.Get("file"), "%w", err)
	}
	return records{Fit: fit, source: o.File}
}

// publishedRecords reads the name of a fleet, which may stand in a map with longest.
func (d *decoder) publishedRecords(n, name *document.Node) records {
	var k recordsKeys
	before := d.Reports()
	if n != name {
		d.ReadMap(n, []param.Param{{Name: "fleet", Value: param.Text(new(string))}, k.longestKey()}, "")
	}
	p, found := fleet.Named(name.Text)
	r := records{Fit: p.Fit, source: p.Name, credit: p.Credit}
	switch {
	case !found:
		unknown := mistake.Unknown("fleet", name.Text, fleet.Names())
		if strings.Contains(name.Text, ".") {
			unknown.Hint = "for a log of your own, write records: {file: outages.csv, fleet: 400}"
		}
		d.ReportError(name, unknown)
	case k.longest == 0:
	case p.Replaced == nil:
		d.Report(n.Get("longest"), "nines has only the fit of this fleet, and not its log", `remove "longest", or give the log as a file`)
	case k.longest != fleet.ReplacedAfter:
		d.Report(n.Get("longest"), "nines has only the fit of this fleet, and not its log", "write longest: 1h, for which it has a second fit, or give the log as a file")
	default:
		r.Fit = p.Replaced
	}
	if d.Reports() > before {
		return records{}
	}
	return r
}

// withFleetAsMap turns records: NAME into records: {fleet: NAME} where a change sets longest, which would
// otherwise be refused, or replace the name.
func withFleetAsMap(tree *document.Node, change document.Entry) *document.Node {
	steps := strings.Split(change.Key.Text, ".")
	if steps[0] != "faults" {
		return tree
	}
	for _, fault := range nested(steps[1:], change).Entries {
		path := "faults." + fault.Key.Text + "." + recordsKey
		name := at(tree, path)
		if name != nil && name.Kind == document.Text && fault.Value.Get(recordsKey).Get("longest") != nil {
			asMap := &document.Node{Kind: document.Map, Pos: name.Pos, Entries: []document.Entry{{Key: withText(name, "fleet"), Value: name}}}
			tree = course.With(tree, path, asMap)
		}
	}
	return tree
}

// fit returns that of a log. It always passes through its text, so a stored one gives the same answer.
func (s *recorded) fit(o outages.Options, longest time.Duration) (*fleet.Fit, error) {
	purpose := "fit"
	if longest > 0 {
		purpose += " with longest " + sim.FormatDuration(longest)
	}
	text, err := s.logSummary(o, purpose, func(log *outages.Log) (string, error) {
		fit, err := fleet.Of(log, o.Fleet, longest)
		if err != nil {
			return "", fmt.Errorf("%s: %w", o.File, err)
		}
		return fit.String(), nil
	})
	if err != nil {
		return nil, err
	}
	return fleet.Parse(text)
}

// period is a part of a log.
type period int

const (
	wholeLog period = iota
	firstHalf
	secondHalf
)

// errEmptyHalf is the reason why a half has no scenario.
var errEmptyHalf = errors.New("no machine was down in it")

// modelOf returns the model of a period. A fit without halves stays as it is while those of others change.
func (r records) modelOf(p period) fleet.Model {
	if p == wholeLog || r.Halves == nil {
		return r.Whole
	}
	return r.Halves[p-firstHalf]
}

// halves lets a scenario be read again with each half of its logs.
func (d *decoder) halves(s *experiments.Scenario, tree *document.Node) {
	hasHalves := func(f experiments.Fit) bool {
		p, isPublished := fleet.Named(f.Source)
		return !isPublished || p.Fit.Halves != nil
	}
	if d.period != wholeLog || !slices.ContainsFunc(s.Fits, hasHalves) {
		return
	}
	tree = course.With(tree, "measure.report", nil) // it may name a shock that a half lacks
	for _, half := range []period{firstHalf, secondHalf} {
		s.Halves = append(s.Halves, func() (*experiments.Scenario, error) {
			again := d.another()
			again.period = half
			return again.variant(s.Name, tree, asked{}), again.Err()
		})
	}
}

package decode

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/fleet"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/param"
	"nines/sim/words"
)

// A fault with records stands for two ordinary ones, which are written out before the faults are read:
//
//	wear: {crash: each(db), records: lanl-2}
//
//	wear:       {crash: each(db), life: exponential(29.7d), repair: exponential(2.28h)}
//	wear-shock: {crash: db, hits: 81%, every: exponential(67d), repair: exponential(2.28h)}

// fittedFaults reads the faults, some of which may have records.
func (d *decoder) fittedFaults(s *experiments.Scenario, n *document.Node) {
	if n == nil || !slices.ContainsFunc(n.Entries, func(e document.Entry) bool { return e.Value.Get(recordsKey) != nil }) {
		d.faults(s, n)
		return
	}
	expanded, fitted := &document.Node{Kind: document.Map, Pos: n.Pos}, make(map[string]records)
	for _, e := range n.Entries {
		kind := d.kindWithRecords(e.Value)
		if kind == nil {
			expanded.Entries = append(expanded.Entries, e)
			continue
		}
		suits, r := d.suitsRecords(n, e, kind), d.records(e.Value.Get(recordsKey))
		isRight := suits && r.Fit != nil
		if !isRight || r.modelOf(d.period).HasShock() { // a wrong fit is no reason to call its shock unknown
			d.named.faults = words.Once(d.named.faults, e.Key.Text+fleet.ShockSuffix)
		}
		if isRight {
			expanded.Entries = append(expanded.Entries, d.expand(e, kind, r.modelOf(d.period))...)
			fitted[e.Key.Text] = r
		}
	}
	d.faults(s, expanded)
	for _, f := range s.Faults {
		if r, ok := fitted[f.Name]; ok && d.Err() == nil {
			s.Fits = append(s.Fits, r.describe(s, f, r.modelOf(d.period)))
		}
	}
}

// kindWithRecords returns the kind of a fault that has our key records, or nil. A user's own word wins.
func (d *decoder) kindWithRecords(fault *document.Node) *experiments.FaultKind {
	if fault.Get(recordsKey) == nil {
		return nil
	}
	known := slices.DeleteFunc(keys(fault), func(key string) bool { return d.registry.Fault(key) == nil })
	known = d.possible(known, fault)
	if len(known) > 1 {
		known = slices.DeleteFunc(known, func(key string) bool { return key == recordsKey })
	}
	if len(known) == 0 || known[0] == recordsKey {
		return nil
	}
	kind := d.registry.Fault(known[0])
	if len(param.Only(kind.New().Params(), recordsKey)) > 0 {
		return nil
	}
	return kind
}

// suitsRecords reports what a fault with records cannot have.
func (d *decoder) suitsRecords(all *document.Node, e document.Entry, kind *experiments.FaultKind) bool {
	before, n := d.Reports(), e.Value.Get(recordsKey)
	harm := kind.New()
	_, isMonkey := harm.(experiments.Monkey)
	switch target := e.Value.Get(kind.Name); {
	case isMonkey || kind.Instant || kind.Path || kind.Whole:
		d.Errorf(n, "%q does not apply to %s, which does not take machines down one by one for a while", recordsKey, kind.Name)
	case !slices.ContainsFunc(d.oneOrMore(target), isEach):
		d.Report(target, `with "records", each machine or disk fails by itself, so the target needs each()`, "write a target such as each(db) or each(disk)")
	}
	for _, p := range append(new(experiments.Schedule).Keys(), replayKey()) {
		isOfKind := p.Yields && (p.Name == kind.Name || len(param.Only(harm.Params(), p.Name)) > 0)
		if other := e.Value.Get(p.Name); other != nil && !isOfKind {
			word := d.word(&experiments.Fault{Name: e.Key.Text}, p.Name)
			d.Report(other, fmt.Sprintf("%q and %q exclude each other: the log decides when the fault occurs, and for how long", recordsKey, word),
				"remove one of them; in --set or a variant, the value ~ removes a key")
		}
	}
	if shock := e.Key.Text + fleet.ShockSuffix; all.Get(shock) != nil {
		d.Report(key(all, shock), fmt.Sprintf("%q is the name of the shock that is fitted for %q", shock, e.Key.Text), "choose another name")
	}
	return d.Reports() == before
}

// isEach tells whether a target is written with each() or each-site(). The reader of faults reports what is wrong inside.
func isEach(n *document.Node) bool {
	t, err := experiments.ParseTarget(n.Text)
	return t.Each || err != nil && strings.HasPrefix(n.Text, "each")
}

// expand returns the faults of a model. Errors in what it adds point at the key records.
func (d *decoder) expand(e document.Entry, kind *experiments.FaultKind, m fleet.Model) []document.Entry {
	at := e.Value.Get(recordsKey)
	if !m.Fails() {
		d.Errorf(at, "%w", errEmptyHalf)
		return nil
	}
	text := func(text string) *document.Node { return &document.Node{Kind: document.Text, Text: text, Pos: at.Pos} }
	mean := func(key string, t fleet.Seconds) document.Entry {
		return document.Entry{Key: text(key), Value: text("exponential(" + t.String() + ")")}
	}
	with := func(name string, schedule ...document.Entry) document.Entry {
		fault := keeping(e.Value, func(key string) bool { return key != recordsKey })
		fault.Entries = append(fault.Entries, schedule...)
		return document.Entry{Key: withText(e.Key, name), Value: fault}
	}
	alone := with(e.Key.Text, mean("life", m.Life), mean("repair", m.Repair))
	if !m.HasShock() {
		return []document.Entry{alone}
	}
	hits := document.Entry{Key: text("hits"), Value: text(m.Hits.String())}
	shock := with(e.Key.Text+fleet.ShockSuffix, hits, mean("every", m.Every), mean("repair", m.Repair))
	target := &shock.Value.Entries[slices.Index(keys(shock.Value), kind.Name)]
	target.Value = eachItem(target.Value, withoutEach)
	return []document.Entry{alone, shock}
}

// withoutEach returns the target db for each(db). each-site() stays, because it says that whole sites are hit.
func withoutEach(n *document.Node) *document.Node {
	t, err := experiments.ParseTarget(n.Text)
	if err != nil || !t.EachMachine() {
		return n
	}
	return withText(n, t.Groups[0].String())
}

// describe returns the figures of a fault that was fitted, and the doubts that concern its targets.
func (r records) describe(s *experiments.Scenario, f experiments.Fault, m fleet.Model) experiments.Fit {
	fit := experiments.Fit{Fault: f.Name, Source: r.source}
	say := func(code caveat.Code, values ...string) {
		fit.Caveats = append(fit.Caveats, caveat.About(code, f.Name, values...))
	}
	if m.HasShock() {
		fit.Shock = f.Name + fleet.ShockSuffix
		say(caveat.Fitted, r.source, m.Life.String(), m.Repair.String(), fit.Shock, m.Every.String(), m.Hits.String())
	} else {
		say(caveat.FittedAlone, r.source, m.Life.String(), m.Repair.String())
	}
	groups := groupsOf(s, f.Target)
	compare := func(code caveat.Code, c fleet.Misfit) {
		say(code, strconv.Itoa(c.Down), strconv.Itoa(c.Of), fleet.Minutes(c.Log), fleet.Minutes(c.Model))
	}
	worst, misses := r.Misfit(groups...)
	if misses && worst.IsOptimistic() {
		compare(caveat.FitTooLow, worst)
	} else if misses {
		compare(caveat.FitTooHigh, worst)
	}
	// Even a close fit can decide a verdict, so the reader gets the log's own figure.
	for _, group := range slices.Compact(slices.Clone(groups)) {
		if majority, known := r.LostMajority(group); known && majority != worst {
			compare(caveat.FitAndLog, majority)
		}
	}
	if slices.ContainsFunc(groups, r.IsTooSmallFor) {
		say(caveat.SmallFleet, strconv.FormatInt(r.Machines, 10))
	}
	if r.MayBeChance {
		say(caveat.ChanceShock)
	}
	if r.credit != "" {
		fit.Caveats = append(fit.Caveats, caveat.About(caveat.PublishedFleet, r.source, r.credit))
	}
	return fit
}

// groupsOf returns how many of the machines of each system a target with each() has, or how many sites or disks.
func groupsOf(s *experiments.Scenario, t experiments.Target) []int64 {
	switch {
	case t.Sites != nil:
		return []int64{int64(len(s.SitesOf(*t.Sites)))}
	case t.Components:
		_, disks := s.Worn(t.Groups[0].Name)
		return []int64{disks}
	}
	bySystem := make(map[string]int64)
	for _, machine := range s.Machines(t.Groups[t.Side]) {
		system, _, _ := strings.Cut(machine, ".")
		bySystem[system]++
	}
	return slices.Sorted(maps.Values(bySystem))
}

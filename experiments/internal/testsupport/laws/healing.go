package laws

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/sim"
)

// usualFault is the only one that the short suite tries.
const usualFault = "kill"

// finiteFault is a fault that ends, without its schedule.
type finiteFault struct {
	name    string
	entries []document.Entry
}

// setting lets it strike at 2s.
func (b finiteFault) setting(lasts time.Duration) string {
	schedule := []document.Entry{document.NewEntry("at", document.NewText("2s")), document.NewEntry("for", document.NewText(sim.FormatDuration(lasts)))}
	return "faults.blow=" + document.NewMap(slices.Concat(b.entries, schedule)...).String()
}

// finiteFaults returns the example of each fault, aimed at the first site, at the whole system
// and at its helper. A fault that takes none of these targets keeps that of its example.
func (s *Suite) finiteFaults(text string, settings []string) (blows []finiteFault) {
	for _, kind := range s.registry.Faults {
		example := parse(kind.Example)
		if kind.Instant || example.Get("for") == nil || !s.full && kind.Name != usualFault {
			continue
		}
		var harm []document.Entry
		for _, p := range kind.New().Params() {
			if n := example.Get(p.Name); n != nil {
				harm = append(harm, document.NewEntry(p.Name, n))
			}
		}
		before := len(blows)
		for i, target := range []*document.Node{parse("A"), parse(store), parse(helper), example.Get(kind.Name)} {
			b := finiteFault{kind.Name + " of " + target.String(), append([]document.Entry{document.NewEntry(kind.Name, target)}, harm...)}
			if (i < 3 || len(blows) == before) && s.try(text, append(slices.Clip(settings), b.setting(time.Second))...).err == nil {
				blows = append(blows, b)
			}
		}
		if b := shockOf(kind.Name); s.full && slices.Contains(shockFaults, kind.Name) && s.try(text, append(slices.Clip(settings), b.setting(time.Second))...).err == nil {
			blows = append(blows, b)
		}
	}
	return blows
}

// shockFaults are also tried with the key hits.
var shockFaults = []string{"crash", "pause", "partition"}

// shockOf returns a fault that strikes most machines of the system.
func shockOf(kind string) finiteFault {
	return finiteFault{kind + " of most of " + store, []document.Entry{document.NewEntry(kind, parse(store)), document.NewEntry("hits", parse("70%"))}}
}

// unfinished returns the measures by which a kind tells of work that it has accepted and not
// done: its rules of progress, and two usual counts. They are judged where a run without a
// fault passes them.
func (s *Suite) unfinished() (measures []string) {
	for _, m := range s.kind.Measures {
		if m.Progress || m.Name == "backlog" || m.Name == "divergent" {
			measures = append(measures, m.Name+"("+store+")")
		}
	}
	return measures
}

// smallSetup returns a setup of three machines, with few bytes to copy in a repair.
func (s *Suite) smallSetup(u setup) []string {
	return slices.Concat(s.sized(u, 3), s.sizes(weather{size: "256KiB"}))
}

// healing lets a fault last 10s, and looks at the system 40s later.
func (s *Suite) healing() {
	text := threeZones.text(3, "52s", "60s")
	if s.product != nil { // its real time-outs may be a minute long, as RabbitMQ's heartbeat is
		text = threeZones.text(3, "82s", "90s")
	}
	for _, u := range s.setups {
		settings := append(s.smallSetup(u), "measure.drain=5s")
		if unserved(s.try(text, settings...)) != "" {
			// Health reports this. What fails without a fault need only succeed again at all.
			settings = append(settings, "measure.report=[recovers(at-A, 40s)]")
			s.heal(u, text, settings, unrecovered)
			continue
		}
		report := "yield(at-A)"
		for _, measure := range s.unfinished() {
			if s.unhealed(s.try(text, append(slices.Clip(settings), "measure.report=["+measure+"]")...)) == "" {
				report += ", " + measure
			}
		}
		s.heal(u, text, append(settings, "measure.report=["+report+"]"), s.unhealed)
	}
}

func (s *Suite) heal(u setup, text string, settings []string, check func(*trial) string) {
	for _, b := range s.finiteFaults(text, settings) {
		s.note(u.name("%s", b.name), check(s.try(text, append(slices.Clip(settings), b.setting(10*time.Second))...)))
	}
}

func (s *Suite) unhealed(t *trial) string {
	o, err := t.observe(0)
	if err != nil {
		return err.Error()
	}
	if o.Ruined() {
		return "" // the fault has destroyed more than the system is built to survive
	}
	if share := served(o, ""); share < 1 {
		return fmt.Sprintf("%.1f%% are served 40s after the fault in %v", 100*share, t)
	}
	for _, e := range o.Scenario.Asked {
		q := e.Evaluate(o)
		num, den := q.Parts()
		left := q.Verdict == experiments.Violated || q.Unit != experiments.Judgement && num >= max(den, 1)
		if slices.Contains(s.unfinished(), e.Text) && q.Defined() && left {
			return fmt.Sprintf("%s is %v after the fault in %v", e.Text, q, t)
		}
	}
	return ""
}

func unrecovered(t *trial) string {
	o, err := t.observe(0)
	if err != nil {
		return err.Error()
	}
	if q := o.Scenario.Asked[0].Evaluate(o); q.Verdict == experiments.Violated {
		return fmt.Sprintf("%s in %v", q.Reason, t)
	}
	return ""
}

// proportion compares the events of two runs, of which one has ten times the load or a
// fault that lasts ten times as long.
func (s *Suite) proportion() {
	for _, u := range s.setups {
		settings := s.smallSetup(u)
		scenario := func(rate float64, b *finiteFault, lasts time.Duration) *trial {
			text := threeZones.text(rate, "0s", sim.FormatDuration(lasts+4*time.Second))
			if b == nil {
				return s.try(text, settings...)
			}
			return s.try(text, append(slices.Clip(settings), b.setting(lasts))...)
		}
		rate, lasts := 4.0, 6*time.Second
		if s.full {
			lasts = 10 * time.Second
		}
		s.note(u.name("ten times the load"), excess(scenario(rate, nil, lasts), scenario(10*rate, nil, lasts)))
		for _, b := range s.finiteFaults(threeZones.text(rate, "0s", "10s"), settings) {
			s.note(u.name("ten times as long a %s", b.name), b.growth(func(times int64) *trial { return scenario(rate, &b, time.Duration(times)*lasts) }))
			if s.full {
				s.note(u.name("%s at ten times the load", b.name), b.growth(func(times int64) *trial { return scenario(float64(times)*rate, &b, lasts) }))
			}
		}
	}
}

// growth says so if the cost of a blow grows too fast. A full disk or a leak does no harm at
// first, and a slow machine none under a light load, so the smaller run may not have felt the
// fault at all. Then the next tenfold step decides. A kill is always felt.
func (b finiteFault) growth(scenario func(times int64) *trial) string {
	broken := excess(scenario(1), scenario(10))
	if broken == "" || b.entries[0].Key.Text == usualFault {
		return broken
	}
	return excess(scenario(10), scenario(100))
}

// excess says so if the larger scenario costs more than fifteen times the events.
func excess(small, large *trial) string {
	o, err := small.observe(0)
	if err != nil {
		return err.Error()
	}
	_, err = large.observe(15 * o.Events)
	if _, over := errors.AsType[*sim.LimitError](err); over {
		return fmt.Sprintf("it costs more than 15 times the %d events of the smaller run in %v", o.Events, large)
	} else if err != nil {
		return err.Error()
	}
	return ""
}

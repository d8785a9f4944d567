package figures

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/internal/platform/grouping"
	"nines/plots"
	"nines/sim"
	"nines/sim/words"
)

// shade is what a time line says of the faults.
type shade struct {
	bands   []plots.Band
	caption string
}

// bandsMax is how many episodes of a fault are shaded: more make a grey sheet.
const bandsMax = 100

// struck is when a fault strikes at some points: at all of them alike.
type struck struct {
	fault   string
	bands   []plots.Band
	isFixed bool
	who     []string
}

// shade finds out when faults strike at some points. It reads schedules, not
// runs, so that it knows no more of one run than of the others: a fault that
// strikes at times that are drawn is named, but not shaded.
func (p *picture) shade(points []int) (s shade) {
	var unshaded []string
	var absent []struck
	for _, alike := range grouping.By(append(p.strikes(points), p.surges(points)...), func(s struck) string { return s.fault }) {
		different := slices.DeleteFunc(slices.Clone(alike), func(s struck) bool { return len(s.bands) == 0 })
		for _, one := range alike {
			switch {
			case !one.isFixed:
				unshaded = words.Once(unshaded, one.fault)
			case len(one.bands) == 0 && len(different) > 0:
				absent = append(absent, one)
			}
		}
		for _, one := range different {
			for _, band := range one.bands {
				if len(different) > 1 {
					band.Name = p.say("{1} ({2})", p.style.Fault(band.Name), p.style.List(p.style.AllWords(one.who)...))
				}
				s.bands = append(s.bands, band)
			}
		}
	}
	s.caption = shadeCaption(unshaded, absent)
	return s
}

// shadeCaption names the faults whose times are drawn, and those that some points lack. Faults of
// which the same is true share a sentence.
func shadeCaption(unshaded []string, absent []struck) string {
	var sentences []string
	if unshaded != nil {
		sentences = append(sentences, "The timing of "+words.List(words.Quoted(unshaded), "and")+" differs between runs, so it is not shaded.")
	}
	where := func(s struck) string { return strings.Join(words.Quoted(s.who), ", ") }
	for _, alike := range grouping.By(absent, where) {
		var faults []string
		for _, one := range alike {
			faults = append(faults, one.fault)
		}
		sentences = append(sentences, "There is no fault "+words.List(words.Quoted(faults), "or")+" in "+where(alike[0])+".")
	}
	return strings.Join(sentences, " ")
}

// strikes lists the faults of some points, those that strike alike once.
func (p *picture) strikes(points []int) (all []struck) {
	for _, point := range points {
		scenario := p.scenario(point)
		for i := range scenario.Faults {
			f := &scenario.Faults[i]
			if f.IsAlways(scenario.Window) {
				continue // a grey sheet tells nothing of when
			}
			bands, isFixed := episodes(f, scenario.Window.End())
			same := func(s struck) bool { return s.fault == f.Name && s.isFixed == isFixed && slices.Equal(s.bands, bands) }
			k := slices.IndexFunc(all, same)
			if k < 0 {
				k = len(all)
				all = append(all, struck{f.Name, bands, isFixed, nil})
			}
			all[k].who = words.Once(all[k].who, p.called(point))
		}
	}
	return all
}

// called names a point by what its line or panel is called.
func (p *picture) called(point int) string {
	by := p.By
	if by == byLoad {
		by = byVariant
	}
	return p.at(point, by)
}

// episodes returns when a fault strikes until the end of the run; isFixed is
// false where only the run knows.
func episodes(f *experiments.Fault, end sim.Time) (bands []plots.Band, isFixed bool) {
	every, length := time.Duration(0), f.For
	fixed := func(d interface{ String() string }, to *time.Duration) bool {
		span, err := sim.ParseDuration(d.String())
		*to = span
		return err == nil
	}
	switch {
	case f.Lasts && f.For == 0:
		return nil, true
	case f.Replay != nil && f.Replay.ByName:
		return recordedEpisodes(f, end), true
	case f.Life != nil, f.Replay != nil, f.Target.Rolling, f.Unphased:
		return nil, false
	case f.Every != nil && !fixed(f.Every, &every), f.Mend != nil && !fixed(f.Mend, &length):
		return nil, false
	}
	until := end
	if f.Until != 0 {
		until = min(until, f.Until)
	}
	for at := f.At; at < until && len(bands) < bandsMax; at = at.Add(every) {
		to := end
		switch {
		case f.Kind.Instant:
			to = at
		case f.Lasts || f.Mend != nil:
			to = min(end, at.Add(length))
		}
		bands = append(bands, plots.Band{Name: f.Name, From: at.Sub(sim.Start), To: to.Sub(sim.Start)})
		if every <= 0 {
			break
		}
	}
	return bands, true
}

// recordedEpisodes returns when any target of a replayed log is down, until the end of the run.
func recordedEpisodes(f *experiments.Fault, end sim.Time) (bands []plots.Band) {
	var all []plots.Band
	length := end.Sub(sim.Start)
	for _, m := range f.Replay.Machines {
		for _, o := range m.Outages {
			if o.Down < length {
				all = append(all, plots.Band{Name: f.Name, From: o.Down, To: min(o.Up, length)})
			}
		}
	}
	slices.SortFunc(all, func(a, b plots.Band) int { return cmp.Compare(a.From, b.From) })
	for _, next := range all {
		if last := len(bands) - 1; last >= 0 && next.From <= bands[last].To {
			bands[last].To = max(bands[last].To, next.To)
		} else {
			bands = append(bands, next)
		}
	}
	return bands[:min(len(bands), bandsMax)]
}

package steady

import (
	"slices"
	"time"

	"nines/experiments"
	"nines/sim"
)

// Levels are the readings of what requests can hold beyond their deadline. A level that such requests
// fill slowly fails none of them until it is full, so a window cannot show it.
type Levels []LevelReading

// LevelReading has the scarcest such level of each system.
type LevelReading struct {
	Sent   float64 // requests until then
	Levels []experiments.Level
}

// LevelTrend is how the level of one system has moved in a phase.
type LevelTrend struct {
	System  string
	Level   experiments.Level
	Safe    time.Duration // for which it surely stays below its limit
	MayFill bool          // before the faults are over
	Rises   bool          // it is higher than at half the requests
	NewHigh bool          // and than at any reading before that, so it does not only waver
}

// LevelTrends returns one for each system, or none if no leak could add harm.
func LevelTrends(v *View) (all []LevelTrend) {
	faultless := !v.Faulty || v.Last()
	nothingToLose := v.Latest.Share() >= NearlyAll || v.Offering == 0
	if len(v.Levels) == 0 || faultless || nothingToLose {
		return nil
	}
	first, now := v.Levels[0], v.Levels[len(v.Levels)-1]
	half := slices.IndexFunc(v.Levels, func(r LevelReading) bool { return 2*r.Sent > first.Sent+now.Sent })
	firstHalf := v.Levels[:max(1, half)]
	for i, l := range now.Levels {
		// The first half has the onset, so it counts only if nothing at all has got stuck.
		from := firstHalf[len(firstHalf)-1]
		if l.Stuck == first.Levels[i].Stuck {
			from = first
		}
		watched := (now.Sent-from.Sent)/v.Offering - v.Lag.Seconds()
		safe := timeToLimit(l, from.Levels[i].Stuck, Span(watched))
		// A short incident must rule a leak out for the usual ones, too. The level stops rising when
		// the first stuck requests give up.
		ahead := min(max(v.Left+v.Later, v.UsualLength), l.Holds-Span((now.Sent-first.Sent)/v.Offering))
		all = append(all, LevelTrend{
			System: v.Systems[i], Level: l, Safe: safe, MayFill: safe < ahead,
			Rises:   l.Stuck > from.Levels[i].Stuck,
			NewHigh: !slices.ContainsFunc(firstHalf, func(r LevelReading) bool { return r.Levels[i].Stuck >= l.Stuck }),
		})
	}
	return all
}

// filling returns the trend of a level that may reach its limit before the faults are over, if there is one.
func filling(v *View) (_ LevelTrend, found bool) {
	for _, t := range LevelTrends(v) {
		if t.MayFill {
			return t, true
		}
	}
	return LevelTrend{}, false
}

// FullAt returns when a rising level could be full at the earliest, if the faults lasted for so long.
func FullAt(v *View) sim.Time {
	full := sim.Never
	for _, t := range LevelTrends(v) {
		if t.Rises && t.Safe < t.Level.Holds {
			full = min(full, v.Now.Add(t.Safe))
		}
	}
	return full
}

// timeToLimit returns for how long a level surely stays below its limit, if so many were stuck
// some time ago at the real load. It is Endless for one that has come to rest at its limit.
func timeToLimit(l experiments.Level, before int64, ago time.Duration) time.Duration {
	const (
		unseen = 3 // more could have been expected, although they did not come
		margin = 2 // for chance, and for machines that fill sooner than others
	)
	rise := max(0, l.Stuck-before)
	if l.Stuck >= l.Limit && rise*rise <= l.Stuck {
		return experiments.Endless
	}
	return Span(max(0, ago.Seconds()) * float64(max(0, l.Limit-l.Stuck)) / float64(margin*rise+unseen))
}

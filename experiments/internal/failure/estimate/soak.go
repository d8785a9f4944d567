package estimate

import (
	"math"
	"slices"
	"time"

	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/trial"
	"nines/experiments/internal/platform/grouping"
	"nines/experiments/stats"
)

// A soak has held the lasting state of a mode for far longer than its samples did. What it shows replaces
// their share of failures, once there are enough soaks to stand for all targets, hours and places of the leaders.
// Until then, whatever it shows beyond the samples is a doubt.

// Soak is a trial that has held the lasting state of a sample.
type Soak struct {
	trial.Trial
	Group int // as that sample's
}

// Held returns for how long its soaks have held the state of a mode.
func (r *Row) Held() (held time.Duration) {
	for i := range r.Soaks {
		held += r.Soaks[i].Held
	}
	return held
}

// HeldMinutes returns for how many minutes a year the mode is in a lasting state in which some requests succeed.
func (l *Line) HeldMinutes() float64 { return l.heldMinutes(func(*point) bool { return true }) }

// heldMinutes is HeldMinutes for the part of the state that some samples stand for.
func (l *Line) heldMinutes(among func(*point) bool) float64 {
	if l.Calm() {
		return Minutes
	}
	all := l.mean(func(p *point) float64 { return p.Steady })
	some := l.mean(func(p *point) float64 { return float64(oneIf(among(p)) * p.held.steady) })
	return l.minutes(l.lasting()) * some / max(all, divisorMin)
}

// held is the main lasting state of a sample, in seconds. It is zero if no soak could show more harm in it.
type held struct{ steady, harm float64 }

func (h held) share() float64 { return h.harm / h.steady }

// findHoldable finds the samples in whose lasting state a soak could show more harm. Where a model adds to that
// harm, as for a backlog that grows, the state is not steady, and no share describes it.
func (l *Line) findHoldable() {
	for i := range l.points {
		p := &l.points[i]
		s := &l.Samples[i]
		switch {
		case p.Modelled:
		case l.Calm():
			p.held = held{modes.Year, p.Seconds}
		case s.Main.Steady > 0:
			p.held = held{s.Main.Steady, p.Accounts.sum(s.MainCharges())}
		}
		if p.held.steady > 0 {
			l.Holdable = append(l.Holdable, i)
		}
	}
}

// sampledShare is what the holdable samples of one group show of its lasting state.
type sampledShare struct {
	mean, least, most float64
	count             float64
	expires           bool // something runs out if the fault lasts for longer
}

func (l *Line) sampledShares() []sampledShare {
	groups, _ := l.Groups()
	all := make([]sampledShare, len(groups))
	for _, i := range l.Holdable {
		p := &l.points[i]
		s, share := &all[p.group], p.held.share()
		if s.count == 0 {
			s.least, s.most = share, share
		}
		s.count++
		s.mean += (share - s.mean) / s.count
		s.least, s.most, s.expires = min(s.least, share), max(s.most, share), s.expires || p.Horizon > 0
	}
	return all
}

// varies tells whether the state depends on something besides its group, such as the length of the fault.
func (s sampledShare) varies() bool { return s.expires || max(s.most-s.mean, s.mean-s.least) > differs }

// soaksNeeded returns how many fair soaks stand for the lasting state of a line.
func (t *Table) soaksNeeded(l *Line, sampled []sampledShare) int {
	switch {
	case t.Facts.Daily:
		return samplesPerDay
	case l.Calm():
		return t.CalmNeeded()
	case l.rateIsSampled(), l.Class.Placements != nil, l.Class.Drifts, slices.ContainsFunc(sampled, sampledShare.varies):
		return Enough
	}
	return 1
}

// applySoaks lets the soaks of a line replace or bound the lasting share of its samples. They
// count only what fails beyond a usual share.
func (t *Table) applySoaks(l *Line, usual float64) {
	l.findHoldable()
	sampled := l.sampledShares()
	l.SoaksNeeded = t.soaksNeeded(l, sampled)
	if len(l.Soaks) == 0 || l.Holdable == nil {
		return
	}
	accounts := l.points[0].Accounts
	fair := slices.DeleteFunc(slices.Clone(l.Soaks), func(s Soak) bool { return s.Soak.Worst || s.Held == 0 })
	// Under an autoscaler the load's own changes do harm, and a soak has none of them.
	mayReplace := len(fair) >= l.SoaksNeeded && !(l.Calm() && t.Facts.WholeDays)
	excess := l.excessOfSoaks(accounts, usual, sampled)
	for g := range sampled {
		minutes := l.heldMinutes(func(p *point) bool { return p.group == g })
		own := slices.DeleteFunc(slices.Clone(fair), func(s Soak) bool { return s.Group != g })
		if !mayReplace || len(own) == 0 {
			l.SoakDoubt.Add(ledger.Doubt{More: float64(minutes * excess), Why: ledger.WhySoak})
			continue
		}
		seen := shareOfSoaks(own, accounts)
		l.replaceShare(g, seen.value-usual)
		l.soaked = append(l.soaked, soakedGroup{seen, minutes})
		unknown := seen.unknown.Times(minutes).Doubt
		if _, named := unknown.Why.(ledger.RareDraw); named { // a verdict names no key
			unknown.Why = ledger.WhyRareDraws
		}
		l.SoakDoubt.Add(unknown)
	}
}

// excessOfSoaks bounds by how much the share of failures may exceed that of the samples, in any group and at
// any hour. A group without soaks is taken to be like the worst that has some.
func (l *Line) excessOfSoaks(accounts Accounts, usual float64, sampled []sampledShare) (excess float64) {
	for g := range sampled {
		for _, worst := range []bool{true, false} {
			some := slices.DeleteFunc(slices.Clone(l.Soaks), func(s Soak) bool { return s.Group != g || s.Soak.Worst != worst })
			if len(some) > 0 {
				seen := shareOfSoaks(some, accounts)
				_, above := seen.margins()
				excess = max(excess, seen.value+above+seen.unknown.More-usual-sampled[g].mean)
			}
		}
	}
	return min(1, excess)
}

// replaceShare gives the samples of a group another share of failures in their lasting state.
func (l *Line) replaceShare(group int, share float64) {
	for _, i := range l.Holdable {
		if p := &l.points[i]; p.group == group {
			more := float64(share*p.held.steady) - p.held.harm
			p.Seconds, p.Lasting = p.Seconds+more, p.Lasting+float64(oneIf(!l.Calm())*more)
		}
	}
}

// soakedShare is the share of the requests that have failed in some soaks.
type soakedShare struct {
	value    float64
	variance float64
	largest  float64     // what its worst batch or try has added beyond the others
	unknown  ledger.Harm // its doubt is that about the share
}

// soakedGroup is such a share with the minutes a year for which it stands.
type soakedGroup struct {
	soakedShare
	minutes float64
}

// shareOfSoaks pools some soaks of one state. Failures come in outages, so the batches are the
// independent observations, and not the requests.
func shareOfSoaks(soaks []Soak, accounts Accounts) (s soakedShare) {
	var counted, all, worth float64 // seconds
	for i := range soaks {
		worth += float64(soaks[i].Held.Seconds() * soaks[i].Weight)
		for _, c := range soaks[i].Ledger {
			harm := accounts.of(c)
			all += harm.Seconds
			s.unknown.Add(harm.Doubt)
			counted += float64(oneIf(c.Basis == ledger.Counted) * harm.Seconds)
		}
	}
	if worth == 0 { // they have exceeded the limits of a run
		return soakedShare{unknown: ledger.Harm{Doubt: ledger.Doubt{More: 1, Why: ledger.WhyTooLong}}}
	}
	var ofBatches, ofSoaks, ofTries float64 // variances
	for i := range soaks {
		var sum, before float64
		for _, d := range batchDeviations(&soaks[i], accounts, counted/worth) {
			// An outage that straddles two batches is one, and not two halves.
			ofBatches += float64(d*d) + float64(2*max(0, d)*max(0, before))
			s.largest, sum, before = max(s.largest, d), sum+d, d
		}
		ofSoaks += float64(sum * sum)
		for _, d := range tryDeviations(&soaks[i], accounts) {
			s.largest, ofTries = max(s.largest, d), ofTries+float64(d*d)
		}
	}
	if n := float64(len(soaks)); n > 1 { // their hours and targets may differ more than their batches do
		ofBatches = max(ofBatches, ofSoaks*n/(n-1))
	}
	return soakedShare{value: all / worth, variance: (ofBatches + ofTries) / worth / worth, largest: s.largest / worth, unknown: s.unknown.Times(1 / worth)}
}

// batchDeviations returns by how many seconds each batch of a soak has cost more than a share would.
func batchDeviations(s *Soak, accounts Accounts, share float64) (all []float64) {
	for _, batch := range piecesOf(s.Ledger, ledger.Counted) {
		all = append(all, accounts.sum(batch)-float64(share*batch[0].For.Seconds()*s.Weight))
	}
	return all
}

// tryDeviations returns by how many seconds each try of a rare draw has cost more than the mean of its
// others. With too few others for that, all of its harm may be chance.
func tryDeviations(s *Soak, accounts Accounts) (all []float64) {
	const othersMin = 2
	pieces := piecesOf(s.Ledger, ledger.Forced)
	for _, tries := range grouping.By(pieces, func(try ledger.Ledger) ledger.Cause { return try[0].Why }) {
		sum, others := accounts.sum(slices.Concat(tries...)), float64(len(tries)-1)
		for _, try := range tries {
			own := accounts.sum(try)
			all = append(all, own-float64(oneIf(others >= othersMin)*(sum-own)/max(1, others)))
		}
	}
	return all
}

// piecesOf returns the charges of each batch or try.
func piecesOf(l ledger.Ledger, basis ledger.Basis) (all []ledger.Ledger) {
	l = slices.DeleteFunc(slices.Clone(l), func(c ledger.Charge) bool { return c.Basis != basis })
	for _, piece := range grouping.By(l, func(c ledger.Charge) int { return c.Phase }) {
		all = append(all, piece)
	}
	return all
}

// margins returns how far chance may have moved the share, at 95%. It is a sum of
// a few outages of unequal sizes, so it has a gamma interval whose upper end allows for one more outage like
// the largest (Fay and Feuer, Statistics in Medicine 1997). One outage gives 0.01 to 5.6 times its cost.
// Without any there is no margin: outages that no soak has met are not counted, and the answer says so.
func (s soakedShare) margins() (below, above float64) {
	mean, z := max(0, s.value), standardErrorsAt(stats.Confidence)
	low := gammaQuantile(mean, s.variance, -z)
	high := gammaQuantile(mean+s.largest, s.variance+float64(s.largest*s.largest), z)
	return mean - low, min(1, high) - min(1, mean)
}

// gammaQuantile returns that of a gamma distribution at z standard normal deviations (Wilson and Hilferty, 1931).
// gonum's exact one calls math.Exp and math.Log, whose last bits differ between machines.
func gammaQuantile(mean, variance, z float64) float64 {
	if mean <= 0 {
		return 0
	}
	// The approximation needs a shape of at least 1, which is that of a single outage.
	c := min(1, variance/float64(mean*mean)) / 9
	root := 1 - c + float64(z*math.Sqrt(c))
	return float64(mean * float64(root*root) * root)
}

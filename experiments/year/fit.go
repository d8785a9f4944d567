package year

// fit is a line through the bad seconds of a row's episodes, over their lengths.
type fit struct {
	mean   float64   // of all incidents of the row
	slope  float64   // the share of requests that fail while it lasts
	errors []float64 // what each episode adds to the error of mean
}

// moments are sums over episodes: of the length beyond the row's mean (x), of the length times the
// the control variate (z), and of the bad seconds (y). Both x and z have the mean 0 over all incidents.
type moments struct{ n, x, z, y, xx, xz, zz, xy, zy float64 }

func (m moments) with(e *episode, length, sign float64) moments {
	x, z, y := e.length-length, float64(e.length*e.controlVariate), e.bad
	add := func(sum, term float64) float64 { return sum + float64(sign*term) }
	return moments{m.n + sign, add(m.x, x), add(m.z, z), add(m.y, y), add(m.xx, x*x), add(m.xz, x*z), add(m.zz, z*z), add(m.xy, x*y), add(m.zy, z*y)}
}

// regress returns y where x and z are 0, and its slope in x.
func (m moments) regress(controlled bool) (mean, slope float64) {
	centred := func(ab, a, b float64) float64 { return ab - float64(a*b)/m.n }
	xx, xz, zz := centred(m.xx, m.x, m.x), centred(m.xz, m.x, m.z), centred(m.zz, m.z, m.z)
	xy, zy := centred(m.xy, m.x, m.y), centred(m.zy, m.z, m.y)
	spreads, effect := m.n > 1 && xx > 1e-3*m.n, 0.0
	if spreads {
		zz, zy = zz-float64(xz*xz)/xx, zy-float64(xz*xy)/xx
	}
	if controlled && zz > 1e-3*m.n {
		effect = max(-3, min(zy/zz, 3))
	}
	if spreads {
		slope = max(-3, min((xy-float64(effect*xz))/xx, 3))
	}
	return (m.y - float64(slope*m.x) - float64(effect*m.z)) / max(1, m.n), slope
}

func (r *row) fit() (f fit) {
	var all moments
	var hits, misses float64
	length := r.length()
	for i := range r.episodes {
		e := &r.episodes[i]
		all, hits, misses = all.with(e, length, 1), hits+oneIf(e.controlVariate > 0), misses+oneIf(e.controlVariate < 0)
	}
	controlled := min(hits, misses) >= 5
	f.mean, f.slope = all.regress(controlled)
	for i := range r.episodes { // the jackknife
		without, _ := all.with(&r.episodes[i], length, -1).regress(controlled)
		f.errors = append(f.errors, f.mean-without)
	}
	if all.n == 1 && r.alone() && r.first.longTail && r.episodes[0].settled && r.episodes[0].length > 0 {
		f.slope = all.y / r.episodes[0].length // the longest band may have no second incident
		f.mean = float64(f.slope * length)
	}
	return f
}

// sum is an estimate of bad minutes a year, with the moments of its error. Rows are
// independent, so their sums add up.
type sum struct {
	value, variance, third float64
	doubt                  float64 // variance² / degrees of freedom (Satterthwaite)
}

func (a sum) plus(b sum) sum {
	return sum{a.value + b.value, a.variance + b.variance, a.third + b.third, a.doubt + b.doubt}
}

// estimate returns the bad minutes of a row, and the part of their variance that is the calendar's.
func (s *Study) estimate(r *row) (t sum, calendar float64) {
	f, scale := r.fit(), s.perYear(r)/60
	t.value = float64(scale * f.mean)
	for _, e := range f.errors {
		e *= scale
		t.variance, t.third = t.variance+float64(e*e), t.third+float64(e*e*e)
	}
	// The cost may depend on which machines fail together, and a few episodes may agree by chance.
	// So the variance allows for one more episode that costs nothing.
	if r.along != nil || r.meeting() {
		one := t.value / float64(len(r.episodes)+1)
		t.variance += float64(one * one)
	}
	t.doubt = t.variance * t.variance / max(1, float64(len(r.episodes)-2))
	if r.count > 0 {
		length, random := r.lengths/r.count, 1.0
		if r.alone() {
			random -= r.count / float64(r.first.drawn)
		}
		spread := max(0, r.squares/r.count-float64(length*length))
		calendar = scale * scale * (float64(f.slope*f.slope*spread) + float64(random*f.mean*f.mean)) / r.count
	}
	t.variance += calendar
	return t, calendar
}

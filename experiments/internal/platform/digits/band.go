package digits

// Band is an expected value with its tolerance. Unlike a goal, a band is itself rounded when
// printed. So callers first choose its digits, with Misleads, and then round the confidence
// interval against the printed limits, with Limits.
type Band struct{ Expected, Tolerance float64 }

// Misleads reports whether rounding b to printed changes whether low or high lies below, within or
// above the band.
func (b Band) Misleads(printed Band, low, high float64) bool {
	return !b.isExactly(low, high) && (b.side(low) != printed.side(low) || b.side(high) != printed.side(high))
}

// Limits returns the edges of the printed band, which low and high must not cross when they are
// rounded.
func (b Band) Limits(printed Band, low, high float64) []float64 {
	if b.isExactly(low, high) {
		return nil
	}
	return []float64{printed.Expected - printed.Tolerance, printed.Expected + printed.Tolerance}
}

// isExactly tells whether the band and an interval are the same point. They then round alike.
func (b Band) isExactly(low, high float64) bool {
	return b.Tolerance == 0 && b.side(low) == 0 && b.side(high) == 0
}

// side is -1 below the band, 1 above it, and 0 within it or at its ends.
func (b Band) side(x float64) int {
	if side(x+b.Tolerance, b.Expected) < 0 { // Expected-Tolerance could cancel, and magnify the rounding error
		return -1
	}
	return max(0, side(x, b.Expected+b.Tolerance))
}

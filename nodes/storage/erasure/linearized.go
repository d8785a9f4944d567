package erasure

import "slices"

// subfield is a field inside GF(2^8), over which bytes are vectors.
type subfield struct {
	size      int
	dimension int // of GF(2^8) over it
}

// linearizedRows returns global parities that make the code maximally
// recoverable, or nil if the shape does not suit this construction.
//
// Each piece gets a point, which is a byte, and each group a class. The columns
// of a linearized Reed–Solomon code are independent if, in each class, their
// points are independent over a subfield. A local parity has the point 0, and
// using it up turns the other lost points of its group into differences. So it
// suffices that any global+1 points of a group are affinely independent.
func (s shape) linearizedRows() [][]byte {
	for _, f := range []subfield{{4, 4}, {16, 2}} {
		classes := s.groups + (s.global+f.dimension-1)/f.dimension // the global parities need their own
		if classes >= f.size {
			continue
		}
		points := f.independentPoints(s.largest, s.global)
		if points == nil {
			continue
		}
		// A stripe's columns, each times its piece, add up to 0. Solve that for the global parities.
		parities := basis{width: s.global}
		for i := range s.global {
			parities.consider(i, f.column(s.groups+i/f.dimension, gf.power[i%f.dimension], s.global))
		}
		rows := s.zeroRows(s.global)
		for piece, group := range s.groupOf {
			// The pieces of a group are consecutive, so they get different points.
			for i, factor := range parities.express(f.column(group, points[piece%len(points)], s.global)) {
				rows[i][piece] = factor
			}
		}
		return rows
	}
	return nil
}

// column returns the point, and then again and again 2^class times the last
// entry to the power of the subfield's size.
func (f subfield) column(class int, point byte, height int) []byte {
	column := make([]byte, height)
	for i := range column {
		column[i] = point
		point = gf.power[(class+f.size*gf.logarithm[point])%255]
	}
	return column
}

// independentPoints returns count bytes such that none of them, nor 0, is an affine
// combination of some others, up to terms many. It returns nil if it finds too few.
func (f subfield) independentPoints(count, terms int) []byte {
	points := []byte{0}
	for range count {
		var reached [256]bool
		f.combine(points, terms, 0, 0, &reached)
		next := slices.Index(reached[:], false)
		if next < 0 {
			return nil
		}
		points = append(points, byte(next))
	}
	return points[1:]
}

// combine adds multiples of further points to a sum, and marks the sums whose
// factors add up to 1.
func (f subfield) combine(points []byte, terms int, sum, factors byte, reached *[256]bool) {
	if factors == 1 {
		reached[sum] = true
	}
	if terms == 0 {
		return
	}
	for i, point := range points {
		for exponent := 0; exponent < 255; exponent += 255 / (f.size - 1) {
			factor := gf.power[exponent]
			f.combine(points[i+1:], terms-1, sum^gf.multiply(factor, point), factors^factor, reached)
		}
	}
}

package plots

import "slices"

// holds tells whether a point lies in the frame or on its sides.
func (f frame) holds(p point) bool {
	const slack = 1e-3 // a point that was put on a side may have left it by rounding
	return p.x >= f.left-slack && p.x <= f.right+slack && p.y >= f.top-slack && p.y <= f.bottom+slack
}

// divided returns a line with a further point wherever it crosses a side of the frame, or its extension.
func (f frame) divided(points []point) (all []point) {
	for k, b := range points {
		if k > 0 {
			a := points[k-1]
			var parts []float64
			for _, side := range [][3]float64{{a.x, b.x, f.left}, {a.x, b.x, f.right}, {a.y, b.y, f.top}, {a.y, b.y, f.bottom}} {
				if from, to, at := side[0], side[1], side[2]; min(from, to) < at && at < max(from, to) {
					parts = append(parts, (at-from)/(to-from))
				}
			}
			slices.Sort(parts)
			for _, part := range parts {
				all = append(all, point{a.x + float64(part*(b.x-a.x)), a.y + float64(part*(b.y-a.y))})
			}
		}
		all = append(all, b)
	}
	return all
}

// clip returns the pieces of a line that lie in the frame.
func (f frame) clip(points []point) course { return stretches(f.divided(points), f.holds) }

// confine returns the outline of the part of an area that lies in the frame.
func (f frame) confine(points []point) []point {
	points = f.divided(points)
	for i, p := range points {
		points[i] = point{max(f.left, min(f.right, p.x)), max(f.top, min(f.bottom, p.y))}
	}
	return points
}

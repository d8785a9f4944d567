package erasure

import "fmt"

// LocalReconstruction returns a local reconstruction code, LRC(data, groups,
// global). The data pieces come first. They form consecutive groups whose sizes
// differ by one at most, the larger ones first. Then comes the exclusive-or of
// each group, and then the global parities, which cover all data.
//
// A piece that is the only loss of its group is repaired from that group alone,
// and any global+1 losses are survived. These shapes are also maximally
// recoverable: they survive one loss in each group and global further losses,
// which is all that any code of their shape can do.
//
//   - one group, or at most one global parity
//   - two global parities, and at most 17 groups of 15 data pieces, or 85 of 3
//   - two groups of at most 9 with three global parities, or of 5 with four
//   - groups of at most 2, if groups + global/2 is at most 15
//
// Other shapes may fail to survive a few of those larger sets; Decodable tells which.
func LocalReconstruction(data, groups, global int) (*Code, error) {
	switch {
	case data < 1:
		return nil, fmt.Errorf("a code needs at least 1 data piece, not %d", data)
	case groups < 1 || groups > data:
		return nil, fmt.Errorf("the number of local groups must be from 1 to the number of data pieces, %d, not %d", data, groups)
	case global < 0:
		return nil, fmt.Errorf("the number of global parities must be 0 or more, not %d", global)
	case data > piecesMax || global > piecesMax-data-groups:
		return nil, fmt.Errorf("a code has at most %d pieces, not %d+%d+%d", piecesMax, data, groups, global)
	}
	s := newShape(data, groups, global)
	return New(data, append(s.localRows(), s.globalRows()...)...), nil
}

// shape is a local reconstruction code without its coefficients.
type shape struct {
	groupOf        []int // by data piece
	groups, global int
	largest        int // the number of data pieces in the largest group
}

func newShape(data, groups, global int) shape {
	s := shape{groups: groups, global: global}
	for group := range groups {
		size := data / groups
		if group < data%groups {
			size++
		}
		s.largest = max(s.largest, size)
		for range size {
			s.groupOf = append(s.groupOf, group)
		}
	}
	return s
}

// zeroRows returns the rows of some check pieces, to be filled in.
func (s shape) zeroRows(count int) [][]byte {
	rows := make([][]byte, count)
	for i := range rows {
		rows[i] = make([]byte, len(s.groupOf))
	}
	return rows
}

func (s shape) localRows() [][]byte {
	rows := s.zeroRows(s.groups)
	for piece, group := range s.groupOf {
		rows[group][piece] = 1
	}
	return rows
}

// globalRows returns the global parities of the best construction that suits the shape.
func (s shape) globalRows() [][]byte {
	var rows [][]byte
	switch {
	case s.global == 2:
		rows = s.cosetRows()
	case s.global > 2:
		rows = s.linearizedRows()
	}
	if rows == nil {
		return s.pyramidRows()
	}
	return rows
}

// cosetRows returns two global parities that make the code maximally
// recoverable, or nil if the shape does not suit this construction.
//
// As in Huang et al., a piece has the coefficients a and a². They suffice if
// the a of a group differ from each other and from 0, and no sum of two in one
// group equals a sum of two in another. So each group takes its own multiple of
// a subfield: those are closed under addition, and share only 0.
func (s shape) cosetRows() [][]byte {
	for _, nonzero := range []int{1, 3, 15} { // of GF(2), GF(4) and GF(16)
		cosets := 255 / nonzero
		if s.largest > nonzero || s.groups > cosets {
			continue
		}
		rows := s.zeroRows(s.global)
		for piece, group := range s.groupOf {
			// The pieces of a group are consecutive, so they differ modulo nonzero.
			a := gf.power[group+cosets*(piece%nonzero)]
			rows[0][piece], rows[1][piece] = a, gf.multiply(a, a)
		}
		return rows
	}
	return nil
}

// pyramidRows returns global parities with which any global+1 losses are
// survived. They belong to a Reed–Solomon code with one more check, scaled so
// that this check is the exclusive-or of the data: the sum of the local parities.
func (s shape) pyramidRows() [][]byte {
	rows := cauchyRows(len(s.groupOf), s.global+1)
	first, globals := rows[0], rows[1:]
	for _, row := range globals {
		for piece := range row {
			row[piece] = gf.multiply(row[piece], gf.invert(first[piece]))
		}
	}
	return globals
}

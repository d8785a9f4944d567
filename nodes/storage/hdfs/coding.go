package hdfs

import (
	"slices"

	"nines/nodes/storage/erasure"
)

const (
	// lookAheadMax is how many further losses of a local code are tried in all combinations.
	lookAheadMax = 2
	// verdictsMax bounds how many answers of the decoder a scheme remembers.
	verdictsMax = 1 << 16
)

// tally is what some replicas of a block amount to.
type tally struct {
	pieces erasure.Set
	count  int // all copies, but each piece of a code once
}

// trial asks whether some pieces can still be decoded after any so many of them are lost.
type trial struct {
	pieces erasure.Set
	losses int
}

func (s *scheme) tally(lists ...[]holding) (t tally) {
	for _, list := range lists {
		for i := range list {
			t.pieces.Add(int(list[i].piece))
		}
		t.count += len(list)
	}
	if s.pieces > 1 {
		t.count = t.pieces.Len()
	}
	return t
}

// tolerance returns how many losses a whole block survives, whichever they are. All local
// parities together are good for one.
func (s *scheme) tolerance() int { return s.width() - s.data - max(0, s.groups-1) }

// survives tells whether a block can be computed from some replicas after any so many more are
// lost. Counting decides for copies and Reed–Solomon. For a local code it matters which pieces
// are left, so the decoder is asked. Beyond lookAheadMax the answer errs on the side of no.
func (s *scheme) survives(t tally, losses int) bool {
	left := t.count - losses
	switch {
	case left < s.data:
		return false
	case s.width()-left <= s.tolerance():
		return true
	case losses > lookAheadMax:
		return false
	}
	verdict, known := s.verdicts[trial{t.pieces, losses}]
	if !known {
		verdict = s.tryLosses(t, losses)
		if s.verdicts == nil || len(s.verdicts) >= verdictsMax {
			s.verdicts = make(map[trial]bool)
		}
		s.verdicts[trial{t.pieces, losses}] = verdict
	}
	return verdict
}

func (s *scheme) tryLosses(t tally, losses int) bool {
	if losses == 0 {
		return s.erasure().Decodable(t.pieces)
	}
	for piece := range t.pieces.All {
		if !s.survives(tally{t.pieces.Without(erasure.SetOf(piece)), t.count - 1}, losses-1) {
			return false
		}
	}
	return true
}

// decodes tells whether a block can be computed from some replicas.
func (s *scheme) decodes(t tally) bool { return s.survives(t, 0) }

// serves tells whether they are enough for a client's read.
func (s *scheme) serves(t tally) bool { return t.count >= s.readMin && s.decodes(t) }

// stores tells whether they are enough for a write.
func (s *scheme) stores(t tally) bool { return t.count >= s.needed && s.decodes(t) }

// computes tells whether some pieces follow from others. A local code may need only one group.
func (s *scheme) computes(wanted, present erasure.Set) bool {
	if s.decodes(tally{present, present.Len()}) {
		return true
	}
	if s.groups == 0 {
		return false
	}
	_, possible := s.erasure().Repair(wanted.Without(present), present)
	return possible
}

// repairSources returns the pieces from which a repair should compute the lost ones. Any data of
// them will do, if there are more.
func (s *scheme) repairSources(lost, present erasure.Set) erasure.Set {
	if s.groups == 0 {
		return present
	}
	repair, possible := s.erasure().Repair(lost, present)
	if !possible {
		return present
	}
	return repair.Reads
}

func piecesAt(locations []location) (pieces erasure.Set) {
	for _, l := range locations {
		pieces.Add(int(l.piece))
	}
	return pieces
}

func (s *scheme) dataPieces() (pieces erasure.Set) {
	for piece := range s.data {
		pieces.Add(piece)
	}
	return pieces
}

// erasure makes the code when it is first needed, because most schemes only count.
func (s *scheme) erasure() *erasure.Code {
	switch {
	case s.code != nil:
	case s.groups == 0:
		s.code = erasure.ReedSolomon(s.data, s.pieces-s.data)
	default:
		code, err := erasure.LocalReconstruction(s.data, s.groups, s.pieces-s.data-s.groups)
		if err != nil {
			panic("hdfs: " + err.Error())
		}
		s.code = code
	}
	return s.code
}

// encode cuts the bytes of a block into pieces, and adds the parity.
func (s *scheme) encode(data []byte) [][]byte {
	pieces, size := make([][]byte, s.pieces), len(data)/s.data
	for i := range pieces {
		if i < s.data {
			pieces[i] = data[i*size : (i+1)*size]
		} else {
			pieces[i] = make([]byte, size)
		}
	}
	if s.pieces > 1 && size > 0 {
		s.erasure().Encode(pieces)
	}
	return pieces
}

// complete fills in the wanted pieces, which must follow from those present.
func (s *scheme) complete(pieces [][]byte, wanted, present erasure.Set) {
	lost := wanted.Without(present)
	size := len(slices.MaxFunc(pieces, func(a, b []byte) int { return len(a) - len(b) }))
	if size == 0 || lost.Len() == 0 {
		return
	}
	for piece := range lost.All {
		pieces[piece] = make([]byte, size)
	}
	repair, _ := s.erasure().Repair(lost, present)
	repair.Apply(pieces)
}

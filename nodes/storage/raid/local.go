package raid

import "nines/nodes/storage/erasure"

// An array with LocalGroups has a local reconstruction code. Its parity does not
// rotate: if it did, disks that one stripe can spare would be fatal to another.
//
//	disk   1  2  3  4  5  6  7  8  9  10
//	       D1 D2 D3 D4 D5 D6 L1 L2 G1 G2     L1 = D1+D2+D3, L2 = D4+D5+D6

// local tells whether the array has a local reconstruction code.
func (l Layout) local() bool { return l.LocalGroups != 0 }

// globalParities returns how many checks of a stripe cover all its data.
func (l Layout) globalParities() int64 { return l.Pieces() - l.Data() - l.LocalGroups }

// localCode returns the code of a valid layout that has local groups.
func (l Layout) localCode() *erasure.Code {
	code, err := erasure.LocalReconstruction(int(l.Data()), int(l.LocalGroups), int(l.globalParities()))
	if err != nil {
		panic("raid: " + err.Error())
	}
	return code
}

// irreparable returns those absent pieces of a stripe that cannot be computed from the others.
func (l Layout) irreparable(absent erasure.Set) (lost erasure.Set) {
	if int64(absent.Len()) <= l.Tolerates() {
		return lost
	}
	if !l.local() {
		return absent
	}
	code, present := l.localCode(), pieces(0, l.Pieces()).Without(absent)
	if code.Decodable(present) {
		return lost
	}
	for piece := range absent.All {
		_, repairable := code.Repair(erasure.SetOf(piece), present)
		if !repairable {
			lost.Add(piece)
		}
	}
	return lost
}

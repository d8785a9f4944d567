package durability

// Group returns the shape of a code of that many pieces, each on a disk of its
// own, of which some may be lost: copies, Reed–Solomon.
//
// Deprecated: Write the [Shape] out.
func Group(disks, tolerates int64) Shape {
	group := make([]int64, disks)
	for i := range group {
		group[i] = int64(i)
	}
	return Shape{disks, [][]int64{group}, tolerates}
}

// LeadingMTTDL returns the formula of the textbooks: what MTTDL tends to as
// repairs get short. With parallel repair it holds for any distribution of the
// repair time (it is insensitive); with serial repair for the exponential only.
//
// Deprecated: Use [MTTDL], which is exact.
func LeadingMTTDL(disks, tolerates int64, mttf, mttr float64, d Discipline) float64 {
	product := 1.0
	for i := range tolerates + 1 {
		product *= mttf / float64(disks-i)
		if i > 0 {
			product *= repairing(i, mttr, d)
		}
	}
	return product
}

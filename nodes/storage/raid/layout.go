package raid

import (
	"cmp"
	"fmt"
	"slices"

	"nines/nodes/storage/erasure"
)

// Level is a RAID level, by its usual number, or ReedSolomon, which has none.
type Level int64

const (
	Level0  Level = 0  // striping: no redundancy
	Level1  Level = 1  // mirroring: every disk holds everything
	Level3  Level = 3  // striping by the sector, one parity disk; all arms move together
	Level4  Level = 4  // striping, one parity disk, which every small write must change
	Level5  Level = 5  // striping with rotating parity
	Level6  Level = 6  // striping with two rotating checks, P and Q
	Level10 Level = 10 // striped mirrors

	ReedSolomon Level = -1 // as Level6, with as many checks as the layout says
)

// String returns "RAID-5", or "Reed–Solomon".
func (l Level) String() string {
	if l == ReedSolomon {
		return "Reed–Solomon"
	}
	return fmt.Sprintf("RAID-%d", int64(l))
}

// Layout is where the bytes of an array lie: arithmetic, and nothing else.
//
// A stripe is what is encoded together: Data pieces of a chunk each, and the
// checks that belong to them. Rows are the chunks of one disk, from its start.
type Layout struct {
	Level  Level
	Disks  int64
	Chunk  int64 // bytes of a piece; 0 is 64 KiB
	Rows   int64 // chunks of each disk that the array uses; 0 is 1024
	Copies int64 // of a Level10 array; 0 is 2
	Checks int64 // of a ReedSolomon array; 0 is 2
	Sector int64 // by which Level3 interleaves, bytes; 0 is 512

	// LocalGroups turns a ReedSolomon array into one with a local reconstruction
	// code: so many of its Checks each cover one group of the data. 0 is none.
	LocalGroups int64
}

// disksMin is how many disks make a level worth its name.
var disksMin = map[Level]int64{Level0: 1, Level1: 2, Level3: 3, Level4: 3, Level5: 3, Level6: 4, Level10: 2, ReedSolomon: 2}

func (l Layout) orDefault() Layout {
	l.Chunk, l.Rows, l.Sector = cmp.Or(l.Chunk, 64<<10), cmp.Or(l.Rows, 1024), cmp.Or(l.Sector, 512)
	l.Copies, l.Checks = cmp.Or(l.Copies, 2), cmp.Or(l.Checks, 2)
	return l
}

// Validate returns an error when there is no such array.
func (l Layout) Validate() error {
	l = l.orDefault()
	least, known := disksMin[l.Level]
	switch {
	case !known:
		return fmt.Errorf("%v is not supported: choose 0, 1, 3, 4, 5, 6, 10 or Reed–Solomon", l.Level)
	case l.Disks < least || l.Disks > 255:
		return fmt.Errorf("%v of %d disks: this level needs from %d to 255 disks", l.Level, l.Disks, least)
	case l.Level == Level10 && (l.Copies < 2 || l.Copies > l.Disks):
		return fmt.Errorf("%d copies on %d disks: must be from 2 to the number of disks", l.Copies, l.Disks)
	case l.Level == ReedSolomon && (l.Checks < 1 || l.Checks >= l.Disks):
		return fmt.Errorf("%d parity chunks on %d disks: must be at least 1 and less than the number of disks", l.Checks, l.Disks)
	case l.local() && l.Level != ReedSolomon:
		return fmt.Errorf("%v has no local groups", l.Level)
	case l.LocalGroups < 0 || l.LocalGroups > min(l.Checks, l.Data()):
		return fmt.Errorf("%d local groups with %d data and %d parity chunks: each group needs one of each", l.LocalGroups, l.Data(), l.Checks)
	case l.Sector < 1 || l.Chunk < l.Sector || l.Chunk%l.Sector != 0 || l.Rows < 1:
		return fmt.Errorf("%d rows of chunks of %d bytes in sectors of %d", l.Rows, l.Chunk, l.Sector)
	}
	return nil
}

// check panics when there is no such array.
func (l Layout) check() {
	if err := l.Validate(); err != nil {
		panic("raid: " + err.Error())
	}
}

// Data returns how many pieces of a stripe hold data.
func (l Layout) Data() int64 {
	switch l.Level {
	case Level0:
		return l.Disks
	case Level3, Level4, Level5:
		return l.Disks - 1
	case Level6:
		return l.Disks - 2
	case ReedSolomon:
		return l.Disks - l.orDefault().Checks
	}
	return 1
}

// Pieces returns how many pieces a stripe has; each lies on another disk.
func (l Layout) Pieces() int64 {
	if l.Level == Level10 {
		return l.orDefault().Copies
	}
	return l.Disks
}

// Code returns the code of a stripe.
func (l Layout) Code() *erasure.Code {
	switch l.Level {
	case Level1, Level10:
		return erasure.Copies(int(l.Pieces()))
	case Level3, Level4, Level5:
		return erasure.Parity(int(l.Data()))
	case Level6:
		return erasure.PQ(int(l.Data()))
	case ReedSolomon:
		if l.local() {
			return l.localCode()
		}
		return erasure.ReedSolomon(int(l.Data()), int(l.Pieces()-l.Data()))
	}
	return erasure.New(int(l.Data()))
}

// Stripes returns how many stripes the array has. With Level10 a few chunks
// at the end may not make a whole one.
func (l Layout) Stripes() int64 {
	l = l.orDefault()
	if l.Level == Level10 {
		return l.Disks * l.Rows / l.Copies
	}
	return l.Rows
}

// Capacity returns the bytes that a user of the array has.
func (l Layout) Capacity() int64 {
	return l.Stripes() * l.width()
}

// width returns the bytes of data in a stripe.
func (l Layout) width() int64 { return l.Data() * l.orDefault().Chunk }

// Block returns the least number of bytes that can be read or written, and of
// which every offset is a multiple: a sector, or one of each data disk where
// the array interleaves by the sector.
func (l Layout) Block() int64 {
	if l.Level == Level3 {
		return l.Data() * l.orDefault().Sector
	}
	return l.orDefault().Sector
}

// Tolerates returns how many disks may be lost, whichever they are. A
// Level10 array, or one with LocalGroups, may survive more, with luck.
func (l Layout) Tolerates() int64 {
	if l.local() {
		return l.globalParities() + 1
	}
	return l.Pieces() - l.Data()
}

// Place returns where a piece of a stripe lies; data pieces come first. Parity
// rotates as Linux md has it by default (left-symmetric): backwards from the
// last disk, with the data beginning just after it, so that consecutive chunks
// lie on consecutive disks.
func (l Layout) Place(stripe, piece int64) (disk, row int64) {
	l = l.orDefault()
	switch {
	case l.Level == Level10:
		chunk := stripe*l.Copies + piece
		return chunk % l.Disks, chunk / l.Disks
	case l.rotates():
		parity := l.Disks - 1 - stripe%l.Disks
		return (parity + l.behindParity(piece)) % l.Disks, stripe
	}
	return piece, stripe
}

// At is the inverse of Place: which piece of which stripe a chunk is, and
// whether it is any.
func (l Layout) At(disk, row int64) (stripe, piece int64, used bool) {
	l = l.orDefault()
	switch {
	case l.Level == Level10:
		chunk := row*l.Disks + disk
		return chunk / l.Copies, chunk % l.Copies, chunk/l.Copies < l.Stripes()
	case l.rotates():
		parity := l.Disks - 1 - row%l.Disks
		behind := (disk - parity + l.Disks) % l.Disks
		return row, (behind + l.Data()) % l.Disks, true
	}
	return row, disk, true
}

func (l Layout) rotates() bool {
	return l.Level == Level5 || l.Level == Level6 || l.Level == ReedSolomon && !l.local()
}

// behindParity returns how many disks after P a piece comes: Q, then data.
func (l Layout) behindParity(piece int64) int64 {
	return (piece + l.Pieces() - l.Data()) % l.Disks
}

// Groups returns the sets of disks that stripes are laid on, each once and in
// order of piece. It takes more disks of a group than it tolerates to lose data.
// These are not the LocalGroups, which divide a stripe.
func (l Layout) Groups() [][]int64 {
	l = l.orDefault()
	period := int64(1)
	if l.Level == Level10 {
		period = l.Disks / gcd(l.Disks, l.Copies)
	}
	groups := make([][]int64, period)
	for stripe := range groups {
		for piece := range l.Pieces() {
			disk, _ := l.Place(int64(stripe), piece)
			groups[stripe] = append(groups[stripe], disk)
		}
	}
	return groups
}

// Unreadable returns how many bytes of data cannot be had from the stripes of a
// group if each disk has only its first rows: all of them if it is whole, 0 if it
// is missing. A stripe loses the missing data that its other pieces cannot
// make up for.
func (l Layout) Unreadable(group int64, rows []int64) (bytes int64) {
	l = l.orDefault()
	ends := []int64{l.Stripes()}
	has := make([]int64, l.Disks) // by disk: the first stripe that it has nothing of
	for disk := range has {
		stripe, _, _ := l.At(int64(disk), rows[disk])
		has[disk] = min(stripe, l.Stripes())
		ends = append(ends, has[disk])
	}
	slices.Sort(ends)
	groups := int64(len(l.Groups()))
	period := groups // after which stripes lie on the same disks again
	if l.rotates() {
		period = l.Disks
	}
	from := int64(0)
	for _, to := range ends { // between them the same disks are missing
		for stripe := from; stripe < min(to, from+period); stripe++ {
			if stripe%groups == group {
				bytes += l.missing(stripe, has) * l.Chunk * ((to-1-stripe)/period + 1)
			}
		}
		from = to
	}
	return bytes
}

// missing returns how many data pieces of a stripe cannot be had.
func (l Layout) missing(stripe int64, has []int64) int64 {
	var absent erasure.Set
	for piece := range l.Pieces() {
		disk, _ := l.Place(stripe, piece)
		if has[disk] <= stripe {
			absent.Add(int(piece))
		}
	}
	lost := l.irreparable(absent).And(pieces(0, l.Data())).Len()
	if lost > 0 && l.Level == Level3 {
		return l.Data() // a read takes a sector of each disk
	}
	return int64(lost)
}

func gcd(a, b int64) int64 {
	for b != 0 {
		a, b = b, a%b
	}
	return a
}

package lent

import (
	"time"

	"nines/nodes"
	"nines/sim/dist"
)

// Options describe a system. Begin with [Default].
type Options struct {
	Files    int64 // that exist when the run begins, with the keys from 0 on
	FileSize int64 // in bytes
	Real     bool  // each piece has up to 512 real bytes on a virtual disk

	Needed int64 // pieces that suffice to read a file; with 1 they are copies
	Pieces int64 // of a whole file, at most 255
	Write  int64 // pieces that must be stored for a write to succeed

	// Household is how many devices in a row the broker takes for those of one owner. It gives
	// them one piece of a file at most.
	Household int64

	CheckIn time.Duration // between two reports of a device
	Grace   time.Duration // for which the pieces of an absent device count, from its last message
	Timeout time.Duration // for an answer, and for a transfer that stands still

	Repair Repair
	Audit  Audit
	Cheats Cheats

	// Lost hears when a file has too few good pieces left. It must not act on the world.
	Lost func()
	// Dismissed is called when a device learns that it is disqualified. Both may be nil.
	Dismissed func(device nodes.ID)
}

// Repair says when missing pieces are made again.
type Repair struct {
	Below    int64             // a file is repaired when fewer pieces count
	Every    time.Duration     // files are checked at the multiples of this time; 0: at each change
	Delay    dist.Distribution // from the check to the repair; nil: none
	Parallel int64             // repairs at a time
}

// Audit says how devices are tested.
type Audit struct {
	Every      time.Duration // between two audits of a device; 0: there are none
	Memory     int64         // each audit has a weight of 1/Memory in the score
	PerMillion int64         // a device whose score is lower is disqualified
	Strike     bool          // a piece that fails is taken off the list
}

// Cheats are devices that take pieces and do not keep them.
type Cheats struct {
	PerMillion      int64 // the chance that a device is one
	LosesPerMillion int64 // the share of its pieces that it does not keep
	Trick           Trick
}

// Trick is how a device cheats.
type Trick uint8

const (
	Drop   Trick = iota // it throws pieces away
	Garble              // it returns other bytes
	Guess               // from its first audit on, it throws away pieces that no audit has asked for
)

const million = 1_000_000

// Default returns a code of 2 out of 3 pieces, with Storj's check-in, grace and rule for the score.
func Default() Options {
	return Options{
		Files: 100, FileSize: 1 << 20, Real: true, Needed: 2, Pieces: 3, Write: 3, Household: 1,
		CheckIn: time.Hour, Grace: 4 * time.Hour, Timeout: 10 * time.Second,
		Repair: Repair{Below: 3, Parallel: 16},
		Audit:  Audit{Every: 4 * time.Hour, Memory: 1000, PerMillion: 960_000, Strike: true},
	}
}

// PieceSize returns the bytes of one piece.
func (o *Options) PieceSize() int64 { return (o.FileSize + o.Needed - 1) / o.Needed }

// Silence returns after how long without a message a device has missed its check-in. The tenth
// allows for slow clocks.
func (o *Options) Silence() time.Duration { return o.CheckIn + o.CheckIn/10 + o.Timeout }

// What the broker tells of.
var (
	Repaired   = &nodes.Event{Name: "repair", Unit: "rebuilt pieces", Doc: "the broker (the central service that tracks all files) repaired a file; the amount is the number of fragments (pieces) that it stored"}
	WrittenOff = &nodes.Event{Name: "write-off", Unit: "written-off pieces",
		Doc: "the grace period of an offline device expired; its fragments (pieces) count as missing unless it returns"}
	BadPiece     = &nodes.Event{Name: "bad-piece", Noun: "bad piece", Unit: "bad pieces", Doc: "an audit or a repair found that a fragment (piece) of a file is missing or corrupt"}
	Disqualified = &nodes.Event{Name: "disqualification", Unit: "audits of disqualified devices",
		Doc: "a device failed too many audits (checks that it still holds its data) and was permanently excluded; the amount " +
			"is the number of audits and repair reads that it had responded to"}

	// Events are all of them.
	Events = []*nodes.Event{Repaired, WrittenOff, BadPiece, Disqualified}
)

package lent

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"slices"

	"nines/nodes/ask"
	"nines/nodes/storage/erasure"
	"nines/sim"
)

// sector is the most real bytes that a piece has.
const sector = 512

// content is a file or a piece. Without real bytes it is a token, which a file and its pieces
// share as long as they are right.
type content struct {
	bytes []byte
	token uint64
}

func (c content) hash() uint64 {
	if c.bytes == nil {
		return c.token
	}
	sum := sha256.Sum256(c.bytes)
	return binary.BigEndian.Uint64(sum[:])
}

func (c content) equal(other content) bool {
	return c.token == other.token && bytes.Equal(c.bytes, other.bytes)
}

func (c content) garbled() content {
	if c.bytes == nil {
		return content{token: ^c.token}
	}
	wrong := slices.Clone(c.bytes)
	wrong[len(wrong)/2]++
	return content{bytes: wrong}
}

// code turns files into pieces, and back.
type code struct {
	needed, pieces int
	length         int // real bytes of a piece; 0: there are none
	matrix         *erasure.Code
}

func newCode(o *Options) code {
	c := code{needed: int(o.Needed), pieces: int(o.Pieces)}
	if o.Real {
		c.length, c.matrix = int(min(sector, o.PieceSize())), erasure.ReedSolomon(c.needed, c.pieces-c.needed)
	}
	return c
}

// original returns what a write of a value puts into a file.
func (c *code) original(key uint64, value ask.Value) content {
	draws := sim.NewKey(key, uint64(value), "content", 0).At(0, 0)
	if c.length == 0 {
		return content{token: draws.Uint64()}
	}
	var data []byte
	for len(data) < c.needed*c.length {
		data = binary.BigEndian.AppendUint64(data, draws.Uint64())
	}
	return content{bytes: data[:c.needed*c.length]}
}

func (c *code) encode(whole content) []content {
	pieces := slices.Repeat([]content{{token: whole.token}}, c.pieces)
	if c.length > 0 {
		all := make([]byte, c.pieces*c.length)
		copy(all, whole.bytes)
		rows := slices.Collect(slices.Chunk(all, c.length))
		c.matrix.Encode(rows)
		for i := range pieces {
			pieces[i].bytes = rows[i]
		}
	}
	return pieces
}

// decode computes a file from as many pieces as are needed. One wrong piece makes it wrong. So the
// caller must have checked each against its hash.
func (c *code) decode(pieces []content, present erasure.Set) (whole content) {
	if c.length == 0 {
		first := true
		for i := range present.All {
			if !first && pieces[i].token != whole.token {
				return content{}
			}
			whole, first = pieces[i], false
		}
		return whole
	}
	var missing erasure.Set
	rows := make([][]byte, c.pieces)
	for i := range rows {
		if rows[i] = pieces[i].bytes; i < c.needed && !present.Has(i) {
			rows[i] = make([]byte, c.length)
			missing.Add(i)
		}
	}
	repair, _ := c.matrix.Repair(missing, present)
	repair.Apply(rows)
	return content{bytes: slices.Concat(rows[:c.needed]...)}
}

// hashes are those of the pieces of a file. Tokens are all alike, so one stands for all.
type hashes []uint64

func (c *code) hashes(pieces []content) (all hashes) {
	if c.length == 0 {
		pieces = pieces[:1]
	}
	for _, p := range pieces {
		all = append(all, p.hash())
	}
	return all
}

func (h hashes) fit(index int, piece content) bool { return h[index%len(h)] == piece.hash() }

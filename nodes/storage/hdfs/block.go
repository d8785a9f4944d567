package hdfs

import (
	"encoding/binary"
	"math/bits"

	"nines/nodes/ask"
	"nines/nodes/storage/erasure"
	"nines/sim"
)

// blockID is the number of a file times geometry.blocks, plus the place of the block in it.
// The first files have their keys as numbers. Later ones are numbered by the txid of their creation.
type blockID uint64

// scheme is how the blocks of a file are stored. Copies are a code with one piece.
type scheme struct {
	data, pieces int // of a block: those that hold its bytes, and all
	groups       int // of a local code, each with one parity; 0: any data pieces suffice
	copies       int // of each piece
	needed       int // replicas, for a write
	readMin      int // pieces that a client reads, even if fewer would do
	blocks       int64
	span         int64 // bytes of the file in a full block
	full, last   int64 // bytes of a replica of such a block, and of the last of a file
	code         *erasure.Code
	verdicts     map[trial]bool

	tail    *scheme // of the last block of a file, if that is shorter than a stripe
	writers int     // of a tail: the DataNodes that must be there for a write, although it uses fewer
}

// cellSize is how many bytes Hadoop gives to one data piece before it turns to the next.
const cellSize = 1 << 20

func (s *scheme) width() int { return s.pieces * s.copies }

// at returns the scheme of one block of a file.
func (s *scheme) at(index int64) *scheme {
	if s.tail != nil && index == s.blocks-1 {
		return s.tail
	}
	return s
}

// replicas returns how many a file has.
func (s *scheme) replicas() int64 {
	return (s.blocks-1)*int64(s.width()) + int64(s.at(s.blocks-1).width())
}

// shortened returns the scheme of a block with fewer cells than a stripe. It stores one data piece
// for each cell, and the parity. The pieces that it lacks are known to be empty, so they count as
// read and written. The writer cannot know the length in advance, and asks for a full stripe.
func (s scheme) shortened(cells int) *scheme {
	groups := min(s.groups, cells)
	empty := s.data - cells + s.groups - groups
	s.data, s.groups, s.pieces = cells, groups, s.pieces-empty
	s.writers, s.needed, s.readMin = s.needed, s.needed-empty, s.readMin-empty
	return &s
}

func divideUp(a, b int64) int64 { return (a + b - 1) / b }

// geometry says how files are cut.
type geometry struct {
	copied, coded scheme
	codedShare    uint64 // per million
	size, carried int64
	text          string
	blocks        uint64 // that a file has at most
	stride        int64  // entries of the image for one file
}

func (o *Options) geometry() geometry {
	g := geometry{codedShare: uint64(o.Erasure.PerMillion), size: o.FileSize, carried: o.Carried, text: o.Text}
	use := func(s scheme) scheme {
		s.span = o.BlockSize * int64(s.data)
		s.blocks = divideUp(o.FileSize, s.span)
		rest := o.FileSize - (s.blocks-1)*s.span
		cells := min(int64(s.data), max(1, divideUp(rest, min(cellSize, o.BlockSize))))
		s.full, s.last = o.BlockSize, divideUp(rest, cells)
		if cells < int64(s.data) {
			s.tail = s.shortened(int(cells))
		}
		g.blocks, g.stride = max(g.blocks, uint64(s.blocks)), max(g.stride, s.replicas())
		return s
	}
	if g.codedShare < million {
		g.copied = use(scheme{data: 1, pieces: 1, copies: int(o.Copies), needed: int(o.Minimum)})
	}
	if e := o.Erasure; g.codedShare > 0 {
		g.coded = use(scheme{data: int(e.Data), pieces: int(e.Data + e.Local + e.Parity), groups: int(e.Local), copies: 1, needed: int(e.Write), readMin: int(e.Read)})
	}
	return g
}

// Size returns how many blocks and replicas the first files have, their bytes on all disks,
// and the bytes of memory that say where they are.
func (o *Options) Size() (blocks, replicas int64, stored float64, memory int64) {
	g := o.geometry()
	coded := int64(g.codedAmong(uint64(o.Files)))
	add := func(s *scheme, files int64) {
		if files == 0 {
			return
		}
		blocks, replicas = blocks+files*s.blocks, replicas+files*s.replicas()
		ofFullBlocks := float64(float64((s.blocks-1)*int64(s.width())) * float64(s.full))
		ofLast := float64(float64(s.at(s.blocks-1).width()) * float64(s.last))
		stored += float64(float64(files) * (ofFullBlocks + ofLast))
	}
	add(&g.copied, o.Files-coded)
	add(&g.coded, coded)
	return blocks, replicas, stored, 2 * o.Files * g.stride
}

// codedAmong returns how many of the keys below one are erasure-coded. They are spread evenly.
func (g *geometry) codedAmong(keys uint64) uint64 {
	high, low := bits.Mul64(keys, g.codedShare)
	coded, _ := bits.Div64(high, low, million)
	return coded
}

// schemeOf returns the scheme of a file. Its last block may have another; see schemeOfBlock.
func (g *geometry) schemeOf(key uint64) *scheme {
	if g.codedShare == 0 || g.codedShare < million && g.codedAmong(key+1) == g.codedAmong(key) {
		return &g.copied
	}
	return &g.coded
}

func (g *geometry) id(number uint64, index int64) blockID {
	return blockID(number*g.blocks + uint64(index))
}

func (g *geometry) split(id blockID) (number uint64, index int64) {
	return uint64(id) / g.blocks, int64(uint64(id) % g.blocks)
}

// block is what everybody must know of one to read or write it.
type block struct {
	id    blockID
	key   uint64 // of its file
	stamp uint32
}

func (g *geometry) schemeOfBlock(b block) *scheme {
	_, index := g.split(b.id)
	return g.schemeOf(b.key).at(index)
}

// length returns how many bytes of its file a block has.
func (g *geometry) length(b block) int64 {
	_, index := g.split(b.id)
	span := g.schemeOf(b.key).span
	return min(span, g.size-index*span)
}

// replicaSize returns the bytes of each replica of a block.
func (g *geometry) replicaSize(b block) int64 {
	_, index := g.split(b.id)
	return g.schemeOf(b.key).replicaSize(index)
}

func (s *scheme) replicaSize(index int64) int64 {
	if index == s.blocks-1 {
		return s.last
	}
	return s.full
}

// content returns the real bytes of a block of the file that a write has made. They follow from
// the write, so whoever judges a read knows what it must return.
func (g *geometry) content(b block, value ask.Value) []byte {
	_, index := g.split(b.id)
	length := min(g.carried, g.replicaSize(b)) * int64(g.schemeOfBlock(b).data)
	if length == 0 {
		return nil
	}
	if g.text != "" {
		data := make([]byte, length) // a code needs pieces of one size
		copy(data[:g.length(b)], g.text[index*g.schemeOf(b.key).span:])
		return data
	}
	draws, data := sim.Key(b.key).At(sim.Cause(value), uint64(index)), make([]byte, 0, length+8)
	for int64(len(data)) < length {
		data = binary.LittleEndian.AppendUint64(data, draws.Uint64())
	}
	return data[:length]
}

// replica is one copy or piece of a block on a DataNode.
type replica struct {
	block  blockID
	serial uint64 // tells it from earlier ones of that block on the DataNode; 0 in the image
	size   int64
	stamp  uint32
	piece  uint8
	disk   uint8
	state  state
}

type state uint8

const (
	gone state = iota
	sound
	corrupt
)

package packed

import (
	"encoding/binary"
	"slices"
)

// How a column is stored.
const (
	even     = iota // its first number, and the step between all
	repeated        // not at all: it equals the column before it
	stepwise        // each number as the step from the one above it
)

// Pack returns a table whose rows of so many numbers follow each other in words.
func Pack(words []uint64, width int) []byte {
	table := binary.AppendUvarint(nil, uint64(len(words)))
	for column := 0; column < width && len(words) > 0; column++ {
		table = appendColumn(table, words, column, width)
	}
	return slices.Clone(table) // without the room to grow
}

func appendColumn(table []byte, words []uint64, column, width int) []byte {
	var step uint64
	if len(words) > width {
		step = words[column+width] - words[column]
	}
	isEven, isRepeated := true, column > 0
	for i := column; i < len(words) && (isEven || isRepeated); i += width {
		isEven = isEven && (i < width || words[i]-words[i-width] == step)
		isRepeated = isRepeated && words[i] == words[i-1]
	}
	switch {
	case isRepeated:
		return append(table, repeated)
	case isEven:
		return binary.AppendVarint(binary.AppendVarint(append(table, even), int64(words[column])), int64(step))
	}
	table = append(table, stepwise)
	for i, above := column, uint64(0); i < len(words); i, above = i+width, words[i] {
		table = binary.AppendVarint(table, int64(words[i]-above))
	}
	return table
}

// Unpack returns the words that were packed with this width.
func Unpack(table []byte, width int) []uint64 {
	count, n := binary.Uvarint(table)
	words, rest := make([]uint64, count), table[n:]
	next := func() uint64 {
		value, n := binary.Varint(rest)
		rest = rest[n:]
		return uint64(value)
	}
	for column := 0; column < width && count > 0; column++ {
		how := rest[0]
		rest = rest[1:]
		var value, step uint64
		if how == even {
			value, step = next(), next()
		}
		for i := column; i < len(words); i += width {
			switch how {
			case even:
				words[i], value = value, value+step
			case repeated:
				words[i] = words[i-1]
			default:
				value += next()
				words[i] = value
			}
		}
	}
	return words
}

// Bit returns the word that stands for a truth value: 1 or 0.
func Bit(set bool) uint64 {
	if set {
		return 1
	}
	return 0
}

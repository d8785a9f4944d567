package host

import "encoding/binary"

// Encode appends numbers to a command, a snapshot or a record.
func Encode(b []byte, numbers ...uint64) []byte {
	for _, n := range numbers {
		b = binary.AppendUvarint(b, n)
	}
	return b
}

// EncodeBytes appends data with its length.
func EncodeBytes(b, data []byte) []byte { return append(Encode(b, uint64(len(data))), data...) }

// Decoder is the unread rest of what Encode and EncodeBytes have written.
type Decoder []byte

// Number reads a number. At the end it returns 0.
func (d *Decoder) Number() uint64 {
	n, size := binary.Uvarint(*d)
	*d = (*d)[size:]
	return n
}

// Bytes reads data, without copying it.
func (d *Decoder) Bytes() []byte {
	size := d.Number()
	data := (*d)[:size:size]
	*d = (*d)[size:]
	return data
}

func encodeList[T ~uint64](b []byte, list []T) []byte {
	b = Encode(b, uint64(len(list)))
	for _, n := range list {
		b = Encode(b, uint64(n))
	}
	return b
}

func decodeList[T ~uint64](d *Decoder) (list []T) {
	for range d.Number() {
		list = append(list, T(d.Number()))
	}
	return list
}

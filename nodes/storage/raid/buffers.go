package raid

// buffers are byte slices that operations have given back. To allocate and clear
// new ones would cost more than all else that a large read does.
type buffers struct{ free [][]byte }

// buffersMax bounds what an array keeps after a burst of requests.
const buffersMax = 32

// take returns a buffer with arbitrary content.
func (b *buffers) take(length int64) []byte {
	for len(b.free) > 0 {
		last := len(b.free) - 1
		buffer := b.free[last]
		b.free[last], b.free = nil, b.free[:last]
		if int64(cap(buffer)) >= length {
			return buffer[:length]
		}
	}
	return make([]byte, length)
}

// give takes back a buffer that nothing refers to any more. It may be nil.
func (b *buffers) give(buffer []byte) {
	if cap(buffer) > 0 && len(b.free) < buffersMax {
		b.free = append(b.free, buffer)
	}
}

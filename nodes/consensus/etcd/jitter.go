package etcd

import (
	"crypto/rand" //nines:allow random the library reads its jitter here, so the reader is replaced
	"sync"        //nines:allow concurrency runs on other threads replace the same reader

	"nines/sim"
)

// lending guards crypto/rand.Reader, which all runs of a process share.
var lending sync.Mutex

// A jitter is one machine's source of random bytes.
type jitter struct{ stream sim.Stream }

// Read fills p from the stream. It never fails.
func (j *jitter) Read(p []byte) (int, error) {
	for i := range p {
		p[i] = byte(j.stream.Uint64())
	}
	return len(p), nil
}

// lend calls f while crypto/rand.Reader reads from j. The library draws an
// election time-out whenever its role or term changes, so every call that may
// change them must go through lend. Calls must not nest.
func (j *jitter) lend(f func()) {
	lending.Lock() //nines:allow state the lock carries nothing from run to run
	defer lending.Unlock()
	system := rand.Reader
	defer func() { rand.Reader = system }() //nines:allow state it is restored before another run can see it
	rand.Reader = j
	f()
}

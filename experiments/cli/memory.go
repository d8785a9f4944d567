package cli

import (
	"fmt"
	"os"
	"runtime/debug"
	"runtime/metrics"
	"strconv"
	"sync"
	"time"

	"nines/experiments/internal/platform/host"
)

// endless is a limit that is none.
const endless = host.Unlimited

// memory is how much of it the runs may take, as it was in the beginning: what is free, or less
// where GOMEMLIMIT or ulimit -v says so. It is endless where the system does not tell.
var memory = sync.OnceValue(func() int64 {
	return min(debug.SetMemoryLimit(-1), host.FreeMemory(), addressable()) // -1 sets nothing
})

// addressable is how much memory the runs may take under ulimit -v. It shrinks as they go on: with
// cgo each new thread maps up to 72 MiB, and what the heap has released keeps its addresses.
func addressable() int64 {
	const arena, least = 64 << 20, 32 << 20 // the heap grows by whole arenas
	left := host.AddressSpace()
	if left >= endless {
		return endless
	}
	used, released := memoryInUse()
	// A list that grows needs one large piece beside its old one, and not every gap will do.
	return max(least, (max(0, left-arena/4)/arena*arena+used+released/2)/3*2)
}

// memoryInUse returns the bytes that the runtime holds, and those that it has given back.
func memoryInUse() (used, released int64) {
	samples := []metrics.Sample{{Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"}}
	metrics.Read(samples)
	released = int64(samples[1].Value.Uint64())
	return int64(samples[0].Value.Uint64()) - released, released
}

// inGigabytes prints an amount of memory.
func inGigabytes(bytes int64) string {
	return strconv.FormatFloat(float64(bytes)/1e9, 'g', 2, 64) + " GB"
}

// watchMemory ends the runs before the system ends the program, which would lose
// what they came to. The collector of garbage is told the limit, too: near it, it
// works as often as it must, so that runs which go beyond it do need more.
func (s *stopper) watchMemory(limit int64) {
	if limit >= endless {
		return
	}
	const usable = 0.9 // the rest is taken before the runs end
	pause, shrinks, free := 20*time.Millisecond, addressable() < endless, limit
	if shrinks {
		pause /= 4
	}
	for tick := time.NewTicker(pause); !s.released.Load() && !s.stopping.Load(); <-tick.C {
		if shrinks {
			limit = min(free, addressable())
		}
		budget := int64(float64(limit) * usable)
		if budget != debug.SetMemoryLimit(-1) {
			debug.SetMemoryLimit(budget)
		}
		if used, _ := memoryInUse(); used > budget {
			s.app.shortage.Store(limit)
			s.want()
		}
	}
}

// outOfMemory is why runs ended that needed more than the limit.
func outOfMemory(limit int64) string {
	return fmt.Sprintf("the runs need more memory than the %s available\nto use less, run fewer in parallel (-j 1), shorten the runs, lower the load, or remove consistency checks", inGigabytes(limit))
}

const heapSmall, heapLarge = 10 << 20, 400 << 20

// collectFor sets how much garbage may pile up beside runs that need so many bytes, and returns
// what undoes that. By default a small heap is collected all the time, and a large one doubles.
func collectFor(bytes int64) (undo func()) {
	percent := 100
	switch {
	case os.Getenv("GOGC") != "":
		return func() {}
	case bytes < heapSmall:
		percent = 400
	case bytes > heapLarge:
		percent = 20
	}
	before := debug.SetGCPercent(percent)
	return func() { debug.SetGCPercent(before) }
}

// collectAsItGrows lets about so many bytes of garbage pile up, but no more than four times the live
// heap and no less than a tenth of it. It returns what undoes that.
func collectAsItGrows(garbage uint64) (undo func()) {
	restore, stop := collectFor(0), make(chan struct{})
	var watcher sync.WaitGroup
	watcher.Go(func() {
		live, before := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}, 0
		for tick := time.Tick(20 * time.Millisecond); os.Getenv("GOGC") == ""; {
			select {
			case <-stop:
				return
			case <-tick:
				metrics.Read(live)
				if percent := int(max(10, min(100*garbage/(live[0].Value.Uint64()+1), 400))); percent != before {
					debug.SetGCPercent(percent)
					before = percent
				}
			}
		}
	})
	return func() { close(stop); watcher.Wait(); restore() }
}

// The garbage beside runs, beside those that gather and so leave little, and beside the many worlds of a search.
const runGarbage, gatherGarbage, searchGarbage = 64 << 20, 24 << 20, 200 << 20

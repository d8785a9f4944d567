package parallel

import (
	"cmp"
	"fmt"
	"runtime"
	"runtime/debug"
	"sync"
	"sync/atomic"
)

// Each does jobs 0 to n-1, so many at a time; 0 is one a core. It returns the error of the
// first job that has one, and begins no job after an error.
func Each(n int, workers int64, job func(i int) error) error {
	errs := make([]error, n)
	var next atomic.Int64
	var all sync.WaitGroup
	for range min(int64(n), cmp.Or(workers, int64(runtime.GOMAXPROCS(0)))) {
		all.Go(func() {
			for i := next.Add(1) - 1; i < int64(n); i = next.Add(1) - 1 {
				if errs[i] = guarded(job, int(i)); errs[i] != nil {
					next.Store(int64(n))
				}
			}
		})
	}
	all.Wait()
	return cmp.Or(errs...)
}

// guarded makes a panic the error of its job, because no caller can recover that of a worker.
func guarded(job func(int) error, i int) (err error) {
	defer func() {
		if thrown := recover(); thrown != nil {
			err = fmt.Errorf("panic: %v\n%s", thrown, debug.Stack())
		}
	}()
	return job(i)
}

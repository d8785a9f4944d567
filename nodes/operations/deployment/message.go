package deployment

import (
	"time"

	"nines/sim"
)

// assignment tells a kubelet which pod to run. Later pods have higher numbers, and a pod that
// terminates never runs again, so assignments may come in any order.
type assignment struct {
	Pod       int64 // 0: none
	Revision  int64
	Terminate bool
}

// status is the heartbeat of a kubelet. The answer is its assignment.
type status struct {
	Pod         int64
	Ready, Gone bool
	Restarts    int64
	Boot        sim.Time // this and Number put statuses in order
	Number      int64
}

func (s status) after(other status) bool {
	return s.Boot > other.Boot || s.Boot == other.Boot && s.Number > other.Number
}

// meter asks a kubelet for the usage of its container.
type meter struct{}

// usage is the CPU time of a container since it began.
type usage struct {
	Running bool
	Began   sim.Time
	Age     time.Duration
	Worked  time.Duration // by a core of the machine, on average
}

// sigterm asks a process to end.
type sigterm struct{}

// Fold folds the assignment into the digest of a run.
func (a assignment) Fold(d *sim.Digest) {
	d.Word(uint64(a.Pod))
	d.Word(uint64(a.Revision))
}

// Fold folds the status into the digest of a run.
func (s status) Fold(d *sim.Digest) {
	d.Word(uint64(s.Pod))
	d.Word(uint64(s.Number))
}

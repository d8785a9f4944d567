package hunt_test

import (
	"testing"

	"nines/experiments/hunt"
	"nines/sim/tier"
)

const jobs = `
systems:
  fs: {kind: hdfs, machines: 3, files: 2, size: 200MB, timeout: 2s}
  jobs: {kind: mapreduce, reads: fs, on: fs.datanode}
load: {users: {calls: jobs, open: 6/m, keys: uniform(2), deadline: 15s}}
measure: {to: 1m}
`

// A fault that outlasts a deadline is no finding, unless somebody expects all jobs to be finished.
// Then the smallest scenario must not simply leave the job too little time.
func TestJobsThatAreLate(t *testing.T) {
	tier.Middle(t)
	if r := hunted(t, jobs, hunt.Options{Worlds: 5}); r.Found != nil {
		t.Errorf("world %d: %s", r.World, r.Why)
	}
	if f := found(t, jobs+"expect: [finished(jobs)]"); f.Faults == 0 {
		t.Errorf("it takes no fault:\n%s", f.YAML())
	}
}

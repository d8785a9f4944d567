package cluster

import (
	"context"
	"slices"
)

// A cluster may add a container to every pod, such as the proxy of a service mesh. Unless that is
// a native sidecar, the pod runs on after nines has ended. It then keeps its resources and its
// share of the Job's parallelism, and the Job never ends.

// endSidecars deletes the Jobs with such pods. It is called when their work is in the folder.
func (k *Kubernetes) endSidecars(ctx context.Context) {
	for _, job := range k.lingering {
		if err := k.delete(ctx, job); err != nil {
			k.Say("sidecars may keep the pods of %s running: %v", job, err)
		}
	}
	k.lingering = nil
}

// unblock moves the shards that wait behind such pods to a new Job. It returns the tasks as they are then.
func (k *Kubernetes) unblock(ctx context.Context, tasks []Task) ([]Task, error) {
	for _, job := range k.lingering {
		shards := blocked(job, tasks)
		if len(shards) == 0 {
			continue
		}
		for _, t := range tasks {
			if t.Job == job && t.State == Failed { // its log goes with the Job
				k.Say("%v failed (%s)\n%s", t, t.Reason, tail(t.said))
			}
		}
		k.Say("sidecars keep the pods of %s running, so a new Job runs the remaining shards: %s", job, Ranges(shards))
		if err := k.delete(ctx, job); err != nil {
			return nil, err
		}
		if err := k.Submit(ctx, shards); err != nil {
			return nil, err
		}
		return k.look(ctx)
	}
	return tasks, nil
}

// blocked returns the shards of a Job that have not ended, if none of them has a pod on a node.
func blocked(job string, tasks []Task) (shards []int64) {
	for _, t := range tasks {
		if t.Job != job || !t.State.isActive() {
			continue
		}
		if t.scheduled {
			return nil
		}
		shards = append(shards, t.Shard)
	}
	slices.Sort(shards)
	return slices.Compact(shards)
}

package cluster

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// object is what nines reads of a Job or a Pod.
type object struct {
	Kind     string
	Metadata struct {
		Name, CreationTimestamp, DeletionTimestamp string
		Labels, Annotations                        map[string]string
	}
	Status struct {
		cause
		Conditions []struct {
			cause
			Type, Status string
		}

		CompletedIndexes, FailedIndexes string // of a Job

		Phase                                    string // of a Pod
		ContainerStatuses, InitContainerStatuses []container
	}
}

// container is the status of one container of a Pod.
type container struct {
	Name  string
	State struct {
		Waiting    cause
		Running    *struct{}
		Terminated *struct {
			cause
			ExitCode int64
		}
	}
}

type cause struct{ Reason, Message string }

// String returns the reason with the message.
func (c cause) String() string { return strings.TrimSuffix(c.Reason+": "+c.Message, ": ") }

// condition returns why a condition has a status, if it has.
func (o object) condition(kind, status string) (cause, bool) {
	for _, c := range o.Status.Conditions {
		if c.Type == kind && c.Status == status {
			return c.cause, true
		}
	}
	return cause{}, false
}

// shards returns what each index of a Job stands for.
func (o object) shards() []int64 {
	switch work := o.Metadata.Annotations[workAnnotation]; work {
	case "merge":
		return []int64{merge}
	case "ferry":
		return []int64{ferry}
	default:
		shards, _ := ParseRanges(work) // an object without it is not ours
		return shards
	}
}

// slot is an index of a Job.
type slot struct {
	job   string
	index int
}

// tasksOf returns a task for each index of each Job. A pod that outlives its Job is a task too.
func tasksOf(objects []object) (tasks []Task) {
	slices.SortStableFunc(objects, func(a, b object) int {
		return strings.Compare(a.Metadata.CreationTimestamp, b.Metadata.CreationTimestamp)
	})
	pods := make(map[slot]Task) // the latest
	var active []Task
	for _, o := range objects {
		index, err := strconv.Atoi(o.Metadata.Annotations[indexKey])
		if o.Kind != "Pod" || err != nil {
			continue
		}
		if shards := o.shards(); index >= 0 && index < len(shards) {
			t := o.podTask(shards[index])
			if pods[slot{t.Job, index}] = t; t.State.isActive() {
				active = append(active, t)
			}
		}
	}
	for _, o := range objects {
		if o.Kind == "Job" {
			tasks = append(tasks, o.jobTasks(pods)...)
		}
	}
	return append(tasks, active...)
}

// jobTasks believes the Job about what has failed, because a failed pod may get a successor.
func (o object) jobTasks(pods map[slot]Task) (tasks []Task) {
	completed, _ := ParseRanges(o.Status.CompletedIndexes)
	failed, _ := ParseRanges(o.Status.FailedIndexes)
	why, isOver := o.condition("Failed", "True")
	shards := o.shards()
	podless := o.podless(len(shards), pods)
	for index, shard := range shards {
		t := pods[slot{o.Metadata.Name, index}]
		t.Shard, t.Job = shard, o.Metadata.Name
		_, isCompleted := slices.BinarySearch(completed, int64(index))
		_, hasFailed := slices.BinarySearch(failed, int64(index))
		switch {
		case isCompleted:
			t.State, t.Reason = Succeeded, ""
		case hasFailed:
			t.State, t.Reason = Failed, cmp.Or(t.Reason, "its pods are gone")
		case isOver:
			t.State, t.Reason = Failed, why.String()
		case t.State == Failed && !t.sidecarRuns:
			t.State, t.Reason = Waiting, "for a retry after "+t.Reason
		case t.State == Gone:
			t.State, t.Reason = podless.State, podless.Reason
		}
		tasks = append(tasks, t)
	}
	return tasks
}

// podless says why an index has no pod. With a limit on parallelism, it shares the lot of the pods before it.
func (o object) podless(indices int, pods map[slot]Task) Task {
	if _, isSuspended := o.condition("Suspended", "True"); isSuspended {
		return Task{State: Waiting, Reason: "the Job is suspended"}
	}
	var ahead Task
	for index := range indices {
		if pod := pods[slot{o.Metadata.Name, index}]; pod.State > ahead.State {
			ahead = pod
		}
	}
	switch ahead.State {
	case Waiting, Running:
		return Task{State: Waiting}
	case Stuck:
		return ahead
	}
	// That passes in a moment, unless a quota or a policy refuses the pods. Only events tell.
	return Task{State: Stuck, Reason: "no pod yet; if that lasts, see kubectl get events"}
}

// unmendable are the reasons for which a container waits for a person.
var unmendable = []string{"ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull", "InvalidImageName", "CreateContainerConfigError", "CreateContainerError", "CrashLoopBackOff"}

func (o object) podTask(shard int64) Task {
	t := Task{Shard: shard, Job: o.Metadata.Labels["job-name"], State: Waiting, pod: o.Metadata.Name, scheduled: true}
	switch o.Status.Phase {
	case "Running":
		t.State = Running
	case "Succeeded":
		t.State = Succeeded
	case "Failed":
		t.State, t.Reason = Failed, cmp.Or(o.Status.cause.String(), "Failed")
	}
	if why, ok := o.condition("PodScheduled", "False"); ok && t.State == Waiting {
		t.scheduled = false
		if t.Reason = why.String(); strings.Contains(why.Message, "persistentvolumeclaim") && strings.Contains(why.Message, "not found") {
			t.State = Stuck
		}
	}
	if t.State.isActive() {
		o.readOwnContainer(&t)
	}
	hasCause := false // of a failure; that of nines counts before that of a sidecar
	for _, c := range slices.Concat(o.Status.InitContainerStatuses, o.Status.ContainerStatuses) {
		switch end := c.State.Terminated; {
		case t.State == Failed && end != nil && end.ExitCode != 0 && (c.isOwn() || !hasCause):
			t.Reason, t.said = fmt.Sprintf("%s, exit code %d", cmp.Or(o.Status.Reason, end.Reason), end.ExitCode), end.Message
			hasCause = true
		case t.State == Waiting && c.State.Waiting.Reason != "":
			if t.Reason = c.State.Waiting.String(); slices.Contains(unmendable, c.State.Waiting.Reason) {
				t.State = Stuck
			}
		}
	}
	return t
}

func (c container) isOwn() bool { return c.Name == "nines" }

// readOwnContainer corrects the task of a pod that has not ended, because the phase is also that of its sidecars.
func (o object) readOwnContainer(t *Task) {
	all := o.Status.ContainerStatuses
	own := slices.IndexFunc(all, container.isOwn)
	if own < 0 {
		return
	}
	_, isEvicted := o.condition("DisruptionTarget", "True")
	stays := !isEvicted && o.Metadata.DeletionTimestamp == "" && slices.ContainsFunc(all, func(c container) bool { return c.State.Terminated == nil })
	switch state := all[own].State; {
	case state.Running != nil:
		t.State = Running
	case state.Terminated != nil && state.Terminated.ExitCode == 0:
		t.State, t.sidecarRuns = Succeeded, stays
	case state.Terminated != nil:
		t.State, t.sidecarRuns = Failed, stays
	}
}

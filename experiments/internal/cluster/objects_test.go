package cluster

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
)

func withSidecar(phase, own, sidecar string) string {
	return fmt.Sprintf(`"phase": %q, "containerStatuses": [{"name": "nines", "state": {%s}}, {"name": "proxy", "state": {%s}}]`, phase, own, sidecar)
}

// The Job makes shards 3 and 7. Only the first has a pod.
func TestTasksOfAJob(t *testing.T) {
	const (
		job    = `{"kind": "Job", "metadata": {"name": "j", "annotations": {"nines/work": "3,7"}}, "status": {%s}}`
		pod    = `{"kind": "Pod", "metadata": {"labels": {"job-name": "j"}, "annotations": {"nines/work": "3,7", "` + indexKey + `": "0"}}, "status": {%s}}`
		killed = `"phase": "Failed", "containerStatuses": [{"state": {"terminated": {"reason": "OOMKilled", "exitCode": 137}}}]`
		none   = "-"
	)
	unscheduled := func(why string) string {
		return `"conditions": [{"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": "` + why + `"}]`
	}
	const runs, ended, crashed = `"running": {}`, `"terminated": {"exitCode": 0}`, `"terminated": {"reason": "Error", "exitCode": 2}`
	const noImage = `"waiting": {"reason": "ImagePullBackOff"}`
	for _, c := range []struct {
		job, pod      string
		first, second State
		reason        string
	}{
		{"", none, Stuck, Stuck, "no pod yet"},
		{`"conditions": [{"type": "Suspended", "status": "True"}]`, none, Waiting, Waiting, "suspended"},
		{"", unscheduled("Insufficient cpu"), Waiting, Waiting, "Insufficient cpu"},
		{"", unscheduled(`persistentvolumeclaim \"v\" not found`), Stuck, Stuck, "not found"},
		{"", `"containerStatuses": [{"state": {"waiting": {"reason": "ImagePullBackOff"}}}]`, Stuck, Stuck, "ImagePullBackOff"},
		{"", killed, Waiting, Stuck, "a retry after OOMKilled"},
		{`"failedIndexes": "0"`, killed, Failed, Stuck, "OOMKilled, exit code 137"},
		{`"failedIndexes": "0", "completedIndexes": "1"`, none, Failed, Succeeded, "pods are gone"},
		{`"conditions": [{"type": "Failed", "status": "True", "reason": "DeadlineExceeded"}]`, none, Failed, Failed, "DeadlineExceeded"},
		{"", `"phase": "Running"`, Running, Waiting, ""},
		{"", withSidecar("Running", ended, runs), Succeeded, Stuck, ""},
		{"", withSidecar("Running", crashed, runs), Failed, Stuck, "Error, exit code 2"},
		{"", withSidecar("Running", crashed, ended), Waiting, Stuck, "a retry"},
		{"", withSidecar("Running", crashed, runs) + `, "conditions": [{"type": "DisruptionTarget", "status": "True"}]`, Waiting, Stuck, "a retry"},
		{"", withSidecar("Running", runs, crashed), Running, Waiting, ""},
		{"", withSidecar("Pending", runs, noImage), Running, Waiting, ""},
		{"", withSidecar("Pending", ended, noImage), Succeeded, Stuck, ""},
		{"", withSidecar("Failed", crashed, `"terminated": {"exitCode": 143}`), Waiting, Stuck, "exit code 2"},
		{"", `"initContainerStatuses": [{"state": {` + noImage + `}}]`, Stuck, Stuck, "ImagePullBackOff"},
		{none, `"phase": "Running"`, Running, Gone, ""},
	} {
		var objects []object
		for _, o := range [][2]string{{job, c.job}, {pod, c.pod}} {
			if o[1] != none {
				objects = append(objects, object{})
				if err := json.Unmarshal(fmt.Appendf(nil, o[0], o[1]), &objects[len(objects)-1]); err != nil {
					t.Fatal(err)
				}
			}
		}
		if q := newQueue(tasksOf(objects)); q[3].State != c.first || q[7].State != c.second || !strings.Contains(q[3].Reason, c.reason) {
			t.Errorf("job %s, pod %s: %#v", c.job, c.pod, q)
		}
	}
}

// Shard 3 is complete, and its pod runs on. Shard 7 is in the same Job.
func TestSidecarsBlockNoShard(t *testing.T) {
	const job = `{"kind": "Job", "metadata": {"name": "j", "annotations": {"nines/work": "3,7"}}}`
	pod := func(index int, status string) string {
		return fmt.Sprintf(`, {"kind": "Pod", "metadata": {"labels": {"job-name": "j"}, "annotations": {"nines/work": "3,7", %q: "%d"}}, "status": {%s}}`, indexKey, index, status)
	}
	lingers := withSidecar("Running", `"terminated": {"exitCode": 0}`, `"running": {}`)
	for _, c := range [][2]string{
		{"", "get delete create get"},
		{pod(1, `"conditions": [{"type": "PodScheduled", "status": "False"}]`), "get delete create get"},
		{pod(1, `"phase": "Pending"`), "get"},
		{pod(1, `"phase": "Running"`), "get"},
		{pod(1, lingers), "get"},
	} {
		var verbs []string
		k := Kubernetes{Order: Order{Say: t.Logf, Call: func(_ context.Context, call Call) error {
			if verbs = append(verbs, call.Args[0]); call.In != "" && !strings.Contains(call.In, `{nines/work: "7"}`) {
				t.Errorf("the new Job is not for shard 7:\n%s", call.In)
			}
			_, err := fmt.Fprintf(call.Out, `{"items": [%s]}`, job+pod(0, lingers)+c[0])
			return err
		}}}
		if _, err := k.Look(t.Context()); err != nil || strings.Join(verbs, " ") != c[1] {
			t.Errorf("beside %q: %v, %v; want %s", c[0], verbs, err, c[1])
		}
	}
}

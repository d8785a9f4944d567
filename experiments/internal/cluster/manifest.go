package cluster

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"strconv"
	"strings"
)

// The label finds the jobs and pods of a sweep. The annotation says what they do.
const (
	sweepLabel     = "nines/sweep"
	workAnnotation = "nines/work" // "merge", "ferry", or the shards in the order of the indices
	indexKey       = "batch.kubernetes.io/job-completion-index"
)

// jobTemplate is a Job. A replacement pod waits until the one before it has ended, so that
// two do not write one shard. Exit code 2 says that the task cannot succeed. The end of
// a failed pod's log goes into its status, where kubectl get finds it.
const jobTemplate = `apiVersion: batch/v1
kind: Job
metadata:
  name: {name}
  labels: {labels}
  annotations: {annotations}
spec:
  completionMode: Indexed
  completions: {completions}
  parallelism: {parallelism}
  backoffLimitPerIndex: 2
  podReplacementPolicy: Failed
  podFailurePolicy:
    rules:
    - {action: Ignore, onPodConditions: [{type: DisruptionTarget, status: "True"}]}
    - {action: FailIndex, onExitCodes: {containerName: nines, operator: In, values: [2]}}
  ttlSecondsAfterFinished: 86400
  template:
    metadata:
      labels: {labels}
      annotations: {annotations}
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext: {user}
      containers:
      - name: nines
        image: {image}
        workingDir: /volume
        command: [{command}]
        env:
        - name: JOB_COMPLETION_INDEX
          valueFrom: {fieldRef: {fieldPath: "metadata.annotations['` + indexKey + `']"}}
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts: [{name: volume, mountPath: /volume}]
      volumes:
      - name: volume
        persistentVolumeClaim: {claimName: {claim}}
`

// job is what differs between the Jobs of a sweep.
type job struct {
	name, work string
	pods       int64
	arguments  []string // of the task; Kubernetes replaces variables in them
}

func (k *Kubernetes) shardsJob(name string, shards []int64) job {
	list := Ranges(shards)
	return job{name, list, int64(len(shards)), []string{"--shard", list, "--index", "$(JOB_COMPLETION_INDEX)"}}
}

func mergeJob(name string) job { return job{name, "merge", 1, []string{"--merge"}} }

// manifest returns a Job as YAML, with the user's patch.
func (k *Kubernetes) manifest(ctx context.Context, j job) (string, error) {
	quote := strconv.QuoteToASCII // YAML has all its escapes
	var command []string
	for _, word := range k.task() {
		command = append(command, quote(strings.ReplaceAll(word, "$", "$$"))) // $$ is $, and starts no variable
	}
	for _, word := range j.arguments {
		command = append(command, quote(word))
	}
	text := strings.NewReplacer(
		"{name}", j.name, "{labels}", "{"+sweepLabel+": "+k.Sweep.Name+"}", "{annotations}", "{"+workAnnotation+": "+quote(j.work)+"}",
		"{completions}", fmt.Sprint(j.pods), "{parallelism}", fmt.Sprint(min(j.pods, cmp.Or(k.AtOnce, j.pods))),
		"{user}", k.user(), "{image}", quote(k.Image), "{command}", strings.Join(command, ", "), "{claim}", quote(k.Claim),
	).Replace(jobTemplate)
	if k.Patch == "" {
		return text, nil
	}
	return k.kubectl(ctx, text, "patch", "--local", "--filename=-", "--patch-file="+k.Patch, "--output=yaml")
}

// user lets the pods write into a folder that this process has made.
func (k *Kubernetes) user() string {
	if k.MountedAt == "" || os.Getuid() <= 0 {
		return "{}"
	}
	return fmt.Sprintf("{runAsUser: %d, runAsGroup: %d}", os.Getuid(), os.Getgid())
}

// Describe prints the Job of the shards and that of the merge.
func (k *Kubernetes) Describe(ctx context.Context, shards []int64) (string, error) {
	text, err := k.manifest(ctx, mergeJob(k.Sweep.Name+"-merge-1"))
	if err != nil || len(shards) == 0 {
		return text, err
	}
	first, err := k.manifest(ctx, k.shardsJob(k.Sweep.Name+"-shards-1", shards))
	return first + "---\n# This Job is created when all shards are complete.\n" + text, err
}

//go:build unix

package cli_test

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"nines/experiments/cli"
)

// realLab skips the test, unless .ci/scheduler has started a scheduler for it. Its shards take
// some seconds, so that they can be disturbed.
func realLab(t *testing.T, scheduler, configuration string) *lab {
	if os.Getenv("NINES_SCHEDULER") != scheduler || os.Getenv(configuration) == "" {
		t.Skip("needs a real scheduler: .ci/long " + scheduler)
	}
	return newLab(t, "--set", "measure.to=100s", "--replications", "48")
}

func (l *lab) output(program string, args ...string) string {
	l.Helper()
	out, err := exec.Command(program, args...).CombinedOutput()
	if err != nil {
		l.Fatalf("%s %q: %v\n%s", program, args, err, out)
	}
	return strings.TrimSpace(string(out))
}

// until waits. The time-out of the whole test ends it if nothing happens.
func until(happened func() bool) {
	for !happened() {
		time.Sleep(20 * time.Millisecond)
	}
}

func (l *lab) untilMidRun(out string, shard int) {
	until(func() bool {
		return strings.Count(l.read(fmt.Sprintf("%s.shards/%d.partial/runs.csv", out, shard)), "\n") > 2
	})
}

// slurmTask returns the name of the active task of a shard.
func (l *lab) slurmTask(shard int) (name string) {
	until(func() bool {
		for name = range strings.FieldsSeq(l.output("squeue", "--noheader", "--array", "--format=%i")) {
			if strings.HasSuffix(name, fmt.Sprint("_", shard)) {
				return true
			}
		}
		return false
	})
	return name
}

// slurmJobs counts the tasks that were submitted lately with a comment.
func (l *lab) slurmJobs(comment string) int {
	return strings.Count(l.output("squeue", "--noheader", "--array", "--states=all", "--format=%k"), comment)
}

func TestRealSlurmRequeues(t *testing.T) {
	l, out := realLab(t, "slurm", "SLURM_CONF"), awkward+"/out"
	demand := l.unsharded(out)
	l.env = append(l.env, "SBATCH_JOB_NAME=other", "SQUEUE_PARTITION=other")
	sweep := l.start("--on", "slurm", "--shards", "3", "-o", out, "--option", "--comment="+awkward, "--option", "--time=10")
	l.untilMidRun(out, 2)
	task := l.slurmTask(2)
	l.output("scontrol", "requeue", task)
	l.write(l.sweep[1], "this is no scenario any more")
	l.write("times.csv", "ms\n1\n")
	// A requeued task may wait for minutes.
	until(func() bool { return exec.Command("scontrol", "update", "JobId="+task, "StartTime=now").Run() == nil })
	demand(sweep.ends(cli.Failed))
	if log := l.read(out + ".shards/logs/2.log"); !strings.Contains(log, "DUE TO JOB REQUEUE") || !strings.Contains(log, "nines: kept ") {
		t.Errorf("the task did not go on where it was:\n%s", log)
	}
	until(func() bool { return l.output("squeue", "--noheader") == "" })
	if states := l.output("squeue", "--noheader", "--array", "--states=failed"); strings.Contains(states, "nines") || l.slurmJobs(awkward) != 4 {
		t.Errorf("%d jobs have the comment, want 4; these failed:\n%s", l.slurmJobs(awkward), states)
	}
	t.Logf("%s\n%s", &sweep.said, l.read(out+".shards/logs/2.log"))
}

func TestRealSlurmResumes(t *testing.T) {
	l, out := realLab(t, "slurm", "SLURM_CONF"), `back\slash %a`
	demand := l.unsharded(out)
	on := []string{"--on", "slurm", "--shards", "4", "--at-once", "1", "-o", out, "--option", "--comment=resumed"}
	sweep := l.start(on...)
	l.untilMidRun(out, 1)
	until(func() bool { return l.slurmJobs("resumed") == 5 })
	l.must(sweep.command.Process.Signal(os.Interrupt))
	sweep.ends(cli.Interrupted, "the submitted jobs keep running", "--resume", "scancel --name=")
	l.start(on...).ends(cli.Misused, "resume it (--resume)")

	on = append(on, "--resume")
	sweep = l.start(on...)
	l.untilMidRun(out, 2)
	if n := l.slurmJobs("resumed"); n != 5 {
		t.Errorf("%d jobs after coming back, want 5", n)
	}
	l.output("scancel", l.slurmTask(2), l.slurmTask(4)) // one runs, one waits
	sweep.ends(cli.Internal, "2 of 4 shards are not complete: 2,4", "shard 2 failed (CANCELLED)", "the runs so far are in", "logs/2.log")
	t.Log(&sweep.said)
	demand(l.start(on...).ends(cli.Failed, "submitted shards 2,4"))
}

func TestRealSlurmRefuses(t *testing.T) {
	l := realLab(t, "slurm", "SLURM_CONF")
	on := []string{"--on", "slurm", "--shards", "2", "-o", "out"}
	l.start(append(on, "--replications", "600", "--shards", "1001")...).ends(cli.Misused, "use --shards 1000 or fewer", "nothing was submitted")
	l.start(append(on, "--option", "--partition=none")...).ends(cli.Misused, "invalid partition", "nothing was submitted")
	l.start(append(on, "--program", "/no/nines")...).ends(cli.Internal, "shard 1 failed (FAILED)", "/no/nines: not found")
}

// The QOS "small" allows two queued jobs of ten minutes.
func TestRealSlurmLimits(t *testing.T) {
	l := realLab(t, "slurm", "SLURM_CONF")
	demand := l.unsharded("out")
	on := []string{"--on", "slurm", "--shards", "2", "-o", "out", "--resume", "--option", "--qos=small", "--option"}
	l.start(append(on, "--time=11")...).ends(cli.Internal, "shard 1 cannot start, and is still queued (QOSMaxWallDurationPerJobLimit)")
	l.output("scancel", "--qos=small")
	sweep := l.start(append(on, "--time=10")...)
	demand(sweep.ends(cli.Failed, "QOSMaxSubmitJobPerUserLimit", "submitted again when the shards are complete"))
	t.Log(&sweep.said)
}

func TestRealSlurmFederation(t *testing.T) {
	l := realLab(t, "slurm", "SLURM_CONF")
	demand := l.unsharded("out")
	l.output("sacctmgr", "--immediate", "add", "federation", "both", "clusters=test,sibling")
	defer l.output("sacctmgr", "--immediate", "delete", "federation", "both")
	until(func() bool { return strings.Contains(l.output("scontrol", "show", "federation"), "Synced:Yes") })
	sweep := l.start("--on", "slurm", "--shards", "1", "-o", "out")
	l.untilMidRun("out", 1)
	l.output("scontrol", "update", "PartitionName=all", "State=DOWN")
	until(func() bool { return l.read("out.shards/1/shard.json") != "" })

	// An ordinary job moves to the sibling now. The merge does not.
	l.output("sbatch", "--wait", "--output="+l.path("moved"), "--wrap=sleep 10; echo $SLURM_CLUSTER_NAME")
	if moved, log := l.read("moved"), l.read("out.shards/logs/merge.log"); moved != "sibling\n" || log != "" {
		t.Errorf("an ordinary job ran on %q, and the merge said %q", moved, log)
	}
	t.Log(l.output("squeue", "--all", "--states=all", "--name=wrap"))
	l.output("scontrol", "update", "PartitionName=all", "State=UP")
	demand(sweep.ends(cli.Failed))
}

// pod is what the stand-in for a kubelet reads.
type pod struct {
	Metadata struct {
		Name        string
		Annotations map[string]string
	}
	Spec podSpec
}

// kubelet runs the command of each pod of a namespace as a local process, in the folder that
// stands for the volume. No container is run.
type kubelet struct {
	*lab
	namespace string
	mutex     sync.Mutex
	started   []string                      // the work and index of each pod
	stop      map[string]context.CancelFunc // by the same
}

// mockExec does what a kubelet does for kubectl exec. The real kubectl goes first, and must get
// past the authorization, to where the API server looks for the node.
const mockExec = `[ "$2" = exec ] || exec %[1]q "$@"
said=$(%[1]q "$@" 2>&1 </dev/null)
case $said in *'does not have a host assigned'*) ;; *) echo "$said" >&2; exit 1 ;; esac
while [ "$1" != -- ]; do shift; done
shift; cd "$LAB/volume" && exec "$@"`

func newKubelet(t *testing.T, namespace string) *kubelet {
	k := &kubelet{lab: realLab(t, "kubernetes", "KUBECONFIG"), namespace: "--namespace=" + namespace, stop: make(map[string]context.CancelFunc)}
	real, err := exec.LookPath("kubectl")
	k.must(err)
	k.mock("kubectl", fmt.Sprintf(mockExec, real))
	k.must(os.Mkdir(k.path("volume"), 0o777))
	k.output("kubectl", "create", "namespace", namespace)
	until(func() bool {
		return exec.Command("kubectl", k.namespace, "get", "serviceaccount", "default").Run() == nil
	})
	// nines is the user ada, who has only the Role of the manual.
	k.env = append(k.env, "KUBECONFIG="+os.Getenv("KUBECONFIG")+"-ada")
	k.write("role.yaml", os.Getenv("NINES_ROLE"))
	k.output("kubectl", k.namespace, "apply", "--filename="+k.path("role.yaml"))
	k.output("kubectl", k.namespace, "create", "rolebinding", "nines", "--role=nines", "--user=ada")
	return k
}

func (k *kubelet) on(out string, more ...string) []string {
	return append([]string{"--on", "kubernetes", "--shards", "3", "-o", out, "--image", "lab/nines", "--volume", "data", "--option", k.namespace}, more...)
}

func (k *kubelet) pods() []pod {
	var list struct{ Items []pod }
	out, _ := exec.Command("kubectl", k.namespace, "get", "pods", "--output=json").Output()
	_ = json.Unmarshal(out, &list) // the next look may succeed
	return list.Items
}

// serve starts pods until the test is over.
func (k *kubelet) serve() {
	var all sync.WaitGroup
	k.Cleanup(all.Wait)
	all.Go(func() {
		for seen := make(map[string]bool); k.Context().Err() == nil; time.Sleep(200 * time.Millisecond) {
			for _, p := range k.pods() {
				if !seen[p.Metadata.Name] {
					seen[p.Metadata.Name] = true
					all.Go(func() { k.run(p) })
				}
			}
		}
	})
}

func (k *kubelet) run(p pod) {
	index := p.Metadata.Annotations["batch.kubernetes.io/job-completion-index"]
	words, what := expanded(p.Spec.Containers[0].Command, index), p.Metadata.Annotations["nines/work"]+"@"+index
	ctx, stop := context.WithCancel(k.Context())
	defer stop()
	k.mutex.Lock()
	k.started, k.stop[what] = append(k.started, what), stop
	k.mutex.Unlock()
	status := func(text string) { // a pod may be gone by now
		_ = exec.Command("kubectl", k.namespace, "patch", "pod", p.Metadata.Name, "--subresource=status", "--type=merge", `--patch={"status":`+text+"}").Run()
	}
	status(`{"phase":"Running"}`)
	process := exec.CommandContext(ctx, words[0], words[1:]...)
	process.Dir = k.path("volume")
	log, err := process.CombinedOutput()
	if len(p.Spec.Containers) > 1 {
		const rest = `"image":"","imageID":"","ready":false,"restartCount":0`
		status(fmt.Sprintf(`{"containerStatuses":[{"name":"nines",%s,"state":{"terminated":{"exitCode":%d,"reason":"Error"}}},
			{"name":"proxy",%[1]s,"state":{"running":{}}}]}`, rest, process.ProcessState.ExitCode()&0xff))
		return
	}
	if err == nil {
		status(`{"phase":"Succeeded"}`)
		return
	}
	message, _ := json.Marshal(string(log))
	status(fmt.Sprintf(`{"phase":"Failed","containerStatuses":[{"name":"nines","image":"","imageID":"","ready":false,"restartCount":0,
		"state":{"terminated":{"exitCode":%d,"reason":"Error","message":%s}}}]}`, process.ProcessState.ExitCode()&0xff, message))
}

func (k *kubelet) demandStarted(want ...string) {
	k.Helper()
	k.mutex.Lock()
	defer k.mutex.Unlock()
	if got := slices.Sorted(slices.Values(k.started)); !slices.Equal(got, want) {
		k.Errorf("pods were started for %q, want %q", got, want)
	}
}

func TestRealKubernetesReplacesAPod(t *testing.T) {
	k, out := newKubelet(t, "replaces"), "volume/"+awkward
	demand := k.unsharded(out)
	k.write("patch.yaml", "spec: {template: {spec: {containers: [{name: nines, resources: {limits: {cpu: 2}}}]}}}")
	on := k.on(out, "--mounted-at", "volume", "--patch", "patch.yaml")
	sweep := k.start(on...)
	until(func() bool { return len(k.pods()) == 3 })
	k.must(sweep.command.Process.Signal(os.Interrupt))
	sweep.ends(cli.Interrupted, "the merge starts when you reattach", "kubectl --namespace=replaces delete jobs")
	if got := k.output("kubectl", k.namespace, "get", "pods", "--output=jsonpath={..limits.cpu}"); got != "2 2 2" {
		t.Errorf("the patch gives the limits %q", got)
	}
	sweep = k.start(append(on, "--resume")...)
	k.serve()
	k.untilMidRun(out, 2)
	k.mutex.Lock()
	k.stop["1-3@1"]()
	k.mutex.Unlock()
	demand(sweep.ends(cli.Failed))
	k.demandStarted("1-3@0", "1-3@1", "1-3@1", "1-3@2", "merge@0")
	t.Log(&sweep.said)
}

func TestRealKubernetesResumes(t *testing.T) {
	k, out := newKubelet(t, "resumes"), "volume/out"
	demand := k.unsharded(out)
	on := k.on(out, "--mounted-at", "volume", "--at-once", "2")
	sweep := k.start(on...)
	until(func() bool { return len(k.pods()) == 2 })
	k.output("kubectl", k.namespace, "delete", "jobs", "--all")
	sweep.ends(cli.Internal, "3 of 3 shards are not complete", "it was cancelled")

	on = append(on, "--resume")
	k.write(out+".shards/2/in the way", "")
	k.serve()
	sweep = k.start(on...)
	sweep.ends(cli.Internal, "1 of 3 shards is not complete: 2", "shard 2 failed (Error, exit code 2)", "is not empty", "kubectl --namespace=resumes logs nines-")
	t.Log(&sweep.said)
	k.must(os.RemoveAll(k.path(out + ".shards/2")))
	demand(k.start(on...).ends(cli.Failed, "submitted shard 2"))
	k.demandStarted("1-3@0", "1-3@1", "1-3@2", "2@0", "merge@0")
}

func TestRealKubernetesWithoutAMount(t *testing.T) {
	k, out := newKubelet(t, "unmounted"), awkward
	demand := k.unsharded(out)
	k.serve()
	sweep := k.start(k.on(out)...)
	demand(sweep.ends(cli.Failed))
	if jobs := k.output("kubectl", k.namespace, "get", "jobs", "--output=name"); strings.Contains(jobs, "ferry") {
		t.Errorf("a ferry is left:\n%s", jobs)
	}
	t.Log(&sweep.said)
}

func TestRealKubernetesWithSidecars(t *testing.T) {
	k, out := newKubelet(t, "sidecars"), "volume/out"
	demand := k.unsharded(out)
	k.write("patch.yaml", "spec: {template: {spec: {containers: [{name: nines}, {name: proxy, image: proxy}]}}}")
	on := k.on(out, "--mounted-at", "volume", "--patch", "patch.yaml", "--at-once", "2", "--resume")
	sweep := k.start(on...)
	until(func() bool { return len(k.pods()) == 2 })
	k.write(out+".shards/3/in the way", "")
	k.serve()
	sweep.ends(cli.Internal, "a new Job runs the remaining shards: 3", "shard 3 failed (Error, exit code 2)")
	t.Log(&sweep.said)
	k.must(os.RemoveAll(k.path(out + ".shards/3")))
	demand(k.start(on...).ends(cli.Failed, "submitted shard 3"))
	k.demandStarted("1-3@0", "1-3@1", "3@0", "3@0", "merge@0")
	if jobs := k.output("kubectl", k.namespace, "get", "jobs", "--output=name"); jobs != "" {
		t.Errorf("these run for ever:\n%s", jobs)
	}
}

// Without any one verb of the Role, the API server refuses something.
func TestRealKubernetesNeedsTheWholeRole(t *testing.T) {
	k := newKubelet(t, "least")
	k.sweep = append(k.sweep, "--replications", "2")
	k.serve()
	var role struct {
		Rules []struct{ Resources, Verbs []string }
	}
	k.must(json.Unmarshal([]byte(k.output("kubectl", k.namespace, "get", "role", "nines", "--output=json")), &role))
	for i, rule := range role.Rules {
		for j, verb := range rule.Verbs {
			k.output("kubectl", k.namespace, "patch", "role", "nines", "--type=json", fmt.Sprintf(`--patch=[{"op":"replace","path":"/rules/%d/verbs/%d","value":"none"}]`, i, j))
			code := cli.Misused
			if verb == "delete" { // the sweep ends, and leaves Jobs behind
				code = cli.Failed
			}
			k.start(k.on(fmt.Sprint("out", i, j))...).ends(code, fmt.Sprintf("cannot %s resource %q", verb, rule.Resources[0]))
			k.output("kubectl", k.namespace, "apply", "--filename="+k.path("role.yaml"))
		}
	}
}

func TestRealKubernetesRefuses(t *testing.T) {
	k := newKubelet(t, "refuses")
	on := k.on("volume/out", "--mounted-at", "volume")
	k.write("patch.yaml", "spec: {template: {spec: {restartPolicy: Always}}}")
	k.start(append(on, "--patch", "patch.yaml")...).ends(cli.Misused, "restartPolicy", "nothing was submitted")
	// This Job is accepted, and its pods are not.
	k.start(append(on, "--image", " padded")...).ends(cli.Internal, "shard 1 cannot start, and is still queued (no pod yet")
}

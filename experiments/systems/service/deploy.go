package service

import (
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/param"
	"nines/nodes/operations/deployment"
)

// operations are the parameters of whoever runs the service.
type operations struct {
	deploy     *deploy
	autoscale  *autoscale
	redispatch *bool
	hosts      []experiments.Site // that its key on names; nil without it
}

func (o *options) operating() []param.Param {
	return []param.Param{
		{Name: "redispatch", Value: param.Maybe(&o.redispatch, param.Bool), Idle: param.Unless(func() bool { return o.Machines() > 1 || o.deployed() }, "there is one machine"),
			Doc: "true: the balancer sends a request that a machine refuses, or a read that it breaks off, to another one, as nginx does; false: the request fails, as with kube-proxy. With forward, it only says where the retries go; default: true, but false with deploy or autoscale"},
		{Name: "deploy", Value: param.MaybeGroup(&o.deploy, "start"),
			Doc: "the service is a Kubernetes deployment, and machines counts its pods. Its processes are probed, restarted and replaced, and the faults release and maintenance apply; default: nobody looks after it"},
		{Name: "autoscale", Value: param.MaybeGroup(&o.autoscale, "max"),
			Doc: "a horizontal pod autoscaler adds and removes pods by their use of the CPU; machines is then the number at the start; it implies deploy; default: the number stays"},
	}
}

func (o *operations) deployed() bool { return o.deploy != nil || o.autoscale != nil }

// HasKubelets tells that the key supervisor has no effect.
func (o *operations) HasKubelets() bool { return o.deployed() }

func (o *operations) redispatches() bool {
	if o.redispatch == nil {
		return !o.deployed()
	}
	return *o.redispatch
}

// deploy is a deployment.
type deploy struct {
	deployment.Options
	readiness         *readiness
	liveness, startup *probe
	shutdown          deployment.Shutdown
	canary            *canary
	rollback          *rollback
	budget            *budget
	spares            []param.Site // nil: enough
	scheduling
}

func quota(q *deployment.Quota) param.Value { return param.IntOrPercent(&q.Value, &q.Percent) }

func (d *deploy) Params() []param.Param {
	span := func(into *time.Duration) param.Value { return param.Duration(into, 0, param.Day) }
	return append([]param.Param{
		{Name: "start", Value: param.Times(&d.Start), Doc: "time from the start of a process until it listens; the first pods are running already; default: no time"},
		{Name: "readiness", Value: param.MaybeGroup(&d.readiness, "period"), Doc: "a pod gets requests only while it passes this probe; default: from the start of its process, even if that does not listen yet"},
		{Name: "liveness", Value: param.MaybeGroup(&d.liveness, "period"), Doc: "a process that fails this probe is ended and restarted; default: only one that has died is restarted"},
		{Name: "startup", Value: param.MaybeGroup(&d.startup, "period"), Doc: "the other probes wait until a process has passed this one; a process that fails it is restarted; default: none"},
		{Name: "pre-stop", Value: span(&d.PreStop), Default: "0s", Doc: "how long a pod that is to end goes on serving before it gets SIGTERM: the sleep of a preStop hook"},
		{Name: "sigterm", Value: param.Choice(&d.shutdown, "finish exit ignore", deployment.Finish, deployment.Exit, deployment.Ignore), Default: "finish",
			Doc: "what a process does on SIGTERM; finish: it refuses new requests, answers the others and ends; exit: it ends at once; ignore: it serves until it is killed"},
		{Name: "grace", Value: span(&d.Grace), Default: "30s", Doc: "time after which a process that is to end is killed, with pre-stop: terminationGracePeriodSeconds"},
		{Name: "propagation", Value: span(&d.Propagation), Default: "1s", Doc: "time until the balancers hear that a pod is ready, is no longer ready, or ends"},
		{Name: "max-surge", Value: quota(&d.Surge), Default: "25%", Doc: "pods that a rollout may add to the replicas; a share is rounded up"},
		{Name: "max-unavailable", Value: quota(&d.Unavailable), Default: "25%", Doc: "replicas that may be unavailable during a rollout; a share is rounded down"},
		{Name: "min-ready", Value: span(&d.MinReady), Default: "0s", Doc: "how long a new pod must have been ready before a rollout counts it as available"},
		{Name: "progress-deadline", Value: param.Duration(&d.ProgressDeadline, time.Second, param.Day), Default: "10m",
			Doc: "a rollout that makes no progress for this long is reported as stalled; only with rollback or canary is it taken back"},
		{Name: "canary", Value: param.MaybeGroup(&d.canary, "for"), Doc: "a few pods try a new version before the others get it; it implies rollback; default: all get it"},
		{Name: "rollback", Value: param.MaybeGroup(&d.rollback, "errors"),
			Doc: "the controller scrapes the pods of a new version, and goes back to the former one if they fail, are slow, restart or stall; default: it never goes back, as in Kubernetes"},
		{Name: "budget", Value: param.MaybeGroup(&d.budget, "max-unavailable"), Doc: "the pod disruption budget; it holds back maintenance, but neither releases nor crashes; default: none"},
		{Name: "node-grace", Value: param.Duration(&d.NodeGrace, time.Second, param.Day), Default: "50s", Doc: "time after which the pod of a silent machine is no longer ready; before Kubernetes 1.32 it was 40s"},
		{Name: "toleration", Value: span(&d.Toleration), Default: "5m", Doc: "time from then until the pod is replaced on another machine"},
		{Name: "spares", Value: param.Places(&d.spares), Doc: "empty machines on which new pods can run; a pod that finds none waits; default: as many as are ever needed, at the sites that have machines"},
	}, d.schedulingParams()...)
}

// probe is a liveness or a startup probe.
type probe struct{ deployment.Probe }

func (p *probe) Params() []param.Param {
	return []param.Param{
		{Name: "period", Value: param.Duration(&p.Period, 100*time.Millisecond, param.Day), Default: "10s", Doc: "time between two probes"},
		{Name: "timeout", Value: param.Duration(&p.Timeout, time.Millisecond, param.Day), Default: "1s", Doc: "time after which a probe fails",
			Idle: param.Unless(p.needsProcess, "the kernel of the same machine answers a tcp probe at once")},
		{Name: "failure-threshold", Value: param.Int(&p.Failures, 1, 1000), Default: "3", Doc: "failures in a row that count"},
		{Name: "initial-delay", Value: param.Duration(&p.InitialDelay, 0, param.Day), Default: "0s", Doc: "a process that is younger is not probed"},
		{Name: "probe", Value: param.Choice(&p.Depth, "request connect tcp deep", deployment.Handled, deployment.Connected, deployment.Accepted, deployment.Deep), Default: "request",
			Doc: "request: a probe waits for a thread or core, as httpGet does; connect: the process only has to accept a connection; tcp: the kernel does, as with tcpSocket, so a frozen process passes; deep: it is a read with its service time and all its calls, so it fails with a dependency"},
	}
}

// needsProcess tells whether the process answers the probe, and not the kernel.
func (p *probe) needsProcess() bool { return p.Depth != deployment.Accepted }

// readiness is the one probe that can need several successes.
type readiness struct{ probe }

func (r *readiness) Params() []param.Param {
	table := r.probe.Params()
	threshold := slices.IndexFunc(table, func(p param.Param) bool { return p.Name == "failure-threshold" })
	table[threshold].Idle = param.Unless(r.needsProcess, "a ready pod passes a tcp probe until its process ends, and is then unready at once")
	return append(table, param.Param{Name: "success-threshold", Value: param.Int(&r.Successes, 1, 1000), Default: "1", Doc: "successes in a row that make a pod ready"})
}

type canary struct {
	deployment.Canary
	alone bool // the service never has a second pod
}

func (c *canary) Params() []param.Param {
	return []param.Param{
		{Name: "for", Value: param.Duration(&c.For, time.Second, param.Day), Default: "5m", Doc: "how long they are watched when they are available; without the requests for one judgement it goes on, until the progress-deadline takes the version back"},
		{Name: "pods", Value: quota(&c.Pods), Default: "1", Idle: param.Unless(func() bool { return !c.alone }, "there is one pod"),
			Doc: "pods that get the version first, in the place of old ones; a share is rounded up"},
	}
}

type rollback struct{ deployment.Rollback }

func (r *rollback) Params() []param.Param {
	return []param.Param{
		{Name: "errors", Value: param.Share(&r.Errors), Default: "5%", Doc: "a version of whose requests more fail is taken back, whatever the cause"},
		{Name: "latency", Value: param.Duration(&r.Latency, time.Millisecond, param.Day), Doc: "a request that takes longer is slow; it must be a bucket of the histogram, such as 100ms or 250ms; default: none is"},
		{Name: "slow", Value: param.Share(&r.Slow), Default: "1%", Doc: "a version of whose requests more are slow is taken back", Idle: param.Unless(func() bool { return r.Latency > 0 }, "latency is not set")},
		{Name: "restarts", Value: param.Int(&r.Restarts, 1, 1_000_000), Default: "2", Doc: "a version is taken back when its processes have ended so often, all pods together"},
		{Name: "interval", Value: param.Duration(&r.Interval, 100*time.Millisecond, param.Day), Default: "15s", Doc: "time between two scrapes"},
		{Name: "requests", Value: param.Int(&r.Requests, 1, 1_000_000), Default: "100", Doc: "requests that a judgement needs; fewer are kept for the next scrape"},
		{Name: "watch", Value: param.Duration(&r.Watch, 0, param.Day), Default: "1m", Doc: "for how long after its rollout a version is still judged"},
	}
}

type budget struct{ least, most *deployment.Quota }

func (b *budget) Params() []param.Param {
	return []param.Param{
		{Name: "max-unavailable", Value: param.Maybe(&b.most, quota), Doc: "replicas that may be missing after an eviction; a share is rounded up"},
		{Name: "min-available", Value: param.Maybe(&b.least, quota), Doc: "pods that must be ready after an eviction; a share is rounded up"},
	}
}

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
			Doc: "whether the load balancer retries on another machine when a machine refuses the connection, or drops it during a read; true: it does, like nginx; " +
				"false: the request fails, as with kube-proxy. Error responses, such as for a full queue, are retried only with `forward.retry-on`. " +
				"If `forward` is set, this key only decides which machine gets the retries; " +
				"default: true, but false with `deploy` or `autoscale`"},
		{Name: "deploy", Label: "deployment", Value: param.MaybeGroup(&o.deploy, "start"),
			Doc: "run the service as a Kubernetes Deployment, with `machines` as the number of pods. " +
				"Pods are probed, restarted and replaced, and the faults `release` and `maintenance` can target the service; default: no orchestrator"},
		{Name: "autoscale", Label: "autoscaler", Value: param.MaybeGroup(&o.autoscale, "max"),
			Doc: "a horizontal pod autoscaler, which adds and removes pods based on CPU utilisation. `machines` is then the initial number of pods. Implies `deploy`; default: no autoscaling"},
	}
}

func (o *operations) deployed() bool { return o.deploy != nil || o.autoscale != nil }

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
		{Name: "start", Label: "pod startup time", Value: param.Times(&d.Start), Doc: "startup time: how long a new process takes to begin accepting requests. The initial pods are already running when the run begins; default: no time"},
		{Name: "readiness", Label: "readiness probe", Value: param.MaybeGroup(&d.readiness, "period"), Doc: "readiness probe: a pod gets requests only while it passes; default: a pod gets requests as soon as its process starts, even before it is listening"},
		{Name: "liveness", Label: "liveness probe", Value: param.MaybeGroup(&d.liveness, "period"), Doc: "liveness probe: a process that fails it is terminated and restarted; default: a process is restarted only after it exits or crashes"},
		{Name: "startup", Label: "startup probe", Value: param.MaybeGroup(&d.startup, "period"), Doc: "startup probe: the other probes begin only after a process has passed it. A process that fails it is restarted; default: none"},
		{Name: "pre-stop", Label: "pre-stop delay", Value: span(&d.PreStop), Default: "0s", Doc: "how long a terminating pod keeps serving before it gets SIGTERM, like a sleep in a preStop hook"},
		{Name: "sigterm", Label: "action on SIGTERM", Value: param.Choice(&d.shutdown, "finish exit ignore", deployment.Finish, deployment.Exit, deployment.Ignore), Default: "finish",
			Doc: "what a process does on SIGTERM; finish: it refuses new requests, completes those in progress, and exits; exit: it exits immediately; ignore: it keeps serving until it is killed"},
		{Name: "grace", Label: "termination grace period", Value: span(&d.Grace), Default: "30s", Doc: "terminationGracePeriodSeconds: how long a terminating pod has before its process is killed. This time includes `pre-stop`"},
		{Name: "propagation", Label: "endpoint propagation time", Value: span(&d.Propagation), Default: "1s", Doc: "how long it takes the load balancers to learn that a pod is ready, no longer ready, or terminating"},
		{Name: "max-surge", Label: "rollout surge limit", Value: quota(&d.Surge), Default: "25%", Doc: "how many pods above the desired number may exist during a rollout. A percentage is rounded up"},
		{Name: "max-unavailable", Label: "unavailable pods in rollout", Value: quota(&d.Unavailable), Default: "25%", Doc: "how many of the desired pods may be unavailable during a rollout. A percentage is rounded down"},
		{Name: "min-ready", Label: "minimum ready time", Value: span(&d.MinReady), Default: "0s", Doc: "how long a new pod must have been ready before a rollout counts it as available"},
		{Name: "progress-deadline", Label: "progress deadline", Value: param.Duration(&d.ProgressDeadline, time.Second, param.Day), Default: "10m",
			Doc: "a rollout that makes no progress for this long is reported as stalled. It is rolled back only if `rollback` or `canary` is set"},
		{Name: "canary", Label: "canary", Value: param.MaybeGroup(&d.canary, "for"), Doc: "canary release: a few pods run a new version before it is rolled out to the rest. Implies `rollback`; default: no canary"},
		{Name: "rollback", Label: "rollback", Value: param.MaybeGroup(&d.rollback, "errors"),
			Doc: "automatic rollback: the controller scrapes the pods of a new version, and restores the previous version if they return errors, are slow or restart, or if the rollout stalls; " +
				"default: no automatic rollback, as in Kubernetes"},
		{Name: "budget", Label: "disruption budget", Value: param.MaybeGroup(&d.budget, "max-unavailable"), Doc: "the pod disruption budget. It limits evictions by the `maintenance` fault, but does not apply to releases or crashes; default: none"},
		{Name: "node-grace", Label: "node grace period", Value: param.Duration(&d.NodeGrace, time.Second, param.Day), Default: "50s", Doc: "how long a machine must be unreachable before its pods are marked not ready. Before Kubernetes 1.32 the default was 40s"},
		{Name: "toleration", Label: "toleration time", Value: span(&d.Toleration), Default: "5m", Doc: "how long after `node-grace` has expired the pods of an unreachable machine are replaced on other machines"},
		{Name: "spares", Label: "spare machines", Value: param.Places(&d.spares), Doc: "empty machines on which new pods can run. A pod waits if no machine is free; default: as many as needed, at the sites where the service has machines"},
	}, d.schedulingParams()...)
}

// probe is a liveness or a startup probe.
type probe struct{ deployment.Probe }

func (p *probe) Params() []param.Param {
	return []param.Param{
		{Name: "period", Value: param.Duration(&p.Period, 100*time.Millisecond, param.Day), Default: "10s", Doc: "time between two probes"},
		{Name: "timeout", Value: param.Duration(&p.Timeout, time.Millisecond, param.Day), Default: "1s", Doc: "how long the kubelet waits for a response before the probe fails",
			Idle: param.Unless(p.needsProcess, "the local kernel responds to a tcp probe immediately")},
		{Name: "failure-threshold", Label: "failed %ss", Value: param.Int(&p.Failures, 1, 1000), Default: "3", Doc: "number of consecutive failed probes after which the kubelet acts: it marks the pod not ready (readiness), or restarts the process (liveness, startup)"},
		{Name: "initial-delay", Label: "%s delay", Value: param.Duration(&p.InitialDelay, 0, param.Day), Default: "0s", Doc: "how long after the start of a process the probes begin"},
		{Name: "probe", Label: "%s type", Value: param.Choice(&p.Depth, "request connect tcp deep", deployment.Handled, deployment.Connected, deployment.Accepted, deployment.Deep), Default: "request",
			Doc: "what the probe tests; request: it queues for a thread or core, like httpGet; connect: the process only has to accept a connection; " +
				"tcp: the kernel accepts the connection, as with tcpSocket, so a paused process passes; " +
				"deep: it is a full read request, with its service time and all its calls, so it fails when a dependency fails"},
	}
}

// needsProcess tells whether the process answers the probe, and not the kernel.
func (p *probe) needsProcess() bool { return p.Depth != deployment.Accepted }

// readiness is the one probe that can need several successes.
type readiness struct{ probe }

func (r *readiness) Params() []param.Param {
	table := r.probe.Params()
	threshold := slices.IndexFunc(table, func(p param.Param) bool { return p.Name == "failure-threshold" })
	table[threshold].Idle = param.Unless(r.needsProcess, "a ready pod passes a tcp probe until its process exits, and is then marked not ready immediately")
	return append(table, param.Param{Name: "success-threshold", Label: "successful %ss", Value: param.Int(&r.Successes, 1, 1000), Default: "1", Doc: "number of consecutive successful probes after which a pod is ready"})
}

type canary struct {
	deployment.Canary
	alone bool // the service never has a second pod
}

func (c *canary) Params() []param.Param {
	return []param.Param{
		{Name: "for", Label: "canary time", Value: param.Duration(&c.For, time.Second, param.Day), Default: "5m", Doc: "how long the canary pods are observed once they are available. " +
			"If they have served too few requests for an analysis (`rollback.requests`), observation continues until they have, or until `progress-deadline` rolls the version back"},
		{Name: "pods", Value: quota(&c.Pods), Default: "1", Idle: param.Unless(func() bool { return !c.alone }, "there is one pod"),
			Doc: "number of canary pods. They replace pods of the old version. A percentage is rounded up"},
	}
}

type rollback struct{ deployment.Rollback }

func (r *rollback) Params() []param.Param {
	return []param.Param{
		{Name: "errors", Label: "rollback error threshold", Value: param.Share(&r.Errors), Default: "5%", Doc: "roll back if the new pods answer more than this share of their requests with a server error, even one caused by a dependency"},
		{Name: "latency", Label: "rollback latency threshold", Value: param.Duration(&r.Latency, time.Millisecond, param.Day), Doc: "requests that take longer than this count as slow. It must be a bucket boundary of the latency histogram, such as 100ms or 250ms; default: latency is not checked"},
		{Name: "slow", Label: "rollback slow share", Value: param.Share(&r.Slow), Default: "1%", Doc: "roll back if more than this share of the new version's requests take longer than `latency`", Idle: param.Unless(func() bool { return r.Latency > 0 }, "latency is not set")},
		{Name: "restarts", Value: param.Int(&r.Restarts, 1, 1_000_000), Default: "2", Doc: "roll back once the new version's processes have exited this many times, summed over all pods"},
		{Name: "interval", Label: "rollback check interval", Value: param.Duration(&r.Interval, 100*time.Millisecond, param.Day), Default: "15s", Doc: "time between two scrapes"},
		{Name: "requests", Label: "rollback minimum requests", Value: param.Int(&r.Requests, 1, 1_000_000), Default: "100", Doc: "minimum number of requests for an analysis of the new version. If a scrape finds fewer, they carry over to the next scrape"},
		{Name: "watch", Label: "rollback watch time", Value: param.Duration(&r.Watch, 0, param.Day), Default: "1m", Doc: "how long the controller keeps analysing a new version after its rollout has finished"},
	}
}

type budget struct{ least, most *deployment.Quota }

func (b *budget) Params() []param.Param {
	return []param.Param{
		{Name: "max-unavailable", Label: "unavailable pod limit", Value: param.Maybe(&b.most, quota), Doc: "maximum number of pods that may be unavailable after an eviction. A percentage is rounded up"},
		{Name: "min-available", Label: "minimum available pods", Value: param.Maybe(&b.least, quota), Doc: "minimum number of pods that must still be ready after an eviction. A percentage is rounded up"},
	}
}

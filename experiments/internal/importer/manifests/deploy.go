package manifests

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"
)

var (
	sleeps = regexp.MustCompile(`\bsleep +(\d{1,9}(?:\.\d{1,3})?)([smh]?)\b`)
	asks   = regexp.MustCompile(`curl|wget|grpc|http`)
)

func (s *system) deploy() *keys {
	k, main := s.keys(), s.lead().main()
	s.probe(k, "readiness", main.ReadinessProbe)
	s.probe(k, "liveness", main.LivenessProbe)
	s.probe(k, "startup", main.StartupProbe)
	s.shutdown(k)
	s.rollout(k)
	s.budget(k)
	s.toleration(k)
	s.antiAffinity(k)
	return k
}

func (s *system) probe(deploy *keys, name string, p *probe) {
	if p == nil {
		return
	}
	k := s.keys()
	k.time("period", cmp.Or(p.PeriodSeconds, 10).seconds(), 10*time.Second, day)
	if !p.Action.TCPSocket { // which is answered at once
		k.time("timeout", cmp.Or(p.TimeoutSeconds, 1).seconds(), time.Second, day)
	}
	if neverFails := p.Action.TCPSocket && name == "readiness"; !neverFails {
		k.number("failure-threshold", p.FailureThreshold, 3, 1000)
	}
	if name == "readiness" {
		k.number("success-threshold", p.SuccessThreshold, 1, 1000)
	}
	k.time("initial-delay", p.InitialDelaySeconds.seconds(), 0, day)
	exec := p.Action.Exec
	if p.Action.TCPSocket {
		k.text("probe", "tcp", "")
	} else if exec != nil && !asks.MatchString(strings.Join(exec.Command, " ")) {
		k.text("probe", "connect", "")
	}
	if exec != nil {
		s.guess("deploy."+name, "the probe runs a command")
	}
	deploy.group(name, "period", k)
}

func (s *system) shutdown(k *keys) {
	grace, pause := given(s.lead().pod().TerminationGracePeriodSeconds, 30).seconds(), time.Duration(0)
	if hook := s.lead().main().Lifecycle.PreStop; hook != nil {
		pause = hook.pause()
		s.noteIf(pause == 0, noKey+"a preStop hook that does not sleep")
	}
	if pause > 0 && pause >= min(grace, day) {
		s.note("the preStop hook takes the whole grace period, so the kubelet cuts it short and adds 2s")
		pause = min(grace, day-2*time.Second)
		grace = pause + 2*time.Second
	}
	k.time("pre-stop", pause, 0, day)
	k.time("grace", grace, 30*time.Second, day)
}

// pause returns how long a hook sleeps.
func (a *action) pause() (d time.Duration) {
	if a.Sleep != nil {
		return a.Sleep.Seconds.seconds()
	}
	if a.Exec != nil {
		if m := sleeps.FindStringSubmatch(strings.Join(a.Exec.Command, " ")); m != nil {
			d, _ = time.ParseDuration(m[1] + cmp.Or(m[2], "s")) // too long a time counts as none
		}
	}
	return d
}

func (s *system) rollout(k *keys) {
	spec := s.lead().Spec.Controller
	surge, unavailable := quota{25, "%"}, quota{25, "%"}
	switch kind := s.lead().Kind; {
	case kind == "StatefulSet" || kind == "DaemonSet":
		surge, unavailable = quota{}, quota{Count: 1}
		s.noteIf(spec.UpdateStrategy.Type == "OnDelete", noKey+"the update strategy OnDelete")
	case spec.Strategy.Type == "Recreate":
		surge, unavailable = quota{}, quota{100, "%"}
		s.guess("deploy.max-unavailable", "the nearest to the strategy Recreate")
	case spec.Strategy.BlueGreen != nil:
		surge, unavailable = quota{100, "%"}, quota{}
	}
	s.noteIf(s.lead().Kind == "Rollout", "the steps and analyses of a Rollout are not read: see deploy.canary")
	if r := cmp.Or(spec.Strategy.RollingUpdate, spec.Strategy.Canary, spec.UpdateStrategy.RollingUpdate); r != nil {
		surge, unavailable = given(r.MaxSurge, surge), given(r.MaxUnavailable, unavailable)
	}
	if surge.Count == 0 && unavailable.Count == 0 {
		s.note("maxSurge and maxUnavailable are both 0, so max-unavailable is 1")
		unavailable = quota{Count: 1}
	}
	k.quota("max-surge", surge, "25%")
	k.quota("max-unavailable", unavailable, "25%")
	ready, deadline := within(s, "min-ready", spec.MinReadySeconds.seconds(), 0, day/2), cmp.Or(spec.ProgressDeadlineSeconds, 600).seconds()
	if deadline <= ready { // as it may be for a StatefulSet, which has no deadline
		deadline = 2 * ready
		s.guess("deploy.progress-deadline", "it must be longer than min-ready")
	}
	k.time("min-ready", ready, 0, day)
	k.time("progress-deadline", deadline, 10*time.Minute, day)
}

func (c *cluster) findBudgets() {
	for _, o := range c.objects["PodDisruptionBudget"] {
		used := false
		for _, s := range c.systems {
			if slices.ContainsFunc(s.members, o.selects) {
				s.budgets, used = append(s.budgets, o), true
			}
		}
		c.noteUnused(o, used)
	}
}

func (s *system) budget(deploy *keys) {
	if s.budgets == nil {
		return
	}
	s.noteIf(len(s.budgets) > 1, "several PodDisruptionBudgets select its pods, and only the first is read")
	k := s.keys()
	switch least, most := s.budgets[0].Spec.MinAvailable, s.budgets[0].Spec.MaxUnavailable; {
	case most != nil:
		k.quota("max-unavailable", *most, "")
	case least == nil:
		return
	case least.Unit == "" && least.Count > s.most():
		s.note("its PodDisruptionBudget asks for more pods than it has, so min-available is 100%")
		k.text("min-available", "100%", "")
	default:
		k.quota("min-available", *least, "")
	}
	deploy.group("budget", "", k)
}

// toleration writes the longest time that nines takes for a pod that is never replaced.
func (s *system) toleration(k *keys) {
	wait := 5 * time.Minute
	for _, t := range s.lead().pod().Tolerations {
		if (t.Key == "node.kubernetes.io/unreachable" || t.Key == "" && t.Operator == "Exists") && cmp.Or(t.Effect, "NoExecute") == "NoExecute" {
			wait = count(max(0, min(given(t.TolerationSeconds, 86400), 86400))).seconds()
			break
		}
	}
	staysPut := slices.Contains([]string{"StatefulSet", "DaemonSet", "Pod"}, s.lead().Kind)
	if wait == day || staysPut || s.keepsDataOnNode() {
		wait = day
		s.guess("deploy.toleration", "its pods stay on a silent machine until somebody steps in")
	}
	k.time("toleration", wait, 5*time.Minute, day)
}

package faults

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/internal/scenarios/traits"
	"nines/experiments/param"
	"nines/nodes"
	"nines/sim"
	"nines/sim/dist"
	"nines/sim/words"
)

// leak is a memory leak of the processes of some machines.
type leak struct {
	fills, restart dist.Distribution
	slowdown       float64
}

const usualRestart = 5 * time.Second

func (l *leak) Params() []param.Param {
	return []param.Param{
		{Name: "fills", Label: "time to fill memory", Value: param.Times(&l.fills), Default: "1h",
			Doc: "time from the start of the fault, or from a restart, until the memory is full, drawn for each process; for example, a leak of 10 MB/s fills 1 GB in 100s"},
		{Name: "restart", Label: "restart time", Value: param.Times(&l.restart), Default: sim.FormatDuration(usualRestart), Doc: "time from the out-of-memory kill of a process until it restarts; for a Kubernetes pod, the kubelet decides instead"},
		{Name: "slowdown", Label: "slowdown factor", Value: param.Number(&l.slowdown, 1, 1e6), Default: "1",
			Doc: "how many times longer work takes when the memory is nearly full, that is, during the last tenth of the time set by `fills`"},
	}
}

// Advice warns of a restart time that no target follows. Stored scenarios have the default written out.
func (l *leak) Advice(s *experiments.Scenario) string {
	i := slices.IndexFunc(s.Faults, func(f experiments.Fault) bool { return f.Harm == param.Grouped(l) })
	if i < 0 || l.restart.String() == sim.FormatDuration(usualRestart) || !selectOnlyPods(s, s.Faults[i].Target.Groups) {
		return ""
	}
	return "`restart` has no effect, because kubelets restart the pods of a deployed service. Set the startup time with deploy.start."
}

// selectOnlyPods tells whether all selectors name a deployed service, or some of its pods.
func selectOnlyPods(s *experiments.Scenario, selectors []experiments.Selector) bool {
	return !slices.ContainsFunc(selectors, func(one experiments.Selector) bool {
		if one.Any != nil {
			return !selectOnlyPods(s, one.Any)
		}
		name, part, _ := strings.Cut(one.Name, ".")
		system := s.System(name)
		if system == nil || strings.HasPrefix(part, "balancer") {
			return true
		}
		return !traits.Of(system.Options).HasKubelets
	})
}

func (l *leak) Strike(w *experiments.World, _ *experiments.Fault, targets [][]nodes.ID) experiments.Strike {
	killed := new(uint64)
	strike := each(w, targets, func(m *experiments.Machine) func() {
		e, entity := w.Engine, sim.HashString(m.Node.Name())
		p := &leaking{leak: l, machine: m, engine: e, killed: killed, kind: e.Kind("leak"), cause: e.Cause()}
		p.draws.fill, p.draws.restart = e.Key("leak.fill", entity), e.Key("leak.restart", entity)
		end := m.Host(p)
		if isRunning := m.Up() || m.Node.Up(); isRunning { // a kubelet restarts a pod while an earlier kill is in force
			p.Restarted()
		}
		return func() {
			p.Crashed() // it leaks no more; a process that was killed is still restarted
			end()
		}
	})
	strike.Effect = func() string {
		return fmt.Sprintf("killed %d %s", *killed, words.Agree(*killed, "process", "processes"))
	}
	return strike
}

// leaking is a process that fills the memory of its machine until it is killed.
// A supervisor starts it again, with an empty memory; so does whatever else
// restarts the machine.
//
//	memory  ▁▂▃▄▅▆▇█         ▁▂▃▄▅▆▇█
//	        fills   restart  fills
type leaking struct {
	*leak
	machine *experiments.Machine
	engine  *sim.Engine
	killed  *uint64 // processes, of the whole episode
	kind    sim.Kind

	cause     sim.Cause // of the episode, and of all that the leak does
	draws     struct{ fill, restart sim.Key }
	processes uint64     // that have leaked; they address the draws
	near      sim.Handle // what lies before the running process
	full      sim.Handle
	recover   func() // ends the slowness of a memory that is nearly full; nil: it is not
}

// fillLeast bounds how often a process can be killed.
const fillLeast = time.Microsecond

// Restarted begins with the empty memory of a new process.
func (p *leaking) Restarted() {
	length := max(fillLeast, experiments.Draw(p.fills, p.draws.fill, p.cause, p.processes))
	p.processes++
	if p.slowdown != 1 {
		p.near = p.after(length-length/10, func() { p.recover = p.machine.Slow(p.slowdown) })
	}
	p.full = p.after(length, p.kill)
}

// after lets something happen in the cause of the leak, whoever restarted the
// machine.
func (p *leaking) after(delay time.Duration, f func()) sim.Handle {
	ev := sim.Event{Kind: p.kind, Target: uint32(p.machine.Node.ID()), Arg: p.processes}
	return p.engine.ScheduleAs(p.cause, p.engine.Now().Add(delay), experiments.Calling(f), ev)
}

func (p *leaking) kill() {
	*p.killed++
	p.machine.Kill()
	p.after(experiments.Draw(p.restart, p.draws.restart, p.cause, p.processes), p.machine.Restart)
}

// Crashed forgets what lay before a process that is no more.
func (p *leaking) Crashed() {
	p.engine.Cancel(p.near)
	p.engine.Cancel(p.full)
	if p.recover != nil {
		p.recover()
		p.recover = nil
	}
}

package deployment

import (
	"time"

	"nines/nodes"
	"nines/nodes/routing/balancer"
	"nines/sim"
)

// prober makes the probes of one sort. A nil one stands for no probe, and does nothing.
type prober struct {
	*Probe
	kubelet *Kubelet
	name    string
	timer   *nodes.Timer
	decided func(passed bool)

	round  int64 // answers of an earlier one no longer count
	waits  bool  // for an answer
	passed bool  // the last probe
	streak int64

	asked    sim.Time // the last probe
	doubtful sim.Time // the last that failed or nearly did; no decision depends on it
}

func (k *Kubelet) newProber(name string, settings *Probe, decided func(bool)) *prober {
	if settings == nil {
		return nil
	}
	p := &prober{Probe: settings, kubelet: k, name: name, decided: decided}
	p.timer = k.env.NewTimer(name, p.probe)
	return p
}

// adopt probes a process that has been running for long, at a drawn phase.
func (p *prober) adopt() {
	if p != nil {
		p.passed, p.streak = true, p.Successes
		p.timer.Reset(p.kubelet.env.Phase(p.name, p.Period))
	}
}

// begin makes the first probe after a period, so a process has Failures periods to start.
func (p *prober) begin() {
	if p != nil {
		p.timer.Reset(p.Period)
	}
}

// beginNow makes the first probe at once.
func (p *prober) beginNow() {
	if p != nil {
		p.timer.Reset(0)
	}
}

func (p *prober) end() {
	if p != nil {
		p.timer.Stop()
		p.round, p.waits, p.streak = p.round+1, false, 0
	}
}

func (p *prober) probe() {
	k, round := p.kubelet, p.round
	p.timer.Reset(p.Period)
	tooEarly := !k.container.adopted && k.env.Monotonic().Sub(k.container.began) < p.InitialDelay
	awaitsStartup := !k.container.started && p != k.startup
	if p.waits || tooEarly || awaitsStartup {
		return
	}
	p.waits, p.asked = true, k.env.Monotonic()
	k.env.Call(k.node, p.message(), p.Timeout, func(answer nodes.Message, ok bool) {
		if p.round == round {
			p.count(ok && healthy(answer))
		}
	})
}

func (p *prober) message() nodes.Message {
	switch p.Depth {
	case Connected:
		return nodes.Connect{}
	case Accepted:
		return nodes.Connect{Kernel: true}
	case Deep:
		return p.kubelet.options.Request(p.Timeout)
	}
	return balancer.Probe{}
}

func healthy(answer nodes.Message) bool {
	switch a := answer.(type) {
	case balancer.Condition:
		return a.Serving
	case balancer.Faulty:
		return !a.Faulty()
	}
	return true
}

// nearTimeout tells whether an answer was so slow that Failures time-outs in a row are not remote.
// If latencies have an exponential tail, their chance is that of a few such answers in a row.
func (p *prober) nearTimeout() bool {
	const few = 4 // if one answer in ten is so slow, one probe in 10,000 ends the process
	return p.kubelet.env.Monotonic().Sub(p.asked)/time.Duration(p.Failures) > p.Timeout/few
}

func (p *prober) count(passed bool) {
	if !passed || p.nearTimeout() {
		p.doubtful = p.asked
	}
	if p.waits = false; passed != p.passed {
		p.passed, p.streak = passed, 0
	}
	if p.streak++; passed && p.streak >= p.Successes || !passed && p.streak >= p.Failures {
		p.decided(passed)
	}
}

package service

import (
	"cmp"
	"time"

	"nines/nodes"
	"nines/nodes/operations/deployment"
)

// host is a machine of a cluster. It is the runtime of its kubelet, and hears of the faults that
// end its process.
type host struct {
	node, agent *nodes.Node
	start, kill func()
	slow        func(factor float64) (end func())
	version     deployment.Version
	recover     func() // ends the slowness of the version
}

func (h *host) kubelet() *deployment.Kubelet {
	k, _ := h.agent.Protocol().(*deployment.Kubelet)
	return k
}

func (h *host) Run(v deployment.Version) {
	h.Kill()
	if h.version = v; cmp.Or(v.Slowdown, 1) != 1 {
		h.recover = h.slow(v.Slowdown)
	}
	h.start()
}

func (h *host) Kill() {
	if h.kill(); h.recover != nil {
		h.recover()
		h.recover = nil
	}
}

func (h *host) Worked() time.Duration { return h.node.Worked() }

func (h *host) Restarted() {}

func (h *host) Crashed() {
	if k := h.kubelet(); k != nil {
		k.Exited()
	}
}

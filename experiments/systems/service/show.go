package service

import (
	"slices"
	"strings"

	"nines/nodes/view"
)

// Show tells the servers from the other parts of a deployment, and which of them a balancer has
// taken out of its rotation.
func (f *farm) Show(v *view.View) {
	c, id := f.cluster, v.Node.ID()
	switch {
	case f.dns != nil && v.Node == f.dns.checker:
		v.Role = "health checker"
	case c != nil && id == c.control:
		v.Role = "controller"
	case c != nil && strings.HasPrefix(v.Node.Name()[len(f.name):], ".kubelet."):
		v.Role = "kubelet"
	case c != nil && !v.Node.Up() && !slices.ContainsFunc(c.seats, func(seat int) bool { return c.hosts[seat].node == v.Node }):
		v.Role = "spare"
	case f.removed[id] != nil && len(f.removed[id].holders) > 0:
		v.Note = "out of rotation"
	}
}

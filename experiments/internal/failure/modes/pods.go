package modes

import "strings"

// Layout has the shared node of each pod, by deployment. It is never changed.
type Layout [][]int

// Case is one target of a risk, and where the pods are when it is hit.
type Case struct {
	Turn   int64
	Layout Layout
}

// Extent says how much of a deployment an incident takes at most.
type Extent string

// The extents.
const (
	NoPods       Extent = "none"
	SomePods     Extent = "some"     // no more than with an even spread
	CrowdedPods  Extent = "crowded"  // more, but not all
	OnlyPod      Extent = "only"     // the deployment has one
	GatheredPods Extent = "gathered" // all of several, although it has other nodes
)

// PodLoss tells apart the incidents of a class that hit shared nodes.
type PodLoss struct {
	Extent
	Deployment string // that loses all its pods, if one does
}

// Template returns the words that follow the name of what fails, with {1} for the deployment. It may be empty.
func (e Extent) Template() string {
	switch e {
	case NoPods:
		return "without pods"
	case CrowdedPods:
		return "with more than its share of pods"
	case OnlyPod:
		return "with the only pod of {1}"
	case GatheredPods:
		return "with all pods of {1}"
	}
	return ""
}

// Clause fills in the Template in English, as in ", with all pods of web". It may be empty.
func (e Extent) Clause(deployment string) string {
	if e.Template() == "" {
		return ""
	}
	return ", " + strings.ReplaceAll(e.Template(), "{1}", deployment)
}

// ByLayout is the part of a class's incidents that have one PodLoss. The zero value is all of them.
type ByLayout struct {
	Pods       PodLoss
	Cases      [][]Case  // by group: a random sample
	Shares     []float64 // by group: of all incidents of the risk
	ShareError float64   // the standard error of their sum, as a share of it
}

// Share returns that of all incidents of the risk.
func (b *ByLayout) Share() (sum float64) {
	for _, share := range b.Shares {
		sum += share
	}
	return sum
}

package modes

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

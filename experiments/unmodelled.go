package experiments

// Unmodelled is an architecture that a setting of a product selects, and that its model lacks. The
// system still runs, but no command judges its scenario.
type Unmodelled struct {
	Title   string // Redis Cluster
	Setting string // as it is written: cluster-enabled
}

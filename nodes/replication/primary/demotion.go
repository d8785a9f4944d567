package primary

import (
	"time"

	"nines/nodes"
)

// Demotion is what a former primary does with the lasting connections of clients. With the zero
// value it keeps them, and refuses what only a primary does.
type Demotion struct {
	Closes  bool          // when it steps down
	Restart time.Duration // for which it then refuses new ones
	Reads   bool          // a backup answers reads on them
}

// readsAsStandby tells whether a read comes from a client that cannot turn to the primary, and is answered anyway.
func (m *Member) readsAsStandby(r nodes.Request) bool {
	return m.options.Demotion.Reads && r.Exchange(m.env).Lasts()
}
